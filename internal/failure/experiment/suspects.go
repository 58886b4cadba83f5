package experiment

import (
	"slices"

	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// The runs that are compared.
const (
	comparedRuns  = 4 // that fail, and that pass
	mostArguments = 6 // that are left out in turn
)

// findSuspects compares the nearest twins by what they do. All runs are equal until their step, so what they have
// done by then tells none apart.
func (q *inquiry) findSuspects() {
	t := q.nearestTwins()
	if len(t.passing) == 0 {
		return
	}
	q.lab.Doing = "comparing failing and passing runs"
	failing := q.censuses(t.step, []variant{t.failing}, q.lab.Same)
	passing := q.censuses(t.step, t.passing, func(o wire.Outcome) bool { return o.Fault == wire.OK })
	if q.lab.Err() == nil {
		q.Suspects = trait.Contrast(failing, passing)
	}
}

// nearestTwins returns those of the last cause. Without one, the passing twins lack an argument of a call or a
// step that the failure needs.
func (q *inquiry) nearestTwins() twins {
	if len(q.twins) > 0 {
		return q.twins[0]
	}
	if len(q.Needed) == 0 {
		return twins{}
	}
	t := twins{step: q.Needed[0], failing: q.unchanged(), passing: q.withoutArguments()}
	for _, i := range slices.Backward(q.Needed) {
		t.passing = append(t.passing, q.without(i))
	}
	return t
}

// withoutArguments returns the runs that pass when one argument of a needed call has its first value.
func (q *inquiry) withoutArguments() (passing []variant) {
	q.lab.Doing = "leaving out arguments"
	var variants []variant
	for _, i := range slices.Backward(q.Needed) {
		for _, arg := range q.base.Args[i] {
			if !arg.Implied && len(variants) < mostArguments {
				variants = append(variants, q.unchanged().edited(i, func(s *scenario.Step) { s.Args = s.Args.Without(arg.Name) }))
			}
		}
	}
	for n, o := range q.run(variants...) {
		if o.Fault == wire.OK {
			passing = append(passing, variants[n])
		}
	}
	return passing
}

// censuses records variants in turn, with other seeds from a step on, until enough have the wanted outcome.
// Recording may change a run, so each counts by its own outcome.
func (q *inquiry) censuses(step int, variants []variant, wanted func(wire.Outcome) bool) (runs []trait.Run) {
	for n := 0; len(runs) < comparedRuns && n < 2*comparedRuns; {
		var requests []lab.Variant
		for ; len(runs)+len(requests) < comparedRuns; n++ {
			request := variants[n%len(variants)].salted(step, n/len(variants)).inLab()
			request.Census = true
			requests = append(requests, request)
		}
		for _, o := range q.lab.Run(requests...) {
			if o.Played != nil && o.Played.Refused == nil && wanted(o) {
				runs = append(runs, trait.Of(o))
			}
		}
	}
	return runs
}
