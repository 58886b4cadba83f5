//go:build go1.27

package control

import (
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Block is what a run and its executor say to each other. It lies in the memory that the
// machines share, so that its contents do not change their heaps. The executor uses it before
// the run, while that is paused, and after it.
type Block struct {
	Status  status
	Monitor monitor.Monitor
	Sites   probe.SiteCounters
	Credit  abi.Credit
	Metered bool   // a search keeps account of the run
	Outline uint64 // the executor's [spec.Spec.Outline], or 0 if the harness is not to compare it with its own
	Limit   Limit
	Values  ValueLog
	Census  Census
	Views   ViewOrder
	Mutants probe.Mutants

	Experiment Experiment
	Script     compiled.Script
	Faults     probe.Faults // among the steps that have acted
}

// A status says where a run is.
type status struct {
	Acted   [scenario.MaxSteps]time.Duration // when each step has, or 0
	Results [scenario.MaxSteps]Result        // of those that call an operation
	Served  [scenario.MaxSteps]bool          // a call or an operation has succeeded during the step's fault
	Worked  [scenario.MaxSteps + 1]bool      // one has succeeded between the step before and this one

	Ready     time.Duration                       // when the cluster was first ready, or 0
	Achieved  [scenario.MaxSteps]scenario.Effects // all but WasFelt, which is in the Credit
	Disturbed [scenario.MaxSteps]bool             // a fault has overlapped the call of the step

	// What the records of the scenario have done to the run:
	Departed bool                                 // they have changed it
	Moved    [scenario.MaxSteps + 1]time.Duration // what they have added to the time of each step, and then to "until"
	Extended time.Duration                        // the most that they have added to a timeout

	Phase Phase

	// Why the run pauses. The executor clears both.
	AtStep  bool // a step has asked for it
	Showing bool // the executor is to read the CPU time, and has nothing else to do

	SetUp time.Duration // when the functions of Setup were done, or 0

	Step      int         // whose cue is awaited, or has come; the script's length after the last
	Period    int         // for probe.Listener
	Triggered bool        // the cue was a trigger, and it has come
	It        int         // the machine of the latest trigger
	Trigger   abi.Trigger // which that was
	Clients   bool        // it was on their machine
	Waits     bool        // its goroutine waits for the action
	OnClients bool        // they have visited the state of the awaited trigger, which is not for them

	scope.State
	Violator spec.Set // machines that are ending because an annotation does not hold
	Passed   Passed
	Healed   bool // all faults are over, and clients do no more
	Hurried  bool // a shutdown was paused, and then killed at the end of the cluster's Grace

	Idle  int // steps that have had no effect
	Tally Tally

	Readings Readings
	Misses   Misses

	// When the recovery has made the checks of Always, and has ended its views; or 0.
	AlwaysAt, ViewedAt time.Duration

	// Of a run with an outage:
	Progress  uint32        // rises with the simulated time
	FaultsEnd time.Duration // or 0, until the last step has acted
	Accused   uint64        // the monitor.Key of the check that a client has reported as violated
}

// Times returns when the steps have acted, as far as the run has got.
func (s *status) Times() (all []time.Duration) {
	for i := 0; i < len(s.Acted) && s.Acted[i] != 0; i++ {
		all = append(all, s.Acted[i])
	}
	return all
}

// A Block has to fit between Desk and the next field that is in use.
var _ [unsafe.Offsetof(abi.Head{}.LongTimers) - unsafe.Offsetof(abi.Head{}.Desk) - unsafe.Sizeof(Block{})]byte

// BlockOf returns the control block in the shared memory of a run.
func BlockOf(head *abi.Head) *Block { return (*Block)(unsafe.Pointer(&head.Desk)) }

// HeadOf returns the shared memory that a shared plan is part of.
func HeadOf(plan *abi.Plan) *abi.Head {
	return (*abi.Head)(unsafe.Pointer(uintptr(unsafe.Pointer(plan)) - unsafe.Offsetof(abi.Head{}.Plan)))
}

// Load puts a script in the control block of a run that has not begun. It touches no more of the
// sparse file than it needs.
func (b *Block) Load(s *compiled.Script) {
	b.Status, b.Limit, b.Values.used = status{}, Limit{}, 0
	b.Credit, b.Experiment.On, b.Experiment.Sites = abi.Credit{}, false, false
	b.Monitor.Reset()
	b.Mutants.Reset()
	b.Faults.Reset()
	b.Script.Settings, b.Script.Length = s.Settings, s.Length
	copy(b.Script.Steps[:], s.Steps[:s.Length])
	if b.forgetSites(); s.Watch.Census {
		b.beginCensus()
	}
}

// Await notes the step whose cue the harness awaits from now on, and renews the budget of guessed states.
// They have none where visits are counted. It must not matter which state the step awaits, because a steered
// run learns that later than its replay.
func (b *Block) Await(step int) {
	b.Status.Step, b.Status.Period, b.Mutants.Step = step, 0, uint16(step)
	s := &b.Script
	b.Faults.Count = 0
	for i := range step {
		if s.Steps[i].Action().IsFault() {
			b.Faults.Count++
		}
	}
	if counts := s.Watch.Census || step < s.Length && s.Steps[step].Nth > 1; s.Budgeted && !counts {
		b.Status.Period = 1 + step
	}
}

// Want prepares the block for the time until the next pause of a steered run. The harness adds the
// sites of its triggers to those that are heard.
func (b *Block) Want(w *monitor.Wants) {
	b.Monitor.Want(w)
	b.forgetSites()
	for _, site := range w.Sites {
		b.Sites.Heard[site] = true
	}
}

// SiteCounts returns how often each site has been visited, since Load or Want.
func (b *Block) SiteCounts() []uint8 { return b.Sites.Counts[:probe.NumSites()] }

// forgetSites runs at every step. The compiler turns each of its loops into one clearing of memory.
func (b *Block) forgetSites() {
	n := probe.NumSites()
	clear(b.Sites.Counts[:n])
	clear(b.Sites.Heard[:n])
	clear(b.Sites.Requests[:n])
	clear(b.Sites.Marks[:n])
}
