package repro

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/failure/edit"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// dropJitter tries the failing run without its jitter. Many runs of a search have jitter that they do not need, and it
// would add luck to every later candidate.
func (k *shrinker) dropJitter() {
	if jitters := edit.Jitters(k.best.Scenario); len(jitters) > 0 {
		k.lab.Doing = "leaving out the jitter"
		k.keep(edit.Without(k.best.Scenario, jitters...))
	}
}

// delaying are the verbs that may do no more harm than to make messages late.
var delaying = []scenario.Verb{scenario.Partition, scenario.Block, scenario.Drop, scenario.Slow, scenario.Pause, scenario.Delay, scenario.Wait}

// relyOnJitter looks for a seed with which jitter does the work of all other delays, if those are most of a long
// scenario. Each of them changes which packets race, so leaving them out one by one would lose the failure.
func (k *shrinker) relyOnJitter() {
	if len(edit.Jitters(k.best.Scenario)) == 0 || k.isShort() {
		return
	}
	w := k.best.draft()
	c := w.remove(keepTimes, func(i int) bool { return slices.Contains(delaying, w.Steps[i].Verb) })
	if c != nil && 2*len(c.Steps) < len(w.Steps) && valid(c) {
		k.lab.Doing = "trying jitter without other delays"
		k.findSeed(tidy(c))
		k.spent = 0
	}
}

// reduceJitter replaces jitter by late packets. That takes many runs, so cheaper edits come first if the failure is
// frequent enough for them.
func (k *shrinker) reduceJitter() {
	if len(edit.Jitters(k.best.Scenario)) > 0 && k.chance >= rare {
		k.shorten()
	}
	k.nameLatePackets()
}

// narrowJitter gives the jitter that is left fewer links, less time and shorter delays. It reports whether it has.
func (k *shrinker) narrowJitter() (changed bool) {
	accept := func(c *scenario.Scenario) bool { return k.try(c, noWorse) }
	if k.chance < rare/2 { // there is no rate to lose, and none to compare
		accept = k.keep
	}
	for n := range edit.Jitters(k.best.Scenario) {
		k.lab.Doing = "narrowing the jitter"
		k.spent = 0
		for _, narrower := range narrowings(k.visits().machines) {
			for {
				c := k.best.Clone()
				if !narrower(c, edit.Jitters(c)[n]) || !accept(c) {
					break
				}
				changed = true
			}
		}
	}
	return changed
}

// A narrowing makes the jitter of step i smaller, and reports whether there was room for that.
type narrowing func(c *scenario.Scenario, i int) bool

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
	rest := slices.DeleteFunc(slices.Clone(names), func(other string) bool { return other == name })
	if len(rest) == 0 || len(rest) == len(names) {
		return false
	}
	*t = scenario.Machines(rest...)
	return true
}

func halve(d *time.Duration) bool {
	if *d < 2*time.Millisecond {
		return false
	}
	*d = round(*d / 2)
	return true
}

// beginLater leaves out the first half of the jitter of step i, or the part before the next step if that is less.
func beginLater(c *scenario.Scenario, i int) bool {
	step := &c.Steps[i]
	by := round(step.For / 2)
	if i+1 < len(c.Steps) {
		next := &c.Steps[i+1]
		if !next.Relative {
			return false
		}
		by = min(by, next.At)
		next.At -= by
	}
	step.At += by
	step.For = round(step.For - by)
	return step.When == nil && by >= time.Millisecond
}
