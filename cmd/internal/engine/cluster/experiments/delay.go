package experiments

import (
	"fmt"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"slices"
	"sort"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// nearby is how far from its trigger a delay is tried. A goroutine that takes longer has waited anyway.
const nearby = 20 * time.Millisecond

// delay finds the statements between which a goroutine must not be delayed, and what has to run meanwhile.
func (q *inquiry) delay(step int) *experiment.Cause {
	marks := q.base.acted(step)
	if len(marks) != 1 {
		return nil
	}
	mark := marks[0]
	triggers := ordered.Filter(q.base.Trail, func(p wire.Point) bool {
		return p.Kind == wire.PointTrigger && p.Step == step && p.Machine == mark.Machine && p.At <= mark.At
	})
	if len(triggers) == 0 {
		q.Gaps.Add(q.Scenario, step, "its trigger is no statement (let it wait for an annotation or a function)")
		return nil
	}
	p, steady := q.probeOf(step)
	if !steady {
		return nil
	}
	trigger := triggers[len(triggers)-1]
	c := &experiment.Cause{Kind: experiment.Delay, Step: step, Change: "if the delay ends before that"}
	p.addWindow(c, trigger)
	q.Lab.Doing = "shortening the delay"
	l := &length{p, mark.At, mark.At, mark.At + q.Scenario.Steps[step].By}
	t, rivals := l.lastTurn(trigger)
	if len(rivals) == 0 {
		return l.outlasts(c)
	}
	point, rival := t.telling(rivals, q.base.place("", trigger))
	failsAlone, passesAlone := p.failsWithout(point, l.until(l.enough), l.short, l.enough)
	needed := !failsAlone
	if !needed && !l.turnsAt(rivals[0]) {
		c.Control = "No single goroutine was found that has to run meanwhile."
		return l.outlasts(c)
	}
	c.Places = slices.Insert(c.Places, 1, rival)
	c.Sentence += ", and meanwhile " + method(rival) + " runs"
	if !needed {
		return c
	}
	c.Control = "The same delay is harmless if that other goroutine is delayed."
	if !passesAlone {
		c.Control = "The run fails in another way if that other goroutine is delayed."
	}
	if exact := q.Confirm(new(*c), l.until(l.enough), l.until(l.short)); exact.Confirmed {
		return exact
	}
	return q.Confirm(c, q.Unchanged(), l.until((l.begins+l.short)/2)) // with other seeds the rival comes at other times
}

// A length is what is known of how long a delay has to last. Its fields are instants.
type length struct {
	probe
	begins        time.Duration
	short, enough time.Duration // the run passes if the delay ends at the one, and fails if it ends at the other
}

// until returns the run in which the delay ends at an instant.
func (l *length) until(ends time.Duration) experiment.Variant {
	if ends <= l.begins {
		return l.Without(l.step)
	}
	return l.Unchanged().Edited(l.step, func(s *scenario.Step) { s.By = ends - l.begins })
}

// turnsAt reports whether the delay has to last exactly until the first point of a rival, and that point follows a
// statement. A goroutine cannot be delayed before such a statement, so its control shows nothing.
func (l *length) turnsAt(first wire.Point) bool {
	follows := first.Kind == wire.PointSite && first.Name != "" && !strings.HasSuffix(first.Name, "{") && !strings.HasSuffix(first.Name, ":")
	return follows && !l.fails(l.until(first.At-20*time.Microsecond))
}

// outlasts completes the cause of a delay that has no known rival, with the time that it has to exceed.
func (l *length) outlasts(c *experiment.Cause) *experiment.Cause {
	for l.enough-l.short > max((l.enough-l.begins)/200, 100*time.Microsecond) {
		if middle := (l.short + l.enough) / 2; l.fails(l.until(middle)) {
			l.enough = middle
		} else {
			l.short = middle
		}
	}
	least, unit := l.enough-l.begins, time.Millisecond
	for least > 100*unit {
		unit *= 10
	}
	if least < unit {
		c.Change = "without the delay"
		return l.Confirm(c, l.Unchanged(), l.Without(l.step))
	}
	c.Sentence, c.Change = fmt.Sprintf("the delay outlasts %v: %s", least.Round(unit), c.Sentence), "if the delay is a quarter shorter than that"
	return l.Confirm(c, l.until(l.enough+least/4), l.until(l.short-least/4))
}

// addWindow moves the delay along the statements of its goroutine, and adds to c where it does harm.
func (p probe) addWindow(c *experiment.Cause, trigger wire.Point) {
	free := experiment.Variant{Scenario: p.Scenario, Experiment: wire.Experiment{Machine: trigger.Machine, It: trigger.Machine, From: trigger.At - nearby, Until: trigger.At + nearby, Sites: true}}
	s := p.slideOf(free, func(point wire.Point) bool { return point.Goroutine == trigger.Goroutine && point.At >= free.From })
	s.endAtNextTask(trigger)
	after := p.base.place("after", trigger)
	after.What = p.Scenario.Steps[p.step].When.State.String()
	c.Sentence = fmt.Sprintf("a goroutine of %s is delayed in %s", trigger.Machine, after.Function())
	w, ok := s.windowAt(s.lastBefore(trigger))
	if ok && w.begins {
		first := s.trail.place("after", s.points[w.first])
		if first.Function() != after.Function() {
			c.Sentence += ", or as early as in " + first.Function()
		}
		after = first
	}
	c.Places = []experiment.Place{after}
	if ok && w.ends {
		c.Places = append(c.Places, s.trail.place("before", s.points[w.last+1]))
		c.Sentence = fmt.Sprintf("a goroutine of %s is delayed %s", trigger.Machine, between(after, c.Places[1]))
	}
}

// endAtNextTask drops the points from which on the goroutine of a trigger begins anew with its outermost
// function. It then serves another request, or has the same number in a process that has been restarted.
func (s *slide) endAtNextTask(trigger wire.Point) {
	if i := slices.IndexFunc(s.points, func(p wire.Point) bool {
		return p.At > trigger.At && p.Kind == wire.PointSite && p.Name == "" && len(s.trail.CallersOf(p)) == 1
	}); i >= 0 {
		s.points = s.points[:i]
	}
}

// lastBefore returns the index of the point that precedes the visit of a trigger. Statements take no simulated
// time, so only their order tells.
func (s *slide) lastBefore(trigger wire.Point) int {
	last := -1
	for _, p := range s.trail.Trail {
		if p.Kind == wire.PointTrigger && p.At == trigger.At && p.Goroutine == trigger.Goroutine {
			break
		}
		if last+1 < len(s.points) && p == s.points[last+1] {
			last++
		}
	}
	return last
}

// between names the function that two places are both in, or else the function of each.
func between(a, b experiment.Place) string {
	const near = 2 // a caller that is further out says nothing of the place
	for _, f := range ordered.Head(a.Stack, near) {
		if slices.ContainsFunc(ordered.Head(b.Stack, near), func(g wire.Frame) bool { return g.Func == f.Func }) {
			return "between two statements of " + f.Func
		}
	}
	return "between " + a.Function() + " and " + b.Function()
}

// lastTurn shortens the delay until the run passes, and returns the points of other goroutines that only the last
// failing run has in its delay. It bisects over the system calls of all machines first, and then over the
// statements between two of them, of which there are too many to record all.
func (l *length) lastTurn(trigger wire.Point) (t trail, others []wire.Point) {
	isOther := func(o wire.Point) bool {
		return l.short <= o.At && o.At < l.enough && o.Stack != 0 && (o.Machine != trigger.Machine || o.Goroutine != trigger.Goroutine)
	}
	narrow := func(t trail) {
		ends := endsOfTurns(ordered.Filter(t.Trail, isOther))
		n := sort.Search(len(ends), func(n int) bool { return l.fails(l.until(ends[n])) })
		if n > 0 {
			l.short = ends[n-1]
		}
		if n < len(ends) {
			l.enough = ends[n]
		}
	}
	narrow(l.base)
	t = l.trail(experiment.Variant{Scenario: l.Scenario, Experiment: wire.Experiment{Machine: trigger.Machine, From: l.short, Until: l.enough, Sites: true}})
	narrow(t)
	return t, ordered.Filter(t.Trail, isOther)
}

// endsOfTurns returns an instant after each series of points of one goroutine, in order.
func endsOfTurns(points []wire.Point) (ends []time.Duration) {
	for i, p := range points {
		if i+1 == len(points) || points[i+1].Goroutine != p.Goroutine || points[i+1].Machine != p.Machine || points[i+1].At > p.At+time.Millisecond {
			ends = append(ends, p.At+1)
		}
	}
	return slices.Compact(ends)
}

// telling returns the point of a rival that is likeliest to touch what the delayed goroutine does: the last one
// of those that are in the same file, or else of those with the deepest stack.
func (t trail) telling(points []wire.Point, delayed experiment.Place) (wire.Point, experiment.Place) {
	file := func(f wire.Frame) string { return f.Pos[:max(strings.LastIndexByte(f.Pos, ':'), 0)] }
	score := func(p wire.Point) int {
		stack := trait.OutsideLoggers(t.CallersOf(p))
		if len(delayed.Stack) > 0 && file(stack[0]) == file(delayed.Stack[0]) {
			return 100 + len(stack)
		}
		return len(stack)
	}
	best := points[0]
	for _, p := range points {
		if score(p) >= score(best) {
			best = p
		}
	}
	place := t.place("meanwhile", best)
	for i := len(place.Stack) - 2; i >= 0; i-- { // the outermost call of a logger
		if len(trait.OutsideLoggers(place.Stack[i:])) < len(place.Stack[i:]) {
			place.What, place.Stack = "a call of the logger", place.Stack[i+1:]
			break
		}
	}
	return best, place
}

// method returns the innermost method among the first calls of a place. Plain functions are mostly helpers.
func method(p experiment.Place) string {
	const near = 4
	for _, f := range ordered.Head(p.Callers(), near) {
		if strings.Contains(f.Func, ".(") {
			return f.Func
		}
	}
	return p.Function()
}
