package executor

import (
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/control"
	"github.com/ijongo/ijongo/runtime/internal/script"
	"github.com/ijongo/ijongo/runtime/internal/spec"
)

// windows learns which machines have no rare operations, so that a search stops waiting for those.
type windows struct {
	runs   int
	opened [1 + spec.MaxMachines]int // windows for a crash
	struck spec.Set                  // machines on which such an operation has come in one
}

const (
	// enoughWindows without one show that a machine has no rare operations in most runs.
	enoughWindows = 100

	// One run in probeOneIn has windows all the same: a rare operation may need other faults first.
	probeOneIn = 8
)

// learn looks at the windows of a run that has ended.
func (w *windows) learn(head *abi.Head) {
	w.runs++
	steps := &control.BlockOf(head).Script.Steps
	for _, f := range head.Plan.Faults[:head.Plan.Planned] {
		if f.Kind != abi.RareKill && f.Kind != abi.RarePower || steps[f.Step].Cue != script.RareWindow {
			continue
		}
		if f.Until < int64(steps[f.Step].Closes) { // a window closes at its injection
			w.struck |= spec.Set(f.From)
		}
		for _, m := range spec.Set(f.From).Numbers() {
			w.opened[m]++
		}
	}
}

// plain returns the machines on which the next run is to open no window, as in schedule.State.
func (w *windows) plain() (machines uint64) {
	for m := 1; m < len(w.opened) && w.runs%probeOneIn != 0; m++ {
		if w.opened[m] >= enoughWindows && !w.struck.Has(m) {
			machines |= 1 << uint(m-1)
		}
	}
	return machines
}
