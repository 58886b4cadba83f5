//go:build go1.27

package environment

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file says whether a run has given its checks a subject: something at which one of them could have failed.
// The checks that every harness has, such as those for panics and deadlocks, do not count.

// checkViolated stands in the account for the checks that a harness makes itself.
const checkViolated = "no node calls env.Violated"

// subjects notes what the checks of a run have seen, beside the counts of its [Tally].
type subjects struct {
	hasTest bool // a node has asked for env.T

	expectsFailure bool // the run is that of a scenario which does

	// These are set at the end of the run.
	isEnough         bool
	awaitsAnnotation bool // the run is not conclusive only because it has not come to an annotated check
}

// Conclusive reports whether the checks of a run that has ended have had anything to judge.
func (t *Tally) Conclusive() bool { return t.subjects.isEnough }

// AwaitsAnnotation reports whether the run would have been conclusive if it had come to an annotated check.
func (t *Tally) AwaitsAnnotation() bool { return t.subjects.awaitsAnnotation }

// weighSubjects is called at the end of a run.
func (w *World) weighSubjects() {
	t, s := &w.Tally, &w.Tally.subjects
	if w.Verdict.mistake != nil {
		return
	}
	isComplete := t.NoVerdict == ""
	hasApplied := slices.ContainsFunc(t.evidence.Occasions, func(o check.Occasion) bool { return o.Nearness == check.Applied })
	s.isEnough = w.hasJudgedResults() || isComplete && (t.Settled || t.evidence.HasAlways || hasApplied)
	// The other checks hold for as long as nothing happens. So they show nothing if the nodes have failed to work.
	lacksResults := w.Harness.Calls.ReportResults() && !t.hasResults()
	if !isComplete || lacksResults {
		return
	}
	if w.HasWorked() {
		s.isEnough = w.noteSilentChecks() || s.isEnough || len(t.evidence.Occasions) > 0
	}
	if !s.isEnough {
		isDeclared, isEvaluated := annotatedChecks(w.HasWorked())
		s.isEnough, s.awaitsAnnotation = isEvaluated, isDeclared && !isEvaluated
	}
}

// hasJudgedResults reports whether a check has judged what the nodes have decided, answered or streamed.
func (w *World) hasJudgedResults() bool {
	t, e := &w.Tally, &w.checks.Evidence
	// A scenario may expect a panic or a deadlock. Whether the harness still has any other check is judged apart.
	if len(w.current.spec.Checks.Answered) > 0 || t.subjects.expectsFailure {
		return t.hasResults()
	}
	return e.Decisions > 0 || e.Streamed > 0 || e.HasSlot || e.HasRead
}

// noteSilentChecks notes the checks of which a run hears only if they fail, and reports whether there is one.
func (w *World) noteSilentChecks() (found bool) {
	for _, c := range [...]struct {
		name   string
		isMade bool
	}{
		{checkViolated, w.Harness.Calls.Has("Violated")},
		{check.Mild, w.Harness.Calls.Has("GaveUp")},
		{check.Test, w.Harness.Calls.Has("T") || w.Tally.subjects.hasTest},
		{goroutines.RaceCheck, goroutines.HasWatched()},
	} {
		if c.isMade {
			w.checks.Evidence.NoteMade(c.name, "")
			found = true
		}
	}
	return found
}

// annotatedChecks reports whether the program has an annotation that can fail a run, and whether the latest run has
// evaluated one. The annotation unreachable is evaluated by any work that does not reach it.
func annotatedChecks(hasWorked bool) (isDeclared, isEvaluated bool) {
	items := probe.Items()
	touched := probe.Run{}.Touched(probe.Bins, nil)
	for i := range items {
		own := &items[i]
		if !probe.HasNever(own.Bins) {
			continue
		}
		isDeclared = true
		// The points of a covergroup are sampled together, and its crosses may have no bin for a sample.
		isItsHit := func(t probe.Touch) bool {
			item := &items[t.ID-probe.FirstItem]
			return item == own || own.Group != "" && item.Group == own.Group && item.Package == own.Package
		}
		if hasWorked && own.Kind == string(probe.VerbUnreachable) || slices.ContainsFunc(touched, isItsHit) {
			return true, true
		}
	}
	return isDeclared, false
}

// adviseSubject says what a harness has to change if its checks have had nothing to judge. A search shows the
// advice of its first run, which may have had no request. So the source counts too.
func (w *World) adviseSubject() string {
	onlyAnswers := w.Harness.Calls.Has("Answer") && !slices.ContainsFunc([]string{"Decide", "Agree", "Stream"}, w.Harness.Calls.Has)
	switch t := &w.Tally; {
	case t.evidence.HasWrite || w.Harness.Calls.Has("Wrote"):
		return "a history without a read is always linearizable: let the nodes call env.Read; if the harness does that, see in ijongo replay why no read is answered"
	case t.hasResults() || onlyAnswers:
		return "no answer had a slot above 0, so none could go back: pass the slot to env.Answer, or add c.Answers or another check; " +
			"if the harness does that, see in ijongo replay why no request is answered"
	case t.subjects.awaitsAnnotation:
		return "no annotated check was evaluated: make the harness reach one, or let the nodes call env.Decide, env.Agree or env.Answer"
	}
	return "let the nodes call env.Decide, env.Agree or env.Answer, or add c.Always, c.Converge or c.Finally; " +
		"if the harness does that, check that the nodes send messages, that their timers fire, and that c.Timeout suits them"
}
