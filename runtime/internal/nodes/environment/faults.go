//go:build go1.27

package environment

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/internal/nodes/network"
)

// faults knows which faults are in force, and measures how long and how severe they have been.
type faults struct {
	troubles []trouble
	series   series
	mildness mildness
	health   health

	clocks    *clock.Clocks
	current   *current
	liars     *Liars
	network   *network.Network
	processes *Processes
	scheduler *goroutines.Scheduler
	tally     *Tally
	timeline  *timeline
}

func (fs *faults) reset() {
	fs.troubles = fs.troubles[:0]
	fs.series = series{}
	fs.mildness = mildness{isOver: fs.current.spec.Faulty != 0}
	fs.health = health{faultAt: -clock.Never}
}

// isInForce reports whether the fault of the step with an index still lasts, on all its nodes and links.
func (fs *faults) isInForce(s *course.Step, event int) bool {
	var lasts func(node int) bool
	switch s.Verb {
	case nemesis.Kill:
		lasts = func(node int) bool { return fs.processes.machines[node].process == nil }
	case nemesis.Pause:
		lasts = func(node int) bool { return fs.processes.machines[node].paused }
	case nemesis.Hold, nemesis.Block, nemesis.Partition:
		lasts = func(node int) bool { return s.To&^course.Only(node)&^fs.network.Stalled(node) == 0 }
	case nemesis.Lose, nemesis.Postpone:
		return fs.network.HasFilterOf(event)
	default:
		return slices.ContainsFunc(fs.troubles, func(t trouble) bool { return t.event == event })
	}
	for node := range s.Nodes.Each {
		if !lasts(node) {
			return false
		}
	}
	return s.Nodes != 0
}
