//go:build go1.27

package strike

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
)

// This file draws times. Most are multiples of the protocol's timeout, and some come from the timers that nodes set.

// timeouts returns a multiple of the protocol's timeout, rounded up to a tenth of it so that scenarios read well.
func (s *Search) timeouts(n float64) time.Duration {
	tenth := (s.setup().Timeout / 10).Truncate(time.Millisecond)
	return tenth * time.Duration(1+10*n)
}

// wholeMilliseconds rounds a time up to what a scenario can have.
func wholeMilliseconds(d time.Duration) time.Duration {
	return max(d+time.Millisecond-1, time.Millisecond).Truncate(time.Millisecond)
}

// drawTimer returns the duration of a timer that some node has set, from above least up to most, or 0 if there is none.
func (s *Search) drawTimer(least, most time.Duration) (chosen time.Duration) {
	candidates := 0
	for _, d := range &s.world.Learned.Timers {
		if least < d && d <= most {
			candidates++
			if s.Intn(candidates) == 0 {
				chosen = d
			}
		}
	}
	return chosen
}

// orNearTimer mostly returns d, and otherwise a time at which a timer that is set now is about to fire, or just has.
func (s *Search) orNearTimer(d time.Duration) time.Duration {
	if !s.chance(timerShare) {
		return d
	}
	timer := s.drawTimer(0, s.timeouts(mostSpan))
	if timer == 0 {
		return d
	}
	latency := s.world.Latency()
	return wholeMilliseconds(timer + oneOf(s.random, -min(latency, timer/2), 0, latency))
}

// drawSpan returns how long a fault lasts, which is mostly at least so many timeouts.
func (s *Search) drawSpan(least float64) time.Duration {
	return s.bounded(s.orNearTimer(s.timeouts(s.logUniform(least, mostSpan))))
}

// drawDelay returns how long a goroutine is delayed: from part of a latency to a few timeouts.
func (s *Search) drawDelay() time.Duration {
	d := s.logUniform(float64(s.world.Latency())/2, mostDelay*float64(s.setup().Timeout))
	return s.bounded(s.orNearTimer(wholeMilliseconds(time.Duration(d))))
}

// bounded cuts the duration of a fault to the longest that the harness has allowed.
func (s *Search) bounded(d time.Duration) time.Duration {
	if setup := s.setup(); setup.FaultsBounded {
		return min(d, setup.LongestFault)
	}
	return d
}

// An outage is a fault that lasts far longer than others, so that the slow timers of a protocol fire, its caches expire
// and its timeouts grow. It costs as much as many runs, so the search saves up for each.
type outage struct {
	lasts time.Duration // 0 if the run has none, or it is over
	after int           // it begins after this many tasks
	left  time.Duration // of lasts, once it has begun
	calls int           // how many operations it has yet to call

	isForCheck bool // see planSilence

	steps, tasks int // of the run when it began
}

func (o *outage) isOn() bool { return o.left > 0 }

func (o *outage) hasBegun() bool { return o.steps > 0 }

// outageBudget is what the search has for outages.
type outageBudget struct {
	next   time.Duration // how long the next one lasts, or 0 if that has yet to be drawn
	spent  float64       // tasks in runs with an outage
	tasks  float64       // in the other runs
	waited time.Duration // in those
}

// planOutage gives a new run an outage, if the search can afford that.
func (s *Search) planOutage(setup *course.Setup) {
	b := &s.outages
	if s.model != nil || b.waited == 0 {
		return
	}
	if b.next == 0 || b.next > setup.LongestFault { // that may depend on the settings
		b.next = s.drawOutage(setup)
	}
	cost := b.tasks * float64(b.next) / float64(b.waited)
	if b.spent+cost <= outageShare*b.tasks {
		s.run.outage = outage{lasts: b.next, after: s.drawOnset()}
		b.next = 0
	}
}

// planSilence gives a new run an outage that outlasts a check of silent peers, if the usual faults seldom do. These
// outages have a budget of their own.
func (s *Search) planSilence(spec *environment.Spec) {
	if len(spec.Checks.Silences) == 0 || s.model != nil || s.run.outage.lasts > 0 || s.silences.spent > silenceShare*s.silences.tasks {
		return
	}
	within := oneOf(s.random, spec.Checks.Silences...).Within
	if within > mostSpan*spec.Timeout/2 {
		lasts := min(wholeMilliseconds(within+within/4+spec.Timeout), spec.LongestFault)
		s.run.outage = outage{lasts: lasts, after: s.drawOnset(), isForCheck: true}
	}
}

