package fuzz

// A run is costly if it does many times the usual work, as a cluster in a livelock does. Such a
// run is new in many ways, and each run that goes on from it is costly again. So it teaches the
// search nothing but its failure, it ends its burst, and its arm pays for all of it.
const (
	costlyTimes = 10 // the usual work
	usualRuns   = 16 // it takes to know what is usual
)

// usualWork is the mean work of runs. Costly ones count as if they were just not.
type usualWork struct{ mean, runs float64 }

// add adds a run. It returns how many usual runs that is worth if it is costly, and else 1.
func (u *usualWork) add(work uint64) (times float64) {
	if work == 0 { // the harness does not say
		return 1
	}
	w, times := float64(work), 1.0
	if most := costlyTimes * u.mean; u.runs >= usualRuns && w > most {
		w, times = most, w/u.mean
	}
	u.runs++
	u.mean += (w - u.mean) / u.runs
	return times
}
