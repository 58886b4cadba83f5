package ijon

import "sync/atomic"

// Run is what an engine asks for: what the run that ended last has done, and what
// the next ones are to record. A harness needs none of it. Methods with a buf append to
// it, so that they do not allocate once it has grown.
type Run struct{}

// Enable switches the annotation calls on, for the life of the process. An
// engine calls it before its first run.
func Enable() {
	Items() // are known from the first hit on
	stopCoverDir()
	on, counting = true, true
}

// Begin starts a run: it clears what the run before it touched. The seed
// drives Rand until the harness calls Seed. Counters are the engine's to clear.
func Begin(seed uint64) {
	clearFeedback()
	atomic.StoreUint32(&event, 0)
	failure.clear()
	work = 0
	Seed(seed)
}

// clearFeedback forgets what a run left in memory, except the edge counters.
func clearFeedback() {
	for _, m := range maps {
		m.clear()
	}
	for _, p := range memory {
		p.clear()
	}
	program.forget()
	clearContext()
	clearOperands()
}

// End closes the run that Begin started.
func End() {
	pairUp()
	snapshots.at, snapshots.from, snapshots.hasty = 0, nil, false
}

// Touched appends what the run has touched of a map.
func (Run) Touched(m Map, buf []Touch) []Touch { return maps[m].read(buf) }

// Add makes what another process has touched a part of the run: a system under test
// may have several. The first one to add an element decides on its event. What only
// the other process has declared is left out.
func (Run) Add(m Map, t Touch) { maps[m].add(t) }

// work is what SetWork has said of the run.
var work uint64

// SetWork says how much the run had to do, if its events say little of that. Any unit will do that is the
// same on every machine.
func (Run) SetWork(n uint64) { work = n }

// Work is what SetWork has said, or 0.
func (Run) Work() uint64 { return work }

// skips counts the visits of each annotation that a panic skipped.
var skips [maxIDs]uint32

// Skip counts a visit of an annotation that is not evaluated, because it would panic.
func Skip(id ID) { atomic.AddUint32(&skips[id], 1) }

// Skipped is how many visits of an annotation were skipped, in the life of
// the process, because its expression panicked.
func (Run) Skipped(id ID) uint32 { return atomic.LoadUint32(&skips[id]) }
