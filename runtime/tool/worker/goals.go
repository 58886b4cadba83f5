//go:build go1.27

package worker

import (
	"slices"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// newGoalCounter returns the counter of a search for a goal, which may be empty. It is nil if there is nothing to answer.
func newGoalCounter(goal string) *funnel.Counter {
	questions := funnel.Questions(goal, ijon.Items(), ijon.Annotations(), funnel.Places())
	if len(questions) == 0 {
		return nil
	}
	return funnel.NewCounter(questions, ijon.Items())
}

// shareBins copies the bins of the runs in this process to the shared memory, if the program has goals. The campaign
// then knows how far a run had got that ends the process.
func shareBins(r *runner) {
	hasGoal := func(i ijon.Item) bool { return i.Goal != "" && i.Goal != ijon.MutantGoal }
	if r.shared != nil && r.executor == nil && slices.ContainsFunc(ijon.Items(), hasGoal) {
		ijon.Run{}.OnBin(r.shared.NoteBin)
	}
}

// countGoals counts how far the run in hand has got, and how it has ended.
func (w *Worker) countGoals(o *wire.Outcome) {
	if w.goals == nil {
		return
	}
	for _, t := range w.Feedback.Maps[ijon.Bins] {
		w.goals.Hit(uint32(t.Element))
	}
	if w.goals.CountsVisits() {
		for id := range w.Feedback.Visited {
			w.goals.Visit(id)
		}
	}
	ran := &w.run.outcome
	end := funnel.Ending{Class: classForGoals(o, ran), Key: o.Key, Traits: ran.Traits, Faults: ran.Faults, Late: ran.Late, Origin: ran.Origin, Size: len(w.attempt.Input)}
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
