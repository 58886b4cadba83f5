package steer

import (
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/internal/schedule"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Cluster makes the runs of a search, one at a time. A run is paused between two calls: the
// cue of its last step has come, and that step's action may still change.
type Cluster interface {
	// Applies reports whether the cluster has all that a scenario names.
	Applies(s *scenario.Scenario) bool

	// Branch makes a copy of a snapshot the current run. It reports false if there is no such snapshot.
	Branch(key string) (bool, error)
	// Snapshot takes a snapshot of the current run, if it can.
	Snapshot(key string) (bool, error)
	// Drop releases a snapshot, if it is there.
	Drop(key string)

	// Play continues the current run, or begins one if there is none, until the cue of the last step.
	// If that is a time, a wanted state may come first. If it is a trigger, Play gives up after
	// the step's At.
	Play(s *scenario.Scenario, w *Wants) (Stop, error)
	// End ends the run: after the last step and the recovery, or else where it is.
	End(s *scenario.Scenario, w *Wants, recover bool) (Stop, error)
}

// A Stop is where a run has paused or ended.
type Stop struct {
	Over, Failed bool
	Cost         float64  // from the start of the run, in scheduling steps
	Monitor      *Monitor // valid until the next call
	Sites        []uint8  // likewise: how often each has been visited since the last stop

	Claimed bool   // a wanted state has claimed the last step; its trigger may not have come before a failure
	Call    string // the rare system call that has, if it was one

	Triggered bool // the cue was a trigger
	It        int  // the index of the machine of the latest trigger, or -1
	Clients   bool // it was on the clients' machine; the search then sets It to a server
	Waits     bool // the goroutine of the trigger waits for the action, and can be delayed
	Full      bool // the run has room for few more faults

	SetUp  time.Duration                                       // when the set-up was done, or 0
	Calls  [scenario.MaxSteps]operation.Status                 // by step
	Result func(step int) (took time.Duration, message string) // of a call that has returned; valid until the next call
	Edges  []byte                                              // the counters of a run that is over, likewise

	schedule.State
}

// A Topic is an annotation, item or system call whose values are states.
type Topic struct {
	Name    string
	Weight  float64
	Most    int  // values; later ones are ignored
	Call    bool // a rare system call
	Written bool // by the user; see classes.go
	Ranked  bool // its values are records
	Falls   bool // a smaller one is better
	Valued  bool // each visit has a value
	Changes bool // its state is that the value changes
	Spans   bool // it crosses instances on two machines

	Callers string // the system call whose callers are its values, or ""

	Site *ijon.Site // if it is one; its name is then that of siteName
}

// Config describes a search.
type Config struct {
	*schedule.Spec // with the settings of the current run

	// Variant returns the cluster whose settings a function chooses. It is for one that has any.
	Variant func(choose func(schedule.Setting) string) (*schedule.Spec, error)

	Topics []Topic
	Date   string // of its scenarios

	Sites    []ijon.Site
	StandIns int // so many of them are entries that stand in for annotations

	Outages     *schedule.Outages // shared with the random runs
	RNG         *mutate.RNG
	Order       uint64 // seeds the order of the sweep; the same in all parts
	Part, Parts int    // this search takes one in Parts of the tries of each state

	Blind      bool // all runs scatter, and no prefix is kept
	OnlyFaults bool // no run preempts
	Goal       bool // the topics are those of a goal
	AtOnce     bool // few random runs come first
}

// assert panics unless an invariant of the search holds.
func assert(holds bool, otherwise string) {
	if !holds {
		panic("steer: " + otherwise)
	}
}
