package shrinker

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// This file edits single steps and settings of a scenario of nodes. Each edit makes the scenario shorter or simpler,
// so the edits cannot go on forever. In these scenarios, Step.At is the wait since the previous step, Step.For is the
// duration of a fault, and Step.By is how far the step advances a clock.

// mostEdited is the number of steps up to which editing is cheap. Editing takes many runs for each step, so the
// shrinker first tries to shorten a longer scenario by random changes; see [shrinker.vary].
const mostEdited = 40

const shorteningWaits = "shortening waits"

// shortenWaits comes before the other edits, because it makes their runs cheaper.
func (k *shrinker) shortenWaits() {
	k.Lab.Doing = shorteningWaits
	for i := len(k.Best.Steps) - 1; i >= 0 && k.Best.Played != nil; i-- {
		shorten := func(s *scenario.Step) { s.At = k.shorterWait(s.At) }
		for i < len(k.Best.Steps) && k.tryFirst(changes(k.Best.Scenario, i, shorten)) {
		}
	}
}

// shorterWait returns a quarter of a long wait, but no less than the timeout of the protocol.
func (k *shrinker) shorterWait(d time.Duration) time.Duration {
	return min(d, max(d/4, k.Best.Played.NodesTimeout).Truncate(time.Millisecond))
}

// edit removes steps, and then also simplifies them, for as long as the scenario still fails.
func (k *shrinker) edit() {
	k.Lab.Doing = "simplifying steps"
	k.repeatEdits(k.fewerSteps)
	k.repeatEdits(k.anyEdit)
}

// repeatEdits tries the edits of each step, from the last step to the first, until a whole pass changes nothing.
func (k *shrinker) repeatEdits(edits func(s *scenario.Scenario, step int) []*scenario.Scenario) {
	for {
		before := k.Best.Scenario
		k.editHeader()
		for i := len(k.Best.Steps) - 1; i >= 0 && k.Err == nil; i-- {
			if i < len(k.Best.Steps) { // an edit can leave earlier steps without an effect
				k.tryFirst(edits(k.Best.Scenario, i))
			}
		}
		improved := k.Best.Scenario != before // each edit that keeps the failure replaces k.best
		if !improved {
			return
		}
	}
}

// editHeader tries to delete the line "without", which keeps nodes out of the recovery, and to make their work plainer.
// Then it tries to reset each setting to its first value, unless the user has fixed the setting.
func (k *shrinker) editHeader() {
	withAllNodes := k.Best.Clone()
	withAllNodes.Without = scenario.Target{}
	k.try(withAllNodes)
	k.editPace()
	for _, setting := range slices.Backward(withAllNodes.Set) { // later settings may depend on earlier ones
		isFixed := slices.ContainsFunc(k.Fixed, func(fixed string) bool { return strings.HasPrefix(fixed, setting.Name+"=") })
		if !isFixed && k.Err == nil {
			k.tryFirstValue(setting.Name)
		}
	}
}

// editPace tries the best scenario with fewer preemptions, and with quick work. It keeps the line "work", because nodes
// that work in no time can fail for reasons that real ones do not have.
func (k *shrinker) editPace() {
	const quickWork = time.Microsecond
	const otherSeeds = 4 // the order of goroutines changes, as with another seed
	if k.Best.Preempt > 0 {
		c := k.Best.Clone()
		c.Preempt = 0
		k.tryFirst(withSeeds(c, otherSeeds))
	}
	if k.Best.Preempt > 0 && k.Best.Everywhere {
		c := k.Best.Clone()
		c.Everywhere = false
		k.tryFirst(withSeeds(c, otherSeeds))
	}
	if k.Best.Work > quickWork {
		c := k.Best.Clone()
		c.Work = quickWork
		k.tryFirst(withSeeds(c, otherSeeds))
	}
}

// tryFirstValue tries the best scenario with the first value of a setting. It learns that value by letting the harness
// read a header that omits the setting.
func (k *shrinker) tryFirstValue(setting string) {
	s := k.Best.Scenario
	header := scenario.Scenario{Engine: scenario.ForNodes, Set: s.Set.Without(setting)}
	_, played, err := repro.Read(k.Ctx, k, header.Format())
	k.Err = err
	if err != nil || played == nil { // played is nil if the harness does not work with these settings
		return
	}
	repro.Complete(&header, played) // now header.Set has all settings, including the omitted one
	hadFirstValue := header.Set.String() == s.Set.String()
	if hadFirstValue {
		return
	}
	c := shrink.OnMachines(s, played.Machines) // the setting may change the number of nodes
	c.Set = header.Set
	const otherSeeds = 10 // a setting changes the whole run, so the old seed may no longer fail
	k.tryFirst(withSeeds(c, otherSeeds))
}

