package engine

import "time"

// A Budget says how many runs, or how much time, each task of the command is worth.
type Budget struct {
	Run time.Duration // what a run takes, in orders of magnitude

	Similar     int    // inputs like one that is judged
	GoalSeeds   int    // for a saved scenario that does not hit its bins; a change of the code acts much like another seed
	Suspicion   int    // runs of the search for a saved suspicion
	Differences int    // runs to shrink all inputs in which old and new code differ
	Mutant      uint64 // runs to catch a mutant, by default

	// A confirmation may take the CPU time Confirm, or that of ConfirmRuns usual runs.
	Confirm     time.Duration
	ConfirmRuns int

	LeastWork  time.Duration // on each failure, however little time is left
	SavePeriod time.Duration // the least time between two records of an input that gets smaller

	// Snapshots is how many processes a worker may keep as snapshots of its runs.
	Snapshots int
}

// Affords reports whether so many runs are quick enough for work that nobody has asked for.
func (b Budget) Affords(runs int) bool { return time.Duration(runs)*b.Run <= 10*time.Second }
