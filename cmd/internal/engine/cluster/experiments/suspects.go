package experiments

import (
	"cmp"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// comparedRuns is how many failing runs are compared with as many passing ones.
const comparedRuns = 4

// findSuspects compares twins by what they do, from the nearest twins on, until some differ.
func (q *inquiry) findSuspects() {
	for _, t := range slices.Concat(q.Twins, q.furtherTwins()) {
		if len(q.Suspects) == 0 {
			q.compare(t)
		}
	}
}

// furtherTwins returns the twins that belong to no cause. The passing ones lack a needed step, have the last such
// step at another time, or only have another seed.
func (q *inquiry) furtherTwins() []experiment.Twins {
	if len(q.Needed) == 0 {
		return []experiment.Twins{{Step: experiment.WholeRun, Failing: q.Unchanged(), Passing: []experiment.Variant{q.Unchanged()}}}
	}
	last := slices.Max(q.Needed)
	without, moved := experiment.Twins{Step: q.Needed[0], Failing: q.Unchanged()}, experiment.Twins{Step: last, Failing: q.Unchanged(), Passing: []experiment.Variant{q.Unchanged()}}
	for _, i := range slices.Backward(q.Needed) {
		without.Passing = append(without.Passing, q.Without(i))
	}
	for _, ms := range []time.Duration{30, -30, 450, -450, 3700, -3700} {
		if s := edit.Shifted(q.Scenario, ms*time.Millisecond, last); s != nil {
			moved.Passing = append(moved.Passing, experiment.Variant{Scenario: s})
		}
	}
	switch {
	case len(q.Confirmed()) > 0:
		return []experiment.Twins{without}
	case q.Scenario.Steps[last].Verb == scenario.Do: // if only data differs, all code of the call is suspect
		return []experiment.Twins{without, {Step: last, Failing: q.Unchanged(), Passing: []experiment.Variant{q.Without(last)}}}
	}
	return []experiment.Twins{without, moved}
}

// compare sets the suspects to what only the failing twins do. All runs are equal until their step, so what they
// have done by then tells none apart.
func (q *inquiry) compare(t experiment.Twins) {
	q.Lab.Doing = "comparing failing and passing runs"
	failing, first := q.censuses(t.Step, []experiment.Variant{t.Failing}, q.Lab.Same)
	passing, _ := q.censuses(t.Step, t.Passing, func(o wire.Outcome) bool { return o.Ending == wire.OK })
	if q.Lab.Err() != nil || len(failing) == 0 || len(passing) == 0 && q.Sample.Passing > 0 {
		return
	}
	q.Suspects = trait.Contrast(failing, passing)
	q.Sample = experiment.Sample{Failing: len(failing), Passing: len(passing), Hash: first.Hash, Acted: first.Acted, Moments: failing[0].Moments}
}

// addEffect adds to the latest confirmed cause the first code that only its failing twin runs, of the code that
// the first function selects, or else the next. For an error, that is the last function that handles it.
func (q *inquiry) addEffect(c *experiment.Cause, role string, choices ...func(trait.Shared) bool) {
	q.compare(q.Twins[len(q.Twins)-1])
	q.Twins = q.Twins[:len(q.Twins)-1]
	for _, selects := range choices {
		i := slices.IndexFunc(q.Suspects, func(s trait.Shared) bool { return s.Func != "" && s.Passing == 0 && selects(s) })
		if i < 0 {
			continue
		}
		s := q.Suspects[i].Sighting
		if onward := q.Suspects[i].Onward; len(onward) > 0 {
			s = onward[len(onward)-1]
		}
		c.Places = append(c.Places, experiment.Place{Role: role, At: s.At, Machine: s.Machine, What: s.Deed(), Stack: s.Frames()})
		return
	}
}

// censuses records variants in turn, with other seeds from a step on, until enough have the wanted outcome.
// Recording may change a run, so each counts by its own outcome.
func (q *inquiry) censuses(step int, variants []experiment.Variant, wanted func(wire.Outcome) bool) (runs []trait.Run, first *wire.Played) {
	for n := 0; len(runs) < comparedRuns && n < 2*comparedRuns; {
		var requests []lab.Variant
		for ; len(runs)+len(requests) < comparedRuns; n++ {
			requests = append(requests, salted(variants[n%len(variants)], step, n/len(variants)).Census())
		}
		for _, o := range q.Lab.Run(requests...) {
			if o.Played != nil && o.Played.Refused == nil && wanted(o) {
				runs, first = append(runs, trait.Of(o)), cmp.Or(first, o.Played)
			}
		}
	}
	return runs, first
}
