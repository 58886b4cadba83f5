//go:build go1.27

package control

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// RecordPoint is the kind of record for a wire.Point. Count is the hash of its stack, Step is its number or
// the step of a mark, the name is its kind, and the text is a PointHead with its Name and To.
const RecordPoint = 176

// A PointHead is what a record of a point has beyond the fields of an abi.Record.
type PointHead struct {
	Began     time.Duration
	Late      time.Duration
	Packet    int64
	Goroutine uint32
	Errno     int32
	Site      int32 // 1 + its number, or 0
	NameSize  int32
}

// A Reach is the text of a RecordReached in an experiment.
type Reach struct {
	Request uint32
	Stack   uint32 // a hash, or 0
}

// An Experiment is a wire.Experiment without pointers, and what its run has counted.
type Experiment struct {
	On bool

	Machine, It int
	From, Until time.Duration
	Sites       bool
	Step, Point int
	Spare       wire.Spare
	Salt        uint64
	SaltAt      time.Duration
	Selective   bool
	Delayed     uint32

	Errors monitor.SiteSet // in a census, the sites at which a function begins to handle an error

	exceptions int
	except     [wire.MaxExceptions]uint32
	choices    int
	chosen     [wire.MaxExceptions]time.Duration
	also       [scenario.MaxSteps]bool

	latest [1 + spec.MaxMachines]time.Duration // the latest stamp of each machine

	Points  [1 + spec.MaxMachines]int // of each machine so far
	Records int                       // of points so far
}

// Prepare makes the run of a block an experiment, unless x is nil. It follows Load.
func (b *Block) Prepare(x *wire.Experiment, names spec.Roster) {
	if x == nil {
		return
	}
	e := &b.Experiment
	*e = Experiment{
		On: true, Machine: names.Number(x.Machine), It: names.Number(x.It), From: x.From, Until: x.Until,
		Sites: x.Sites, Step: x.Step, Point: x.Point, Spare: x.Spare, Salt: x.Salt, SaltAt: x.SaltAt,
		Selective: x.Selective, Delayed: x.Delayed,
	}
	e.choices = copy(e.chosen[:], x.Chosen)
	for _, step := range x.Also {
		e.also[step] = true
	}
	if b.Script.Watch.Census {
		for i, s := range probe.Sites() {
			if s.Kind == probe.SiteError {
				e.Errors.Add(i)
			}
		}
	}
	if e.exceptions = copy(e.except[:], x.Except); e.Sites {
		b.hearAllSites()
	}
}

// Within reports whether an instant is in the window.
func (e *Experiment) Within(at time.Duration) bool { return e.From <= at && at < e.Until }

// Moves reports whether a step acts at a point, and not at its cue.
func (e *Experiment) Moves(step int) bool { return e.On && e.Point != 0 && e.Step == step }

// Narrows reports whether the fault of a step meets only the selected calls.
func (e *Experiment) Narrows(step int) bool {
	return e.On && e.Selective && step >= 0 && (step == e.Step || e.also[step])
}

// Begin is called when a machine begins a system call, with the hash of its stack. It returns the wire.Point.Began of
// the call, and the faults that the call is spared.
func (e *Experiment) Begin(machine int, now time.Duration, stack uint32) (time.Duration, wire.Spare) {
	began := e.stamp(max(machine, 0), now)
	listed := slices.Contains(e.except[:e.exceptions], stack)
	inWindow := e.Within(began) && (e.Machine < 0 || e.Machine == machine && listed)
	switch {
	case e.Selective && (inWindow || slices.Contains(e.chosen[:e.choices], began)):
		return began, abi.Selected
	case listed || !e.Within(now):
		return began, 0
	}
	return began, e.Spare
}

// stamp returns an instant just after now that no other call has. Calls can take no time, and the messages of one
// broadcast have to be told apart. Each machine has its own remainder, so its stamps do not depend on the others.
func (e *Experiment) stamp(machine int, now time.Duration) time.Duration {
	const machines = time.Duration(len(e.latest))
	e.latest[machine] = max(now, e.latest[machine]).Truncate(machines) + machines + time.Duration(machine)
	return e.latest[machine]
}

// Seed returns what seeds the cluster from a step on, given the step's time and its own seed.
func (e *Experiment) Seed(step int, at time.Duration, own uint64) uint64 {
	if e.On && step >= e.Step && at >= e.SaltAt {
		return own ^ e.Salt
	}
	return own
}
