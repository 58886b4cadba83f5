//go:build go1.27

package worker

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A run is costly if it does many times the usual work, as a cluster in a livelock does. Such a
// run is new in many ways, and each run that goes on from it is costly again. So it teaches the
// search nothing but its failure, it ends its burst, and its arm pays for all of it. An executor
// may also end it early.
const (
	costlyTimes = wire.DefaultCostLimit // the usual work
	usualRuns   = 16                    // it takes to know what is usual
)

// usualWork is the mean work of runs. Costly ones count as if they were just not.
type usualWork struct {
	mean, runs float64 // 0 until usualRuns have been made
	first      []float64
}

// add adds a run. It returns how many usual runs that is worth if it is costly, and else 1.
func (u *usualWork) add(work uint64) (times float64) {
	w, times := float64(work), 1.0
	switch most := costlyTimes * u.mean; {
	case work == 0: // the harness does not say
		return 1
	case u.runs == 0:
		u.addFirst(w)
		return 1
	case w > most:
		w, times = most, w/u.mean
	}
	u.runs++
	u.mean += (w - u.mean) / u.runs
	return times
}

// addFirst adds one of the first runs. Those that are costly are known by the median of all of them.
func (u *usualWork) addFirst(work float64) {
	if u.first = append(u.first, work); len(u.first) < usualRuns {
		return
	}
	slices.Sort(u.first)
	most := costlyTimes * u.first[usualRuns/2]
	for _, w := range u.first {
		u.mean += min(w, most) / usualRuns
	}
	u.runs, u.first = usualRuns, nil
}

// noteOverrun counts the run in hand if it has passed the executor's limit, and sends the first of
// each kind to be kept.
func (w *Worker) noteOverrun() {
	overrun := w.run.outcome.Overrun
	if overrun == nil {
		return
	}
	class := wire.Costly
	if overrun.Cut {
		class = wire.Cut
	}
	if a := w.setAside(class, &wire.Outcome{Key: overrun.Place}, ""); a != nil {
		w.sendExample(a, &wire.Outcome{Key: overrun.Place, Text: "the run has passed the limit of cost " + overrun.Place}, nil)
	}
}
