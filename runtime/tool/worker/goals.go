//go:build go1.27

package worker

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// newGoalCounter returns the counter of a search for a goal, which may be empty. It is nil if there is nothing to answer.
func newGoalCounter(goal string) *funnel.Counter {
	questions := funnel.Questions(goal, probe.Items(), probe.Annotations(), funnel.Places())
	if len(questions) == 0 {
		return nil
	}
	return funnel.NewCounter(questions, probe.Items())
}

// firstHitOf returns the function that passes on the first hit of each bin, or nil if the program has no goals. Nodes date
// it for their chronicle. The shared memory gets it so that the campaign knows how far a run had got that ends the
// process.
func firstHitOf(r *runner, config wire.Config) func(bin uint32) {
	var listeners []func(bin uint32)
	hasGoal := func(i probe.Item) bool { return i.Goal != "" && i.Goal != probe.MutantGoal }
	if r.shared != nil && r.executor == nil && slices.ContainsFunc(probe.Items(), hasGoal) {
		listeners = append(listeners, r.shared.NoteBin)
	}
	asksNothing := config.Mode == wire.Search && config.Goal == "" && len(funnel.Places()) == 0
	if r.nodes != nil && funnel.HasGoals() && !asksNothing {
		listeners = append(listeners, r.nodes.KeepChronicles())
	}
	if listeners == nil {
		return nil
	}
	return func(bin uint32) {
		for _, note := range listeners {
			note(bin)
		}
	}
}

// countGoals counts how far the run in hand has got, and how it has ended.
func (w *Worker) countGoals(o *wire.Outcome) {
	if w.goals == nil {
		return
	}
	for _, t := range w.Feedback.Maps[probe.Bins] {
		w.goals.Hit(uint32(t.Element))
	}
	if w.goals.CountsVisits() {
		for id := range w.Feedback.Visited {
			w.goals.Visit(id)
		}
	}
	ran := &w.run.outcome
	end := funnel.Ending{Class: classForGoals(o, ran), Key: o.Key, Traits: ran.Traits, Faults: ran.Faults, Origin: ran.Origin, Size: len(w.attempt.Input)}
	end.Chronicle, end.Known = ran.Chronicle, w.knownKeys(o)
	if o.Ending != wire.OK && (w.class(o) != "" || w.tooFine(o)) {
		end.Class = verdict.Known
	}
	if w.run.nodes != nil { // the length of a text says nothing
		end.Size = w.Feedback.Units
	}
	end.Keep = func() *wire.Outcome { return new(w.reported(o)) }
	if w.goals.End(end) {
		w.sendFunnels()
	}
	w.trials.Ran(ran.Chronicle, w.goals.Passages(), ran.KeepAsBase)
}

// knownKeys returns those of the known failures that the run in hand has gone past, and of one that has ended it.
func (w *Worker) knownKeys(o *wire.Outcome) (keys []string) {
	for _, f := range w.run.outcome.Passed {
		keys = append(keys, probe.ViolationKey(f.Check, f.State))
	}
	if o.Ending != wire.OK && w.class(o) == wire.Known {
		keys = ordered.Add(keys, o.Key)
	}
	return keys
}

// HasTrial reports whether the next drawn run may be a trial; see package trial.
func (w *Worker) HasTrial() bool { return w.trials.HasWork() }

// isExcusedAtGoal reports whether the harness has excused the run in hand, which has reached a goal that was asked for.
// The search has chosen to go there, so that is no reason to doubt the other runs.
func (w *Worker) isExcusedAtGoal() bool {
	isAsked := func(p funnel.Passage) bool { return p.Asked && !p.IsPartial }
	return w.goals != nil && w.run.outcome.Waived && slices.ContainsFunc(w.goals.Passages(), isAsked)
}

// classForGoals is stricter than classOf: a run that has gone past a known failure does not show that a goal holds.
func classForGoals(o *wire.Outcome, ran *run.Outcome) verdict.Class {
	switch {
	case o.Ending != wire.OK:
		return verdict.Fail
	case len(ran.Passed) > 0:
		return verdict.Known
	}
	return classOf(o, ran)
}

// sendFunnels sends the counts of the goals since its last call.
func (w *Worker) sendFunnels() {
	if w.goals == nil {
		return
	}
	if due := w.goals.Take(); due != nil {
		w.link.send(&wire.Message{Funnels: due})
	}
}
