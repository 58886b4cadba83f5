//go:build go1.27

package worker

import (
	"slices"
	"sync"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A passing lets the runs of bytes or nodes go past the violations of known annotations, and lists
// those of the run in progress. In a cluster the executor does that.
type passing struct {
	mu       sync.Mutex
	failures []run.Failure
}

func (p *passing) start() {
	run.PassKnownAnnotations(func(v *probe.Violation) {
		p.mu.Lock()
		defer p.mu.Unlock()
		for _, f := range p.failures {
			if f.Check == v.Oracle {
				return
			}
		}
		probe.Logf("known: %v", v)
		p.failures = append(p.failures, run.Failure{Check: v.Oracle, Text: v.Error()})
	})
}

// take appends the violations since its last call to a list.
func (p *passing) take(list []run.Failure) []run.Failure {
	p.mu.Lock()
	defer p.mu.Unlock()
	list, p.failures = append(list, p.failures...), p.failures[:0]
	return list
}

// classify counts the failures of the run in hand that the executor or the runner have set aside, and
// whether the run has told anything. The failure with which a run ends is left to fail.
func (w *Worker) classify(o *wire.Outcome) {
	ran := &w.run.outcome
	w.noteOverrun()
	for i := range ran.Passed {
		passed := violation(&ran.Passed[i])
		if a := w.setAside(wire.Known, passed, ""); a != nil {
			w.sendExample(a, passed, ran.Passed[:i])
		}
	}
	if x := ran.Withdrawn; x != nil {
		withdrawn, class, why := violation(&x.Failure), x.Class, x.Why
		if ignored := w.class(withdrawn); ignored != "" {
			class, why = ignored, ""
		}
		if a := w.setAside(class, withdrawn, why); a != nil {
			w.sendExample(a, withdrawn, ran.Passed)
		}
	}
	if o.Ending != wire.OK {
		return
	}
	w.Counts.Count(classOf(o, ran), !o.Skipped && ran.LeftOut == "" && !ran.NoWork && !w.isExcusedAtGoal())
	if len(ran.Passed) > 0 {
		w.Counts.Known++
	}
}

// classOf returns the class of a run that has not ended with a failure.
func classOf(o *wire.Outcome, ran *run.Outcome) verdict.Class {
	isLeftOut := o.Skipped || ran.LeftOut != ""
	isUnjudged := ran.Withdrawn != nil || ran.Waived
	isCut := ran.Overrun != nil && ran.Overrun.Cut
	isUndecided := ran.Workloads != nil && ran.Workloads.Undecided > 0
	if isLeftOut || isUnjudged || isCut || isUndecided {
		return verdict.Untold
	}
	return verdict.Pass
}

// endsAside counts the run in hand, which has ended with a failure that is not reported.
func (w *Worker) endsAside(class wire.Class, why string, o *wire.Outcome) {
	w.Counts.Count(verdict.Known, true)
	if a := w.setAside(class, o, why); a != nil {
		w.sendExample(a, o, w.run.outcome.Passed)
	}
}

// setAside counts a failing run. It returns the count if the campaign wants the run as an example.
// It wants every run that an outage explains, since only it can tell whether that has the cause of a known scenario.
func (w *Worker) setAside(class wire.Class, o *wire.Outcome, why string) *wire.Aside {
	a, first := w.stats.aside.Of(class, o.Key)
	a.Runs++
	isNewMatch := class == wire.Known && w.firstMatch(o)
	if !first && !isNewMatch && class != wire.AfterOutage {
		return nil
	}
	a.Why = why
	return a
}

// firstMatch reports whether a failure is the first that some known pattern matches.
func (w *Worker) firstMatch(o *wire.Outcome) bool {
	before := len(w.unseen)
	w.unseen = slices.DeleteFunc(w.unseen, func(class func(*wire.Outcome) wire.Class) bool { return class(o) == wire.Known })
	return len(w.unseen) < before
}

// sendExample sends a count at once, with the run in hand. That has failed as o says, after some known failures.
func (w *Worker) sendExample(a *wire.Aside, o *wire.Outcome, before []run.Failure) {
	a.Example = &wire.Example{Outcome: w.reported(o)}
	for _, f := range before {
		a.Example.Before = append(a.Example.Before, probe.ViolationKey(f.Check, f.State))
	}
	w.sendAside(a)
}

// sendAside sends the runs that a count has got since it was last sent.
func (w *Worker) sendAside(a *wire.Aside) {
	if a.Runs > 0 {
		w.link.send(&wire.Message{Aside: a})
		a.Runs, a.Example = 0, nil
	}
}

// reported returns the outcome of the run in hand with all that a campaign needs to keep it.
func (w *Worker) reported(o *wire.Outcome) wire.Outcome {
	found := *o
	found.Input, found.Events, found.Hash = append([]byte(nil), w.Input()...), probe.Event(), w.Feedback.Hash()
	if r := w.run.executor; r != nil {
		found.Played = r.Read(found.Input)
	}
	if found.Played != nil {
		cost := w.run.outcome.Cost
		found.Played.Cost = &cost
	}
	if n := w.run.nodes; n != nil {
		_, played, err := n.Read(found.Input)
		found.Played = played
		w.AbortOn(err)
	}
	return found
}
