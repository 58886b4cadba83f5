package experiment

import (
	"cmp"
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
	for _, t := range slices.Concat(q.twins, q.furtherTwins()) {
		if len(q.Suspects) == 0 {
			q.compare(t)
		}
	}
}

// furtherTwins returns the twins that belong to no cause. The passing ones lack a needed step, have the last such
// step at another time, or only have another seed.
func (q *inquiry) furtherTwins() []twins {
	if len(q.Needed) == 0 {
		return []twins{{wholeRun, q.unchanged(), []variant{q.unchanged()}}}
	}
	last := slices.Max(q.Needed)
	without, moved := twins{step: q.Needed[0], failing: q.unchanged()}, twins{last, q.unchanged(), []variant{q.unchanged()}}
	for _, i := range slices.Backward(q.Needed) {
		without.passing = append(without.passing, q.without(i))
	}
	for _, ms := range []time.Duration{30, -30, 450, -450, 3700, -3700} {
		if s := edit.Shifted(q.Scenario, ms*time.Millisecond, last); s != nil {
			moved.passing = append(moved.passing, variant{scenario: s})
		}
	}
	switch {
	case len(q.Confirmed()) > 0:
		return []twins{without}
	case q.Scenario.Steps[last].Verb == scenario.Do: // if only data differs, all code of the call is suspect
		return []twins{without, {last, q.unchanged(), []variant{q.without(last)}}}
	}
	return []twins{without, moved}
}

// compare sets the suspects to what only the failing twins do. All runs are equal until their step, so what they
// have done by then tells none apart.
func (q *inquiry) compare(t twins) {
	q.lab.Doing = "comparing failing and passing runs"
	failing, first := q.censuses(t.step, []variant{t.failing}, q.lab.Same)
	passing, _ := q.censuses(t.step, t.passing, func(o wire.Outcome) bool { return o.Ending == wire.OK })
	if q.lab.Err() != nil || len(failing) == 0 || len(passing) == 0 && q.Sample.Passing > 0 {
		return
	}
	q.Suspects = trait.Contrast(failing, passing)
	q.Sample = Sample{len(failing), len(passing), first.Hash, first.Acted, failing[0].Moments}
}

// addEffect adds to the latest confirmed cause the first code that only its failing twin runs, of the code that
// the first function selects, or else the next. For an error, that is the last function that handles it.
func (q *inquiry) addEffect(c *Cause, role string, choices ...func(trait.Shared) bool) {
	q.compare(q.twins[len(q.twins)-1])
	q.twins = q.twins[:len(q.twins)-1]
	for _, selects := range choices {
		i := slices.IndexFunc(q.Suspects, func(s trait.Shared) bool { return s.Func != "" && s.Passing == 0 && selects(s) })
		if i < 0 {
			continue
		}
		s := q.Suspects[i].Sighting
		if onward := q.Suspects[i].Onward; len(onward) > 0 {
			s = onward[len(onward)-1]
		}
		c.Places = append(c.Places, Place{Role: role, At: s.At, Machine: s.Machine, What: s.Deed(), Stack: s.Frames()})
		return
	}
}

// censuses records variants in turn, with other seeds from a step on, until enough have the wanted outcome.
// Recording may change a run, so each counts by its own outcome.
func (q *inquiry) censuses(step int, variants []variant, wanted func(wire.Outcome) bool) (runs []trait.Run, first *wire.Played) {
	for n := 0; len(runs) < comparedRuns && n < 2*comparedRuns; {
		var requests []lab.Variant
		for ; len(runs)+len(requests) < comparedRuns; n++ {
			requests = append(requests, variants[n%len(variants)].salted(step, n/len(variants)).census())
		}
		for _, o := range q.lab.Run(requests...) {
			if o.Played != nil && o.Played.Refused == nil && wanted(o) {
				runs, first = append(runs, trait.Of(o)), cmp.Or(first, o.Played)
			}
		}
	}
	return runs, first
}
