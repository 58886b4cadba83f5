//go:build go1.27

package generate

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Scene is a way to draw some steps of a run. A scene of requests needs a cluster that has operations, and
// is one of faults in any other.
type Scene func(*run)

// A run that has cost overspentTimes its length ends its scene early.
const overspentTimes = 3

// Faults is the scene of faults at random times, which overlap, and of some requests among them.
func Faults(r *run) {
	n := r.Generator.Faults
	if n == 0 {
		n = r.oneOf(8, 25)
	}
	if len(r.ops) > 0 {
		r.caller.newSwarm()
	}
	if r.injector.watch == RareCalls { // the other faults would seldom have a turn
		r.injector.left = 0
	}
	for ; n > 0 && r.going() && !r.spent(overspentTimes*max(1, r.plan.Length)); n-- {
		r.network.renew(r)
		r.faultOrRequest()
	}
}

// faultOrRequest takes the next steps of a scene of faults.
func (r *run) faultOrRequest() {
	for r.caller.swarm != nil && r.RNG.Intn(densityScale) < r.density && r.going() && !r.exhausted() {
		r.caller.callNext()
	}
	pause := r.between(longestPause<<r.tempo/64, longestPause<<r.tempo)
	switch watching := r.injector.left > 0; {
	case r.injector.watch == RareCalls && r.Aimed && r.oneIn(2):
		r.aimedWindow(pause)
	case r.injector.watch == RareCalls && r.oneIn(4): // what a crash breaks was mostly done just before
		r.injector.left = 1
		r.act(nothing, r.faults.faultLength())
		r.injector.left = 0
	case watching && r.injector.watch != RareStates && !r.waitedInVain && !r.oneIn(3):
		left := r.injector.left
		r.act(nothing, r.between(20*time.Millisecond, time.Second))
		r.waitedInVain = r.Goal && r.injector.left == left
	default:
		r.waitedInVain = false
		a := r.faults.randomFault()
		if r.spaced && a.For > 0 {
			a.For /= 2
			pause += a.For
		}
		r.injectFault(a, pause)
	}
}

// aimedWindow adds a step that delays goroutines in the aimed code for a while, or crashes a machine there.
// Unlike a trigger, it finds code that has no site.
func (r *run) aimedWindow(pause time.Duration) {
	machine := r.RNG.Intn(len(r.Machines))
	a := scenario.Action{Verb: scenario.Delay, Target: r.machine(machine), By: r.between(16*time.Millisecond, 250*time.Millisecond), For: scenario.Open}
	var after time.Duration
	if !r.crashless && !r.oneIn(3) {
		a.Verb, a.By = []scenario.Verb{scenario.Kill, scenario.PowerCut}[r.RNG.Intn(2)], 0
		after = time.Duration(r.oneOf(0, 1, 1, 1)) * r.between(500*time.Microsecond, 250*time.Millisecond)
	}
	a, permitted := r.Permit(a, machine, r.at.State)
	if !permitted || !r.going() {
		r.act(nothing, pause)
		return
	}
	step, opens := r.last(), r.at.Now
	step.When = &scenario.Trigger{Kind: scenario.Aimed, On: a.Target, Nth: 1, Until: opens + r.between(longestFault, longestOrdinary)}
	step.At = opens
	step.Relative = false
	step.Delay = after
	a.Target = scenario.Target{Kind: scenario.It}
	r.await(a, pause, monitor.Wants{})
}

// Requests is the scene of requests without a fault. Some end with a restart.
func Requests(r *run) {
	if len(r.ops) == 0 {
		Faults(r)
		return
	}
	r.caller.newSwarm()
	r.caller.callMany(r.oneOf(8, 16, 24, 32), 0)
	if !r.spares && !r.oneIn(4) {
		r.restart()
	}
}

// FewRequests is the scene of a few requests on the object of the latest request. Some end with a restart.
func FewRequests(r *run) {
	if len(r.ops) > 0 {
		r.caller.newSwarm()
		r.caller.callMany(r.oneOf(0, 0, 1, 2, 4, 8), 0)
	}
	if len(r.ops) > 0 && !r.spares && r.oneIn(2) {
		r.settle()
		r.restart()
	}
}

// awayVerbs are the faults that take a server away, and their weights.
var awayVerbs = map[scenario.Verb]float64{scenario.Kill: 2, scenario.Stop: 1, scenario.PowerCut: 1, scenario.Partition: 3, scenario.Pause: 1}

