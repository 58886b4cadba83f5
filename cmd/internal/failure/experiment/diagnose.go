package experiment

import (
	"fmt"
	"reflect"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// An Examination is the experiment for some kinds of step.
type Examination[Q any] struct {
	Doing   string
	Verbs   []scenario.Verb
	Examine func(q Q, step int) *Cause
}

const mostCauses = 2

// A Depth says how much the experiments look for.
type Depth int

const (
	CausesOnly   Depth = iota
	WithSuspects       // it also compares the failing and the passing twins
)

// Conduct lets an engine make its experiments on a scenario that fails with its own seed. If the budget of the lab ends,
// the result has what is known by then, and there is no error.
func Conduct(l *lab.Lab, s *scenario.Scenario, luck Luck, experiments func(*Inquiry)) (*Diagnosis, error) {
	q, before := &Inquiry{Scenario: s, Lab: l, luck: luck, Gaps: gaps{}}, l.Runs
	experiments(q)
	q.Gaps.withhold(&q.Diagnosis)
	q.Runs, q.Unfinished = l.Runs-before, l.Spent()
	if q.Unfinished {
		return new(q.Diagnosis), nil
	}
	return new(q.Diagnosis), l.Err()
}

// Try makes an experiment, and records it as untried if the lab stops before its end.
func (q *Inquiry) Try(doing string, experiment func()) {
	if q.Lab.Err() == nil {
		q.Lab.Doing = doing
		experiment()
	}
	if q.Lab.Err() != nil {
		q.Untried = append(q.Untried, doing)
	}
}

// FindCauses examines the needed steps, the last ones first. It goes on when it has enough causes, because they are
// only suspects while a needed step is unexamined. Own is the inquiry of the engine, which embeds q.
func (q *Inquiry) FindCauses[Q any](own Q, all []Examination[Q]) {
	var covered []scenario.Verb
	for _, e := range all {
		covered = append(covered, e.Verbs...)
		steps := ordered.Filter(q.Needed, func(i int) bool { return slices.Contains(e.Verbs, q.Scenario.Steps[i].Verb) && !q.isRepeated(i) })
		for _, i := range slices.Backward(steps) {
			if slices.ContainsFunc(q.Confirmed(), func(c Cause) bool { return c.Step == i }) {
				continue
			}
			var c *Cause
			q.Try(fmt.Sprintf("%s (step %d)", e.Doing, i), func() { c = e.Examine(own, i) })
			if q.Lab.Err() != nil {
				q.Gaps.Add(q.Scenario, i, "the time was over")
			} else if c != nil && (c.Confirmed || i == steps[len(steps)-1]) && !q.has(c) { // the others are mostly luck
				q.Causes = append(q.Causes, *c)
			}
		}
	}
	q.Gaps.addUncovered(q.Scenario, q.Needed, covered)
	if confirmed := q.Confirmed(); len(confirmed) > 0 {
		q.Causes = confirmed
	}
	q.Causes = ordered.Head(q.Causes, mostCauses)
	slices.SortStableFunc(q.Causes, ordered.By(func(a Cause) int { return a.Step }))
}

// has reports whether a cause is known already. Faults that overlap may do their harm at the same place.
func (q *Inquiry) has(c *Cause) bool {
	return slices.ContainsFunc(q.Causes, func(known Cause) bool {
		if c.Kind == Restart {
			return known.Kind == Restart
		}
		return known.Confirmed == c.Confirmed && len(c.Places) > 0 && reflect.DeepEqual(known.Places, c.Places)
	})
}

// isRepeated reports whether a power cut or a step at a state is needed again later. The earlier one has then missed
// its chance, and only sets the scene.
func (q *Inquiry) isRepeated(step int) bool {
	s := q.Scenario.Steps[step]
	return (s.When != nil || s.Verb == scenario.PowerCut) && slices.ContainsFunc(q.Needed, func(i int) bool { return i > step && q.Scenario.Steps[i].String() == s.String() })
}

// Note records what a control has shown, if that belongs to no cause.
func (q *Inquiry) Note(format string, args ...any) {
	if q.Lab.Err() == nil {
		q.Controls = append(q.Controls, fmt.Sprintf(format, args...))
	}
}
