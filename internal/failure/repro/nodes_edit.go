package repro

import (
	"context"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/internal/failure/edit"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// This file edits the text of a scenario of nodes. Each edit makes it shorter or plainer, so editing ends.

const (
	mostMerged   = 8  // steps that one wait may replace
	settingSeeds = 10 // that a simpler setting gets, because it changes the whole run
)

// edit tries all edits, until none keeps the failure.
func (k *nodeShrinker) edit(ctx context.Context) error {
	k.lab.Doing = "simplifying steps"
	for _, edits := range []func(*scenario.Scenario, int) iter.Seq[*scenario.Scenario]{k.fewerSteps, k.anyEdit} {
		for before := (*scenario.Scenario)(nil); before != k.current; {
			before = k.current
			if err := k.editHeader(ctx); err != nil {
				return err
			}
			for i := len(k.current.Steps) - 1; i >= 0; i-- {
				if err := k.adoptFirst(ctx, edits(k.current, i)); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// adoptFirst adopts the first candidate that has the failure, if any has.
func (k *nodeShrinker) adoptFirst(ctx context.Context, candidates iter.Seq[*scenario.Scenario]) error {
	for c := range candidates {
		fails, err := k.failsTwice(ctx)(c.Format())
		if err != nil {
			return err
		}
		if fails {
			k.adopt(c, k.text)
			break
		}
	}
	return nil
}

// editHeader tries a recovery with all nodes, and the first value of each setting that the search has chosen.
func (k *nodeShrinker) editHeader(ctx context.Context) error {
	if k.current.Without.Kind != scenario.None {
		c := k.current.Clone()
		c.Without = scenario.Target{}
		if err := k.adoptFirst(ctx, withSeeds(c, 0)); err != nil {
			return err
		}
	}
	for _, setting := range slices.Backward(k.current.Set) { // later settings may depend on earlier ones
		if slices.ContainsFunc(k.Fixed, func(fixed string) bool { return strings.HasPrefix(fixed, setting.Name+"=") }) {
			continue
		}
		header := scenario.Scenario{OfNodes: true, Set: k.current.Set.Without(setting.Name)}
		_, played, err := Read(ctx, k, header.Format())
		if err != nil {
			return err
		}
		Complete(&header, played)
		if played == nil || header.Set.String() == k.current.Set.String() {
			continue
		}
		c := onMachines(k.current, played.Machines)
		c.Set = header.Set
		if err := k.adoptFirst(ctx, withSeeds(c, settingSeeds)); err != nil {
			return err
		}
	}
	return nil
}

// withSeeds yields a scenario with its own seed, and with n others.
func withSeeds(s *scenario.Scenario, n uint64) iter.Seq[*scenario.Scenario] {
	all := []*scenario.Scenario{s}
	for seed := range n {
		all = append(all, edit.WithSeed(s, seed))
	}
	return slices.Values(all)
}

// fewerSteps yields scenarios that lack step i, or several steps from there on. Time may pass in their place,
// which delivers the messages and fires the timers that many single steps did.
func (k *nodeShrinker) fewerSteps(s *scenario.Scenario, i int) iter.Seq[*scenario.Scenario] {
	all := []*scenario.Scenario{withoutStep(s, i)}
	for n := min(mostMerged, len(s.Steps)-i-1); n > 0; n-- {
		var taken time.Duration
		for _, step := range s.Steps[i : i+n] {
			taken += step.At + step.By
		}
		more := []time.Duration{0}
		if !slices.ContainsFunc(s.Steps[i:i+n], disturbs) {
			more = append(more, k.longest/20, k.longest/4, k.longest)
		} else if n > 1 || taken == 0 {
			continue
		}
		for _, d := range more {
			c := s.Clone()
			c.Steps = slices.Delete(c.Steps, i, i+n)
			setWait(&c.Steps[i], c.Steps[i].At+taken+d.Truncate(time.Millisecond))
			all = append(all, c)
		}
	}
	return slices.Values(all)
}

// disturbs reports whether a step does anything that waiting does not.
func disturbs(s scenario.Step) bool {
	return s.Verb != scenario.Wait && s.Verb != scenario.Deliver && s.Verb != scenario.Advance
}

// anyEdit yields the scenarios of fewerSteps, and then scenarios with a plainer step i.
func (k *nodeShrinker) anyEdit(s *scenario.Scenario, i int) iter.Seq[*scenario.Scenario] {
	all := slices.Collect(k.fewerSteps(s, i))
	add := func(change func(*scenario.Step)) {
		if c := edit.Steps(s, change, i); c.Steps[i].String() != s.Steps[i].String() {
			all = append(all, c)
		}
	}
	add(func(s *scenario.Step) { setWait(s, 0) })
	add(func(s *scenario.Step) { s.Before = scenario.Call{} })
	add(func(s *scenario.Step) { s.Losing = "" })
	add(func(s *scenario.Step) {
		if s.Verb == scenario.PowerCut && s.Losing == "" {
			s.Verb = scenario.Kill
		}
	})
	for _, d := range roundTimes(s.Steps[i].At) {
		add(func(s *scenario.Step) { s.At = d })
	}
	for _, d := range roundTimes(s.Steps[i].By) {
		add(func(s *scenario.Step) { s.By = d })
	}
	return slices.Values(all)
}

func setWait(s *scenario.Step, d time.Duration) {
	s.At = d
	s.Relative = true
	s.AtOnce = d == 0
}

// roundTimes returns some times below a limit, such as 200ms, 500ms and 1s, the shortest first.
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
