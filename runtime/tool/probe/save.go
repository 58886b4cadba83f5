//go:build go1.27

package probe

import (
	"reflect"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// A System is a system under test that supports snapshots. The worker restores a
// snapshot instead of replaying the events that led to it.
//
// Save and Load are called between events, by [Step] and [Resume]. They must copy
// everything that later events depend on, and share no mutable memory with the system.
// They should not run code under test, and must not call the feedback functions of
// this package.
type System interface {
	// Save returns a snapshot of the system. It may reuse the memory of old, which is a
	// discarded snapshot or nil.
	Save(old any) any

	// Load restores a snapshot from this or another run, without modifying it. If it
	// replaces an object that identifies a covergroup instance or is the key of a map, it
	// calls Moved.
	Load(state any)
}

// snapshots is what the harness has declared and what the worker wants of it.
var snapshots struct {
	system System

	at    uint32 // number of events after which to save; 0 is never
	into  *Saved
	from  *Saved // where the run in hand begins; nil is at the beginning
	hasty bool   // and it needs no quiet phase

	moved []move
}

type move struct{ from, to any }

// Snapshots declares that the harness supports snapshots of its system. Call it before
// f.Fuzz, and call [Resume] at the start of each run.
func Snapshots(s System) { snapshots.system = s }

// CanSave reports whether the harness supports snapshots.
func CanSave() bool { return snapshots.system != nil }

// Resume starts a run. It restores the snapshot that the worker chose, if any, and
// returns the number of events that the harness must skip.
func Resume() (events int) {
	s := snapshots.from
	if s == nil {
		return 0
	}
	snapshots.moved = snapshots.moved[:0]
	snapshots.system.Load(s.system)
	s.restore()
	return int(s.event)
}

// Hasty reports whether the run may skip its quiet phase. The worker requests this for
// short runs from a snapshot.
func Hasty() bool { return snapshots.hasty }

// Moved is called by Load to report that the object at from in the snapshot is now at
// to.
func Moved(from, to any) {
	if address(from) != address(to) {
		snapshots.moved = append(snapshots.moved, move{from, to})
	}
}

// movedPointer returns where Load has put the object at p.
func movedPointer(p unsafe.Pointer) unsafe.Pointer {
	for _, m := range snapshots.moved {
		if address(m.from) == uint64(uintptr(p)) {
			return unsafe.Pointer(reflect.ValueOf(m.to).Pointer())
		}
	}
	return p
}

// A Saved is a snapshot of a run after an event: the system, the feedback and the
// random streams. Saving to it again reuses its memory.
type Saved struct {
	ready  bool
	system any

	event    uint32
	random   streams
	draws    draw.Snapshot
	xor      uint64
	counters []Counter
	maps     [len(maps)][]uint64
	memory   [len(memory)][]uint64
	groups   []savedLive

	unchecked *string
}

// savedLive is the instances of a group.
type savedLive struct {
	state  []uint64
	key    []uint64
	object []any
	again  []bool
	hand   int
}

// Ready reports whether a run has saved to the state.
func (s *Saved) Ready() bool { return s.ready }

// Event is the number of events that led to the state.
func (s *Saved) Event() int { return int(s.event) }

// SaveAt makes the next run save to s after that number of events. A run that ends before that, or that is in the context of a ctx
// annotation then, leaves s not ready.
func (Run) SaveAt(events int, s *Saved) {
	s.ready = false
	snapshots.at, snapshots.into = uint32(events), s
}

// ResumeFrom makes the next run continue from a snapshot, or from the start if it is
// nil.
func (Run) ResumeFrom(s *Saved) { snapshots.from = s }

// Hurry sets what [Hasty] reports in the next run.
func (Run) Hurry(hasty bool) { snapshots.hasty = hasty }

// save is Step when a worker has asked for the state after this event.
func (s *Saved) save() {
	snapshots.at = 0
	if ctxNow.Load() != 0 {
		return
	}
	s.event, s.xor = Event(), xorNow.Load()
	s.random = random
	s.draws.Save()
	s.counters = append(s.counters[:0], Cov[CovBase:CovBase+injected.Counters]...)
	for i, m := range maps {
		s.maps[i] = m.save(s.maps[i][:0])
	}
	for i, p := range memory {
		s.memory[i] = p.save(s.memory[i][:0])
	}
	s.groups, s.unchecked = program.saveLive(s.groups), unchecked.Load()
	draw.BeginAside() // Save may range over maps
	s.system = snapshots.system.Save(s.system)
	draw.EndAside()
	s.ready = true
}

// restore makes the feedback that of the run that led to the state, as if that had
// just been played. What the run has reported before it called Resume is
// forgotten.
func (s *Saved) restore() {
	clearFeedback()
	copy(Cov[CovBase:CovBase+injected.Counters], s.counters)
	event.Store(s.event)
	xorNow.Store(s.xor)
	random = s.random
	s.draws.Restore(movedPointer)
	for i, m := range maps {
		m.load(s.maps[i])
	}
	for i, p := range memory {
		p.load(s.memory[i])
	}
	program.restoreLive(s.groups, snapshots.moved)
	unchecked.Store(s.unchecked)
}

// saveLive copies the instances of all groups to the memory of old.
func (r *registry) saveLive(old []savedLive) []savedLive {
	groups := r.allGroups()
	for len(old) < len(groups) {
		old = append(old, savedLive{})
	}
	for k, g := range groups {
		if g.live.words == 0 {
			continue
		}
		g.mu.Lock()
		g.live.save(&old[k])
		g.mu.Unlock()
	}
	return old
}

func (r *registry) restoreLive(saved []savedLive, moved []move) {
	for k, g := range r.allGroups() {
		if g.live.words == 0 || k >= len(saved) {
			continue
		}
		r.noteSampled(g)
		g.mu.Lock()
		g.live.restore(&saved[k], moved)
		g.mu.Unlock()
	}
}

func (l *live) save(s *savedLive) {
	s.state = append(s.state[:0], l.state[:l.n*l.words]...)
	s.key = append(s.key[:0], l.key[:l.n]...)
	s.object = append(s.object[:0], l.object[:l.n]...)
	s.again = append(s.again[:0], l.again[:l.n]...)
	s.hand = l.hand
}

func (l *live) restore(s *savedLive, moved []move) {
	l.clear()
	copy(l.state, s.state)
	copy(l.key, s.key)
	copy(l.object, s.object)
	copy(l.again, s.again)
	l.n, l.hand = len(s.key), s.hand
	for i := range s.object {
		if s.object[i] != nil {
			l.move(i, moved)
		}
		l.link(i)
	}
}

// move makes an instance the one that its object is now.
func (l *live) move(i int, moved []move) {
	for _, v := range moved {
		if address(v.from) == l.key[i] {
			l.key[i], l.object[i] = address(v.to), v.to
			return
		}
	}
}
