//go:build go1.27

package environment

import (
	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
)

// The watchdog ends a run whose nodes hang (hang.go), or are deadlocked with goroutines (stuck.go) or without
// (blocked.go). It also says where goroutines wait.
type watchdog struct {
	hangs   hangs
	watcher watcher

	clocks    *clock.Clocks
	current   *current
	options   *Options
	processes *Processes
	recovery  *recovery
	scheduler *goroutines.Scheduler
	stepper   *stepper
	timeline  *timeline
	triggers  *Triggers
	turn      *turn
	verdict   *Verdict
}

// explainLeak says where the goroutines of a stopped node are. The state is the function in which one has waited longest.
func (wd *watchdog) explainLeak(m *machine) (state, text string) {
	e, now := wd.scheduler.Examine(m.id, m.now())
	text = course.Name(m.id) + " has been stopped, but goroutines are left"
	if blocked := e.Blocked(now); len(blocked) > 0 {
		state = "in " + blocked[0].Calls[0].Short()
		text += ": one waits " + blocked[0].Where() + " for " + blocked[0].Awaited
	}
	return state, text
}

// onSpin lets others go on if a goroutine polls at points without blocking, as Go would preempt it. If that does not
// help, it may wait for a delayed goroutine, and is delayed as long. A loop that still goes on is a hang. OnSpin reports
// whether the goroutine is at a place at which it can be stopped.
func (wd *watchdog) onSpin() bool {
	p := wd.turn.running
	if p == nil || wd.turn.inPoint || !wd.current.rules.EndsSpins || !p.mayDelay() {
		return false
	}
	wd.turn.inPoint = true
	_, _, isPlace := goroutines.CurrentPoint()
	wd.turn.inPoint = false
	if !isPlace {
		return false
	}
	if wd.turn.spins.event != wd.turn.event {
		wd.turn.spins = spins{event: wd.turn.event}
	}
	wd.turn.spins.count++
	if wd.turn.spins.count <= yields || !p.awaitDelayed() {
		wd.scheduler.Preempt()
	}
	return true
}
