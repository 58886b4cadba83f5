package narrow

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// Never is an instant that no run reaches.
const Never = 10_000 * time.Hour

// A Search narrows the faults of some steps of a failing scenario.
type Search struct {
	Lab   *lab.Lab
	Run   lab.Variant // the failing run
	Steps []int       // in order

	Most int // it gives up after this many calls

	// Earliest prefers the first calls that are enough, as in the failing run. Otherwise the last calls are preferred.
	Earliest bool

	// Retry reports whether an experiment that has passed fails with other luck from some instant on. It may be nil.
	Retry func(x wire.Experiment, from time.Duration) bool

	warm bool // the run fails only after another run in its process
}

// A Result is a run in which the faults meet only some calls.
type Result struct {
	wire.Experiment
	Played *wire.Played // with the trail
	Calls  []Call       // in order of time
	Fails  bool
}

// A Call is a system call that a fault has met.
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
	if !r.Fails {
		x.Warm = true
		r = s.record(x)
		s.warm = r.Fails && len(r.Played.Trail) > 0
	}
	verb := s.Run.Steps[s.Steps[0]].Verb
	delaysPackets := verb == scenario.Slow || verb == scenario.Jitter
	for _, p := range s.exposed(r.Played) {
		if p.Late > 0 || !delaysPackets {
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
		rest := slices.DeleteFunc(s.exposed(r.Played), func(p wire.Point) bool { return p.Began < from || p.Began >= until })
		failsFrom := func(i int) bool {
			x := r.Experiment
			x.From = rest[i].Began
			x.Until = until
			return s.fails(x) || s.failsByLuck(x, rest[i])
		}
		if len(rest) == 0 || len(r.Calls) == 0 && !failsFrom(0) {
			break
		}
		i, _ := lab.Edge(0, len(rest), failsFrom)
		from = rest[i].Began + 1
		r = s.keepFirst(r, rest[:i+1])
	}
	return r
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
	last, found := lab.Edge(-1, len(all.Calls), func(i int) bool { return passesUntil(all.Calls[i].Began + 1) })
	if found {
		return all.Calls[last+1].Began + slack
	}
	// The run has failed during a slow call, which therefore has no point.
	length := time.Duration(all.Played.Digest.Length)
	n := sort.Search(int(length/slack), func(n int) bool { return !passesUntil(time.Duration(n) * slack) })
	return time.Duration(n+1) * slack
}

// keepFirst is like keep for the last of some calls. If that call completes the failure, the calls just before it may
// do so too, and the first of them has done the harm in the failing run.
func (s *Search) keepFirst(r Result, calls []wire.Point) Result {
	last := calls[len(calls)-1]
	next := s.keep(r, last)
	for _, call := range slices.Backward(calls[:len(calls)-1]) {
		if !s.Earliest || !next.Fails || call.Began < last.Began-2*slack {
			break
		}
		earlier := s.keep(r, call)
		if !earlier.Fails {
			break
		}
		next = earlier
	}
	return next
}

// keep returns the run in which the faults also meet a call that the run r has spared.
func (s *Search) keep(r Result, call wire.Point) Result {
	x := r.Experiment
	x.Chosen = append(slices.Clip(x.Chosen), call.Began)
	next := s.record(x)
	next.Fails = next.Fails || s.failsByLuck(x, call)
	met := Call{call, r.Played} // a slow call has no point if the run ends before it returns
	if i := slices.IndexFunc(next.Played.Trail, func(p wire.Point) bool { return p.Began == call.Began }); i >= 0 {
		met = Call{next.Played.Trail[i], next.Played}
		met.Late -= call.Late // the delay by other steps
	}
	next.Calls = append(slices.Clip(r.Calls), met)
	return next
}

// exposed returns the calls of a run that the faults may meet, in the order in which they began.
func (s *Search) exposed(p *wire.Played) (calls []wire.Point) {
	var marks []wire.Point
	for _, point := range p.Trail {
		if point.Kind == wire.PointActed && slices.Contains(s.Steps, point.Step) {
			marks = append(marks, point)
		}
	}
	for _, call := range p.Trail {
		if slices.ContainsFunc(marks, func(mark wire.Point) bool { return mayMeet(s.Run.Steps[mark.Step].Action, mark, call) }) {
			calls = append(calls, call)
		}
	}
	slices.SortStableFunc(calls, func(a, b wire.Point) int { return cmp.Compare(a.Began, b.Began) })
	return calls
}

// mayMeet reports whether a fault may meet a call. The mark says when and where the fault has begun.
func mayMeet(fault scenario.Action, mark, call wire.Point) bool {
	isOver := fault.For > 0 && call.Began >= mark.At+fault.For
	switch {
	case call.Began == 0 || call.At < mark.At || isOver:
		return false
	case fault.Verb == scenario.Partition:
		return call.IsMessage() && (call.Machine == mark.Machine || call.Name == mark.Machine)
	case call.Machine != mark.Machine:
		return false
	case fault.Other.Kind != scenario.None:
		return call.IsMessage()
	case fault.Verb == scenario.SlowDisk:
		return call.Kind == "fsync"
	}
	return !call.IsMessage()
}

func (s *Search) one(x wire.Experiment) wire.Outcome {
	v := s.Run
	v.Experiment = &x
	return s.Lab.One(v)
}

func (s *Search) fails(x wire.Experiment) bool { return s.Lab.Same(s.one(x)) }

// failsByLuck tries other luck only after a call, or that would be another call.
func (s *Search) failsByLuck(x wire.Experiment, after wire.Point) bool {
	return s.Retry != nil && s.Retry(x, after.Began+time.Microsecond)
}

// record runs an experiment for its trail, which is empty if the lab has stopped.
func (s *Search) record(x wire.Experiment) Result {
	recorded := x
	recorded.Trail = true
	o := s.one(recorded)
	if o.Played == nil {
		return Result{Experiment: x, Played: new(wire.Played)}
	}
	return Result{Experiment: x, Played: o.Played, Fails: s.Lab.Same(o)}
}
