//go:build go1.27

package environment

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
)

// checkRaces fails the run if the race detector has found a race. Call it whenever goroutines of nodes have run.
func (w *World) checkRaces() {
	races, err := goroutines.NextRaces()
	if err != nil {
		w.Refuse(fmt.Errorf("reading the reports of the race detector: %w", err))
	}
	for _, race := range races {
		title := race.Key()
		if w.running != nil { // or a check has woken the goroutine
			title = course.Name(w.running.ID()) + ": " + title
		}
		w.fail(goroutines.RaceCheck, race.Key(), "%s\n%s", title, race.Brief())
	}
}

// orderDelivery makes later calls of Receive happen after a send, if the message stays in the process or may share
// memory with the original. Other messages order nothing, as between real processes.
func (w *World) orderDelivery(from, to int) {
	if from == to || len(w.network.shared) > 0 {
		goroutines.Release(&w.machines[to])
	}
}
