//go:build go1.27

package generate

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A composer draws new episodes and edits of episodes. It takes no step.
type composer struct {
	*runState
	caller  *caller
	faults  *faulter
	leader  *leader
	skipped uint64 // the operations that new phases leave out, by their index modulo 64
}

// newEpisode draws an episode. If the user has chosen the goal, most have a bad network. On a sound one the servers
// agree soon after each fault, so the next fault meets the same few states. The model learns whether a goal gains by it.
func (c *composer) newEpisode() *episode {
	e := c.plainEpisode()
	if !c.Goal || c.oneIn(4) {
		return e
	}
	if !c.oneIn(3) {
		e.phases = c.mixedPhases()
	}
	otherNetwork(c, e, 0)
	return e
}

// mixedPhases draws random faults, load and other requests in any order, as the scene [Faults] has them.
func (c *composer) mixedPhases() []phase {
	phases := make([]phase, 3+c.RNG.Intn(6))
	for i := range phases {
		switch load := c.loadOp(); {
		case c.oneIn(3):
			phases[i] = phase{Action: c.faults.randomFault(), times: 1, gap: c.drawPause()}
		case load != nil && c.oneIn(2):
			phases[i] = c.requestPhase(load)
		default:
			phases[i] = c.newPhase()
		}
	}
	return phases
}

// plainEpisode draws an episode on a sound network. In most of them a server is away while the others go on. It may
// not know that yet, so it gets some of the load too. The others are a few short faults.
func (c *composer) plainEpisode() *episode {
	e := &episode{leader: c.leader.machine + int(oneIf(c.leader.machine < 0)), rest: c.drawPause()}
	if c.oneIn(10) {
		for n := 2 + c.RNG.Intn(4); n > 0; n-- {
			e.phases = append(e.phases, c.faultPhase())
		}
		return e
	}
	victim, load := c.drawMember(), c.loadOp()
	if len(c.Machines) > 1 && !c.oneIn(16) {
		away := c.faults.timedFault(victim, fallsBehind)
		e.phases = []phase{{Action: away, times: 1, gap: time.Millisecond, pause: c.between(c.electionTime()/16, 2*c.electionTime()), holds: true}}
		if victim == e.leader && load != nil && !c.oneIn(4) {
			p := c.requestPhase(load)
			p.Target = c.machine(victim)
			p.roams = false
			e.phases[0].pause = 0
			e.phases = append(e.phases, p)
		}
		if victim == e.leader {
			e.phases[len(e.phases)-1].pause = c.between(c.electionTime(), 3*c.electionTime()/2)
		}
	}
	for n := c.RNG.Intn(3); n > 0; n-- {
		e.phases = append(e.phases, c.newPhase())
	}
	if load != nil && !c.oneIn(8) {
		e.phases = append(e.phases, c.requestPhase(load))
	}
	for n := 1 + c.RNG.Intn(4); n > 0; n-- {
		e.phases = append(e.phases, c.newPhase())
	}
	return e
}

// drawMember draws a server. It seldom takes one that has sent nothing to the others, such as a spare.
func (c *composer) drawMember() int {
	const silentWeight = 0.1
	return c.pick(len(c.Machines), func(m int) float64 { return silentWeight + oneIf(c.leader.sent[m] > 0) })
}

// fallsBehind is like isAway. It prefers the faults after which a server is soon back, with its messages still
// under way, to crashes, after which its peers back off.
func fallsBehind(w *way) float64 {
	const crashWeight, blockWeight = 0.25, 0.5
	switch {
	case w.action.Has(fault.Crashes):
		return crashWeight * isAway(w)
	case w.verb == scenario.Block && w.target == scenario.It && w.far == toPeers:
		return blockWeight / w.weight
	}
	return isAway(w)
}

// electionTime draws about how long the cluster needs for an election. It goes by the first answer of each run,
// which is only an upper bound if the start takes long.
func (c *composer) electionTime() time.Duration {
	const least, sure, most = 200 * time.Millisecond, 400 * time.Millisecond, longestOrdinary / 3
	first := max(time.Duration(c.goals.firstAnswer.value), c.Startup)
	d := max(least, min(first, most)).Round(time.Millisecond)
	return c.between(min(sure, d), d)
}

func (c *composer) drawPause() time.Duration { return c.between(c.electionTime()/32, c.electionTime()) }

// loadOp draws an operation that clients call all the time, and that changes state. It prefers those that succeed
// quickly, and returns nil if there is none.
func (c *composer) loadOp() *op {
	return c.pickOp(c.ops, func(o *op) float64 {
		return oneIf(o.Background && c.effect(o) == 1) * o.Weight * c.chance(o) / (o.latency() + time.Millisecond).Seconds()
	})
}

// newPhase draws some requests, or now and then a further fault.
func (c *composer) newPhase() phase {
	annotated := c.annotationShares()
	o := c.pickOp(c.ops, func(o *op) float64 {
		weight := o.claim() * c.effect(o)
		if c.skipped>>uint(o.index%64)&1 != 0 {
			return 0
		}
		if annotated != nil {
			weight *= 1 + annotated[o.index]*float64(len(c.ops))/8
		}
		return weight
	})
	if o != nil && !c.oneIn(8) {
		return c.requestPhase(o)
	}
	return c.faultPhase()
}

func (c *composer) faultPhase() phase {
	factor := isAway
	if c.oneIn(2) {
		factor = func(*way) float64 { return 1 }
	}
	p := phase{Action: c.faults.timedFault(c.drawMember(), factor), times: 1, gap: c.drawPause(), roams: c.oneIn(2), holds: c.oneIn(8)}
	if p.For > 0 {
		p.For = c.drawPause()
	}
	return p
}

func (c *composer) requestPhase(o *op) phase {
	p := phase{
		Action: c.caller.requestOf(o, c.caller.args.draw(o, c.caller.requests.focus), c.RNG.Intn(len(c.Machines))),
		times:  c.oneOf(1, 1, 2, 2, 4, 6), gap: c.between(o.latency(), 5*o.latency()) + time.Millisecond, roams: !c.oneIn(4),
	}
	switch {
	case o.Background:
		p.times = c.oneOf(2, 5, 10, 10, 20, 20)
		p.gap = c.between(harnessActs+o.latency()/2, o.latency())
	case !p.roams:
		p.times = 1
	}
	if most := c.electionTime() / time.Duration(p.times); p.gap > most { // slow requests overlap
		p.gap = most.Round(time.Millisecond)
	}
	return p
}

// episodeBefore returns the last steps of an entry as an episode, or a new one if it has none.
func (c *composer) episodeBefore(entry *feature.Entry) *episode {
	e := &episode{leader: c.RNG.Intn(len(c.Machines)), rest: c.drawPause()}
	for i := entry.Length - 1; i >= 0 && len(e.phases) < mostPhases && e.lengthFrom(0) < longestOrdinary; i-- {
		step := &entry.Steps[i]
		if step.When.Window() {
			continue
		}
		p := phase{Action: step.Action, when: step.When, times: 1, gap: time.Millisecond, pause: entry.After(i + 1)}
		if len(e.phases) > 0 && p.when == nil && p.Verb == scenario.Do && e.phases[0].when == nil && e.phases[0].Name == p.Name {
			e.phases[0].times++
		} else {
			e.phases = append([]phase{p}, e.phases...)
		}
	}
	if e.phases == nil {
		return c.newEpisode()
	}
	return e
}
