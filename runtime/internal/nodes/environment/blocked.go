//go:build go1.27

package environment

import (
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/common/waits"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file finds the deadlock of a node without goroutines. Such a node blocks the goroutine that plays the run, so
// another one watches it, and gives both up.

// A watcher has what outlasts the runs that it watches.
type watcher struct {
	events  atomic.Uint64 // grows with each task
	givenUp map[int]bool  // the goroutines that earlier runs have left blocked
}

// firstLook is how long a task runs before the watcher looks at its stack. Each further look comes twice as late.
const firstLook = 4 * time.Millisecond

// playWatched calls play on another goroutine, and returns when that has ended or is blocked for ever.
func (wd *watchdog) playWatched(play func()) {
	var returned bool
	var panicked *run.Panic
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer func() {
			if value := recover(); value != nil {
				panicked = run.PanicOf(value)
			}
		}()
		growStack()
		play()
		returned = true
	}()
	if !wd.watchUntil(done) {
		return
	}
	if panicked != nil {
		panic(panicked)
	}
	if !returned { // as after t.Fatal
		runtime.Goexit()
	}
}

// watchUntil reports whether the run has ended. Otherwise it has been given up.
func (wd *watchdog) watchUntil(done <-chan struct{}) bool {
	pause := firstLook
	timer := time.NewTimer(pause)
	defer timer.Stop()
	for {
		before := wd.watcher.events.Load()
		select {
		case <-done:
			return true
		case <-timer.C:
		}
		if wd.watcher.events.Load() != before {
			pause = firstLook
		} else if stack := wd.watcher.blockedNode(); stack != "" {
			wd.giveUp(stack)
			return false
		} else {
			pause *= 2
		}
		timer.Reset(pause)
	}
}

// blockedNode returns the stack of a node that nothing can wake, or "".
func (wa *watcher) blockedNode() (blocked string) {
	stacks := waits.Stacks()
	for _, stack := range stacks {
		isNode := strings.Contains(stack, servesCoroutine+"(") && !wa.givenUp[waits.GoroutineOf(stack)]
		if isNode && waits.Alone(stack) != "" {
			blocked = stack
		}
	}
	if blocked == "" || slices.ContainsFunc(stacks, waits.IsSystems) { // a goroutine of the library may yet wake it
		return ""
	}
	if wa.givenUp == nil {
		wa.givenUp = map[int]bool{}
	}
	wa.givenUp[waits.GoroutineOf(blocked)] = true
	return blocked
}

// giveUp ends a run whose goroutine waits for a node that is blocked, and does what that goroutine would have done last.
func (wd *watchdog) giveUp(stack string) {
	calls := waits.Calls(stack)
	wd.verdict.refuseStarted() // it may wait for a real timer
	switch p := wd.turn.running; {
	case p == nil || p.ended || len(calls) == 0:
		wd.verdict.endWithoutVerdict("a deferred call has blocked after a crash")
	case p.IsFaulty():
		p.coroutine = nil
		wd.verdict.endWithoutVerdict("a faulty node without goroutines had blocked")
	default:
		p.coroutine = nil
		wd.verdict.failFatally(wire.NodeDeadlockCheck, "in "+calls[0].Short(), "%s waits %s for %s, and has no other goroutine that could end the wait",
			course.Name(p.ID()), waits.Blocked{Calls: calls}.Where(), waits.Alone(stack))
	}
	wd.turn.running = nil
	probe.Run{}.Continue()
	probe.Run{}.Judge(true)
	draw.SetInNode(false)
	wd.triggers.leave()
}
