//go:build go1.26

package generate

import (
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// newEpisode draws an episode. In most of them a server is away while the others go on. It may not know that
// yet, so it gets some of the load too. The others are a few short faults.
func (r *run) newEpisode() *episode {
	e := &episode{leader: r.leader.machine + int(oneIf(r.leader.machine < 0)), rest: r.drawPause()}
	if r.oneIn(10) {
		for n := 2 + r.RNG.Intn(4); n > 0; n-- {
			e.phases = append(e.phases, r.faultPhase())
		}
		return e
	}
	victim, load := r.drawMember(), r.loadOp()
	if len(r.Machines) > 1 && !r.oneIn(16) {
		e.phases = []phase{{Action: r.timedFault(victim, fallsBehind), times: 1, gap: time.Millisecond, pause: r.between(r.electionTime()/16, 2*r.electionTime()), holds: true}}
		if victim == e.leader && load != nil && !r.oneIn(4) {
			p := r.callPhase(load)
			p.Target, p.roams, e.phases[0].pause = r.machine(victim), false, 0
			e.phases = append(e.phases, p)
		}
		if victim == e.leader {
			e.phases[len(e.phases)-1].pause = r.between(r.electionTime(), 3*r.electionTime()/2)
		}
	}
	for n := r.RNG.Intn(3); n > 0; n-- {
		e.phases = append(e.phases, r.newPhase())
	}
	if load != nil && !r.oneIn(8) {
		e.phases = append(e.phases, r.callPhase(load))
	}
	for n := 1 + r.RNG.Intn(4); n > 0; n-- {
		e.phases = append(e.phases, r.newPhase())
	}
	return e
}

// drawMember draws a server. It seldom takes one that has sent nothing to the others, such as a spare.
func (r *run) drawMember() int {
	const silentWeight = 0.1
	return r.pick(len(r.Machines), func(m int) float64 { return silentWeight + oneIf(r.leader.sent[m] > 0) })
}

// fallsBehind is like isAway. It prefers the faults after which a server is soon back, with its messages still
// under way, to crashes, after which its peers back off.
func fallsBehind(w *way) float64 {
	const crashWeight, blockWeight = 0.25, 0.5
	switch {
	case w.move.Has(fault.Crashes):
		return crashWeight * isAway(w)
	case w.verb == scenario.Block && w.target == scenario.It && w.far == toPeers:
		return blockWeight / w.weight
	}
	return isAway(w)
}

// electionTime draws about how long the cluster needs for an election. It goes by the first answer of each run,
// which is only an upper bound if the start takes long.
func (r *run) electionTime() time.Duration {
	const least, sure, most = 200 * time.Millisecond, 400 * time.Millisecond, longestOrdinary / 3
	first := math.Max(r.firstAnswer.value, float64(r.Startup))
	d := time.Duration(math.Max(float64(least), math.Min(first, float64(most)))).Round(time.Millisecond)
	if d > sure {
		return r.between(sure, d)
	}
	return d
}

// drawThink draws the pauses of the clients for a run whose episodes bring their own load. Some states need
// requests that are under way, so the model learns whether busy clients are worth their cost.
func (r *run) drawThink() time.Duration {
	thinks, weights := []time.Duration{4 * leastThink, 4 * leanThink, 16 * leanThink}, []float64{1, 2, 3}
	return thinks[r.pick(len(thinks), func(i int) float64 {
		return weights[i] * math.Pow(r.model().predict([]trait{thinkTrait(thinks[i])}), 2*greed)
	})]
}

func (r *run) drawPause() time.Duration { return r.between(r.electionTime()/32, r.electionTime()) }

// bringsLoad reports whether the run has episodes that call the clients' operations, so that those can rest.
func (r *run) bringsLoad() bool {
	return slices.ContainsFunc(r.ops, func(o *op) bool { return o.Background && r.plan.Goal != "" })
}

// loadOp draws an operation that clients call all the time, and that changes state. It prefers those that succeed
// quickly, and returns nil if there is none.
func (r *run) loadOp() *op {
	return r.pickOp(r.ops, func(_ int, o *op) float64 {
		return oneIf(o.Background && r.effect(o) == 1) * o.Weight * r.chance(o) / (o.latency() + time.Millisecond).Seconds()
	})
}

// awaitService calls the servers of a new cluster in turn until one of them answers, or until some elections have
// passed. That one is taken for the leader, unless the packets show one.
func (r *run) awaitService() {
	o := r.loadOp()
	for n, until := 0, r.at.Now+3*r.electionTime(); o != nil && r.going() && r.at.Now < until; n++ {
		step, machine := len(r.s.Steps)-1, n%len(r.Machines)
		r.act(r.callOf(o, r.argumentsFor(o, r.calls.focus), machine), 2*o.latency()+time.Millisecond)
		if c := r.calls.byStep[step]; c != nil && c.Status == operation.Succeeded {
			r.firstAnswer.add(float64(r.at.Now))
			if r.leader.machine < 0 {
				r.leader.machine = machine
			}
			return
		}
		if machine == len(r.Machines)-1 {
			r.act(nothing, (r.electionTime() / 4).Round(time.Millisecond))
		}
	}
}

// newPhase draws some calls, or now and then a further fault.
func (r *run) newPhase() phase {
	annotated := r.annotationShares()
	o := r.pickOp(r.ops, func(i int, o *op) float64 {
		weight := o.claim() * r.effect(o)
		if r.series.omitted>>uint(i%64)&1 != 0 {
			return 0
		}
		if annotated != nil {
			weight *= 1 + annotated[i]*float64(len(r.ops))/8
		}
		return weight
	})
	if o != nil && !r.oneIn(8) {
		return r.callPhase(o)
	}
	return r.faultPhase()
}

func (r *run) faultPhase() phase {
	factor := isAway
	if r.oneIn(2) {
		factor = func(*way) float64 { return 1 }
	}
	p := phase{Action: r.timedFault(r.drawMember(), factor), times: 1, gap: r.drawPause(), roams: r.oneIn(2), holds: r.oneIn(8)}
	if p.For > 0 {
		p.For = r.drawPause()
	}
	return p
}

func (r *run) callPhase(o *op) phase {
	p := phase{
		Action: r.callOf(o, r.argumentsFor(o, r.calls.focus), r.RNG.Intn(len(r.Machines))),
		times:  r.oneOf(1, 1, 2, 2, 4, 6), gap: r.between(o.latency(), 5*o.latency()) + time.Millisecond, roams: !r.oneIn(4),
	}
	switch {
	case o.Background:
		p.times, p.gap = r.oneOf(2, 5, 10, 10, 20, 20), r.between(harnessActs+o.latency()/2, o.latency())
	case !p.roams:
		p.times = 1
	}
	if most := r.electionTime() / time.Duration(p.times); p.gap > most { // slow calls overlap
		p.gap = most.Round(time.Millisecond)
	}
	return p
}
