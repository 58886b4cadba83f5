package experiment

import (
	"slices"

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
func (l *lab) findSuspects() {
	t := l.nearestTwins()
	if len(t.passing) == 0 {
		return
	}
	l.doing = "comparing failing and passing runs"
	failing := l.censuses(t.step, []variant{t.failing}, l.Same)
	passing := l.censuses(t.step, t.passing, func(o wire.Outcome) bool { return o.Fault == wire.OK })
	if l.err == nil {
		l.Suspects = trait.Contrast(failing, passing)
	}
}

// nearestTwins returns those of the last cause. Without one, the passing twins lack an argument of a call or a
// step that the failure needs.
func (l *lab) nearestTwins() twins {
	if len(l.twins) > 0 {
		return l.twins[0]
	}
	if len(l.Needed) == 0 {
		return twins{}
	}
	t := twins{step: l.Needed[0], failing: l.unchanged(), passing: l.withoutArguments()}
	for _, i := range slices.Backward(l.Needed) {
		t.passing = append(t.passing, l.without(i))
	}
	return t
}

// withoutArguments returns the runs that pass when one argument of a needed call has its first value.
func (l *lab) withoutArguments() (passing []variant) {
	l.doing = "leaving out arguments"
	var variants []variant
	for _, i := range slices.Backward(l.Needed) {
		for _, arg := range l.base.Args[i] {
			if !arg.Implied && len(variants) < mostArguments {
				variants = append(variants, l.unchanged().edited(i, func(s *scenario.Step) { s.Args = s.Args.Without(arg.Name) }))
			}
		}
	}
	for n, r := range l.run(variants...) {
		if r.passes {
			passing = append(passing, variants[n])
		}
	}
	return passing
}

// censuses records variants in turn, with other seeds from a step on, until enough have the wanted outcome.
// Recording may change a run, so each counts by its own outcome.
func (l *lab) censuses(step int, variants []variant, wanted func(wire.Outcome) bool) (runs []trait.Run) {
	for n := 0; len(runs) < comparedRuns && n < 2*comparedRuns; {
		var requests []wire.Request
		for ; len(runs)+len(requests) < comparedRuns; n++ {
			request := variants[n%len(variants)].salted(step, n/len(variants)).request()
			request.Census = true
			requests = append(requests, request)
		}
		for _, o := range l.ask(requests...) {
			if o.Played != nil && o.Played.Refused == nil && wanted(o) {
				runs = append(runs, trait.Of(o))
			}
		}
	}
	return runs
}
