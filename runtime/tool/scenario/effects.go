//go:build go1.27

package scenario

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// Effects is a set of things that a step has achieved in a run, as in "kill a, was ready". A scenario records the
// effects of the run that failed. If a step lacks one of them in a replay, the step counts as not taken. So an effect
// must be something that still happens after the bug is fixed, which the loss of data, for example, is not.
type Effects uint

// The effects.
const (
	FollowedWork Effects = 1 << iota // an operation of a client had succeeded before the fault
	WasReady                         // a machine of the step was running and ready, and none was starting
	WasFelt                          // the fault of a link or a disk has met a message or a system call
	Succeeded                        // the call has returned no error
)

// effectWords has the clause of each effect, in the order of the bits.
var effectWords = [...]string{"followed work", "was ready", "was felt", "succeeded"}

// String returns the effects as they are written, such as "was ready, succeeded".
func (e Effects) String() string {
	var clauses []string
	for i, words := range effectWords {
		if e&(1<<i) != 0 {
			clauses = append(clauses, words)
		}
	}
	return strings.Join(clauses, ", ")
}

// Recordable returns the effects that the step can have.
func (s Step) Recordable() Effects {
	switch s.Verb {
	case Wait, View, Heal, Start, Join, Release, Resume, Advance:
		return 0
	case Do:
		return WasReady | Succeeded
	}
	if s.When.Window() {
		return 0
	}
	m := s.Verb.move()
	affectsPackets := m.Link != "" && s.Verb != Reset
	if affectsPackets || m.Has(fault.OnDisk) {
		return FollowedWork | WasReady | WasFelt
	}
	return FollowedWork | WasReady
}

// Forget removes the line "ready" and the effects of all steps. They describe one run, and need not hold
// once a step is edited.
func (s *Scenario) Forget() {
	s.Ready = 0
	for i := range s.Steps {
		s.Steps[i].Achieved, s.Steps[i].Rejected = 0, false
	}
}

// effect reads the clause of an effect, and reports whether there is one.
func (p *parser) effect(s *Step) bool {
	const example = "after 1s: kill a for 1s, followed work, was ready"
	at := p.pos()
	var e Effects
	switch {
	case p.rejection(s):
		return true
	case p.take("succeeded"):
		e = Succeeded
	case p.take("followed"):
		p.expect("work", example)
		e = FollowedWork
	case !p.take("was"):
		return false
	case p.take("ready"):
		e = WasReady
	case p.take("felt"):
		e = WasFelt
	default:
		p.missing("ready or felt", example)
	}
	if s.Achieved&e != 0 {
		p.fail(at, "a second %q (keep one)", e)
	}
	if s.Recordable()&e == 0 {
		p.fail(at, "this step cannot have the effect %q (delete it and its comma)", e)
	}
	s.Achieved |= e
	return true
}

// recordRules says what the records of a failing run mean, for each engine.
var recordRules = [...]struct {
	rejection       string // the clause of a request that has got an error
	errorIsDecided  bool   // the code under test has chosen that error, so it is no timeout and no broken connection
	waitsForEffects bool   // a step waits until it can have its recorded effects, so that they need little luck
}{
	ForCluster: {rejection: "got an error", waitsForEffects: true},
	ForNodes:   {rejection: "was rejected", errorIsDecided: true},
}

// Rejection returns the words for a request that has got an error.
func (s *Scenario) Rejection() string { return recordRules[s.Engine].rejection }

// ErrorIsDecided reports whether a request gets an error only if the code under test rejects it. Otherwise a fault of
// the scenario is enough for that.
func (s *Scenario) ErrorIsDecided() bool { return recordRules[s.Engine].errorIsDecided }

// rejection reads the clause of [Scenario.Rejection], and reports whether there is one.
func (p *parser) rejection(s *Step) bool {
	at, words := p.pos(), strings.Fields(p.s.Rejection())
	isWord := func(t token, word string) bool { return !t.quoted && t.text == word }
	if !slices.EqualFunc(ordered.Head(p.tokens, len(words)), words, isWord) {
		return false
	}
	p.tokens = p.tokens[len(words):]
	if s.Verb != Do {
		p.fail(at, "only a request can have the clause %q (delete it and its comma)", p.s.Rejection())
	}
	s.Rejected = true
	return true
}

// misspelledEffect refuses the next word if it looks like a misspelling of an effect's first word.
func (p *parser) misspelledEffect() {
	hint := spell.Hint(p.word(), []string{"followed", "was", "succeeded"})
	if hint != "" && p.word() != "seed" { // "seed" begins another valid clause
		p.fail(p.pos(), "unknown word %q (%sthe effects are %s)", p.word(), hint, strings.Join(effectWords[:], ", "))
	}
}

// ForgetRuns removes the lines "run" and "fails", which do not hold for another scenario either.
func (s *Scenario) ForgetRuns() { s.Run, s.Fails, s.Seeds = 0, 0, 0 }
