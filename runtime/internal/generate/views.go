package generate

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/view"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// Views cost as much as a whole run or more, so only some runs end with them.

// viewShare is the part of a search's cost that views get.
const viewShare = 0.25

// A viewBudget has the costs of a search so far.
type viewBudget struct{ total, views float64 }

// noViews returns the line "views" of a scenario that makes none.
func (r *run) noViews() []string {
	if !r.Views {
		return nil
	}
	return []string{view.None}
}

// affordsViews reports whether the run ends with views. One without a call has little to show.
func (r *run) affordsViews() bool {
	if !r.going() || r.plan.Views != SomeViews {
		return r.going() && r.plan.Views == AllViews
	}
	worked := len(r.calls.all) > 0 || r.Clients
	return r.Views && worked && !r.faults.outage && r.viewBudget.views <= viewShare*r.viewBudget.total
}

// chooseViews draws what happens between the views: one change at the end of the run, or some faults.
func (r *run) chooseViews() {
	const faultsOneIn = 4
	r.viewsFrom = r.at.Cost
	switch changes := r.Changes() &^ view.Machines; {
	case r.plan.Views == AllViews:
		r.s.Views = withHardestRestart(r.Changes()).Names()
	case r.ViewSteps && r.oneIn(faultsOneIn):
		r.faultsAfterView()
	case changes == 0:
		r.s.Views = view.Machines.Names()
	default:
		words := changes.Names()
		r.s.Views = []string{words[r.RNG.Intn(len(words))]}
	}
}

// withHardestRestart leaves out the milder ways to restart all machines. With the rolling restart, which is
// the mildest, the rest shows all noise.
func withHardestRestart(c view.Change) view.Change {
	switch {
	case c&view.PowerCut != 0:
		return c &^ (view.Stop | view.Kill)
	case c&view.Kill != 0:
		return c &^ view.Stop
	}
	return c
}

// faultsAfterView adds a step "view" and some faults. Some of them crash a server while it recovers.
func (r *run) faultsAfterView() {
	r.viewStep, r.swarm, r.left = len(r.s.Steps)-1, nil, 0
	r.watch, r.watched = RareCalls, nil
	r.act(scenario.Action{Verb: scenario.View, For: scenario.Open}, time.Millisecond)
	r.restart()
	for n := r.oneOf(2, 4, 8); n > 0 && r.going(); n-- {
		r.faultOrCall()
	}
	r.settle()
}

// viewCost returns what the views of a run that is over have cost.
func (r *run) viewCost() float64 {
	if cost := r.at.Cost - r.viewsFrom - r.recovery.value; r.viewsFrom > 0 && cost > 0 {
		return cost
	}
	return 0
}

// simpleScene makes many calls of several swarms, so that the servers have objects of many kinds.
func (r *run) simpleScene() {
	const swarms, calls = 3, 16
	for i := 0; i < swarms && len(r.ops) > 0; i++ {
		r.swarm = r.newSwarm(noFault)
		r.callMany(calls, 0)
	}
}

// SimplePlan returns the plan of a run with calls and no faults.
func SimplePlan(views Viewing) *Plan {
	return &Plan{Profile: Profile{Scenes: []Scene{(*run).simpleScene}, Calls: true, Faultless: true, Views: views}}
}