func isAway(w *way) float64 {
	if w.target != scenario.It || w.far != toPeers && w.far != nowhere {
		return 0
	}
	return awayVerbs[w.verb] / w.weight
}

// Away is the scene of requests before, while and after a server is away.
func Away(r *run) {
	if len(r.ops) == 0 || len(r.Machines) == 1 {
		Requests(r)
		return
	}
	r.caller.newSwarm()
	for _, o := range r.caller.swarm.members { // the server is to know the objects that change while it is away
		if !r.oneIn(4) {
			r.caller.prepare(o, r.requests.focus, 0)
		}
	}
	r.caller.callMany(r.oneOf(2, 4, 8), 0)
	victim := r.stageServer()
	n := r.oneOf(6, 12, 24, 48)
	globals := r.oneOf(0, 1, 2, 3)
	lasts := time.Duration(n+2*globals)*(r.caller.swarm.usualLatency()+time.Duration(r.pace.Max)/3) + r.between(10*time.Millisecond, 500*time.Millisecond)
	if victim == r.leader.machine || r.oneIn(4) { // time for an election
		lasts += r.between(time.Second, 3*time.Second)
	}
	back := r.takeAway(victim, lasts)
	if back == 0 {
		return
	}
	r.caller.callMany(n, back)
	r.caller.callGlobals(globals)
	r.waitUntil(back)
	r.caller.callMany(r.oneOf(0, 0, 2, 6), 0)
	r.settle()
	if !r.spares && r.oneIn(3) {
		r.restart()
	}
}

// takeAway crashes, pauses or partitions a server for about some time. It returns when the server will be back,
// or 0 if no such fault is allowed.
func (r *run) takeAway(victim int, lasts time.Duration) (back time.Duration) {
	a := r.faults.timedFault(victim, isAway)
	if a.Verb == scenario.Wait {
		return 0
	}
	a.For = min(lasts.Round(time.Millisecond), longestOrdinary)
	back = r.at.Now + a.For
	r.injectFault(a, r.between(time.Millisecond, 20*time.Millisecond))
	return back
}

// restart crashes or stops a server for a moment, or all of them, and waits until they work again.
func (r *run) restart() {
	victim := r.stageServer()
	if r.at.It >= 0 && r.oneIn(2) {
		victim = r.at.It
	}
	const allWeight = 8 // such a way is rare among random faults, but here no other server may repair the damage
	a := r.faults.timedFault(victim, func(w *way) float64 {
		if w.target == scenario.All {
			return allWeight
		}
		return oneIf(w.target == scenario.It && w.action.Has(fault.Crashes))
	})
	if a.Verb != scenario.Wait {
		a.For = r.between(10*time.Millisecond, 200*time.Millisecond)
		r.injectFault(a, a.For)
		r.settle()
	}
}

// settle waits until the faults are over, and then for what comes of them, such as an election or a catch-up.
func (r *run) settle() {
	for r.faults.settled < r.faults.end && r.going() {
		r.faults.settled = r.faults.end
		r.waitUntil(r.faults.end + r.between(120*time.Millisecond, r.settling))
	}
}

// injectFault is act for a fault. Some crashes last until the other faults are over. TCP delivers after a
// partition what was sent during it, so some partitions also reset their connections.
func (r *run) injectFault(a scenario.Action, wait time.Duration) {
	const stayDownOneIn = 32
	if !r.going() {
		return
	}
	step := r.last()
	step.Action = a
	if r.plan.Prefix == nil && r.plan.Suspicion == "" && !r.faults.outage && (r.LosesOne(r.s.Seed) || r.oneIn(stayDownOneIn)) {
		r.stayDown(r.s.Seed)
	}
	if a.Verb != scenario.Partition || !r.resets || !r.oneIn(2) {
		r.act(step.Action, wait)
		return
	}
	r.await(a, r.between(harnessActs, a.For/2), monitor.Wants{})
	r.act(r.faults.repeated(resetOf(a)), wait)
}

// resetOf returns the action that resets the connections across a partition.
func resetOf(partition scenario.Action) scenario.Action {
	return scenario.Action{Verb: scenario.Reset, Target: partition.Target, Other: partition.Other, For: scenario.Open}
}

// stayDown makes the crash of the last step outlast the other faults, or the run, if the cluster allows that for a seed.
func (r *run) stayDown(seed uint64) {
	if step := r.last(); r.StayDown(step, r.at.It, seed, r.at.State) {
		r.faults.beginOutage(len(r.s.Steps)-1, r.at.Now)
		r.faults.staysDown = step.Outage
	}
}
