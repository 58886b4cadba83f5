package schedule

import (
	"math"
	"math/bits"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/scenario"
)

const (
	// DefaultOutage and MaxOutage are limits of Spec.LongestOutage. Feedback counts the time of
	// a run in microseconds, in 32 bits.
	DefaultOutage = 5 * time.Minute
	MaxOutage     = time.Hour

	// outageShare is the part of a search's cost that runs with a long outage have at most.
	outageShare = 0.1

	// timerWeight is the cost that a class with a timer gets, where another gets 1.
	timerWeight = 2

	// shortestOutage is twice as long as other faults get.
	shortestOutage = 8 * time.Second

	// leastToStayDown is the least limit with which a machine may stay down: a schedule lasts
	// over half a minute.
	leastToStayDown = time.Minute
)

// Outages decides which runs of a search have a long outage, and how long that is.
//
// An outage outlasts a class of durations (abi.TimerClass): one in which a server has set a
// timer, or one of a series that doubles up to the limit, as a server may also just compare
// times. The classes share the cost. So where idle time is cheap all come about equally
// often, and where servers are always busy the long ones are rare. Ordinary runs pay for an
// outage before it is made.
//
// The zero value is ready for use, and nil has no outages.
type Outages struct {
	Timers uint64 // as in abi.State, of all runs so far

	credit         float64
	runs, cost     float64 // of ordinary runs
	seconds, extra float64 // of all outages, and what their runs have cost beyond ordinary ones
	spent          [abi.TimerClasses]float64
	class          int // of the latest outage
}

// Draw returns how long an outage lasts that begins now, or 0 if none is due.
func (o *Outages) Draw(r *mutate.RNG, limit time.Duration) time.Duration {
	class, ok := o.next(limit)
	if !ok || o.credit <= 0 || o.credit < o.price(class) {
		return 0
	}
	o.class = class
	beyond := bound(class)
	if d := beyond + fault.Times(time.Second, beyond/4).Time(r).Round(time.Second); d < limit {
		return d
	}
	return limit
}

func bound(class int) time.Duration { return time.Duration(abi.TimerBound(class)) }

// next returns the class that will have cost least for its weight after its next outage, if a limit leaves any.
func (o *Outages) next(limit time.Duration) (next int, ok bool) {
	if o == nil {
		return 0, false
	}
	classes := 0
	for classes < abi.TimerClasses && bound(classes) < limit {
		classes++
	}
	least := math.Inf(1)
	for class := 0; class < classes; class++ {
		const perDoubling = 4
		inSeries := (classes-1-class)%perDoubling == 0 && bound(class) >= shortestOutage
		after := o.spent[class] + o.price(class)
		if o.Timers>>uint(class)&1 != 0 {
			after /= timerWeight
		} else if !inSeries {
			continue
		}
		if after < least {
			next, least, ok = class, after, true
		}
	}
	return next, ok
}

// price estimates the cost of a run with an outage.
func (o *Outages) price(class int) float64 {
	return o.usual() + math.Max(o.extra, 0)/math.Max(o.seconds, 1)*bound(class).Seconds()
}

func (o *Outages) usual() float64 { return o.cost / math.Max(o.runs, 1) }

// Ran notes the cost of a run, and the length of the outage that was drawn for it, or 0.
func (o *Outages) Ran(cost float64, outage time.Duration) {
	if o == nil {
		return
	}
	if o.credit += outageShare * cost; outage == 0 {
		o.runs, o.cost = o.runs+1, o.cost+cost
		return
	}
	o.seconds, o.extra = o.seconds+outage.Seconds(), o.extra+cost-o.usual()
	o.Charge(cost)
}

// Charge adds to the cost of the latest outage.
func (o *Outages) Charge(cost float64) {
	o.credit -= cost
	o.spent[o.class] += cost
}

// outageOf maps a byte to the length of an outage, from 4 s on, where one more is about 4 % more.
func outageOf(b byte) time.Duration { return (16 + time.Duration(b%16)) << (b / 16) * time.Second / 4 }

// mayStayDown reports whether a machine may stay down until the other faults are over. Those
// need another one.
func (c *Spec) mayStayDown() bool { return len(c.Machines) > 1 && c.LongestOutage >= leastToStayDown }

// StayDown makes the crash of a step last until the other faults are over, or in some runs through
// the checks of WithoutOne. It reports false if the step is no crash of one machine, or the run
// with the seed cannot afford to lose one. It is the index of the machine of the latest trigger.
func (c *Spec) StayDown(s *scenario.Step, it int, seed uint64, now State) bool {
	if near, _ := c.ends(&s.Action, it); !fault.Moves[s.Verb].Has(fault.Permanent) || bits.OnesCount64(near) != 1 || now.Lost {
		return false
	}
	switch {
	case c.losesOne(seed):
		s.For = scenario.Ever
	case c.mayStayDown():
		s.For, s.Outage = scenario.Open, true
	default:
		return false
	}
	return true
}
