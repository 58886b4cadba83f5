//go:build go1.27

package environment

import (
	"fmt"
	"path"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Place is where a trigger can come without an annotation: a callback, or a [goroutines.Point].
type Place struct {
	Index int    // in World.Places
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

// places has the places that nodes have passed in any run.
type places struct {
	Places      []*Place
	Callbacks   []*Place // those among them
	HasAccesses bool

	byCallers map[uint64]arrival
	byPoint   map[goroutines.Point]*Place
	callbacks map[string]*Place
	counts    map[string]*visitCount

	entries map[uint64]entry // of the latest place of each goroutine in this run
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

func newPlaces() places {
	return places{
		byCallers: map[uint64]arrival{}, byPoint: map[goroutines.Point]*Place{}, callbacks: map[string]*Place{},
		counts: map[string]*visitCount{}, entries: map[uint64]entry{},
	}
}

// resetPlaces forgets the visits of the previous run.
func (ps *places) resetPlaces() {
	clear(ps.entries)
	for _, at := range ps.Places {
		at.visits = 0
	}
}

func (ps *places) addPlace(name, pos string) *Place {
	if ps.counts[name] == nil {
		ps.counts[name] = new(visitCount)
	}
	at := &Place{Index: len(ps.Places), Name: name, pos: pos, counts: ps.counts[name], salt: hashing.Text(0, name)}
	ps.Places = append(ps.Places, at)
	return at
}

// currentArrival returns that of the calling goroutine, which is at a point.
func (ps *places) currentArrival(callers uint64) arrival {
	a, isKnown := ps.byCallers[callers]
	if isKnown {
		return a
	}
	if point, from, ok := goroutines.CurrentPoint(); ok {
		if ps.byPoint[point] == nil {
			at := ps.addPlace(point.Operation+" in "+point.Func, fmt.Sprintf("%s:%d", path.Base(point.File), point.Line))
			at.function, at.IsAccess = point.Func, point.IsAccess
			ps.byPoint[point] = at
		}
		a = arrival{ps.byPoint[point], from}
	}
	ps.byCallers[callers] = a
	return a
}

// onPoint is called when a goroutine uses a lock or a channel, or makes an access.
//
// The first access in a call by the harness is no place. A stop there would separate it only from statements of the
// harness, which may rely on its variables, and on what several getters return.
func (w *World) onPoint(callers, goroutine uint64) {
	p := w.running
	if p == nil || w.inPoint {
		return
	}
	w.inPoint = true // finding a place may take locks too
	a := w.currentArrival(callers)
	w.inPoint = false
	if a.at == nil || !p.mayHold() {
		return
	}
	if a.from == 0 {
		delete(w.entries, goroutine)
		p.mayStopAt(a.at)
		return
	}
	if !a.at.IsAccess || w.entries[goroutine] == (entry{a.from, draw.Repeats}) {
		p.mayStopAt(a.at)
	}
	w.entries[goroutine] = entry{a.from, draw.Repeats}
}

// mayStopAt holds or preempts the calling goroutine at a place, if the run says so.
func (p *Process) mayStopAt(at *Place) {
	w := p.machine.w
	w.HasAccesses = w.HasAccesses || at.IsAccess
	p.pass(at)
	at.visits++
	w.Ledger.notePlace(at)
	if at.IsAccess && !w.pace.Everywhere {
		return
	}
	// The choice depends on the visits of this place alone, so that an edit elsewhere leaves it as it is.
	if hashing.Fold(w.seed^at.salt, at.visits)%100 < uint64(w.pace.Preempt) && !slices.Contains(w.Experiment.Unpreempted, at.function) {
		w.notePreempted(p.ID(), at)
		if at.IsAccess && w.Scheduler.OthersCanRun() { // at locks and channels, that is too common to show
			p.machine.traceName("lets others run at ", at.pos)
		}
		w.Scheduler.Preempt()
	}
}

// pass is like [World.onVisit] for a place.
func (p *Process) pass(at *Place) {
	w := p.machine.w
	if w.course == nil || w.watch.stepsOver {
		return
	}
	if t := w.pendingTrigger(); t != nil && t.InCode && t.Name == at.Name {
		w.countVisit(p.ID())
	}
	if w.guide != nil && w.guide.Watches() {
		*at.counts.of(p.ID(), w.watch.epoch)++
		w.guide.Pass(at, p.ID())
	}
	p.awaitDelay(at.pos)
}

// StrikeAt is like [World.Strike] for a place.
func (w *World) StrikeAt(at *Place, node int, actions []course.Step) {
	nth := *at.counts.of(node, w.watch.epoch)
	w.strike(course.Trigger{Name: at.Name, InCode: true, Nth: int(nth)}, node, actions)
}

// PlaceNames returns the names of the places, each once.
func (w *World) PlaceNames() (names []string) {
	for _, at := range w.Places {
		names = ordered.Add(names, at.Name)
	}
	return names
}
