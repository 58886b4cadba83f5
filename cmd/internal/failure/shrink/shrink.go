package shrink

import (
	"fmt"
	"runtime"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Lanes returns how many processes share the branches of a cluster. Each plays a shared prefix
// once for itself, and has memory of its own for the snapshots.
func Lanes() int { return min(runtime.GOMAXPROCS(0), 4) }

// A Goal says how an input is shrunk, and who hears of the results.
type Goal struct {
	Admits func(*scenario.Scenario) bool // reports whether a failing candidate may be a result; nil admits all

	Ending wire.Ending
	Flaky  bool // some runs of the input have passed

	Fixed []string // the settings of nodes that keep their values, as NAME=VALUE

	Lanes int // how many candidates of a scenario run at a time; 0 is [Lanes]

	// Each of these may be nil.
	Progress func(size int) // is called with each smaller [repro.Harness.Size] that fails
	Better   func(Result)   // is called with each result that is better than the one before
	Status   func(Status)   // is called after each run
}

// A Result is the smallest input that has failed.
type Result struct {
	repro.Input
	Text   string // the message of the failure; empty if the input has not run
	Passes []Pass // in the order of their first runs; only in the last result
}

// A Status says how far shrinking has got.
type Status struct {
	Size  int      // the size of the best result
	Rate  lab.Rate // how often that result fails with other seeds; zero before the first run
	Runs  int      // the number of runs so far
	Doing string   // what the next runs are for
}

// String returns the status for a progress line.
func (s Status) String() string {
	text := fmt.Sprintf("size %d", s.Size)
	if s.Rate.Runs > 0 {
		text += fmt.Sprintf(", failing with %d of %s", s.Rate.Hits, plural.Of(s.Rate.Runs, "seed"))
	}
	return fmt.Sprintf("%s, run %d: %s", text, s.Runs, s.Doing)
}

// RateSeeds is how many seeds measure the rate of a result. They differ from the seeds by which the result
// was chosen.
const RateSeeds = 20
