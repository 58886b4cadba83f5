//go:build go1.27

package generate

import (
	"math"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// outages plays the outages of a search, and decides how long they are. The zero value is ready for use.
//
// An outage outlasts a class of durations (abi.TimerClass). That is one in which a server has set a timer,
// or one of a series that doubles up to Spec.LongestOutage, since a server may also just compare times. The
// classes share the cost of their runs. So where idle time is cheap all come about equally often, and where servers are
// always busy the long ones are rare.
type outages struct {
	timers        uint64                         // the classes of all runs so far, a bit for each
	cases         [abi.TimerClasses]*feature.Row // of the classes with a timer
	spent         [abi.TimerClasses]float64
	seconds, cost float64 // of all outages
	rest, runs    float64 // what else their runs have cost, and their number
	class         int     // of the latest one
}

const (
	// timerWeight is the cost that a class with a timer gets, where another gets 1.
	timerWeight = 2
	openWeight  = 16 // is added for each class of the sweep that the outage would be the first to outlast

	// shortestOutage is twice as long as other faults get.
	shortestOutage = 2 * longestOrdinary

	classesPerDoubling = 4
)

func bound(class int) time.Duration { return time.Duration(abi.TimerBound(class)) }

// classesBelow returns how many classes an outage can outlast within a limit.
func classesBelow(limit time.Duration) (n int) {
	for n < abi.TimerClasses && bound(n) < limit {
		n++
	}
	return n
}

// draw returns the length of the next outage, or 0 if a limit leaves none.
func (o *outages) draw(r *mutate.RNG, c *scope.Spec, sweeps bool) time.Duration {
	class, ok := o.next(c, sweeps)
	if !ok {
		return 0
	}
	o.class = class
	limit := c.LongestOutage
	if bound(class) >= limit {
		limit = c.OutageLimit()
	}
	return min(bound(class)+fault.Times(time.Second, bound(class)/4).Time(r).Round(time.Second), limit)
}

// awaitsTimer reports whether the latest outage is for a timer that earlier runs have set, and this one has not.
func (o *outages) awaitsTimer(set uint64) bool { return (o.timers&^set)>>uint(o.class)&1 != 0 }

// victim returns the first server, from a drawn one on, that has not set the timer of the latest outage. A crash
// of one that has would end the timer. If all have, it returns the drawn one.
func (o *outages) victim(drawn int, timersOf []uint64) int {
	for i := range timersOf {
		if m := (drawn + i) % len(timersOf); timersOf[m]>>uint(o.class)&1 == 0 {
			return m
		}
	}
	return drawn
}

// next returns the class that will have cost least for its weight after its next outage.
func (o *outages) next(c *scope.Spec, sweeps bool) (next int, ok bool) {
	series, least, open := classesBelow(c.LongestOutage), math.Inf(1), 0.0
	for class := range classesBelow(c.OutageLimit()) {
		after := o.spent[class] + FixedCost + o.rest/max(o.runs, 1) + (o.cost+1)/(o.seconds+1)*bound(class).Seconds()
		inSeries := class < series && (series-1-class)%classesPerDoubling == 0 && bound(class) >= shortestOutage
		if o.timers>>uint(class)&1 != 0 {
			need := o.cases[class].Need()
			open += need
			after /= timerWeight + openWeight*open*oneIf(sweeps && need > 0)
		} else if !inSeries {
			continue
		}
		if after < least {
			next, least, ok = class, after, true
		}
	}
	return next, ok
}

// note takes the timers of a run, the cost of its outage, which is 0 if it had none, and its whole cost.
func (o *outages) note(timers uint64, cost, whole float64) {
	o.timers |= timers
	if cost > 0 {
		o.spent[o.class] += whole + FixedCost
		o.rest, o.runs = o.rest+whole-cost, o.runs+1
		o.seconds, o.cost = o.seconds+bound(o.class).Seconds(), o.cost+cost
	}
}

// list adds the cases of the timers that an outage can outlast.
func (o *outages) list(cl *caseLog) {
	for class := range classesBelow(cl.OutageLimit()) {
		for i := 0; i < len(cl.ways) && o.timers>>uint(class)&1 != 0; i++ {
			if w := cl.ways[i]; cl.isKind(w) && (w.verb == scenario.Kill || w.verb == scenario.Pause || w.verb == scenario.Partition) {
				o.cases[class] = cl.lists[Timers].Row("just under " + bound(class).String())
				o.cases[class].Bin(w.action.Verb)
			}
		}
	}
}

// awaitStart waits for the moment of an outage. It returns the fault and its length, which is 0 if there can be none.
func (o *outages) awaitStart(r *run) (scenario.Action, time.Duration) {
	lasts := o.draw(r.RNG, r.Spec, sweepsTimers(r.s))
	cases := o.cases[o.class]
	sweeps := sweepsTimers(r.s) && cases.Need() > 0
	// An outage outlasts a timer only if that has been set, as by the first heartbeat of a peer.
	for pause := time.Second; pause <= longestOrdinary && lasts > 0 && o.awaitsTimer(r.at.TimerClasses) && r.going(); pause *= 2 {
		r.waitUntil(r.at.Now + pause)
	}
	victim := o.victim(r.RNG.Intn(len(r.Machines)), r.at.TimersOf)
	if r.injector.watch != Nothing && r.oneIn(2) { // it begins at a state
		var w monitor.Wants
		r.Table.Watch(r.RNG, &w)
		w.Sites = nil
		if f := r.await(nothing, time.Second, w); f != nil {
			victim = r.at.It
		}
	}
	a := r.faults.timedFault(victim, func(w *way) float64 {
		if sweeps {
			return oneIf(r.cases.isKind(w)) * cases.Find(w.action.Verb).Need()
		}
		if w.verb == scenario.Block { // it outlasts the timers of one side only
			return 0.25
		}
		return oneIf(w.action.Has(fault.Lasting) && w.target != scenario.All)
	})
	if sweeps && a.Verb == scenario.Wait {
		cases.Miss()
	}
	if lasts == 0 || a.Verb == scenario.Wait || !r.going() || r.faults.outage {
		return a, 0
	}
	if sweeps && o.awaitsTimer(r.at.TimerClasses) { // a server may set it only when it notices the outage
		lasts = max(lasts, min(2*lasts, r.LongestOutage))
	}
	return a, lasts
}

// sweepsTimers reports whether the outage of a scenario counts for the sweep. Working clients keep resetting timers.
func sweepsTimers(s *scenario.Scenario) bool { return s.QuietOutages }

// attemptCases notes the cases of an outage that ends at some time: the timers that are set soon enough to fire in it.
func (o *outages) attemptCases(r *run, verb scenario.Verb, back time.Duration) {
	aim := o.cases[o.class].Find(verb.String())
	if aim.Open() && o.awaitsTimer(r.at.TimerClasses) {
		r.waitUntil(back - bound(o.class))
	}
	if aim.Open() && o.awaitsTimer(r.at.TimerClasses) {
		aim.Miss()
	}
	for class := range o.class + 1 {
		if r.at.TimerClasses>>class&1 != 0 {
			r.cases.attempt(o.cases[class].Find(verb.String()), nil)
		}
	}
}

// warmUp is how long a new cluster has worked before an outage, at least.
const warmUp = time.Second

// Outage is the scene of a server that is away for longer than some of its timers.
// It lets the cluster work, keeps a server away, and watches it come back.
func Outage(r *run) {
	if len(r.ops) > 0 {
		r.caller.newSwarm()
		r.caller.callMany(r.oneOf(2, 6, 12), 0)
	}
	for n := r.oneOf(0, 0, 2, 8); n > 0; n-- {
		r.faultOrRequest()
	}
	r.settle()
	r.waitUntil(r.Startup + warmUp)
	a, lasts := r.outages.awaitStart(r)
	if lasts == 0 {
		return
	}
	a.For, r.last().Outage = lasts, true
	r.faults.beginOutage(len(r.s.Steps)-1, r.at.Now)
	back, before := r.at.Now+lasts, r.at.Cost
	r.injector.left = 0
	r.act(a, r.between(time.Millisecond, 100*time.Millisecond))
	if sweepsTimers(r.s) {
		r.outages.attemptCases(r, a.Verb, back)
	}
	if r.caller.swarm != nil && !r.s.QuietOutages {
		r.caller.callMany(r.oneOf(0, 4, 16), back)
	}
	r.waitUntil(back)
	r.faults.outageCost = r.at.Cost - before
	r.injector.rewatch()
	for n := r.oneOf(0, 0, 4, 16); n > 0; n-- {
		r.faultOrRequest()
	}
	// Clients see what comes of its end. Servers with long timeouts also have slow heartbeats, so they get longer.
	r.waitUntil(back + 2*time.Second + lasts/50)
}