// drawOnset returns after how many tasks an outage begins.
func (s *Search) drawOnset() int {
	return oneOf(s.random, 0, s.Intn(s.run.length/4+1), s.Intn(s.run.length+1))
}

// appendCalm sometimes ends a run with the time that makes its nodes healthy, and then calls what they have to accept.
func (s *Search) appendCalm(steps []course.Step) []course.Step {
	spec := s.world.Spec()
	if len(spec.Checks.Accepts) == 0 || !s.chance(calmEndShare) {
		return steps
	}
	check := oneOf(s.random, spec.Checks.Accepts...)
	b := s.newBuilder(steps, s.randomVictim())
	b.add(course.Step{Verb: nemesis.Start, Nodes: course.AllOf(spec.Nodes)})
	b.steps = append(b.steps, course.Step{Verb: nemesis.Wait, Time: wholeMilliseconds(check.After + spec.Timeout)})
	b.add(course.Step{Verb: nemesis.Do, Nodes: s.world.Processes.Callees(check.Op), Op: check.Op, Args: s.drawArgs(check.Op)})
	return b.steps
}

// drawOutage returns how long an outage lasts. A protocol may compare times instead of setting a timer, so it is often
// the longest.
func (s *Search) drawOutage(setup *course.Setup) time.Duration {
	most := setup.LongestFault
	least := min(mostSpan*setup.Timeout, most)
	timer := s.drawTimer(least, most)
	d := most
	switch {
	case timer != 0 && s.chance(0.4):
		d = timer + timer/4 + setup.Timeout
	case s.chance(0.7):
		d = time.Duration(s.logUniform(float64(least), float64(most)))
	}
	return min(wholeMilliseconds(d.Round(setup.Timeout)), most)
}

// noteCost adds the latest run to the budget.
func (b *outageBudget) noteCost(hadOutage bool, tasks int, waited time.Duration) {
	if hadOutage {
		b.spent += float64(tasks)
	} else {
		b.tasks += float64(tasks)
		b.waited += min(waited, 1<<62-b.waited)
	}
}

// appendOutage appends the next steps of the run's outage, or none if that has not begun or is over.
func (s *Search) appendOutage(steps []course.Step) []course.Step {
	o := &s.run.outage
	tasks := s.world.Tally.Tasks
	switch {
	case o.lasts == 0 || tasks < o.after:
		return steps
	case !o.hasBegun():
		return s.beginOutage(steps)
	}
	if o.isOn() && !s.world.IsCrowded() {
		return s.continueOutage(steps)
	}
	// The outage does not count towards the length of the run.
	s.run.replayed.steps += len(steps) - o.steps
	s.run.replayed.tasks += tasks - o.tasks
	o.lasts = 0
	o.left = 0
	all := course.AllOf(s.setup().Nodes)
	return append(steps, course.Step{Verb: nemesis.Heal}, course.Step{Verb: nemesis.Start, Nodes: all})
}

// beginOutage appends the fault of an outage. Some outages have none, and only let time pass.
func (s *Search) beginOutage(steps []course.Step) []course.Step {
	o := &s.run.outage
	b := s.newBuilder(append(steps, course.Step{Verb: nemesis.Heal}), s.randomVictim())
	o.steps = len(b.steps)
	o.tasks = s.world.Tally.Tasks
	o.left = o.lasts
	o.calls = oneOf(s.random, 1, 2, 4, 16, mostOutageCalls)
	b.duration = o.lasts
	switch s.Intn(8) {
	case 0:
	case 1:
		b.addFault(crash)
	case 2:
		b.add(course.Step{Verb: nemesis.Pause, Nodes: b.victim, Ends: true, For: b.duration})
	case 3: // a duplicate arrives after a window of later messages
		b.call(s.drawOp(), b.victim)
		b.addFate(twice)
		o.calls = mostOutageCalls
	default:
		b.addFault(isolate)
	}
	return b.steps
}

// continueOutage appends a call and a wait. The calls come early, so that their effects have time to expire.
func (s *Search) continueOutage(steps []course.Step) []course.Step {
	o := &s.run.outage
	b := s.newBuilder(steps, s.randomVictim())
	wait := course.Patience * s.setup().Timeout
	if o.calls > 0 {
		o.calls--
		b.call(oneOf(s.random, 0, s.drawOp()), b.victim)
		wait = min(o.lasts/(2*mostOutageCalls), s.setup().Timeout)
	}
	wait = min(wholeMilliseconds(wait), o.left)
	o.left -= wait
	return append(b.steps, course.Step{Verb: nemesis.Wait, Time: wait})
}
