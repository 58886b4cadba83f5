//go:build go1.27

package scenario

import "time"

// A saved scenario of nodes records what its steps did in the failing run, so that a replay can detect a step that has
// lost its effect. This file has the clause "met", which records the kind of message or the file that a step acted on.
// For example, "lose a to b, met MsgApp" says that the lost message was a MsgApp.

// IsShrunk reports whether s, a scenario of nodes, is a recorded failure that is short enough to be likely to need each
// of its steps.
func (s *Scenario) IsShrunk() bool {
	const maxSteps = 40 // in a longer scenario, many steps matter only by chance

	hasFailureRate := s.Seeds > 0 // the line "fails", which is written when a failure is saved
	return hasFailureRate && len(s.Steps) <= maxSteps
}

// IsLoose reports whether s is a recorded failure of nodes that is long, or that was never shrunk. No other run would
// have the effects of all its steps, so each effect only has to come with some seed.
func (s *Scenario) IsLoose() bool {
	hasFailed := s.Seeds > 0 || s.Run != 0 && s.Expect != ""
	return hasFailed && !s.IsShrunk() && !recordRules[s.Engine].waitsForEffects
}

// HasRecord reports whether the step has a clause that describes the failing run, such as "was ready" or "met MsgApp".
func (s Step) HasRecord() bool { return s.Achieved != 0 || s.Met != "" }

// TakesMessages reports whether the verb acts on single messages, rather than on a whole link or node.
func (v Verb) TakesMessages() bool {
	switch v {
	case Deliver, Lose, Duplicate, Reorder, Postpone:
		return true
	}
	return false
}

// CanMeet reports whether the action can have the clause "met". Two kinds of action can: an action on the messages that
// are waiting on a link, as in "lose a to b", and a crash before a call, as in "kill a, before 2nd send".
func (a Action) CanMeet() bool {
	namesKind := a.Every != "" // as in "lose every MsgApp from a to b", which leaves nothing to record
	takesWaitingMessage := a.Verb.TakesMessages() && !namesKind
	crashesBeforeCall := a.Before.Nth > 0
	return takesWaitingMessage || crashesBeforeCall
}

// met reads a clause such as "met MsgApp".
func (p *parser) met(a *Action) {
	const example = "lose a to b, met MsgApp"
	if a.Met != "" {
		p.fail(p.pos(), "a second met (keep one)")
	} else if !a.CanMeet() {
		p.fail(p.pos(), "met follows only a step on waiting messages, or the clause before (write, for example: %s)", example)
	}
	p.take("met")
	a.Met = p.name("a kind of message or a file", example)
}

// metClause returns the text of the clause "met", or "". It omits the clause if the action has been edited into one
// that cannot have it.
func (a Action) metClause() string {
	if a.Met == "" || !a.CanMeet() {
		return ""
	}
	return ", met " + quote(a.Met)
}

// WithRelativeCues returns a copy of a scenario of nodes in which each time counts from the previous step. A cue is the
// part of a step before the colon: the cues "at 1s" and "at 3s" become "after 1s" and "after 2s".
func (s *Scenario) WithRelativeCues() *Scenario {
	c := s.Clone()
	// previous is the time of the previous step. It leaves out the waits for triggers, which does no harm because no
	// absolute time may follow a trigger.
	var previous time.Duration
	for i, step := range s.Steps {
		isAbsolute := !step.Relative && step.When == nil
		if isAbsolute {
			c.Steps[i].At = step.At - previous
			c.Steps[i].Relative = true
			previous = step.At
		} else {
			previous += step.At
		}
	}
	return c
}
