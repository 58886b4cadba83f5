package repro

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/internal/failure/edit"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// This file edits single steps and settings of a scenario of nodes. Each edit makes the scenario shorter or simpler,
// so the edits cannot go on forever.

const (
	mostEdited   = 40 // a scenario with more steps is varied first, because editing takes many runs for each step
	mostMerged   = 8  // one wait may replace up to this many steps
	settingSeeds = 10 // a changed setting is tried with this many other seeds, because it changes the whole run
)

// edit removes steps, and then also simplifies them, for as long as the scenario still fails.
func (k *nodeShrinker) edit(ctx context.Context) {
	k.lab.Doing = "simplifying steps"
	k.repeatEdits(ctx, k.fewerSteps)
	k.repeatEdits(ctx, k.anyEdit)
}

// repeatEdits tries the edits of each step, from the last step to the first, until a whole pass changes nothing.
func (k *nodeShrinker) repeatEdits(ctx context.Context, edits func(s *scenario.Scenario, step int) []*scenario.Scenario) {
	var before *scenario.Scenario
	for before != k.best.Scenario {
		before = k.best.Scenario
		k.editHeader(ctx)
		for i := len(k.best.Scenario.Steps) - 1; i >= 0 && k.err == nil; i-- {
			k.tryFirst(edits(k.best.Scenario, i))
		}
		k.tidy()
	}
}

// editHeader tries a recovery with all nodes, and the first value of each setting that the search has chosen.
func (k *nodeShrinker) editHeader(ctx context.Context) {
	withAllNodes := k.best.Scenario.Clone()
	withAllNodes.Without = scenario.Target{}
	k.try(withAllNodes)
	for _, setting := range slices.Backward(withAllNodes.Set) { // later settings may depend on earlier ones
		isFixed := slices.ContainsFunc(k.Fixed, func(fixed string) bool { return strings.HasPrefix(fixed, setting.Name+"=") })
		if !isFixed && k.err == nil {
			k.tryFirstValue(ctx, setting.Name)
		}
	}
}

// tryFirstValue tries the best scenario with the first value of a setting. It learns that value by letting the harness
// read a header that omits the setting.
func (k *nodeShrinker) tryFirstValue(ctx context.Context, setting string) {
	s := k.best.Scenario
	header := scenario.Scenario{OfNodes: true, Set: s.Set.Without(setting)}
	_, played, err := Read(ctx, k, header.Format())
	k.err = err
	Complete(&header, played)
	if played == nil || header.Set.String() == s.Set.String() {
		return
	}
	c := onMachines(s, played.Machines)
	c.Set = header.Set
	k.tryFirst(withSeeds(c, settingSeeds))
}

// withSeeds returns a scenario with its own seed, and with n others.
func withSeeds(s *scenario.Scenario, n uint64) []*scenario.Scenario {
	all := []*scenario.Scenario{s}
	for seed := range n {
		all = append(all, edit.WithSeed(s, seed))
	}
	return all
}

// fewerSteps returns scenarios that lack step i, or several steps from there on. Time may pass in their place,
// which delivers the messages and fires the timers that many single steps did.
func (k *nodeShrinker) fewerSteps(s *scenario.Scenario, i int) []*scenario.Scenario {
	all := []*scenario.Scenario{withoutStep(s, i)}
	for n := min(mostMerged, len(s.Steps)-i-1); n > 0; n-- {
		if slices.ContainsFunc(s.Steps[i:i+n+1], edit.Triggered) { // the n steps, and the step that gets the wait
			continue
		}
		for _, wait := range k.waitsInsteadOf(s.Steps[i : i+n]) {
			c := s.Clone()
			c.Steps = slices.Delete(c.Steps, i, i+n)
			setWait(&c.Steps[i], c.Steps[i].At+wait)
			all = append(all, c)
		}
	}
	return all
}

// waitsInsteadOf returns the waits that are worth trying in place of consecutive steps, the shortest first.
func (k *nodeShrinker) waitsInsteadOf(steps []scenario.Step) (waits []time.Duration) {
	var taken time.Duration
	for _, step := range steps {
		taken += step.At + step.By
	}
	if slices.ContainsFunc(steps, disturbs) { // a fault or an operation is replaced only alone, and by its own time
		if len(steps) > 1 || taken == 0 {
			return nil
		}
		return []time.Duration{taken}
	}
	for _, extra := range []time.Duration{0, k.longest / 20, k.longest / 4, k.longest} {
		waits = append(waits, taken+extra.Truncate(time.Millisecond))
	}
	return waits
}

// disturbs reports whether a step does anything that waiting does not.
func disturbs(s scenario.Step) bool {
	return s.Verb != scenario.Wait && s.Verb != scenario.Deliver && s.Verb != scenario.Advance
}

// anyEdit returns the scenarios of fewerSteps, and then scenarios with a plainer step i.
func (k *nodeShrinker) anyEdit(s *scenario.Scenario, i int) []*scenario.Scenario {
	return slices.Concat(
		k.fewerSteps(s, i),
		plainerTriggers(s, i),
		changes(s, i, k.plainerTargets(s, i)...),
		changes(s, i, droppedTimes(s.Steps[i])...),
		changes(s, i, plainerCrashes(s.Steps[i])...),
		changes(s, i, shorterTimes(s.Steps[i])...),
	)
}

// A stepChange changes a step in place.
type stepChange func(*scenario.Step)

// plainerTargets returns changes that let step i act on "it", or on a single node instead of all nodes. "It" is the
// node of the latest trigger, and so depends less on the seed than a name does.
func (k *nodeShrinker) plainerTargets(s *scenario.Scenario, i int) (all []stepChange) {
	step := s.Steps[i]
	namesNodes := step.Target.Kind != scenario.None && !usesIt(step.Action)
	if namesNodes && slices.ContainsFunc(s.Steps[:i+1], edit.Triggered) {
		all = append(all, func(c *scenario.Step) { c.Target = scenario.Target{Kind: scenario.It} })
	}
	disturbsAll := step.Target.Kind == scenario.All && disturbs(step)
	if disturbsAll && k.played != nil {
		for _, node := range k.played.Machines {
			all = append(all, func(c *scenario.Step) { c.Target = scenario.Machines(node) })
		}
	}
	return all
}

// droppedTimes returns changes that remove the wait before a step, or the duration of its fault.
func droppedTimes(step scenario.Step) (all []stepChange) {
	if step.At > 0 {
		all = append(all, func(c *scenario.Step) { setWait(c, 0) })
	}
	if step.For <= 0 {
		return all
	}
	if step.When == nil { // if the fault only delays the recovery, a wait of the same length does as well
		all = append(all, func(c *scenario.Step) { *c = waitPart(c.At + c.For).Step })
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
		func(c *scenario.Step) { c.Losing = "" },
	}
	if step.Verb == scenario.PowerCut && step.Losing == "" {
		all = append(all, func(c *scenario.Step) { c.Verb = scenario.Kill })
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

// setWait makes a step come d after the previous step.
func setWait(s *scenario.Step, d time.Duration) {
	s.At = d
	s.Relative = true
	s.AtOnce = d == 0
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
