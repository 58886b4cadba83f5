//go:build go1.27

package testcluster

import (
	"errors"
	"fmt"
	"math/bits"
	"reflect"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// The checks state the limits a second time. They do not call scope.Spec.Permit, which is under test.

// longestOrdinary is how long a fault may last unless it is an outage. One that has to outlast some stages of a suspicion
// may last longer, but not the ten seconds beyond which a harness need not tolerate it.
const longestOrdinary, longestForStages = 4 * time.Second, 8 * time.Second

// checkNames returns an error if a harness would refuse the names in an action.
func checkNames(c *scope.Spec, a *scenario.Action) error {
	switch fault.Actions[a.Verb].Name {
	case fault.Version:
		for m, name := range c.Machines {
			mayBe := a.Target.Kind != scenario.Named || slices.Contains(a.Target.Names, name)
			if mayBe && !slices.Contains(c.Versions[m], a.Name) {
				return fmt.Errorf("machine %s has no such version", name)
			}
		}
	case fault.Operation:
		o := operation.Named(c.Operations, a.Name)
		if o == nil {
			return errors.New("there is no such operation")
		}
		for _, given := range a.Args {
			if arg := o.Arg(given.Name); arg == nil || !arg.Draws(given.Value) {
				return fmt.Errorf("the operation does not take %s=%s", given.Name, given.Value)
			}
		}
	}
	return nil
}

// checkStep returns an error if a step must not act now. It is the machine of the latest trigger, or -1.
func (w *world) checkStep(s *scenario.Step, it int) error {
	err := checkNames(w.spec, &s.Action)
	if err == nil && s.Verb != scenario.Wait {
		err = w.checkLimits(s, it)
	}
	if err != nil {
		return fmt.Errorf("step %d, %q: %w", w.step, s, err)
	}
	if s.Outage {
		copied := *s
		w.outage, w.outageAt = &copied, w.now
	}
	return nil
}

func (w *world) checkLimits(s *scenario.Step, it int) error {
	c, m, now := w.spec, &fault.Actions[s.Verb], w.state()
	near, far := c.Ends(&s.Action, it)
	first, longest := bits.TrailingZeros64(near), longestOrdinary
	if w.cluster.Staged {
		longest = longestForStages
	}
	if s.Verb == scenario.Delay {
		return w.checkDelay(s, it)
	}
	for _, rule := range []struct {
		broken bool
		text   string
	}{
		{near == 0, "it has no machine"},
		{s.Verb != scenario.Do && !allows(c, m, near|far), "its machines must not have this fault"},
		{m.Has(fault.Stops) && c.MostDown > 0 && bits.OnesCount64(now.Down|near) > c.MostDown, "too many machines are down"},
		{s.Verb == scenario.Stop && s.By < c.Grace, "its deadline is within the grace period"},
		{s.Verb == scenario.Join && near&^w.joiners != 0, "its machine has run since the start, and would not in a replay"},
		{s.For > longest && !s.Outage, "it is too long for a fault that is no outage"},
		{m.Lasts != "" && s.For == scenario.Open && !s.Outage && !s.When.Window(), "it has no end"},
		{s.Outage && (w.outage != nil || c.LongestOutage == 0 || s.For > c.OutageLimit()), "it is beyond the limit of outages"},
		{s.For == scenario.Ever && (!c.WithoutOne || now.Lost), "the cluster cannot lose the machine"},
	} {
		if rule.broken {
			return errors.New(rule.text)
		}
	}
	switch m.Name {
	case fault.Operation:
		if !operation.Named(c.Operations, s.Name).IsFor(c.Machines[first]) {
			return errors.New("the operation is not for the machine")
		}
	case fault.Version:
		change := map[int]fault.Class{1: fault.Upgrade, -1: fault.Downgrade}[slices.Index(c.Versions[first], s.Name)-now.Versions[first]]
		if change&c.Faults == 0 || now.Down&near != 0 {
			return errors.New("the machine may not change to this version now")
		}
	}
	return nil
}

// allows reports whether some machines may have a fault. None of their own faults may forbid it, and those of
// one machine or of the cluster have to allow it.
func allows(c *scope.Spec, m *fault.Action, machines uint64) bool {
	allowed := c.Faults&m.Class != 0
	for _, name := range c.Target(machines).Names {
		own, has := c.Own[name]
		if has && own&m.Class == 0 {
			return false
		}
		allowed = allowed || has
	}
	return allowed
}

func (w *world) checkDelay(s *scenario.Step, it int) error {
	var machine uint64 // none stands for that of the clients
	if it >= 0 {
		machine = 1 << uint(it)
	}
	isPreemption := s.By <= time.Millisecond && s.When != nil && s.When.Kind == scenario.Func
	switch {
	case !w.triggered && !s.When.Window():
		return errors.New("no goroutine waits")
	case !isPreemption && !allows(w.spec, &fault.Actions[scenario.Pause], machine):
		return errors.New("the machine must not have pauses")
	}
	return nil
}

// checkRun checks a run that is over. Missed says that the trigger of its last step has not come.
func (w *world) checkRun(s *scenario.Scenario, missed bool) error {
	text := s.Format()
	parsed, err := scenario.Parse(text)
	if err == nil {
		err = w.checkText(s, parsed)
	}
	if err == nil && !missed {
		err = w.checkReplay(parsed)
	}
	if err == nil && w.outage != nil && w.outage.For == scenario.Open && w.times[len(s.Steps)-1]-w.outageAt > w.spec.LongestOutage {
		err = errors.New("a machine has stayed down beyond the limit of outages")
	}
	if err != nil {
		return fmt.Errorf("%w, in\n%s", err, text)
	}
	return nil
}

// checkText returns an error unless a parsed scenario has every field of the one that was played.
func (w *world) checkText(s, parsed *scenario.Scenario) error {
	header := func(s *scenario.Scenario) string {
		return fmt.Sprint(s.Machines, s.Seed, s.Date, s.Think, s.Until, s.Timeout, s.Watch, s.NearSteps, s.Sticky, s.QuietOutages, s.Views, s.Set, len(s.Steps))
	}
	if header(s) != header(parsed) {
		return fmt.Errorf("the header %s is parsed as %s", header(s), header(parsed))
	}
	for i := range parsed.Steps {
		if played, read := unplaced(w.played[i]), unplaced(parsed.Steps[i]); !reflect.DeepEqual(played, read) {
			return fmt.Errorf("step %d was played as\n%#v\nand is parsed as\n%#v", i, played, read)
		}
	}
	return nil
}

// unplaced returns a step without its places in a text.
func unplaced(s scenario.Step) scenario.Step {
	var none scenario.Pos
	s.Pos, s.Target.Pos, s.Other.Pos = none, none, none
	if s.When != nil {
		trigger := *s.When
		trigger.Pos, trigger.On.Pos, s.When = none, none, &trigger
	}
	var args scenario.Choices
	for _, given := range s.Args {
		args = append(args, scenario.Choice{Name: given.Name, Value: given.Value})
	}
	s.Args = args
	return s
}

// idleMonitor is that of replays. It notes nothing, because nobody has told it what to want.
var idleMonitor monitor.Monitor

// checkReplay returns an error unless the steps of a scenario act at the same times without a search.
func (w *world) checkReplay(s *scenario.Scenario) error {
	replay, last := newWorld(w.cluster, s, &idleMonitor), len(s.Steps)-1
	err := replay.playUntil(s, last, false)
	if err == nil && !replay.over {
		err = replay.act(&s.Steps[last])
	}
	for i := 0; i <= last && err == nil && !w.failed; i++ {
		if replay.times[i] != w.times[i] {
			err = fmt.Errorf("step %d has acted at %v, and in the replay at %v", i, w.times[i], replay.times[i])
		}
	}
	return err
}
