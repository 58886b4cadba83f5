//go:build go1.27

package retrial

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/common/trial"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Run is one trial. It is an [environment.Guide].
type Run struct {
	Course course.Course // so far

	world *environment.World
	rng   *mutate.RNG
	order trial.Order
	rest  []course.Step // of the base, after the moment of the order

	direct *director // nil unless the order is direct

	hasTriggers, hasPlaces bool // the base waits for annotations, and for places in the code

	// Each of these appends some steps, and is called when all earlier steps have been taken. It reports whether it is done.
	parts []func() bool
}

// New returns the trial of a base, whose steps it does not change. It returns nil for a direct trial of a suspicion that
// names no fault.
func New(w *environment.World, rng *mutate.RNG, base course.Course, order trial.Order) *Run {
	r := &Run{Course: base, world: w, rng: rng, order: order}
	if order.Direct != "" {
		return r.beDirect()
	}
	r.hasTriggers = slices.ContainsFunc(base.Steps, func(s course.Step) bool { return s.Verb == nemesis.When })
	r.hasPlaces = slices.ContainsFunc(base.Steps, func(s course.Step) bool { return s.Trigger.InCode })
	steps := slices.Clone(base.Steps)
	cut := lengthOfPrefix(steps, order.At.Step)
	r.Course.Steps, r.rest = steps[:cut:cut], steps[cut:]
	if f := order.Prolonged; f != nil {
		prolong(&steps[f.Began.Step], order.Lasts)
	}

	if order.At.Step >= len(steps) && order.Prolonged == nil {
		r.parts = append(r.parts, r.imitateRecovery)
	}
	r.parts = append(r.parts, r.awaitMoment)
	if order.IsAfterStages {
		r.parts = append(r.parts, r.calmDown)
	}
	r.parts = append(r.parts, r.longFault()...)
	for _, kind := range order.Brief {
		r.parts = append(r.parts, r.briefFault(kind)...)
	}
	r.parts = append(r.parts, r.goOn)
	return r
}

// prolong makes the fault of a step last for some time. A crash that waits for a call cannot have a duration. It lasts
// until a later step of the base or the recovery starts the node, and those come after the trial's wait.
func prolong(s *course.Step, lasts time.Duration) {
	if waitsForCall := s.Crash.Before != course.NoCall && !s.AtVisit; !waitsForCall {
		s.Ends, s.For = true, lasts
	}
}

// lengthOfPrefix returns how many steps to repeat as they are, for a moment during the step with an index. A wait is
// left out, because the trial interrupts it.
func lengthOfPrefix(steps []course.Step, during int) int {
	switch n := during + 1; {
	case during < 0 || during >= len(steps):
		return min(max(n, 0), len(steps))
	case steps[during].Verb == nemesis.Wait:
		return during
	case n < len(steps) && steps[n].AtVisit: // it belongs to its trigger
		return n + 1
	default:
		return n
	}
}

// Play makes the run. The error is a mistake of the harness.
func (r *Run) Play() (*run.Failure, error) { return r.world.Lead(&r.Course, r) }

// Next appends the steps of the next part.
func (r *Run) Next() {
	for taken := len(r.Course.Steps); len(r.Course.Steps) == taken && len(r.parts) > 0; {
		if r.parts[0]() {
			r.parts = r.parts[1:]
		}
	}
}

// awaitMoment lets the time pass until just after the moment of the order.
func (r *Run) awaitMoment() bool {
	if left := r.order.At.Time - r.world.Waited(); left > 0 {
		r.wait(min(left, course.Patience*r.timeout()))
		return left <= course.Patience*r.timeout() || r.world.IsCrowded()
	}
	return true
}

// imitateRecovery is for a base that has got to the moment only in its recovery, where no fault can follow.
func (r *Run) imitateRecovery() bool {
	r.endFaults()
	for range r.world.Spec().Nodes {
		r.call()
		r.wait(r.timeout())
	}
	return true
}

// calmDown ends the faults, and waits so long that the next one does not count as part of them.
func (r *Run) calmDown() bool {
	r.endFaults()
	r.wait(calmTimeouts * r.timeout())
	return true
}

// goOn appends the rest of the base.
func (r *Run) goOn() bool {
	if !r.order.IsAfterStages {
		r.wait(time.Millisecond) // the world looks for the next trigger at the end of a cue
		r.add(r.rest...)
	}
	r.add(course.Step{Verb: nemesis.Heal}) // or else the recovery would wait for the faults to end
	return true
}

func (r *Run) add(steps ...course.Step) { r.Course.Steps = append(r.Course.Steps, steps...) }

func (r *Run) wait(d time.Duration) { r.add(course.Step{Verb: nemesis.Wait, Time: roundUp(d)}) }

func (r *Run) endFaults() {
	r.add(course.Step{Verb: nemesis.Heal}, course.Step{Verb: nemesis.Start, Nodes: r.all()})
}

// call calls a random operation. One that has a limit may end the session, and is left to the base.
func (r *Run) call() {
	ops := r.world.Spec().Ops
	if len(ops) == 0 {
		return
	}
	if op := r.rng.Intn(len(ops)); ops[op].Most == 0 {
		r.add(course.Step{Verb: nemesis.Do, Nodes: r.oneOf(r.world.Processes.Callees(op)), Op: op, Args: r.rng.Intn(ops[op].Combinations())})
	}
}

func (r *Run) oneOf(nodes course.Set) course.Set { return nodes.Nth(r.rng.Intn(nodes.Len())) }

func (r *Run) all() course.Set { return course.AllOf(r.world.Spec().Nodes) }

func (r *Run) timeout() time.Duration { return r.world.Spec().Timeout }

// roundUp returns a time that a scenario can have.
func roundUp(d time.Duration) time.Duration {
	return max(d+time.Millisecond-1, time.Millisecond).Truncate(time.Millisecond)
}

// Watches reports whether the world has to count visits, which it does for the triggers that are yet to be appended.
func (r *Run) Watches() bool { return r.hasTriggers }

// WatchesChecks is like Watches.
func (r *Run) WatchesChecks() bool { return r.hasTriggers }

// Delays is like Watches for places in the code.
func (r *Run) Delays() bool { return r.hasPlaces }

// Advance tells a direct trial how far it has got.
func (r *Run) Advance(a probe.Advance, node int) {
	if r.direct != nil {
		r.direct.advance(a, node)
	}
}

// A trial does not strike, so it ignores what the nodes do.

func (*Run) Visit(*states.State, int)     {}
func (*Run) Pass(*environment.Place, int) {}
func (*Run) Call(op, node int)            {}
