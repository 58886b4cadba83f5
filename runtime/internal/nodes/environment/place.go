//go:build go1.26

package environment

import (
	"fmt"
	"path"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Place is where a trigger can come without an annotation: a callback, or a statement that uses a lock or a channel.
type Place struct {
	Index int    // in World.Places
	Name  string // as a trigger writes it; the statements of a function with the same operation share it

	// Of a callback:
	Callback         string
	MayWait, MayFail bool // what the harness has allowed there so far

	function string      // of a statement
	pos      string      // for timelines
	counts   *visitCount // shared by the places of one name
	salt     uint64      // a hash of the name
	visits   uint64      // in this run
}

// places has the places that nodes have passed in any run.
type places struct {
	Places    []*Place
	Callbacks []*Place // those among them

	byCallers map[uint64]*Place // nil for callers that are no place
	byPoint   map[goroutines.Point]*Place
	callbacks map[string]*Place
	counts    map[string]*visitCount
}

func newPlaces() places {
	return places{byCallers: map[uint64]*Place{}, byPoint: map[goroutines.Point]*Place{}, callbacks: map[string]*Place{}, counts: map[string]*visitCount{}}
}

func (ps *places) addPlace(name, pos string) *Place {
	if ps.counts[name] == nil {
		ps.counts[name] = new(visitCount)
	}
	at := &Place{Index: len(ps.Places), Name: name, pos: pos, counts: ps.counts[name], salt: hashing.Text(0, name)}
	ps.Places = append(ps.Places, at)
	return at
}

// currentPlace returns the place of the calling goroutine, which is at a lock or a channel, or nil.
func (ps *places) currentPlace(callers uint64) *Place {
	at, isKnown := ps.byCallers[callers]
	if isKnown {
		return at
	}
	point, ok := goroutines.CurrentPoint()
	if !ok {
		ps.byCallers[callers] = nil
		return nil
	}
	if ps.byPoint[point] == nil {
		ps.byPoint[point] = ps.addPlace(point.Operation+" in "+point.Func, fmt.Sprintf("%s:%d", path.Base(point.File), point.Line))
		ps.byPoint[point].function = point.Func
	}
	ps.byCallers[callers] = ps.byPoint[point]
	return ps.byPoint[point]
}

// onPoint is called when a goroutine uses a lock or a channel.
func (w *World) onPoint(callers uint64) {
	p := w.running
	if p == nil || w.inPoint {
		return
	}
	w.inPoint = true // finding a place may take locks too
	at := w.currentPlace(callers)
	w.inPoint = false
	if at == nil || !p.mayHold() {
		return
	}
	p.pass(at)
	// The choice depends on the visits of this place alone, so that an edit elsewhere leaves it as it is.
	at.visits++
	w.Ledger.notePlace(at)
	if hashing.Fold(w.seed^at.salt, at.visits)%100 < uint64(w.pace.Preempt) && !slices.Contains(w.Experiment.Unpreempted, at.function) {
		w.notePreempted(p.ID(), at)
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
