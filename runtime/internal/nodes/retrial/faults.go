//go:build go1.27

package retrial

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// calmTimeouts is the time between two faults that a harness with LongestFault does not count as one.
const calmTimeouts = 5

// longFault returns the parts for the long fault of the order.
func (r *Run) longFault() []func() bool {
	if r.order.Lasts == 0 {
		return nil
	}
	var until time.Duration
	begin := func() bool {
		if f := r.order.Prolonged; f != nil {
			until = f.Began.Time + r.order.Lasts
			return true
		}
		if s, ok := r.fault(r.order.Long, r.oneOf(r.all()), r.order.Lasts); ok {
			until = r.world.Waited() + r.order.Lasts
			r.add(s)
			for range 1 + r.rng.Intn(4) { // early, so that their effects have time to expire
				r.call()
			}
		}
		return true
	}
	return []func() bool{begin, r.outlast(&until)}
}

// outlast returns a part that waits until a time on the network's clock, which is known when the part begins.
func (r *Run) outlast(until *time.Duration) func() bool {
	pause := time.Duration(0)
	return func() bool {
		left := *until - r.world.Waited()
		if left <= 0 {
			return true
		}
		if r.world.IsCrowded() {
			r.endFaults()
			return true
		}
		const fewInFlight = 50 // with more, a long pause might let the links overflow
		if pause = min(max(2*pause, r.timeout()), course.Patience*r.timeout()); r.world.Network.InFlight() > fewInFlight {
			pause = r.timeout()
		}
		r.wait(min(left, pause))
		return false
	}
}

// briefFault returns the parts for a brief fault of a kind.
func (r *Run) briefFault(kind string) []func() bool {
	separate := func() bool {
		if r.world.Spec().FaultsBounded {
			r.wait(calmTimeouts * r.timeout())
		}
		return true
	}
	const mostAttempts = 3
	attempts := 0
	provoke := func() bool { // a fault of messages needs some
		_, _, waiting := r.fullestLink()
		if attempts++; waiting >= messagesFor[kind] || attempts > mostAttempts {
			return true
		}
		r.call()
		r.call()
		if !r.world.Spec().FaultsBounded { // there this would use up the time for faults
			r.add(course.Step{Verb: nemesis.Advance, Nodes: r.all(), Time: r.timeout()})
		}
		return false
	}
	inject := func() bool {
		if s, ok := r.fault(kind, r.oneOf(r.all()), min(r.timeout(), r.world.Spec().LongestFault)); ok {
			r.add(s)
			r.call()
			r.wait(2 * r.timeout())
		}
		return true
	}
	return []func() bool{separate, provoke, inject}
}

// messagesFor says how many messages have to wait on a link for a kind of fault.
var messagesFor = map[string]int{nemesis.Lose.Word(): 1, nemesis.Duplicate.Word(): 1, nemesis.Reorder.Word(): 2}

// fullestLink returns the link between two nodes on which most messages wait.
func (r *Run) fullestLink() (from, to course.Set, waiting int) {
	waiting = -1
	for a := range r.all().Each {
		for b := range (r.all() &^ course.Only(a)).Each {
			if n := r.world.Network.Waiting(a, b); n > waiting {
				from, to, waiting = course.Only(a), course.Only(b), n
			}
		}
	}
	return from, to, max(waiting, 0)
}

// fault returns a step for a kind of fault, which prefers a victim, and reports whether the settings of the run allow it.
func (r *Run) fault(kind string, victim course.Set, lasts time.Duration) (s course.Step, ok bool) {
	spec := r.world.Spec()
	s = course.Step{Verb: verbOf(kind), Nodes: victim}
	lasting := func() { s.Ends, s.For = true, lasts }
	switch s.Verb {
	case nemesis.Kill:
		if crashed := r.world.Processes.Crashed(); crashed != 0 && spec.Tolerated > 0 {
			s.Nodes = r.oneOf(crashed)
		}
		if kind != scenario.PowerCut.String() {
			s.Crash.Loses = course.LosesNothing
		}
		lasting()
	case nemesis.SlowDisk:
		s.By = lasts
		lasting()
	case nemesis.Partition:
		s.To = r.all() &^ victim
		lasting()
	case nemesis.Reset:
		s.To = r.all() &^ victim
	case nemesis.Lose, nemesis.Duplicate, nemesis.Reorder:
		s.Nodes, s.To, _ = r.fullestLink()
	case nemesis.Advance:
		s.Time = lasts
	case nemesis.Stall, nemesis.Fail:
		suited := ordered.Filter(r.world.Places.Callbacks, func(at *environment.Place) bool { return at.MayFail || s.Verb == nemesis.Stall })
		if len(suited) == 0 {
			return s, false
		}
		s.Callback = suited[r.rng.Intn(len(suited))].Callback
		lasting()
	default:
		if s.Verb == nemesis.Pause || s.Verb.Is(nemesis.Trouble) {
			lasting()
		}
	}
	needsPeer := s.Verb == nemesis.Partition || s.Verb == nemesis.Reset || messagesFor[kind] > 0
	return s, spec.Faults&s.Needs(spec.Nodes) != 0 && r.world.Suits(s.Verb) && (s.To != 0 || !needsPeer)
}

// verbOf returns the verb of a kind of fault.
func verbOf(kind string) nemesis.Verb {
	if kind == scenario.PowerCut.String() {
		return nemesis.Kill
	}
	for verb := range nemesis.Verbs {
		if isFault := (course.Step{Verb: verb}).Needs(1) != 0; isFault && verb.Word() == kind {
			return verb
		}
	}
	return nemesis.Nothing
}
