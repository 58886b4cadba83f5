//go:build go1.26

package neighbor

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// This file has the stronger changes that let crashes lose more, in case the code now writes but does not sync, or
// syncs too late.

func isCrash(s scenario.Step) bool { return s.Verb == scenario.Kill || s.Verb == scenario.PowerCut }

// powerCuts returns changes that turn all crashes into power cuts, with each kind of loss and before nearby syncs.
func (s *search) powerCuts(t *trial) []change {
	const (
		firstSyncs   = 3
		earlierSteps = 3
	)
	crashes := t.lastSteps(isCrash)
	if len(crashes) == 0 || !s.limits().Files {
		return nil
	}
	lists := [][]change{{cutPower(""), cutPower("tail"), cutPower("some")}}
	for _, i := range crashes {
		var list []change
		for nth := 1; nth <= firstSyncs; nth++ {
			for from := i; from >= max(i-earlierSteps, 0); from-- {
				list = append(list, cutBeforeSync(i, from, nth))
			}
		}
		lists = append(lists, list)
	}
	return interleave(lists)
}

// cutPower turns each crash into a power cut that has a loss in all files.
func cutPower(losing string) change {
	return change{how: "a power cut", apply: func(t *trial) {
		for _, i := range t.lastSteps(isCrash) {
			t.Steps[i].Verb = scenario.PowerCut
			t.Steps[i].Losing = losing
			t.Steps[i].LosingOf = ""
		}
	}}
}

// cutBeforeSync is like cutPower, and also cuts the power of the nodes of step i before their nth sync. The count begins
// before the step from, because the work that a crash has to interrupt is mostly over when its own step comes.
func cutBeforeSync(i, from, nth int) change {
	return change{how: "a power cut before a sync", apply: func(t *trial) {
		cutPower("").apply(t)
		sync := scenario.Call{Name: course.Sync.String(), Nth: nth}
		if from == i && isAtVisit(&t.Steps[i]) {
			t.Steps[i].Before = sync
			return
		}
		early := atOnce(t.Steps[i])
		early.Before = sync
		early.For = 0
		t.Steps = slices.Insert(t.Steps, from, early)
	}}
}