// withSeeds returns s, followed by n copies with other seeds.
func withSeeds(s *scenario.Scenario, n uint64) []*scenario.Scenario {
	all := []*scenario.Scenario{s}
	for seed := range n {
		all = append(all, edit.WithSeed(s, seed))
	}
	return all
}

// fewerSteps returns s without step i, and then scenarios in which a wait replaces one or more steps from i on. During
// a wait, messages arrive and timers fire, so one wait can do the work of many "deliver" and "advance" steps.
func (k *shrinker) fewerSteps(s *scenario.Scenario, i int) []*scenario.Scenario {
	const mostReplaced = 8 // steps for one wait
	all := append([]*scenario.Scenario{edit.Deleted(s, i)}, withoutAnchor(s, i)...)
	for end := min(i+mostReplaced, len(s.Steps)-1); end > i; end-- {
		replaced := s.Steps[i:end]
		next := s.Steps[end] // the wait is added to the time of this step
		if slices.ContainsFunc(replaced, edit.Triggered) || edit.Triggered(next) {
			continue // a step with a trigger has no fixed time
		}
		for _, wait := range k.waitsInsteadOf(replaced) {
			c := s.Clone()
			edit.SetWait(&c.Steps[end], next.At+wait)
			c.Steps = slices.Delete(c.Steps, i, end)
			all = append(all, c)
		}
	}
	return all
}

// waitsInsteadOf returns the waits that are worth trying in place of consecutive steps, the shortest first.
func (k *shrinker) waitsInsteadOf(steps []scenario.Step) (waits []time.Duration) {
	var elapsed time.Duration
	for _, step := range steps {
		elapsed += step.At + step.By
	}
	if slices.ContainsFunc(steps, disturbs) {
		// No wait does the work of a fault or an operation. But a single such step may matter only because time
		// passes before it.
		if len(steps) == 1 && elapsed != 0 {
			return []time.Duration{elapsed}
		}
		return nil
	}
	// Messages may need more time to arrive by themselves than the steps took. How much more is unknown, so the extra
	// time rises in coarse stages to k.longest, which is a few timeouts of the protocol.
	for _, extra := range []time.Duration{0, k.longest / 20, k.longest / 4, k.longest} {
		waits = append(waits, elapsed+extra.Truncate(time.Millisecond))
	}
	return waits
}

// disturbs reports whether a step does more than deliver messages or let time pass, as a fault or an operation does.
func disturbs(s scenario.Step) bool {
	return s.Verb != scenario.Wait && s.Verb != scenario.Deliver && s.Verb != scenario.Advance
}

// anyEdit returns the scenarios of fewerSteps, and then scenarios with a plainer step i.
func (k *shrinker) anyEdit(s *scenario.Scenario, i int) []*scenario.Scenario {
	return slices.Concat(
		k.fewerSteps(s, i),
		healedInstead(s, i, k.machines()),
		plainerTriggers(s, i),
		changes(s, i, k.plainerTargets(s, i)...),
		changes(s, i, plainerTiming(s.Steps[i])...),
		changes(s, i, plainerCrashes(s.Steps[i])...),
		changes(s, i, plainerLies(s.Steps[i])...),
		changes(s, i, shorterTimes(s.Steps[i])...),
	)
}

// A stepChange changes a step in place.
type stepChange func(*scenario.Step)

// plainerTargets returns changes that let step i act on "it", or on a single node instead of all nodes. "It" is the
// node of the latest trigger, and so depends less on the seed than a name does.
func (k *shrinker) plainerTargets(s *scenario.Scenario, i int) (all []stepChange) {
	step := s.Steps[i]
	namesNodes := step.Target.Kind != scenario.None && !edit.UsesIt(step.Action)
	if namesNodes && slices.ContainsFunc(s.Steps[:i+1], edit.Triggered) {
		all = append(all, func(c *scenario.Step) { c.Target = scenario.Target{Kind: scenario.It} })
	}
	disturbsAll := step.Target.Kind == scenario.All && disturbs(step)
	if disturbsAll {
		for _, node := range k.machines() {
			all = append(all, func(c *scenario.Step) { c.Target = scenario.Machines(node) })
		}
	}
	return all
}

