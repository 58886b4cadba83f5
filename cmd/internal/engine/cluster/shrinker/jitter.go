package shrinker

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// dropJitter tries the failing run without its jitter, which delays packets by random times. Many runs of a search have
// jitter that they do not need, and it would make every later candidate depend on its seed.
func (k *shrinker) dropJitter() {
	if jitters := edit.Jitters(k.Best.Scenario); len(jitters) > 0 {
		k.Lab.Doing = "leaving out the jitter"
		k.tryOnce(edit.Without(k.Best.Scenario, jitters...))
	}
}

// delaying lists the verbs whose only effect may be that messages arrive late.
var delaying = []scenario.Verb{scenario.Partition, scenario.Block, scenario.Drop, scenario.Slow, scenario.Pause, scenario.Delay, scenario.Wait}

// relyOnJitter shortens a long scenario that has jitter, and consists mostly of other delaying steps. It removes all of
// these steps, and looks for a seed with which the rest fails. Removing them one by one would lose the failure,
// because each step changes which packets race.
func (k *shrinker) relyOnJitter() {
	if len(edit.Jitters(k.Best.Scenario)) == 0 || k.isShort() {
		return
	}
	w := k.Best.draft()
	c := w.remove(keepTimes, func(i int) bool { return slices.Contains(delaying, w.Steps[i].Verb) })
	isHalved := c != nil && 2*len(c.Steps) < len(w.Steps)
	if isHalved && c.IsValid() {
		k.Lab.Doing = "trying jitter without other delays"
		k.findSeed(tidy(c))
		k.spent = 0 // later edits get a fresh budget
	}
}

// reduceJitter replaces jitter by steps that delay single packets. That takes many runs, so it first shortens the
// scenario, if the failure is frequent enough to compare candidates.
func (k *shrinker) reduceJitter() {
	if len(edit.Jitters(k.Best.Scenario)) > 0 && k.chance >= rare {
		k.shorten()
	}
	k.nameLatePackets()
}

// narrowJitter tries each step of jitter with fewer links, a shorter duration and shorter delays. It reports whether
// the best scenario has changed.
func (k *shrinker) narrowJitter() (changed bool) {
	try := func(c *scenario.Scenario) bool { return k.try(c, noWorse) }
	if k.chance < rare/2 { // the failure is too rare to compare rates, so one failing run is enough
		try = k.tryOnce
	}
	for n := range edit.Jitters(k.Best.Scenario) {
		k.Lab.Doing = "narrowing the jitter"
		k.spent = 0 // each step gets a fresh budget
		for _, narrower := range narrowings(k.visits().Machines) {
			if k.repeatNarrowing(n, narrower, try) {
				changed = true
			}
		}
	}
	return changed
}

// repeatNarrowing narrows the nth step of jitter for as long as try makes the result the best scenario.
func (k *shrinker) repeatNarrowing(nth int, narrower narrowing, try func(*scenario.Scenario) bool) (changed bool) {
	for {
		c := k.Best.Clone()
		step := edit.Jitters(c)[nth]
		if !narrower(c, step) || !try(c) {
			return changed
		}
		changed = true
	}
}

// A narrowing reduces the jitter of step i in place. If it returns false, c must be discarded.
type narrowing func(c *scenario.Scenario, i int) bool

// narrowings returns all ways to reduce jitter, in the order in which they are tried: take a machine from either end
// of its links, end it sooner, begin it later, and halve its delays.
func narrowings(servers []string) (all []narrowing) {
	for _, name := range append([]string{scenario.Clients}, servers...) {
		all = append(all,
			func(c *scenario.Scenario, i int) bool { return leaveOut(&c.Steps[i].Target, name, servers) },
			func(c *scenario.Scenario, i int) bool { return leaveOut(&c.Steps[i].Other, name, servers) })
	}
	return append(all,
		func(c *scenario.Scenario, i int) bool { return halve(&c.Steps[i].For) },
		beginLater,
		func(c *scenario.Scenario, i int) bool { return halve(&c.Steps[i].By) })
}

// leaveOut takes a machine out of a target that has others too, and reports whether it could.
func leaveOut(t *scenario.Target, name string, servers []string) bool {
	names := t.Names
	if t.Kind == scenario.All || t.Kind == scenario.Peers {
		names = servers
	}
	rest := ordered.Filter(names, func(other string) bool { return other != name })
	if len(rest) == 0 || len(rest) == len(names) {
		return false
	}
	*t = scenario.Machines(rest...)
	return true
}

// halve halves a duration of at least 2ms, and reports whether it has done so.
func halve(d *time.Duration) bool {
	if *d < 2*time.Millisecond {
		return false
	}
	*d = edit.Round(*d / 2)
	return true
}

// beginLater leaves out the first half of the jitter of step i, or the part before the next step if that is less.
func beginLater(c *scenario.Scenario, i int) bool {
	step := &c.Steps[i]
	if step.When != nil {
		return false
	}
	by := edit.Round(step.For / 2)
	if i+1 < len(c.Steps) {
		next := &c.Steps[i+1]
		if !next.Relative {
			return false
		}
		by = min(by, next.At)
		next.At -= by // so that the next step keeps its time
	}
	step.At += by
	step.For = edit.Round(step.For - by)
	return by >= time.Millisecond
}
