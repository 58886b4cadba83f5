//go:build go1.27

package goroutines

import (
	"fmt"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// maxTurns is how often the goroutines of a node may take turns in one event.
const maxTurns = 1_000_000

// A Scheduler runs the goroutines of nodes deterministically. It works only if [Available] reports true, and a process
// makes one run at a time. If a goroutine of a node panics, the node is killed, and the method that waits for it panics
// with a [run.Panic].
type Scheduler struct {
	nodes    [groups]node
	epoch    time.Time // when the run begins
	now      int64     // the time of the latest call of Go or SetClock, in nanoseconds since 1970
	panicked *run.Panic
	hasCycle bool // see TakeCycle

	// SameOrigin lets the clocks of all nodes begin at the same nanosecond. Run resets it.
	SameOrigin bool

	// LeftLocked says that a goroutine has ended in a panic while it held a lock in a package variable. Run resets it.
	LeftLocked bool
}

type node struct {
	group  unsafe.Pointer // nil before the first goroutine, and after Kill
	starts uint64         // how many groups the node has had
}

// Ask and Peek each have their own group of goroutines, numbered after the nodes.
const (
	asker = draw.Nodes + iota
	peeker
	groups
)

// Run hosts a whole run, and then kills all nodes.
func (s *Scheduler) Run(seed uint64, play func()) {
	*s = Scheduler{epoch: draw.StartOf(seed)}
	host.beginRun(seed)
	clear(points.timers[:])
	examiner.watch(func() { s.hasCycle = true })
	draw.OnAccess = points.access
	defer func() {
		draw.OnAccess = nil
		points.listen(nil)
		s.OnSpin(nil)
		removeDisks()
		for id := range s.nodes {
			s.Kill(id)
		}
		host.endRun()
	}()
	watchRaces(play)
}

// Check is the name of the check that fails if the goroutines of a node stay busy.
const Check = "goroutines block"

// Go sets the clock of a node, fires the timers that are due, and starts f as a goroutine of the node, unless f is nil.
// It returns when all goroutines are blocked.
func (s *Scheduler) Go(id int, now time.Duration, f func()) {
	s.now = s.origin(id) + int64(now)
	if !s.event(id, f, maxTurns) {
		probe.Violated(Check)
		panic(&probe.Violation{Oracle: Check, Detail: fmt.Sprintf("a node is still busy after %d turns of its goroutines, in which no time passes", maxTurns)})
	}
}

// TryGo is like Go, but gives up early if the goroutines stay busy, and reports whether all are blocked.
func (s *Scheduler) TryGo(id int, now time.Duration, f func()) bool {
	s.now = s.origin(id) + int64(now)
	return s.event(id, f, maxTurns/20)
}

// Ask calls f on a goroutine of no node, at the time of the latest call of Go or SetClock. The goroutines that f wakes run too.
// It reports whether f has returned when all are blocked.
func (s *Scheduler) Ask(f func()) bool { return s.call(asker, f, maxTurns) }

// Peek is like Ask, but runs no other goroutine. If f returns, the rest of the run is as without it.
func (s *Scheduler) Peek(f func()) bool { return s.call(peeker, f, 1) }

func (s *Scheduler) call(id int, f func(), turns int) (returned bool) {
	defer probe.Hide()() // f may read fields without their lock
	s.event(id, func() {
		f()
		returned = true
	}, turns)
	return returned
}

// event starts f in a group, which it creates if necessary. It reports whether all goroutines have blocked within the
// given number of turns.
func (s *Scheduler) event(id int, f func(), turns int) (blocked bool) {
	n := &s.nodes[id]
	if n.group == nil {
		n.starts++
		name := uint32(hashing.Fold(hashing.Mix(n.starts), uint64(id))) // differs after each restart
		n.group = host.newNode(name, func(value any) {
			s.panicked = run.PanicOf(value)
			s.LeftLocked = s.LeftLocked || !s.MayStop()
			s.Kill(id)
		})
	}
	draw.SetScheduled(true)
	blocked = host.event(n.group, s.now, f, turns)
	draw.SetScheduled(false)
	if panicked := s.panicked; panicked != nil {
		s.panicked = nil // the run goes on if the node was faulty
		panic(panicked)
	}
	return blocked
}

// origin returns the time at which the clock of a node begins. Libraries seed the jitter of their timeouts with the
// time, so if the work of nodes takes none, the origin differs by a nanosecond from node to node.
func (s *Scheduler) origin(id int) int64 {
	if s.SameOrigin {
		return s.epoch.UnixNano()
	}
	return s.epoch.UnixNano() + int64(id)
}

// TimeOf returns what time.Now returns on a node whose clock has a value.
func (s *Scheduler) TimeOf(id int, clock time.Duration) time.Time {
	return time.Unix(0, s.origin(id)+int64(clock))
}

// SetClock sets the clock of a node without running it. Ask and Peek then use that time.
func (s *Scheduler) SetClock(id int, now time.Duration) {
	s.now = s.origin(id) + int64(now)
	if group := s.nodes[id].group; group != nil {
		points.setClock(group, s.now)
	}
}

// IsOn reports whether the calling goroutine belongs to a node.
func (s *Scheduler) IsOn(id int) bool {
	group := s.nodes[id].group
	return group != nil && group == points.group()
}

// Timers yields the longest timer of each power of two that the nodes have set in the latest run.
func (*Scheduler) Timers(yield func(time.Duration) bool) {
	for _, d := range points.timers {
		if d != 0 && !yield(time.Duration(d)) {
			return
		}
	}
}

// NextTimer returns when the next timer of a node fires, by the node's clock.
func (s *Scheduler) NextTimer(id int) (time.Duration, bool) {
	group := s.nodes[id].group
	if group == nil {
		return 0, false
	}
	when := host.nextTimer(group)
	return time.Duration(when - s.origin(id)), when != 0
}

// Kill ends the goroutines and timers of a node, and runs none of their deferred calls. If one of these
// goroutines calls it, it does not return.
func (s *Scheduler) Kill(id int) {
	if group := s.nodes[id].group; group != nil {
		s.CrashDisk(id, DiskLoss{})
		s.nodes[id].group = nil
		host.endNode(group)
	}
}

// KillCaller is Kill for the node of the calling goroutine. It returns only if that belongs to no node.
func (s *Scheduler) KillCaller() {
	for id := range s.nodes {
		if s.IsOn(id) {
			s.Kill(id)
		}
	}
}
