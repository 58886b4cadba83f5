//go:build go1.27

package generate

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Cluster makes the runs of a search, one at a time. A run is paused between two calls: the cue of its
// last step has come, and that step's action may still change.
type Cluster interface {
	// Variant returns the cluster whose settings a function has chosen.
	Variant(choose func(scope.Setting) string) (*scope.Spec, error)

	// Play continues the current run until the cue of the last step. If that is a time, a wanted state may
	// come first. If it is a trigger, Play gives up after the step's At.
	//
	// If there is no current run, Play begins one. It may continue the snapshot of an earlier run that has
	// begun alike.
	Play(s *scenario.Scenario, w *monitor.Wants) (Stop, error)

	// End ends the run: after the last step and the recovery, or else where it is.
	End(s *scenario.Scenario, w *monitor.Wants, recover bool) (Stop, error)
}

// A Stop is where a run has paused or ended. What it points to is valid until the run goes on.
type Stop struct {
	Over, Failed bool
	Cost         float64 // from the start of the run, in scheduling steps
	Saved        float64 // what a snapshot has saved of that, less the cost of taking and using it

	// Of a run that is over:
	Passed bool        // it has passed the final checks
	Viewed view.Change // the changes across which it has compared views

	Monitor *monitor.Monitor
	Sites   feature.SiteVisits // since the last stop
	Edges   []byte             // the counters of a run that is over

	Claimed   bool   // a wanted state has claimed the last step; a failure may have come before its trigger
	RareCall  string // the system call that has claimed it, if it was one
	Triggered bool   // the cue was a trigger, and it has come
	It        int    // the index of the machine of the latest trigger, or -1
	Clients   bool   // that trigger was on the clients' machine
	Waits     bool   // its goroutine waits for the action, and can be delayed
	Full      bool   // the run has room for few more faults

	SetUp    time.Duration         // when the set-up was done, or 0
	Times    []time.Duration       // when each step has acted, or 0
	Result   func(step int) Result // of the request of a step
	Sent     []uint64              // the packets that each server has sent to other servers
	Usage    scope.Usage
	Timeouts fault.Timeouts
	Timers   func() []Timer // that requests have set on servers

	TimerClasses uint64   // of all timers of the servers, as in abi.State
	TimersOf     []uint64 // the same for each server, if it has a process of its own

	scope.State
}

// A Result is what has come of a request so far.
type Result struct {
	operation.Status
	Took  time.Duration // if it has succeeded
	Cost  float64       // the scheduling steps of all machines during that time
	Error func() string // if it has failed
	Wrote bool          // a server has written to its disk for it
	Sent  bool          // a server has sent to another one for it
}

// A Timer is one that has not fired yet.
type Timer struct {
	Machine int // its index
	Step    int // whose request has set it
	Due     time.Duration
}
