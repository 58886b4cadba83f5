//go:build go1.27

package nodes

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file has the stronger changes that let crashes lose more, in case the code now writes but does not sync, or
// syncs too late.

// powerCuts returns changes that turn all crashes into power cuts, with each kind of loss and before nearby syncs.
func (s *search) powerCuts(t *trial) []change {
	if !slices.ContainsFunc(t.Steps, scenario.Step.IsCrash) || !s.limits().Files {
		return nil
	}
	losses := []change{cutPower(""), cutPower("tail"), cutPower("some")}
	return ordered.InTurns(losses, s.cutsBeforeSyncs(t, ownNodes))
}

// ownNodes lets a power cut hit the nodes of the crash from which it is made.
var ownNodes scenario.Target

// cutsBeforeSyncs returns changes that cut the power of some nodes before a sync near each crash.
func (s *search) cutsBeforeSyncs(t *trial, nodes scenario.Target) []change {
	const (
		firstSyncs   = 3
		earlierSteps = 3
	)
	if !s.limits().Files {
		return nil
	}
	var lists [][]change
	for _, i := range t.lastSteps(scenario.Step.IsCrash) {
		var list []change
		for nth := 1; nth <= firstSyncs; nth++ {
			for from := i; from >= max(i-earlierSteps, 0); from-- {
				list = append(list, cutBeforeSync(i, from, nth, nodes))
			}
		}
		lists = append(lists, list)
	}
	return ordered.InTurns(lists...)
}

// cutPower turns each crash into a power cut that has a loss in all files.
func cutPower(losing string) change {
	return change{how: "a power cut", apply: func(t *trial) {
		for _, i := range t.lastSteps(scenario.Step.IsCrash) {
			t.Steps[i].Verb = scenario.PowerCut
			t.Steps[i].Losing = losing
			t.Steps[i].LosingOf = ""
		}
	}}
}

// cutBeforeSync is like cutPower, and also cuts the power of some nodes before their nth sync. The count begins before
// the step from, because the work that the crash of step i has to interrupt is mostly over when that step comes.
func cutBeforeSync(i, from, nth int, nodes scenario.Target) change {
	return change{how: "a power cut before a sync", apply: func(t *trial) {
		cutPower("").apply(t)
		sync := scenario.Call{Name: course.Sync.String(), Nth: nth}
		hitsOwnNodes := nodes.Kind == ownNodes.Kind
		if hitsOwnNodes && from == i && isAtVisit(&t.Steps[i]) {
			t.Steps[i].Before = sync
			return
		}
		early := atOnce(t.Steps[i])
		if !hitsOwnNodes {
			early.Target = nodes
		}
		early.Before = sync
		early.For = 0
		t.Steps = slices.Insert(t.Steps, from, early)
	}}
}
