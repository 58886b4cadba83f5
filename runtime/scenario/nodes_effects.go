//go:build go1.26

package scenario

import "time"

// This file has the records that only a scenario of nodes keeps of its failing run. The clause "met" names the kind of
// message or the file that a step has affected, as in "lose a to b, met MsgApp".

// mostShrunkSteps is the most steps of a scenario that counts as shrunk. In a longer scenario, many steps matter only
// by chance.
const mostShrunkSteps = 40

// IsShrunk reports whether a scenario of nodes is a failure that is likely to need each of its steps.
func (s *Scenario) IsShrunk() bool { return s.Seeds > 0 && len(s.Steps) <= mostShrunkSteps }

// HasRecord reports whether the step says what it has achieved.
func (s Step) HasRecord() bool { return s.Achieved != 0 || s.Met != "" }

// TakesMessages reports whether the verb acts on single messages.
func (v Verb) TakesMessages() bool { return Deliver <= v && v <= Postpone }

// CanMeet reports whether the action can have the clause "met".
func (a Action) CanMeet() bool {
	takesWaitingMessage := a.Verb.TakesMessages() && a.Every == ""
	crashesBeforeCall := a.Before.Nth > 0
	return takesWaitingMessage || crashesBeforeCall
}

// met reads the clause "met", and reports whether there is one.
func (p *parser) met(a *Action) bool {
	const example = "lose a to b, met MsgApp"
	at := p.pos()
	switch {
	case !p.take("met"):
		return false
	case a.Met != "":
		p.fail(at, "a second met (keep one)")
	case !a.CanMeet():
		p.fail(at, "met follows only a step on waiting messages, or the clause before (write, for example: %s)", example)
	}
	a.Met = p.name("a kind of message or a file", example)
	return true
}

// metClause returns the text of the clause "met", or "". It omits the clause if the action has been edited into one
// that cannot have it.
func (a Action) metClause() string {
	if a.Met == "" || !a.CanMeet() {
		return ""
	}
	return ", met " + quote(a.Met)
}

// WithRelativeCues returns a copy of a scenario of nodes in which each time counts from the previous step.
func (s *Scenario) WithRelativeCues() *Scenario {
	c := s.Clone()
	var now time.Duration
	for i := range c.Steps {
		step := &c.Steps[i]
		if !step.Relative && step.When == nil { // an absolute time never follows a trigger, so now is exact
			step.At -= now
			step.Relative = true
		}
		now += step.At
	}
	return c
}
