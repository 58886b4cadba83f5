package spec

import (
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A Run is the one in progress, as package workload sees it.
type Run interface {
	// Majority returns those of some servers that are up and connected, if they are more than half,
	// and since when nothing has changed.
	Majority(of Set) (members Set, since time.Duration)
	// Deadline returns when the time to recover is over. It is for the final checks.
	Deadline() time.Duration
	// Faultless reports whether no fault has been injected.
	Faultless() bool
	// Count adds an operation to the report.
	Count(workload, kind string, r wire.Result, err error)
	// Succeeded reports that an operation has succeeded at some time, which is now.
	Succeeded(at time.Duration)
	// CannotDecide reports that a check is not decided.
	CannotDecide(why string)
}

// ProgressCheck is the check of a workload that demands progress. No outage excuses its failure.
const ProgressCheck = "a majority makes progress"
