//go:build go1.27

package generate

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/trial"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// approaches are the ways in which a climber tries to pass the next stage, with their weights. One that does not suit
// the stage takes no step. Those that only make requests are in climb_calls.go.
var approaches = []struct {
	weight float64
	take   func(*climber)
}{
	{60, (*climber).causeEvent},
	{12, (*climber).callTowardsPlace},
	{8, (*climber).callByWords},
	{6, (*climber).callAny},
	{6, (*climber).repeatWay},
	{4, (*climber).wait},
	{2, (*climber).writeMany},
	{1, (*climber).injectAnyFault},
	{1, func(c *climber) { Away(c.run) }},
	{0.5, func(c *climber) { c.playEpisode(c.composer.newEpisode()) }},
}

// causeEvent makes the request or the fault that the next stage names.
func (c *climber) causeEvent() {
	stage, server := c.next.Stage, c.eventServer()
	switch {
	case stage.Place == probe.PlaceRequest || stage.Place == probe.PlaceAnswer:
		c.callOn(server, c.eventOp())
	case trial.EndsFault(*stage) && c.run.faults.end > c.at.Now:
		c.run.waitUntil(c.run.faults.end)
	case trial.NamesFault(*stage):
		a := c.eventFault(server)
		if a.Verb == scenario.Wait {
			return
		}
		a.For = c.eventLength()
		if c.mayLoseMachine() && c.oneIn(2) {
			const losingSeed = 0
			c.last().Action = a
			c.run.stayDown(losingSeed)
			a = c.last().Action
		}
		c.run.injectFault(a, c.between(time.Millisecond, 20*time.Millisecond))
	}
}

// eventServer draws a server on which the next stage may be.
func (c *climber) eventServer() int {
	if server := c.stageServer(); c.next.Stage.MayBeOn(c.Machines[server]) {
		return server
	}
	return max(0, slices.IndexFunc(c.Machines, c.next.Stage.MayBeOn))
}

// eventOp draws an operation that the next stage may be a request of, or returns nil.
func (c *climber) eventOp() *op {
	return c.pickOp(c.ops, func(o *op) float64 { return oneIf(c.next.Stage.MayBeOf(o.Name)) })
}

// eventFault draws a fault of a server that causes the next stage. It is a wait if the cluster's limits allow none now.
func (c *climber) eventFault(server int) scenario.Action {
	verbs := trial.Causes(*c.next.Stage)
	return c.run.faults.timedFault(server, func(w *way) float64 { return oneIf(slices.Contains(verbs, w.verb)) * isAway(w) })
}

// mayLoseMachine reports whether the harness has checks without one machine, and no stage from the next on awaits a start.
func (c *climber) mayLoseMachine() bool {
	for t := c.next; t != nil; t = t.After {
		if t.Stage.Place == probe.PlaceStart {
			return false
		}
	}
	return c.WithoutOne && !c.run.faults.outage
}

// eventLength draws how long the fault of the next stage lasts. It is long if later stages have to come before its end.
func (c *climber) eventLength() time.Duration {
	if then := c.next.After; then != nil && slices.ContainsFunc(then.Stage.Unless, trial.EndsFault) {
		return c.between(longestOrdinary/4, 2*longestOrdinary)
	}
	return c.between(longestFault/2, longestOrdinary/2)
}

// repeatWay takes the last steps before the next stage or its place in another run, sometimes with an edit. It moves them
// from the server of that run to the server of the stage in this run.
func (c *climber) repeatWay() {
	f := c.Table.PickNear(c.RNG, c.next)
	if f == nil || f.Entry.Length == 0 {
		return
	}
	e := c.composer.episodeBefore(f.Entry)
	if c.oneIn(2) {
		e.phases = e.phases[c.RNG.Intn(len(e.phases)):]
	}
	if c.oneIn(3) {
		e, _ = c.composer.edited(e)
	}
	e.shift, e.rest = c.stageServer()+len(c.Machines)-max(0, f.Entry.Server)%len(c.Machines), harnessActs
	c.playEpisode(e)
}

// wait lets the faults and delays end, or a timer fire, or some time pass. It ends when the next stage has come, since
// the one after that may have to follow soon.
func (c *climber) wait() {
	const slice = longestFault
	until := c.at.Now + c.between(20*time.Millisecond, longestOrdinary/2)
	if timer := c.caller.untilTimer(c.stageServer()); timer > 0 && c.oneIn(2) {
		until = c.at.Now + timer - c.between(timer/256, timer/2)*time.Duration(c.oneOf(0, 1))
	}
	if end := c.run.faults.disturbed; end > c.at.Now && !slices.ContainsFunc(c.next.Stage.Unless, trial.EndsFault) && !c.oneIn(4) {
		until = end + c.between(time.Millisecond, longestFault)
	}
	for c.run.going() && c.at.Now < until && !c.hasPassed() {
		c.run.waitUntil(min(until, c.at.Now+max(slice, (until-c.at.Now)/3)))
	}
}

func (c *climber) injectAnyFault() {
	c.run.injectFault(c.run.faults.timedFault(c.stageServer(), func(*way) float64 { return 1 }), c.composer.drawPause())
}
