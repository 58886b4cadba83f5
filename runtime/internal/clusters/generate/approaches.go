//go:build go1.27

package generate

import (
	"slices"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// approaches are the ways in which a climber tries to pass the next stage, with their weights. One that does not suit
// the stage takes no step.
var approaches = []struct {
	weight float64
	take   func(*climber)
}{
	{40, (*climber).causeEvent},
	{12, (*climber).callTowardsPlace},
	{6, (*climber).repeatWay},
	{4, (*climber).wait},
	{2, (*climber).callOthers},
	{1, (*climber).injectAnyFault},
	{1, func(c *climber) { Away(c.run) }},
	{1, func(c *climber) { c.playEpisode(c.composer.newEpisode()) }},
}

// eventVerbs has the faults that cause each event. The first stage start comes of itself, and so does the end of a fault.
var eventVerbs = map[ijon.ID][]scenario.Verb{
	ijon.PlaceCrash:     {scenario.Kill, scenario.Stop, scenario.PowerCut},
	ijon.PlacePowerCut:  {scenario.PowerCut},
	ijon.PlaceStart:     {scenario.Kill, scenario.Stop, scenario.PowerCut},
	ijon.PlacePartition: {scenario.Partition},
	ijon.PlaceHeal:      {scenario.Partition},
}

// causeEvent makes the request or the fault that the next stage names.
func (c *climber) causeEvent() {
	stage, server := c.next.Stage, c.storyServer()
	if !stage.MayBeOn(c.Machines[server]) {
		server = max(0, slices.IndexFunc(c.Machines, stage.MayBeOn))
	}
	endsFault := stage.Place == ijon.PlaceStart || stage.Place == ijon.PlaceHeal
	switch verbs := eventVerbs[stage.Place]; {
	case stage.Place == ijon.PlaceRequest || stage.Place == ijon.PlaceAnswer:
		c.callOn(server, c.pickOp(c.ops, func(o *op) float64 { return oneIf(stage.MayBeOf(o.Name)) }))
	case endsFault && c.run.faults.end > c.at.Now:
		c.run.waitUntil(c.run.faults.end)
	case verbs != nil:
		a := c.run.faults.timedFault(server, func(w *way) float64 { return oneIf(slices.Contains(verbs, w.verb)) * isAway(w) })
		if a.Verb != scenario.Wait {
			a.For = c.between(longestFault, longestOrdinary)
			c.run.injectFault(a, c.between(time.Millisecond, 20*time.Millisecond))
		}
	}
}

// callTowardsPlace calls an operation whose requests have reached the next stage or its place, or have come near it.
func (c *climber) callTowardsPlace() {
	o := c.pickOp(c.ops, func(o *op) float64 {
		rate := 0.0
		for _, t := range o.topics {
			rate += c.next.Nearness(t.Topic) * float64(t.requests) / float64(o.requests+2)
		}
		return rate * rate
	})
	for n := c.oneOf(1, 1, 2, 4); n > 0; n-- {
		c.callOn(c.oneOf(c.storyServer(), c.caller.callee()), o)
	}
}

// callOn makes a request after those that it needs. The operation may be nil. If one of its requests has reached the
// next stage or its place, the arguments are mostly those.
func (c *climber) callOn(server int, o *op) {
	if o == nil || !c.run.going() {
		return
	}
	object, drawer := c.run.requests.focus, &c.caller.args
	drawer.options = map[*op][]*operation.Arg{}
	c.caller.prepare(o, object, 0)
	args := drawer.draw(o, object)
	nearest := feature.Draw(c.RNG, o.topics, func(t topicVisits) float64 { return c.next.Nearness(t.Topic) })
	if e := nearest.latest; nearest.Topic != nil && !c.oneIn(3) {
		args = drawer.derive(o, o.withObjects(e.args, e.object, object), object)
		if nearest.Ranked || c.oneIn(3) { // the request of a near miss has to change
			args = drawer.vary(o, args)
		}
	}
	wait := o.latency()
	if c.oneIn(4) { // the next request overlaps with this one
		wait = c.between(harnessActs, wait)
	}
	c.run.act(c.caller.requestOf(o, args, server), harnessActs+wait)
}

// repeatWay takes the last steps before the next stage or its place in another run, sometimes with an edit. It moves them
// from the server of that run to one of this run's story.
func (c *climber) repeatWay() {
	f := c.Table.PickNear(c.RNG, c.next)
	if f == nil {
		return
	}
	e := c.composer.episodeBefore(f.Entry)
	if c.oneIn(2) {
		e.phases = e.phases[c.RNG.Intn(len(e.phases)):]
	}
	if c.oneIn(3) {
		e, _ = c.composer.edited(e)
	}
	e.shift, e.rest = c.storyServer()+len(c.Machines)-max(0, f.Entry.Server)%len(c.Machines), harnessActs
	c.playEpisode(e)
}

// wait lets the faults and delays end, or a timer fire, or some time pass.
func (c *climber) wait() {
	until := c.at.Now + c.between(20*time.Millisecond, longestOrdinary/2)
	if timer := c.caller.untilTimer(c.storyServer()); timer > 0 && c.oneIn(2) {
		until = c.at.Now + timer - c.between(timer/256, timer/2)*time.Duration(c.oneOf(0, 1))
	}
	if end := c.run.faults.disturbed; end > c.at.Now && !c.oneIn(4) {
		until = end + c.between(time.Millisecond, longestFault)
	}
	c.run.waitUntil(until)
}

// callOthers makes some requests of a new swarm, which shows what further operations reach.
func (c *climber) callOthers() {
	if len(c.ops) > 0 {
		c.caller.newSwarm()
		c.caller.callMany(c.oneOf(2, 4, 8), 0)
	}
}

func (c *climber) injectAnyFault() {
	c.run.injectFault(c.run.faults.timedFault(c.storyServer(), func(*way) float64 { return 1 }), c.composer.drawPause())
}
