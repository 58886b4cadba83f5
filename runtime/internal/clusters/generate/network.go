//go:build go1.27

package generate

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A badNetwork keeps several links faulty while the other steps of a run go on. The zero value does nothing.
type badNetwork struct {
	on             bool
	replacesScenes bool          // the run plays no scenes, whose partitions and crashes leave few packets to race
	delay          time.Duration // the longest delay of a packet; it is drawn once the servers have set their timers
	until          time.Duration // when the faults end
}

// longestJitter exceeds most timeouts. With it, the last delayed packet still arrives within ten seconds of the fault's
// start, which is the limit for every fault but an outage.
const longestJitter = 10*time.Second - longestOrdinary

// drawNetwork decides whether a run has a bad network. A run that tries changed arguments or gaps between locks never
// has one, because its cases count only if their requests succeed in time. Episodes bring their own, so that they can
// repeat it: see [otherNetwork].
func drawNetwork(r *runState) badNetwork {
	p := r.plan
	replacesScenes := len(r.Machines) > 1 && r.size != shortRun && !p.Long && p.Goal == "" && r.oneIn(2)
	switch {
	case p.Faultless || p.Watch == Gaps:
		return badNetwork{}
	case p.Requests || r.size == shortRun:
		return badNetwork{on: r.oneIn(3), replacesScenes: replacesScenes}
	}
	return badNetwork{on: r.oneIn(2), replacesScenes: replacesScenes}
}

// play renews the faults and plays a scene, or in its place rounds of a few requests. Each round works on a new object,
// since a later request on the same object would repair what the servers disagree on.
func (n *badNetwork) play(r *run, scene Scene) {
	n.renew(r)
	if !n.replacesScenes || r.at.Now >= n.until {
		scene(r)
		return
	}
	r.roams = true
	r.injector.left = 0
	for r.going() && r.at.Now < n.until {
		if len(r.ops) > 0 {
			r.caller.newSwarm()
			r.caller.callMany(r.oneOf(4, 8, 12), n.until)
		}
		r.waitUntil(n.until)
		if !r.spent(overspentTimes * r.plan.Length) {
			n.renew(r)
		}
	}
}

// renew injects faults, unless the previous faults still last.
func (n *badNetwork) renew(r *run) {
	if !n.on || r.at.Now < n.until || r.faults.outage {
		return
	}
	faults, lasts := n.draw(r.runState)
	spreadsRequests := r.oneIn(2) // so that what one request has sent can arrive before the next request
	for _, a := range faults {
		a.For = lasts
		a, permitted := r.faults.permit(a)
		if !permitted {
			continue
		}
		n.until = r.at.Now + lasts
		r.await(a, harnessActs, monitor.Wants{})
		if spreadsRequests {
			r.pace = fault.Times(lasts/128, lasts/8)
		}
	}
}

// draw returns some faults of links, and how long they are to last.
func (n *badNetwork) draw(r *runState) (faults []scenario.Action, lasts time.Duration) {
	maxDelay := longestJitter
	maxDuration := longestOrdinary
	if r.size == shortRun {
		maxDelay = longestFault
		maxDuration = 2 * longestFault
	}
	if r.LongestOutage > 0 {
		maxDelay = min(maxDelay, r.LongestOutage)
	}
	if n.delay == 0 {
		n.delay = (r.timeouts | r.at.Timeouts).DrawJitter(r.RNG, maxDelay)
	}
	lasts = min(r.between(4*n.delay, 32*n.delay), maxDuration)
	faults = []scenario.Action{n.onAllLinks(r)}
	single := r.oneIn(4) || r.plan.Requests && r.oneIn(2)
	if single && len(r.Machines) > 1 {
		faults = n.onSingleLinks(r)
	}
	return faults, lasts
}

// onAllLinks returns jitter among the servers. It includes the clients now and then, or if no server talks to another.
func (n *badNetwork) onAllLinks(r *runState) scenario.Action {
	machines := r.Servers()
	hasPeers := r.usage.Feels(&fault.Actions[scenario.Jitter], machines, machines)
	hasClients := r.usage.Feels(&fault.Actions[scenario.Jitter], scope.ClientsBit, machines)
	if hasClients && (!hasPeers || r.oneIn(4)) {
		machines |= scope.ClientsBit
	}
	return scenario.Action{Verb: scenario.Jitter, Target: r.Target(machines), Other: r.Target(machines), By: n.delay}
}

// onSingleLinks returns a fault for each of a few links, so that servers learn of the same requests in different
// orders.
func (n *badNetwork) onSingleLinks(r *runState) (faults []scenario.Action) {
	servers := len(r.Machines)
	taken := map[int]bool{}         // by link, which is sender*servers + receiver
	favorite := r.RNG.Intn(servers) // links to it weigh more, since only messages to one server overtake each other
	for range min(r.oneOf(2, 2, 3, 4), servers*(servers-1)) {
		link := r.pick(servers*servers, func(i int) float64 {
			return oneIf(i/servers != i%servers && !taken[i]) * (1 + float64(servers)*oneIf(i%servers == favorite))
		})
		taken[link] = true
		a := scenario.Action{Verb: scenario.Block, Target: r.machine(link / servers), Other: r.machine(link % servers)}
		switch r.RNG.Intn(4) {
		case 0:
			a.Verb = scenario.Jitter
			a.By = n.delay
		case 1:
			a.Verb = scenario.Slow
			a.By = min(n.delay, time.Duration(fault.Actions[a.Verb].Search.Amount.Max))
		}
		faults = append(faults, a)
	}
	return faults
}
