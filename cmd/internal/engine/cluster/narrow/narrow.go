package narrow

import (
	"slices"
	"sort"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Never is an instant that no run reaches.
const Never = 10_000 * time.Hour

// A Search finds the few system calls that the faults of a failing scenario have to affect. A fault meets a call if it
// delays the call, loses its message or makes it fail. An experiment can spare a call, which then works as usual.
type Search struct {
	Lab   *lab.Lab
	Run   lab.Variant // the failing run
	Steps []int       // the indexes of the steps with the faults, in ascending order

	Most int // Find gives up if the failure needs more calls than this

	// Earliest chooses among several sets of calls that each cause the failure. If it is set, Find prefers early
	// calls, which have done the harm in the failing run. Otherwise Find prefers late calls.
	Earliest bool

	// Retry reports whether an experiment that has passed fails with other random numbers after the instant from.
	// It may be nil.
	Retry func(x wire.Experiment, from time.Duration) bool

	warm bool // the run fails only after another run in its process
}

// A Result is a run in which the faults meet only chosen calls.
type Result struct {
	wire.Experiment
	Played *wire.Played // its Trail lists the system calls of the run
	Calls  []Call       // the chosen calls, in order of time
	Fails  bool
}

// A Call is a system call that a fault has met. Its time Began is unique, and so identifies it.
type Call struct {
	wire.Point
	In *wire.Played // the run that has its stack
}

// None returns the experiment in which the faults meet no call.
func (s *Search) None() wire.Experiment {
	return wire.Experiment{Selective: true, Step: s.Steps[0], Also: s.Steps[1:], Warm: s.warm}
}

// All returns the run in which the faults meet all calls.
func (s *Search) All() Result {
	x := s.None()
	x.Until = Never
	r := s.record(x)
	if !r.Fails { // the failure may need a process that has made a run before
		x.Warm = true
		r = s.record(x)
		s.warm = r.Fails && len(r.Played.Trail) > 0
	}
	verb := s.Run.Steps[s.Steps[0]].Verb
	delaysPackets := verb == scenario.Slow || verb == scenario.Jitter
	for _, p := range s.exposed(r.Played) {
		wasOnTime := delaysPackets && p.Late <= 0
		if !wasOnTime {
			r.Calls = append(r.Calls, Call{p, r.Played})
		}
	}
	return r
}

// UntilHarm is like All, but leaves out the last calls, which the failure does not need.
func (s *Search) UntilHarm() Result {
	all := s.All()
	if all.Fails {
		end := s.earliestEnd(all)
		all.Calls = slices.DeleteFunc(all.Calls, func(c Call) bool { return c.Began >= end })
	}
	return all
}

// Find returns a run that fails with few calls. It has no calls if the run fails without the faults. If Find gives
// up, the run does not fail, and has the first calls that are needed.
func (s *Search) Find() Result {
	all := s.All()
	r := s.record(s.None())
	if r.Fails {
		return r
	}
	until := Never
	if s.Earliest && all.Fails {
		until = s.earliestEnd(all)
	}
	var from time.Duration
	for !r.Fails && len(r.Calls) < s.Most {
		candidates := slices.DeleteFunc(s.exposed(r.Played), func(p wire.Point) bool { return p.Began < from || p.Began >= until })
		i, ok := s.firstNeeded(r, candidates, until)
		if !ok {
			break
		}
		from = candidates[i].Began + time.Nanosecond
		r = s.chooseEarliest(r, candidates[:i+1])
	}
	return r
}

// firstNeeded returns the index of the first candidate that the failure needs in addition to the calls of r. It lets
// the faults meet all calls from one candidate up to the instant until, and moves that start ever later. The last
// start with which the run still fails is a needed call.
func (s *Search) firstNeeded(r Result, candidates []wire.Point, until time.Duration) (index int, ok bool) {
	if len(candidates) == 0 {
		return 0, false
	}
	failsFrom := func(i int) bool {
		x := r.Experiment
		x.From = candidates[i].Began
		x.Until = until
		return s.fails(x) || s.failsByLuck(x, candidates[i])
	}
	if len(r.Calls) == 0 && !failsFrom(0) { // the run passes even if no candidate is spared
		return 0, false
	}
	index, _ = lab.Edge(0, len(candidates), failsFrom)
	return index, true
}

// slack is how much later a call may come by luck, when earlier calls are spared.
const slack = 2 * time.Millisecond

// earliestEnd returns an instant from which on all calls can be spared.
func (s *Search) earliestEnd(all Result) time.Duration {
	passesUntil := func(end time.Duration) bool {
		x := s.None()
		x.Until = end
		return !s.fails(x)
	}
	// Let the faults meet ever more calls, until the run fails. The search starts at -1, which stands for no call.
	passesUpTo := func(i int) bool { return passesUntil(all.Calls[i].Began + time.Nanosecond) }
	lastPassing, found := lab.Edge(-1, len(all.Calls), passesUpTo)
	if found {
		return all.Calls[lastPassing+1].Began + slack
	}
	// The run has failed before a slow call returned, so the trail lacks that call. Bisect the time instead.
	length := time.Duration(all.Played.Digest.Length)
	n := sort.Search(int(length/slack), func(n int) bool { return !passesUntil(time.Duration(n) * slack) })
	return time.Duration(n+1) * slack
}

// chooseEarliest adds the last of calls to the chosen calls of r. If the run then fails, a call just before it may
// cause the failure too. With s.Earliest, the first such call is added instead.
func (s *Search) chooseEarliest(r Result, calls []wire.Point) Result {
	last := calls[len(calls)-1]
	next := s.choose(r, last)
	if !s.Earliest || !next.Fails {
		return next
	}
	for _, call := range slices.Backward(calls[:len(calls)-1]) {
		isJustBefore := call.Began >= last.Began-2*slack
		if !isJustBefore {
			break
		}
		earlier := s.choose(r, call)
		if !earlier.Fails {
			break
		}
		next = earlier
	}
	return next
}

// choose returns the run in which the faults also meet a call that the run r has spared.
func (s *Search) choose(r Result, call wire.Point) Result {
	x := r.Experiment
	x.Chosen = append(slices.Clip(x.Chosen), call.Began)
	next := s.record(x)
	next.Fails = next.Fails || s.failsByLuck(x, call)
	met := Call{call, r.Played} // the new trail lacks a slow call if the run ends before the call returns
	if i := slices.IndexFunc(next.Played.Trail, func(p wire.Point) bool { return p.Began == call.Began }); i >= 0 {
		met = Call{next.Played.Trail[i], next.Played}
		met.Late -= call.Late // subtract the delay that other steps cause
	}
	next.Calls = append(slices.Clip(r.Calls), met)
	return next
}

// exposed returns the calls of a run that the faults may meet, in the order in which they began.
func (s *Search) exposed(p *wire.Played) []wire.Point {
	// A mark says when and where a fault has begun.
	marks := ordered.Filter(p.Trail, func(p wire.Point) bool { return p.Kind == wire.PointActed && slices.Contains(s.Steps, p.Step) })
	calls := ordered.Filter(p.Trail, func(call wire.Point) bool {
		return slices.ContainsFunc(marks, func(mark wire.Point) bool { return mayMeet(s.Run.Steps[mark.Step].Action, mark, call) })
	})
	slices.SortStableFunc(calls, ordered.By(func(a wire.Point) time.Duration { return a.Began }))
	return calls
}

// mayMeet reports whether a fault may meet a call. The mark says when and where the fault has begun.
func mayMeet(fault scenario.Action, mark, call wire.Point) bool {
	isOver := fault.For > 0 && call.Began >= mark.At+fault.For
	isSyscall := call.Began != 0 // a trail has other points too
	if !isSyscall || call.At < mark.At || isOver {
		return false
	}
	switch {
	case fault.Verb == scenario.Partition: // it works in both directions; call.Name is the receiver
		return call.IsMessage() && (call.Machine == mark.Machine || call.Name == mark.Machine)
	case call.Machine != mark.Machine:
		return false
	case fault.Other.Kind != scenario.None: // any other fault of a link
		return call.IsMessage()
	case fault.Verb == scenario.SlowDisk:
		return call.Kind == "fsync"
	}
	return !call.IsMessage() // any other fault of a disk
}

func (s *Search) variant(x wire.Experiment) lab.Variant {
	v := s.Run
	v.Experiment = &x
	return v
}

func (s *Search) fails(x wire.Experiment) bool { return s.Lab.FailsIn(s.variant(x)) }

// failsByLuck reports whether x fails with other random numbers after a call. Changing them any earlier would change
// the call itself.
func (s *Search) failsByLuck(x wire.Experiment, after wire.Point) bool {
	return s.Retry != nil && s.Retry(x, after.Began+time.Microsecond)
}

// record runs an experiment for its trail, which is empty if the lab has stopped.
func (s *Search) record(x wire.Experiment) Result {
	r := Result{Experiment: x}
	r.Played, r.Fails = s.Lab.Trail(s.variant(x))
	return r
}
