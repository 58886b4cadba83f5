package runtime

import (
	simabi "internal/runtime"
	"internal/runtime/atomic"
)

// simPause stops the cluster in real time if the harness has asked for that. It is called
// between two turns, so no process runs until the one that has started the run resumes it.
func simPause() {
	c := &simCluster
	if !c.on || c.shared.Pause != simabi.PauseAsked {
		return
	}
	simAwaitBoots() // a snapshot needs all processes
	c.shared.State[c.machine].Turns = simTurn.n
	atomic.Store(&c.shared.Pause, simabi.Paused)
	simFutexWake(&c.shared.Pause)
	for {
		switch atomic.Load(&c.shared.Pause) {
		case simabi.Paused:
			simFutexWait(&c.shared.Pause, simabi.Paused)
		case simabi.Freezing:
			simBecomeSnapshot()
		default:
			return
		}
	}
}
