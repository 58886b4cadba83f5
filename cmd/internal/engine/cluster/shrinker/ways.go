package shrinker

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/visit"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// This file has the ways in which a reducer continues a prefix.

// endings returns the ways to end a run without another step: soon after the prefix, or as late as the
// original run ended.
func (r *reducer) endings() []*way {
	end := r.loadEnd()
	until := func(latest func(n int) time.Duration) *way {
		return &way{after: func(n int) []scenario.Step {
			return []scenario.Step{waitStep(max(min(end, latest(n))-r.since(n), time.Millisecond))}
		}}
	}
	soon := until(func(n int) time.Duration {
		over := r.since(n)
		for i := range n {
			over = max(over, r.origin.over(i))
		}
		return over + tail
	})
	if end <= r.since(0)+tail || slices.ContainsFunc(r.origin.Steps[:r.end], isLong) {
		return []*way{soon}
	}
	return []*way{soon, until(func(int) time.Duration { return end })}
}

// ways returns the ways in which step head of the run, and then rest, can follow a shorter prefix. The first
// way is the closest to the original run.
func (r *reducer) ways(head int, rest []scenario.Step) []*way {
	step := r.origin.Steps[head]
	ways := []*way{r.within(scenario.MaxDuration, step, head, rest)}
	if r.origin.before(head)-r.since(0) > edit.Settle {
		ways = append(ways, r.within(edit.Settle, step, head, rest))
	}
	if acts := r.origin.acted[head]; edit.Triggered(step) && step.IsRequest() && (step.Target.Kind != scenario.It || r.log.Victim(step, acts) != "") {
		ways = append(ways, r.within(edit.Settle, r.log.Untriggered(step, acts, 0), head, rest))
	}
	if t := step.When; edit.Triggered(step) && (t.Nth > 1 || t.On.Kind != scenario.None) && !slices.Contains(t.On.Names, scenario.Clients) {
		step.When = &scenario.Trigger{State: t.State, Becomes: t.Becomes, Nth: 1}
		ways = append(ways, r.within(0, step, head, rest))
	}
	if !step.IsRequest() && (!r.log.Astray || step.IsWindow()) { // the states of another run say nothing about an instant
		anchored := r.anchoredWays(head, rest)
		ways = append(ways, anchored...)
		if step.IsWindow() && len(anchored) > 0 && anchored[0].after(head) != nil {
			ways = append(anchored, ways[0]) // a window means nothing in another run
		}
	}
	// Bad luck may have made an innocent step seem needed.
	return append(ways, &way{tries: 1, after: func(n int) []scenario.Step {
		return postponed(rest, min(max(r.origin.acted[head]-r.since(n), 0), tail))
	}})
}

func (r *reducer) anchoredWays(head int, rest []scenario.Step) (ways []*way) {
	step := r.origin.Steps[head]
	for n, a := range r.anchors(r.origin, r.log, head) {
		if a.Coincidence > 10*visit.Significant && !step.IsCrash() { // it would only make the step depend on more
			continue
		}
		ways = append(ways, r.at(a, head, rest))
		if n < 2 {
			ways = append(ways, r.atNext(a, head, rest))
		}
	}
	return ways
}

// within returns the way in which a step keeps its cue. Of the time that the removed steps before it took, at
// most the duration most is kept.
func (r *reducer) within(most time.Duration, step scenario.Step, head int, rest []scenario.Step) *way {
	return &way{after: func(n int) []scenario.Step {
		gap := max(r.origin.before(head)-r.since(n), 0)
		kept := min(gap, most)
		if slices.ContainsFunc(r.origin.Steps[n:head], isLong) { // the clients would work at full pace all that time
			kept = min(kept, edit.OrdinaryFault)
		}
		s := step
		if s.When == nil {
			s.At, s.Relative = max(r.origin.acted[head]-max(r.origin.before(head), r.since(n)), 0), true
		}
		return allSooner(postponed(append([]scenario.Step{s}, rest...), kept), gap-kept)
	}}
}

// at returns the way in which a step waits for the same visit as in the run, as far as counting can tell.
func (r *reducer) at(a visit.Anchor, head int, rest []scenario.Step) *way {
	return &way{after: func(n int) []scenario.Step {
		since := r.since(n)
		if a.At <= since {
			return nil
		}
		armed := max(since, a.At-r.timeout/2)
		step := r.log.Cued(r.origin.Steps[head], a, armed, false)
		return postponed(append([]scenario.Step{step}, r.afterEffect(head, a, rest)...), armed-since)
	}}
}

// atNext returns the way in which a step acts at the next visit of a state, on any machine and at once.
func (r *reducer) atNext(a visit.Anchor, head int, rest []scenario.Step) *way {
	step := r.log.Cued(r.origin.Steps[head], a, a.At, true)
	step.Delay = 0
	return &way{after: func(n int) []scenario.Step {
		return allSooner(append([]scenario.Step{step}, r.afterEffect(head, a, rest)...), max(a.At-r.since(n), 0))
	}}
}

// afterEffect adjusts the steps in rest for the case that step head waits for the anchor a. A trigger holds
// them up, which a window did not, so their first wait becomes shorter.
func (r *reducer) afterEffect(head int, a visit.Anchor, rest []scenario.Step) []scenario.Step {
	rest = slices.Clone(rest)
	if rest[0].When == nil {
		rest[0].At = max(rest[0].At-max(a.Acts-r.origin.acted[head], 0), time.Millisecond)
	}
	return rest
}

// postponed returns steps so that they begin later by the given time. The first step must not have an
// instant.
func postponed(steps []scenario.Step, by time.Duration) []scenario.Step {
	steps = slices.Clone(steps)
	switch {
	case by <= 0:
	case edit.Triggered(steps[0]):
		return slices.Insert(steps, 0, waitStep(by))
	case steps[0].When == nil:
		steps[0].At += by
	}
	return steps
}

// allSooner moves every step that has an instant or a window to an earlier time.
func allSooner(steps []scenario.Step, by time.Duration) []scenario.Step {
	for i, s := range steps {
		steps[i] = sooner(s, by)
	}
	return steps
}
