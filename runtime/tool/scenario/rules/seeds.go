//go:build go1.27

package rules

import (
	"cmp"
	"fmt"
	"iter"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Player runs some inputs, and yields their outcomes in order.
type Player func(inputs iter.Seq[[]byte]) iter.Seq2[wire.Outcome, error]

// FirstSeed is the first of the other seeds that a verdict tries.
const FirstSeed = 1

// OtherSeed returns a copy of s with the nth seed from first on, not counting the seed that s has.
func OtherSeed(s *scenario.Scenario, first uint64, n int) *scenario.Scenario {
	c := s.Clone()
	c.Seed = first + uint64(n)
	if first <= s.Seed && s.Seed <= c.Seed {
		c.Seed++
	}
	return c
}

// TrySeeds adds runs of a scenario to its verdict, until it has had its own seed and n others.
func (v *Verdict) TrySeeds(play Player, s *scenario.Scenario, n int) error {
	first := v.Tried
	nth := func(run int) *scenario.Scenario {
		if run == 0 {
			return s
		}
		return OtherSeed(s, FirstSeed, run-1)
	}
	inputs := func(yield func([]byte) bool) {
		for run := first; run <= n && yield(nth(run).Format()); run++ {
		}
	}
	for o, err := range play(inputs) {
		if err != nil {
			return err
		}
		seed := nth(v.Tried).Seed
		v.Count(o)
		v.BeyondLimits = v.BeyondLimits || o.Played != nil && o.Played.BeyondLimits
		if v.Tried == 1 {
			v.First = o
			v.Outcome = o
			v.Exact = o.Played != nil && o.Played.Hash == s.Run
		}
		if o.Ending == wire.OK && o.Played.Refused == nil {
			v.disuse.add(s, o.Played)
		}
		switch {
		case Expected(s, o):
			v.fail(Fails, seed, o)
			return nil
		case o.Ending == wire.Hang && s.IsForNodes(): // each of its many seeds might cost the timeout
			v.fail(FailsOtherwise, seed, o)
			return nil
		case o.Ending != wire.OK && v.Result != FailsOtherwise:
			v.fail(FailsOtherwise, seed, o)
		case o.Ending != wire.OK:
		case o.Played.Refused != nil:
			v.Refused = true
			v.blame(s, o.Played.Refused, seed)
			return nil
		case o.Played.Missed != nil && !mayMiss(s):
			v.blame(s, o.Played.Missed, seed)
		case slices.ContainsFunc(o.Played.Excused, s.Expects):
			why := cmp.Or(cmp.Or(o.Played.Workloads, new(wire.Workloads)).Why, "the check was excused, or had nothing to judge (ijongo replay shows a run)")
			v.Why = fmt.Sprintf("no run has checked %q: %s", s.Expect, why)
			v.Pos = s.PosOf("expect", s.Expect)
		default:
			v.pass(s, o)
		}
	}
	if v.Wasted = v.disuse.wasted(s); v.Result == Fixed && len(v.Wasted) > 0 {
		v.Result = Ineffective
		v.Idle = v.Wasted
	}
	if v.Result == Ineffective {
		v.Why = v.Idle[0].Why
		v.Pos = s.Steps[v.Idle[0].Step].Pos
	}
	return nil
}

// blame notes the mistake of a run, unless an earlier run has got as far.
func (v *Verdict) blame(s *scenario.Scenario, m *wire.Mistake, seed uint64) {
	if m.Step < v.blamed && !v.Refused {
		return
	}
	v.blamed = 1 + m.Step
	v.FurthestSeed = seed
	v.Why = m.Text
	v.Pos = PosOf(s, m)
	if v.Result == Inapplicable && m.Step >= 0 {
		v.Missed = s.Steps[m.Step].When
	}
}

// pass counts a run that has passed. The recorded effects must all come in one run, and any other step must act
// in some run.
func (v *Verdict) pass(s *scenario.Scenario, o wire.Outcome) {
	if TookAllSteps(s, o) {
		v.Effective++
	}
	if v.Failed() {
		return
	}
	v.Missed = nil
	switch lost := Lost(s, o.Played); {
	case len(lost) > 0:
		if v.passes == 0 && (len(v.Idle) == 0 || lost[0].Step >= v.Idle[0].Step) { // the run that got furthest says most
			v.Result = Ineffective
			v.Idle = lost
		}
		return
	case v.passes == 0:
		v.Idle = o.Played.Idle
		v.Doubtful = o.Played.Doubtful
	default:
		v.Idle = inBoth(v.Idle, o.Played.Idle)
		v.Doubtful = inBoth(v.Doubtful, o.Played.Doubtful)
	}
	v.passes++
	v.Result = Fixed
	if !mayIdle(s) && slices.ContainsFunc(v.Idle, isFault) {
		v.Result = Ineffective
	}
}
