//go:build go1.27

package check

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The names of the stock checks. Scenarios expect them, so they cannot change.
const (
	SameDecision = wire.SameDecisionCheck
	Agreement    = wire.AgreeCheck
	Durable      = wire.DurableCheck
	Fresh        = "reads never go back"
	Linearizable = "the history is linearizable"
	Progress     = wire.ProgressCheck
	Answers      = wire.AnsweredCheck
	Converged    = wire.ConvergedCheck
	Returns      = wire.ReturnedCheck
	Stream       = "a stream delivers what was written"
	HangUp       = "a close delivers what was written"
	Accepts      = "a healthy node accepts requests"
	InOrder      = "slots are decided in order and once"
	OnlyProposed = "only proposed values are decided"
	GoesQuiet    = "an idle cluster goes quiet"
	Stops        = wire.StoppedCheck
	Mild         = "nothing gives up after mild faults"
	Storm        = "messages do not multiply"
	Starts       = "every member starts again"
	Test         = "no node fails its test"
)

// table has all checks. They get an event or a poll in this order, and the first failure or stall counts.
var table = [...]row{
	{name: Progress, listed: inRecovery, isOn: func(d *Declared) bool { return d.Progress }, polled: Work, new: newProgress},
	{name: Answers, listed: inRecovery, isOn: func(d *Declared) bool { return len(d.Answered) > 0 }, polled: Work, new: newAnswers},
	{name: Durable, listed: inRecovery, isOn: func(d *Declared) bool { return d.Durable }, polled: Work, hadSubject: hasDecision, new: newDurable},

	{name: HangUp, hears: HungUp | Broken | StreamEnded, polled: FinalState, new: newHangUp},
	{name: Converged, listed: inRecovery, isOn: func(d *Declared) bool { return d.State != nil }, polled: FinalState, hadSubject: hasCompared, new: newConverged},
	{name: Returns, listed: inRecovery, isOn: func(d *Declared) bool { return d.Returns }, polled: FinalState, new: newReturns},
	{name: Stream, hears: WriteBegan | WriteEnded | ReadEnded | CloseBegan | CloseWriteBegan | CloseEnded | Ended, polled: FinalState, new: newStream},
	{name: GoesQuiet, listed: inRecovery, isOn: func(d *Declared) bool { return d.Quiet.Period > 0 }, hears: Period | Sent, polled: Idle, new: newQuiet},
	{name: Stops, listed: inRecovery, isOn: func(d *Declared) bool { return d.Stop != nil }},
	{conditions: func(d *Declared) []Condition { return d.Finally }, listed: inRecovery, polled: FinalState, new: newFinally},

	{name: InOrder, listed: ongoing, isOn: func(d *Declared) bool { return d.InOrder }, hears: Decided | Restored | Crashed, hadSubject: hasDecision, new: newInOrder},
	{name: OnlyProposed, listed: ongoing, isOn: func(d *Declared) bool { return d.OnlyProposed }, hears: Proposed | Requested | Decided, hadSubject: hasDecision, new: newOnlyProposed},
	{name: SameDecision, hears: Decided, new: newSameDecision},
	{name: Agreement, hears: Agreed, new: newAgreement},
	{name: Fresh, hears: Answered, new: newFresh},
	{name: Linearizable, hears: Wrote | Read, new: newLinearizable},

	{conditions: func(d *Declared) []Condition { return d.Always }, listed: ongoing, hears: AllStarted | Worked, hadSubject: hasEvaluated, new: newAlways},
	{isOn: func(d *Declared) bool { return len(d.Silences) > 0 }, hears: Started | Crashed | Heard | TimePassed | Worked, new: newSilences},
	{name: Accepts, isOn: func(d *Declared) bool { return len(d.Accepts) > 0 }, hears: Requested | Rejected, new: newAccepts},

	{name: Mild, listed: standing, hears: GaveUp, new: newMild},
	{name: Storm, listed: standing},
	{name: Starts, listed: standing, hears: Serving | Exited, polled: FinalState, new: newStarts},
	{name: Test, listed: standing},
}

// A row describes a check.
type row struct {
	name       string
	conditions func(*Declared) []Condition // in place of a name and of isOn, for checks that the user names
	isOn       func(*Declared) bool        // nil if every harness has the check
	listed     listing

	// hadSubject reports whether a run has given a listed check something to judge. Only such a run counts as a pass of
	// the check. It is nil if every run does.
	hadSubject func(*Set) bool

	hears  Kind               // if it is not 0, new returns an observer
	polled Stage              // if it is not 0, new returns a waiter
	new    func(*context) any // nil if package environment makes the check
}

// A listing says when the summary of a search lists a check. A check with none is listed once a run has [Evidence] of it.
type listing uint8

const (
	inRecovery listing = 1 + iota // if the harness asks for it; it is polled, so a run without a recovery leaves it out
	ongoing                       // if the harness asks for it; it observes the events of every run
	standing                      // never, but every harness has it, so a scenario may expect it
)

func (r *row) appliesTo(d *Declared) bool {
	if r.conditions != nil {
		return len(r.conditions(d)) > 0
	}
	return r.isOn == nil || r.isOn(d)
}

func hasDecision(s *Set) bool  { return s.History.Log.Len() > 0 }
func hasCompared(s *Set) bool  { return s.Evidence.Compared }
func hasEvaluated(s *Set) bool { return s.Evidence.HasAlways }

func (r *row) isNamed(d *Declared, name string) bool {
	if r.conditions == nil {
		return r.name == name
	}
	return slices.ContainsFunc(r.conditions(d), func(c Condition) bool { return c.Name == name })
}

// HadSubject reports whether the run has given a declared check something to judge.
func (s *Set) HadSubject(d *Declared, name string) bool {
	for i := range table {
		if r := &table[i]; r.hadSubject != nil && r.isNamed(d, name) {
			return r.hadSubject(s)
		}
	}
	return true
}
