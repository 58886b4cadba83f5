//go:build go1.27

package executor

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

const (
	// The first freeOverruns of each kind are played to their end, unless one of them fails.
	freeOverruns = 3

	// Further ones are while the turns beyond the limit are at most one in excessOneIn of all.
	excessOneIn = 5
)

// A limiter keeps the runs of a search within a multiple of the usual cost.
//
// Only the end of a run shows whether it has found a livelock, or is slow and correct. So a run that
// passes the limit goes on if its kind is new, or if such runs are rare. Any other is cut, and the
// search cannot pass then. A run is also cut at a failing check that the search has reported already.
// Everything is counted in turns, so the same search cuts the same runs.
type limiter struct {
	terms   control.Terms   // of the next run that begins
	turns   uint64          // the limit of the request in progress
	overrun control.Overrun // of that request

	total, excess uint64         // turns of all runs, and those beyond their limit
	played        map[uint64]int // overruns that have gone on, by kind
	spent         []uint64       // the kinds that have had their free overruns
}

// open sets the terms for a request.
func (l *limiter) open(r *run.Request, c *spec.Spec) {
	l.terms, l.turns, l.overrun = control.Terms{}, 0, control.Overrun{}
	if r.Usual == 0 || c.CostLimit <= 0 {
		return
	}
	l.turns = max(uint64(r.Usual*float64(c.CostLimit)), wire.CostlyTurns)
	l.terms.Turns = l.turns
	if l.excess*excessOneIn > l.total {
		copy(l.terms.Cuts[:], l.spent)
	}
	for i := range min(len(r.Reported), len(l.terms.Reported)) {
		l.terms.Reported[i] = monitor.Key(r.Reported[i])
	}
}

// impose gives the terms to a run that begins, or that goes on from a snapshot.
func (l *limiter) impose(on *control.Limit, eachStep bool) {
	on.Terms, on.Overrun = l.terms, control.Overrun{}
	on.EachStep = eachStep
}

// ended takes note of a run with so many turns. The further runs of its request, which only repeat
// it, have no limit.
func (l *limiter) ended(limit *control.Limit, turns uint64, healed, failed bool) {
	if l.terms.Turns == 0 {
		return
	}
	l.terms = control.Terms{}
	if limit.Exceeded(turns) { // since the harness last looked
		limit.Passed, limit.Healed = true, healed
	}
	l.total, l.overrun = l.total+turns, limit.Overrun
	if !limit.Passed || limit.Cut {
		return
	}
	if within := limit.Counted + limit.Turns; turns > within {
		l.excess += turns - within
	}
	l.spend(limit.Kind(), failed)
}

// spend counts an overrun that has been played to its end.
func (l *limiter) spend(kind uint64, failed bool) {
	if l.played == nil {
		l.played = map[uint64]int{}
	}
	if l.played[kind] >= freeOverruns {
		return
	}
	l.played[kind]++
	if failed || l.played[kind] == freeOverruns {
		l.played[kind], l.spent = freeOverruns, append(l.spent, kind)
	}
}

// describe adds to the outcome of the request.
func (l *limiter) describe(o *run.Outcome) {
	o.Cost.Limit = l.turns
	if l.overrun.Passed {
		o.Overrun = &run.Overrun{Place: l.overrun.Place(), Cut: l.overrun.Cut}
	}
}