// plainerTiming returns changes that remove the wait before a step. If the step is a fault with a duration, further
// changes replace the whole step by a wait, leave the fault without an end, or end it at once.
func plainerTiming(step scenario.Step) (all []stepChange) {
	if step.At > 0 {
		all = append(all, func(c *scenario.Step) { edit.SetWait(c, 0) })
	}
	hasDuration := step.For > 0
	if !hasDuration {
		return all
	}
	// The fault may matter only because it delays the recovery, which a wait does too. A step with a trigger is not
	// replaced, because later steps may depend on the trigger.
	if step.When == nil {
		replaceByWait := func(c *scenario.Step) { *c = waitPart(c.At + c.For).Step }
		all = append(all, replaceByWait)
	}
	leaveOpen := func(c *scenario.Step) { c.For = scenario.Open }
	endAtOnce := func(c *scenario.Step) { c.For = 0 }
	return append(all, leaveOpen, endAtOnce)
}

// plainerCrashes returns changes that remove a detail of a crash: the call before which it comes, or what it loses.
// A power cut that names no loss may become a kill.
func plainerCrashes(step scenario.Step) []stepChange {
	all := []stepChange{
		func(c *scenario.Step) { c.Before = scenario.Call{} },
		func(c *scenario.Step) {
			c.Losing = ""
			c.LosingOf = ""
		},
	}
	if step.Verb == scenario.PowerCut && step.Losing == "" {
		all = append(all, func(c *scenario.Step) { c.Verb = scenario.Kill })
	}
	return all
}

// plainerLies returns changes that let a lie act on one message, take the latest value, or have one node fewer.
func plainerLies(step scenario.Step) []stepChange {
	if !step.Verb.IsLie() {
		return nil
	}
	all := []stepChange{func(c *scenario.Step) { c.Lie.Nth = min(c.Lie.Nth, 1) }}
	if step.Lie.Kind != "" {
		all = append(all, func(c *scenario.Step) {
			c.Lie.Every = false
			c.For = scenario.Open
		})
	}
	without := func(names []string, i int) []string {
		if len(names) == 1 {
			return names
		}
		return slices.Concat(names[:i], names[i+1:])
	}
	for i := range step.Target.Names {
		all = append(all, func(c *scenario.Step) { c.Target.Names = without(c.Target.Names, i) })
	}
	for i := range step.Other.Names {
		all = append(all, func(c *scenario.Step) { c.Other.Names = without(c.Other.Names, i) })
	}
	return all
}

// shorterTimes returns changes that replace one time of a step by a shorter, round time.
func shorterTimes(step scenario.Step) (all []stepChange) {
	for _, d := range roundTimes(step.At) {
		all = append(all, func(c *scenario.Step) { c.At = d })
	}
	for _, d := range roundTimes(step.By) {
		all = append(all, func(c *scenario.Step) { c.By = d })
	}
	for _, d := range roundTimes(step.For) {
		all = append(all, func(c *scenario.Step) { c.For = d })
	}
	return all
}

// changes applies each function to step i of a copy of s, and returns the copies that differ from s.
func changes(s *scenario.Scenario, i int, all ...stepChange) (changed []*scenario.Scenario) {
	for _, change := range all {
		if c := edit.Steps(s, change, i); c.Steps[i].String() != s.Steps[i].String() {
			changed = append(changed, c)
		}
	}
	return changed
}

// roundTimes returns the round times from a tenth of limit to just below it. For 2s, they are 200ms, 500ms and 1s.
func roundTimes(limit time.Duration) (times []time.Duration) {
	for unit := time.Millisecond; unit < limit; unit *= 10 {
		for _, d := range []time.Duration{unit, 2 * unit, 5 * unit} {
			if limit/10 <= d && d < limit {
				times = append(times, d)
			}
		}
	}
	return times
}

// longestTime returns the most time that one step lets pass, which is a few timeouts of the protocol.
func longestTime(s *scenario.Scenario) (longest time.Duration) {
	for _, step := range s.Steps {
		longest = max(longest, step.At, step.By)
	}
	return longest
}
