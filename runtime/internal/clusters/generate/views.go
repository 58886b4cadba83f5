//go:build go1.27

package generate

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/view"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// noViews returns the line "views" of a scenario that makes none.
func (r *runState) noViews() []string {
	if !r.Views {
		return nil
	}
	return []string{view.None}
}

// endsWithViews reports whether the run ends with views, given whether it needs a check. Views cost as much as
// the rest of a run, and one without a request has little to show.
func (r *run) endsWithViews(needed bool) bool {
	const anywayOneIn = 4
	switch {
	case r.err != nil || r.at.Over:
		return false
	case r.plan.Views != SomeViews:
		return r.plan.Views == AllViews
	}
	return r.Views && (needed || (len(r.requests.all) > 0 || r.Clients) && r.oneIn(anywayOneIn))
}

// chooseViews draws what happens between the views: one change at the end of the run, or some faults. What is
// new mostly gets the hardest restart. If a server was away, it also has to lead once and answer the reads.
func (r *run) chooseViews(needed bool) {
	const faultsOneIn, otherOneIn = 4, 8
	r.viewing = true
	switch changes := r.Changes() &^ view.Machines; {
	case r.plan.Views == AllViews:
		r.s.Views = withHardestRestart(r.Changes()).Names()
	case needed && changes&restartViews != 0 && !r.oneIn(otherOneIn):
		if changes&restartViews != view.Rolling {
			changes &^= view.Rolling
		}
		if len(r.faults.absences) == 0 || len(r.cases.aims) == 0 {
			changes &^= view.Leader
		}
		r.s.Views = withHardestRestart(changes).Names()
	case r.ViewSteps && r.going() && !r.faults.outage && r.oneIn(faultsOneIn):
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
	r.viewStep = len(r.s.Steps) - 1
	r.caller.swarm = nil
	r.injector.left = 0
	r.injector.watch = RareCalls
	r.injector.watched = nil
	r.act(scenario.Action{Verb: scenario.View, For: scenario.Open}, time.Millisecond)
	r.restart()
	for n := r.oneOf(2, 4, 8); n > 0 && r.going(); n-- {
		r.faultOrRequest()
	}
	r.settle()
}

// simpleScene makes many requests of several swarms, so that the servers have objects of many kinds.
func simpleScene(r *run) {
	const swarms, calls = 3, 16
	for i := 0; i < swarms && len(r.ops) > 0; i++ {
		r.caller.newSwarm()
		r.caller.callMany(calls, 0)
	}
}

// SimplePlan returns the plan of a run with requests and no faults.
func SimplePlan(views Viewing) *Plan {
	return &Plan{Scenes: []Scene{simpleScene}, Requests: true, Long: true, Faultless: true, Views: views}
}
