//go:build go1.27

package environment

import (
	"fmt"
	"path"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Place is where a trigger can come without an annotation: a callback, or a [goroutines.Point].
type Place struct {
	Index int    // in Places.All
	Name  string // as a trigger writes it; the statements of a function with the same operation share it

	// Of a callback:
	Callback         string
	MayWait, MayFail bool // what the harness has allowed there so far

	IsAccess bool // it is a statement without a lock or a channel

	function string      // of a statement
	pos      string      // for timelines
	counts   *visitCount // shared by the places of one name
	salt     uint64      // a hash of the name
	visits   uint64      // in this run
}

// Places has the places that nodes have passed in any run.
type Places struct {
	All         []*Place
	Callbacks   []*Place // those among them
	HasAccesses bool

	byCallers map[uint64]arrival
	byPoint   map[goroutines.Point]*Place
	callbacks map[string]*Place
	counts    map[string]*visitCount

	entries map[uint64]entry // of the latest place of each goroutine in this run

	turn *turn
}

func (pl *Places) init() {
	pl.byCallers, pl.byPoint, pl.entries = map[uint64]arrival{}, map[goroutines.Point]*Place{}, map[uint64]entry{}
	pl.callbacks, pl.counts = map[string]*Place{}, map[string]*visitCount{}
}

// An arrival is a place, or nil, and the statement of the harness that has led there.
type arrival struct {
	at   *Place
	from uint64
}

// An entry is one call of the code under test by the harness.
type entry struct {
	statement uint64
	repeats   uint64 // tells the iterations of a loop around that statement apart
}

// reset forgets the visits of the previous run.
func (pl *Places) reset() {
	clear(pl.entries)
	for _, at := range pl.All {
		at.visits = 0
	}
}

func (pl *Places) addPlace(name, pos string) *Place {
	if pl.counts[name] == nil {
		pl.counts[name] = new(visitCount)
	}
	at := &Place{Index: len(pl.All), Name: name, pos: pos, counts: pl.counts[name], salt: hashing.Text(0, name)}
	pl.All = append(pl.All, at)
	return at
}

// currentArrival returns that of the calling goroutine, which is at a point.
func (pl *Places) currentArrival(callers uint64) arrival {
	a, isKnown := pl.byCallers[callers]
	if isKnown {
		return a
	}
	if point, from, ok := goroutines.CurrentPoint(); ok {
		if pl.byPoint[point] == nil {
			at := pl.addPlace(point.Operation+" in "+point.Func, fmt.Sprintf("%s:%d", path.Base(point.File), point.Line))
			at.function, at.IsAccess = point.Func, point.IsAccess
			pl.byPoint[point] = at
		}
		a = arrival{pl.byPoint[point], from}
	}
	pl.byCallers[callers] = a
	return a
}

// onPoint is called when a goroutine uses a lock or a channel, or makes an access.
//
// The first access in a call by the harness is no place. A stop there would separate it only from statements of the
// harness, which may rely on its variables, and on what several getters return.
func (pl *Places) onPoint(callers, goroutine uint64) {
	p := pl.turn.running
	if p == nil || pl.turn.inPoint {
		return
	}
	pl.turn.inPoint = true // finding a place may take locks too
	a := pl.currentArrival(callers)
	pl.turn.inPoint = false
	if a.at == nil || !p.mayDelay() {
		return
	}
	if a.from == 0 {
		delete(pl.entries, goroutine)
		p.mayStopAt(a.at)
		return
	}
	if !a.at.IsAccess || pl.entries[goroutine] == (entry{a.from, draw.Repeats}) {
		p.mayStopAt(a.at)
	}
	pl.entries[goroutine] = entry{a.from, draw.Repeats}
}

// mayStopAt holds or preempts the calling goroutine at a place, if the run says so.
func (p *Process) mayStopAt(at *Place) {
	w := p.machine.w
	w.Places.HasAccesses = w.Places.HasAccesses || at.IsAccess
	p.pass(at)
	at.visits++
	w.Ledger.notePlace(at)
	if at.IsAccess && !w.current.pace.Everywhere {
		return
	}
	// The choice depends on the visits of this place alone, so that an edit elsewhere leaves it as it is.
	if hashing.Fold(w.current.seed^at.salt, at.visits)%100 < uint64(w.current.pace.Preempt) && !slices.Contains(w.Options.Experiment.Unpreempted, at.function) {
		w.Trail.notePreempted(p.ID(), at)
		if at.IsAccess && w.Scheduler.OthersCanRun() { // at locks and channels, that is too common to show
			p.machine.traceName("lets others run at ", at.pos)
		}
		w.Scheduler.Preempt()
	}
}

// pass is like [Triggers.onVisit] for a place.
func (p *Process) pass(at *Place) {
	w := p.machine.w
	if w.Triggers.stepsOver {
		return
	}
	if t := w.Triggers.pendingTrigger(); t != nil && t.InCode && t.Name == at.Name {
		w.Triggers.countVisit(p.ID())
	}
	if w.current.guide != nil && w.current.guide.Watches() {
		*at.counts.of(p.ID(), w.Triggers.epoch)++
		w.current.guide.Pass(at, p.ID())
	}
	p.awaitDelay(at.pos)
}

// PlaceNames returns the names of the places, each once.
func (pl *Places) PlaceNames() (names []string) {
	for _, at := range pl.All {
		names = ordered.Add(names, at.Name)
	}
	return names
}
