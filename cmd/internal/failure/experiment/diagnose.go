package experiment

import (
	"fmt"
	"reflect"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// An examination is the experiment for some kinds of step.
type examination struct {
	doing   string
	verbs   []scenario.Verb
	examine func(q *inquiry, step int) *Cause
}

const mostCauses = 2

// A Depth says how much [Diagnose] looks for.
type Depth int

const (
	CausesOnly   Depth = iota
	WithSuspects       // it also compares the failing and the passing twins
)

// Diagnose makes the experiments on a scenario that fails with its own seed. If the budget of the lab ends, the
// result has what is known by then, and there is no error.
func Diagnose(l *lab.Lab, s *scenario.Scenario, depth Depth) (*Diagnosis, error) {
	q, before := &inquiry{Scenario: s, lab: l, gaps: gaps{}}, l.Runs
	if !engine.OfScenario(s).Servers {
		q.diagnoseNodes()
	} else {
		q.diagnoseCluster(depth)
	}
	q.gaps.withhold(&q.Diagnosis)
	q.Runs, q.Unfinished = l.Runs-before, l.Spent()
	if q.Unfinished {
		return new(q.Diagnosis), nil
	}
	return new(q.Diagnosis), l.Err()
}

// try makes an experiment, and records it as untried if the lab stops before its end.
func (q *inquiry) try(doing string, experiment func()) {
	if q.lab.Err() == nil {
		q.lab.Doing = doing
		experiment()
	}
	if q.lab.Err() != nil {
		q.Untried = append(q.Untried, doing)
	}
}

// findCauses examines the needed steps, the last ones first. It goes on when it has enough causes, because they are
// only suspects while a needed step is unexamined.
func (q *inquiry) findCauses(all []examination) {
	for _, e := range all {
		steps := ordered.Filter(q.Needed, func(i int) bool { return slices.Contains(e.verbs, q.Scenario.Steps[i].Verb) && !q.isRepeated(i) })
		for _, i := range slices.Backward(steps) {
			if slices.ContainsFunc(q.Confirmed(), func(c Cause) bool { return c.Step == i }) {
				continue
			}
			var c *Cause
			q.try(fmt.Sprintf("%s (step %d)", e.doing, i), func() { c = e.examine(q, i) })
			if q.lab.Err() != nil {
				q.gaps.add(q.Scenario, i, "the time was over")
			} else if c != nil && (c.Confirmed || i == steps[len(steps)-1]) && !q.has(c) { // the others are mostly luck
				q.Causes = append(q.Causes, *c)
			}
		}
	}
	q.gaps.addUncovered(q.Scenario, q.Needed, all)
	if confirmed := q.Confirmed(); len(confirmed) > 0 {
		q.Causes = confirmed
	}
	q.Causes = ordered.Head(q.Causes, mostCauses)
	slices.SortStableFunc(q.Causes, ordered.By(func(a Cause) int { return a.Step }))
}

// has reports whether a cause is known already. Faults that overlap may do their harm at the same place.
func (q *inquiry) has(c *Cause) bool {
	return slices.ContainsFunc(q.Causes, func(known Cause) bool {
		if c.Kind == Restart {
			return known.Kind == Restart
		}
		return known.Confirmed == c.Confirmed && len(c.Places) > 0 && reflect.DeepEqual(known.Places, c.Places)
	})
}

// isRepeated reports whether a power cut or a step at a state is needed again later. The earlier one has then missed
// its chance, and only sets the scene.
func (q *inquiry) isRepeated(step int) bool {
	s := q.Scenario.Steps[step]
	return (s.When != nil || s.Verb == scenario.PowerCut) && slices.ContainsFunc(q.Needed, func(i int) bool { return i > step && q.Scenario.Steps[i].String() == s.String() })
}
