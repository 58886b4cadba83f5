//go:build go1.26

package strike

import "github.com/ijongo/ijongo/runtime/internal/nodes/course"

// excuses keeps an operation that ends a session, and so calls env.Excuse, from hiding the recovery's checks in most
// runs. Such an operation has nodes.AtMost(1). If any other one excuses most runs, the search is rightly inconclusive,
// because leaving it out would pass off the rest as the whole test.
type excuses struct {
	by            [course.MaxOps]bool // some call of the operation has excused a run
	runs, excused int
}

// mostExcused is the share of the runs that operations may excuse.
const mostExcused = 1.0 / 4

// forbids reports whether the current run has to do without an operation.
func (e *excuses) forbids(op int) bool {
	return e.by[op] && float64(e.excused) > mostExcused*float64(e.runs)
}

// learnExcuses is called after a run.
func (s *Search) learnExcuses() {
	s.excuses.runs++
	if t := &s.world.Tally; t.IsWaivedByOp && s.setup().Ops[t.WaivingOp].Most == 1 {
		s.excuses.by[t.WaivingOp] = true
		s.excuses.excused++
	}
}
