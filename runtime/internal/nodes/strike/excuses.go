//go:build go1.27

package strike

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
)

// excuses keeps an operation that ends a session, and so calls env.Excuse, from hiding the recovery's checks in most
// runs. Such an operation has nodes.AtMost(1). If any other one excuses most runs, the search is rightly inconclusive,
// because leaving it out would pass off the rest as the whole test.
type excuses struct {
	by            [course.MaxOps]bool // some call of the operation has excused a run
	runs, excused int
}

// mostExcused is the share of the runs that operations may excuse.
const mostExcused = 1.0 / 4

// endsSession reports whether an operation is known to excuse runs. With other settings, its index may be another's.
func (s *Search) endsSession(op int) bool { return s.excuses.by[op] && s.setup().Ops[op].Most == 1 }

// forbids reports whether the current run has to do without an operation.
func (s *Search) forbids(op int) bool {
	return s.endsSession(op) && float64(s.excuses.excused) > mostExcused*float64(s.excuses.runs)
}

// addLastWrites precedes the call that ends a session with writes, which the peers are too slow to read before it.
func (b *stepBuilder) addLastWrites() {
	const firstOp = 0 // which is usually the write
	slowFor := b.bounded(b.setup().Timeout.Truncate(time.Millisecond))
	b.add(course.Step{Verb: nemesis.Stall, Nodes: b.peers, Callback: environment.SlowReader, Ends: true, For: slowFor})
	for range 1 + b.Intn(4) {
		b.addCall(firstOp, b.victim)
	}
	b.steps = append(b.steps, course.Step{Verb: nemesis.Wait, Time: wholeMilliseconds(time.Duration(b.Float64() * float64(slowFor)))})
}

// learnExcuses is called after a run.
func (s *Search) learnExcuses() {
	if !s.world.HasGivenUp() { // the verdict leaves out such runs too
		s.excuses.runs++
	}
	if t := &s.world.Tally; t.IsWaivedByOp && s.setup().Ops[t.WaivingOp].Most == 1 {
		s.excuses.by[t.WaivingOp] = true
		s.excuses.excused++
	}
}
