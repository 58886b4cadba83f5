//go:build go1.26

package control

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/spec"
)

// RecordPoint is the kind of record for a wire.Point. Count is the hash of its stack, Step is its number or
// the step of a mark, the name is its kind, and the text is a PointHead with its Name and To.
const RecordPoint = 176

// A PointHead is what a record of a point has beyond the fields of an abi.Record.
type PointHead struct {
	Goroutine uint32
	Errno     int32
	Site      int32 // 1 + its number, or 0
	NameSize  int32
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

	exceptions int
	except     [wire.MaxExceptions]uint32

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
		Sites: x.Sites, Step: x.Step, Point: x.Point, Spare: x.Spare, Salt: x.Salt,
	}
	if e.exceptions = copy(e.except[:], x.Except); e.Sites {
		b.hearAllSites()
	}
}

// Within reports whether an instant is in the window.
func (e *Experiment) Within(at time.Duration) bool { return e.From <= at && at < e.Until }

// Moves reports whether a step acts at a point, and not at its cue.
func (e *Experiment) Moves(step int) bool { return e.On && e.Point != 0 && e.Step == step }

// Spares returns the faults that a system call is spared, given its time and the hash of its stack.
func (e *Experiment) Spares(at time.Duration, stack uint32) wire.Spare {
	if !e.Within(at) {
		return 0
	}
	if slices.Contains(e.except[:e.exceptions], stack) {
		return 0
	}
	return e.Spare
}

// Seed returns what seeds the cluster from a step on, given the step's own seed.
func (e *Experiment) Seed(step int, own uint64) uint64 {
	if e.On && step >= e.Step {
		return own ^ e.Salt
	}
	return own
}
