//go:build go1.27

package search

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// withGoal is a search for which the simulation's situations are the goal.
var withGoal = wire.Config{Seed: 1, Execs: 4000, MaxLen: 2000, Feedback: everyChannel, Goal: "guiding"}

func TestOnlyAGoalWithStatesMakesProbes(t *testing.T) {
	noGoal, noStates := withGoal, withGoal
	noGoal.Goal, noStates.NoSnapshots = "", true
	for _, config := range []wire.Config{noGoal, noStates} {
		s := new(simulation)
		if simulate(t, s, config); s.hasty > 0 {
			t.Errorf("%d hasty runs with %+v", s.hasty, config)
		}
	}
	s := new(simulation)
	c := simulate(t, s, withGoal)
	if runs := int(c.Last.Execs); s.hasty < runs/2 || s.hasty > runs-runs/settleEvery {
		t.Errorf("%d of %d runs are hasty, want most and not all", s.hasty, runs)
	}
	if c.Last.Checked == 0 || c.Last.Checked != c.Last.Equal {
		t.Errorf("%d checked, %d equal", c.Last.Checked, c.Last.Equal)
	}
}

// The states of probes come from other states, so what a Load forgets is handed down.
func TestProbesNoticeAForgetfulLoad(t *testing.T) {
	if c := simulate(t, &simulation{forgetful: true}, withGoal); c.search.states != nil {
		t.Error("the search still loads")
	}
}

// One event in 15 cuts a node off, and nothing else leads to three nodes that are cut off.
func TestMovesAreTheEventsThatLeadThere(t *testing.T) {
	c := simulate(t, new(simulation), withGoal)
	cuts, all := 0, 0
	for _, i := range c.search.seen.items.all {
		if declared := probe.Items()[i.id-probe.FirstItem]; declared.Group != "guiding" || declared.Name != "logs" {
			continue
		}
		for events := i.moves[coordinate{axis: 3, value: 3}].events; len(events) > 0; events = events[2:] {
			if all++; clusterLayout.Kinds[events[0]].Name == "cut" {
				cuts++
			}
		}
	}
	if all != keptMoves || cuts < all*3/4 {
		t.Errorf("%d of %d moves are cuts", cuts, all)
	}
}
