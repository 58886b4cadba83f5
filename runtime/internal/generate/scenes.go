//go:build go1.26

package generate

import (
	"math"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/monitor"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Scene is a way to draw some steps of a run. A scene of calls needs a cluster that has operations, and
// is one of faults in any other.
type Scene func(*run)

// The scenes.
var (
	Faults   Scene = (*run).faultScene   // faults at random times, which overlap, and some calls among them
	Calls    Scene = (*run).callScene    // calls without a fault; after some, a restart
	FewCalls Scene = (*run).fewCallScene // a few calls on the object of the latest one; after some, a restart
	Away     Scene = (*run).awayScene    // calls before, while and after a server is away
	OneByOne Scene = changeScene         // changes of one argument, across a restart or an absence
	Episodes Scene = goalScene           // the few steps that lead to the states of a goal, many times and each time otherwise
	Outage   Scene = outageScene         // a server is away for longer than some of its timers
)

// A run that has cost overspentTimes its length ends its scene early.
const overspentTimes = 3

func (r *run) faultScene() {
	n := r.Generator.Faults
	if n == 0 {
		n = r.oneOf(8, 25)
	}
	if len(r.ops) > 0 {
		r.swarm = r.newSwarm()
	}
	if r.watch == RareCalls { // the other faults would seldom have a turn
		r.left = 0
	}
	for ; n > 0 && r.going() && !r.spent(overspentTimes*math.Max(1, r.plan.Length)); n-- {
		r.network.renew(r)
		r.faultOrCall()
	}
}

// faultOrCall takes the next steps of a scene of faults.
func (r *run) faultOrCall() {
	for r.swarm != nil && r.RNG.Intn(densityScale) < r.density && r.going() && !r.exhausted() {
		r.callNext()
	}
	pause := r.between(longestPause<<r.tempo/64, longestPause<<r.tempo)
	switch watching := r.left > 0; {
	case r.watch == RareCalls && r.Aimed && r.oneIn(2):
		r.aimedWindow(pause)
	case r.watch == RareCalls && r.oneIn(4): // what a crash breaks was mostly done just before
		r.left = 1
		r.act(nothing, r.faultLength())
		r.left = 0
	case watching && r.watch != RareStates && !r.waitedInVain && !r.oneIn(3):
		left := r.left
		r.act(nothing, r.between(20*time.Millisecond, time.Second))
		r.waitedInVain = r.Goal && r.left == left
	default:
		r.waitedInVain = false
		a := r.randomFault()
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
	step.When = &scenario.Trigger{State: scenario.State{Kind: scenario.Aimed}, On: a.Target, Nth: 1, Until: opens + r.between(longestFault, longestFault<<(tempos-1))}
	step.At, step.Relative, step.Delay = opens, false, after
	a.Target = scenario.Target{Kind: scenario.It}
	r.await(a, pause, monitor.Wants{})
}

func (r *run) callScene() {
	if len(r.ops) == 0 {
		r.faultScene()
		return
	}
	r.swarm = r.newSwarm()
	r.callMany(r.oneOf(8, 16, 24, 32), 0)
	if !r.spares && !r.oneIn(4) {
		r.restart()
	}
}

func (r *run) fewCallScene() {
	if len(r.ops) > 0 {
		r.swarm = r.newSwarm()
		r.callMany(r.oneOf(0, 0, 1, 2, 4, 8), 0)
	}
	if len(r.ops) > 0 && !r.spares && r.oneIn(2) {
		r.settle()
		r.restart()
	}
}

// callMany makes about so many calls, or as many as begin before some time if that is not 0.
func (r *run) callMany(n int, until time.Duration) {
	if r.size == shortRun && !r.plan.seeksCases() {
		n = (n + 3) / 4
	}
	for end := len(r.calls.all) + n; len(r.calls.all) < end && r.going() && !r.exhausted() && (until == 0 || r.at.Now < until); {
		r.callNext()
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

func (r *run) awayScene() {
	if len(r.ops) == 0 || len(r.Machines) == 1 {
		r.callScene()
		return
	}
	r.swarm = r.newSwarm()
	for _, o := range r.swarm.ops { // the server is to know the objects that change while it is away
		if !r.oneIn(4) {
			r.prepare(o, r.calls.focus, 0)
		}
	}
	r.callMany(r.oneOf(2, 4, 8), 0)
	victim, n, globals := r.RNG.Intn(len(r.Machines)), r.oneOf(6, 12, 24, 48), r.oneOf(0, 1, 2, 3)
	lasts := time.Duration(n+2*globals)*(r.usualLatency()+time.Duration(r.pace.Max)/3) + r.between(10*time.Millisecond, 500*time.Millisecond)
	if victim == r.leader.machine || r.oneIn(4) { // time for an election
		lasts += r.between(time.Second, 3*time.Second)
	}
	back := r.takeAway(victim, lasts)
	if back == 0 {
		return
	}
	r.callMany(n, back)
	r.callGlobals(globals)
	r.waitUntil(back)
	r.callMany(r.oneOf(0, 0, 2, 6), 0)
	r.settle()
	if !r.spares && r.oneIn(3) {
		r.restart()
	}
}

// takeAway crashes, pauses or partitions a server for about some time. It returns when the server will be back,
// or 0 if no such fault is allowed.
func (r *run) takeAway(victim int, lasts time.Duration) (back time.Duration) {
	a := r.timedFault(victim, isAway)
	if a.Verb == scenario.Wait {
		return 0
	}
	a.For = min(lasts.Round(time.Millisecond), longestOrdinary)
	back = r.at.Now + a.For
	r.injectFault(a, r.between(time.Millisecond, 20*time.Millisecond))
	return back
}

// callGlobals calls some operations that are about no object. A snapshot, a compaction or a change of the leader
// decides how a server learns what it has missed, whichever calls those were.
func (r *run) callGlobals(n int) {
	for ; n > 0; n-- {
		if o := r.pickOp(r.ops, r.globalWeight); o != nil {
			r.call(o, r.argumentsFor(o, r.calls.focus))
		}
	}
}

// restart crashes or stops a server for a moment, or all of them, and waits until they work again.
func (r *run) restart() {
	victim := r.RNG.Intn(len(r.Machines))
	if r.at.It >= 0 && r.oneIn(2) {
		victim = r.at.It
	}
	const allWeight = 8 // such a way is rare among random faults, but here no other server may repair the damage
	a := r.timedFault(victim, func(w *way) float64 {
		if w.target == scenario.All {
			return allWeight
		}
		return oneIf(w.target == scenario.It && w.move.Has(fault.Crashes))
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
