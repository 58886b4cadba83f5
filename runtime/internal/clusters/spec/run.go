//go:build go1.27

package spec

import (
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Run is the one in progress, as packages workload and calls see it.
type Run interface {
	// Majority returns those of some servers that are up and connected, if they are more than half,
	// and since when nothing has changed.
	Majority(of Set) (members Set, since time.Duration)
	// Deadline returns when the time to recover is over. It is for the final checks.
	Deadline() time.Duration
	// Faultless reports whether no fault has been injected.
	Faultless() bool
	// Sticky reports whether clients remember the server that has answered them.
	Sticky() bool
	// Count adds an operation to the report.
	Count(workload, kind string, r wire.Result, err error)
	// Succeeded reports that an operation has succeeded at some time, which is now.
	Succeeded(at time.Duration)
	// CannotDecide reports that a check is not decided.
	CannotDecide(why string)
	// Note reports something that does not fail the run. Notes with one key are counted together.
	Note(key, text string)
	// Tolerate reports something that would fail the run, or a check that is left out, such as "an exit after a disk
	// fault".
	Tolerate(what string)
	// Traffic returns the time, when a client last tried to reach a server, and when one last sent data to the clients.
	Traffic() (now, asked, answered time.Duration)
	// CheckLocks is DeadlockCheck. It waits until it knows whether a goroutine of a server is stuck at a lock.
	CheckLocks()
	// Calm returns the longest time without a fault since some instant.
	Calm(since time.Duration) time.Duration
}

// DeadlockCheck fails if goroutines of a server wait for locks in a cycle, or for long.
const DeadlockCheck = "no server is deadlocked"

// RequestCheck fails if a request whose client has gone waits for something that can never happen.
const RequestCheck = "every request ends"

// AnswersCheck fails if a server does not answer the probe of package calls.
const AnswersCheck = "every server answers"

// Patience is the least time without a fault after which a goroutine that still waits counts as stuck.
const Patience = 10 * time.Second

// ProgressCheck is the check of a workload that demands progress. No outage explains its failure.
const ProgressCheck = "a majority makes progress"
