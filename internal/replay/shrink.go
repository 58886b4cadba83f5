package replay

import (
	"context"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

const (
	trialSeeds = 8   // that compare two scenarios
	rateSeeds  = 20  // that measure the last one; others than those that chose it
	budget     = 150 // runs for comparisons

	spareSeeds     = 40      // of the budget, for a failure that is rare among seeds
	firstSpareSeed = 1 << 16 // beyond those of a verdict or a rate
)

// Convert returns the scenario of an input, and the outcome of its run. If that fails, the
// scenario expects the same.
func Convert(ctx context.Context, p Player, input []byte) (*scenario.Scenario, wire.Outcome, error) {
	o, err := p.Census(ctx, input)
	if err != nil {
		return nil, o, err
	}
	if o.Played == nil || o.Played.Scenario == "" {
		return nil, o, fmt.Errorf("the run did not end in order: %s", o.Key)
	}
	s, err := scenario.Parse([]byte(o.Played.Scenario))
	if err != nil {
		return nil, o, fmt.Errorf("the harness wrote a scenario that cannot be read: %w", err)
	}
	for o, err = range p.Each(ctx, withSeeds(s, []uint64{s.Seed}), false) { // a census may be another run
	}
	if err == nil && o.Fault != wire.OK && o.Played != nil {
		s.Expect, s.Run = o.Key, o.Played.Hash
	}
	return s, o, err
}

// Shrink returns a scenario that fails as s does with its seed, has no step that it does not
// need, and waits for states instead of instants. Each change is kept only if the result fails
// with at least as many seeds. When ctx ends, Shrink returns its error and the best so far.
func Shrink(ctx context.Context, p Player, s *scenario.Scenario, same func(wire.Outcome) bool) (*scenario.Scenario, error) {
	k := &shrinker{ctx: ctx, player: p, same: same, best: s.Clone(), left: budget}
	k.seeds = append([]uint64{s.Seed}, otherSeeds(s.Seed, 1, trialSeeds-1)...)
	if !k.try(k.best) {
		return s, k.err
	}
	k.drop()
	k.trigger()
	k.simplify()
	if k.err != nil {
		return k.best, k.err
	}
	fails, err := Rate(ctx, p, k.best, rateSeeds, same)
	if err == nil {
		k.best.Fails, k.best.Seeds = fails, rateSeeds
	}
	return k.best, err
}

// A shrinker has the best scenario so far.
type shrinker struct {
	ctx    context.Context
	player Player
	same   func(wire.Outcome) bool
	seeds  []uint64
	best   *scenario.Scenario // with a seed that fails
	score  int                // of seeds with which it does
	left   int                // of the budget
	err    error
}

func (k *shrinker) fails(o wire.Outcome) bool {
	return k.same(o) && o.Played != nil && o.Played.Missed == nil
}

// try makes c the best if it fails with as many seeds, and reports whether it does.
func (k *shrinker) try(c *scenario.Scenario) bool { return k.tryFor(c, max(k.score, 1)) }

func (k *shrinker) tryFor(c *scenario.Scenario, least int) bool {
	if k.err != nil || k.left <= 0 || least > len(k.seeds) {
		return false
	}
	c = c.Clone()
	score, runs := 0, 0
	for o, err := range k.player.Each(k.ctx, withSeeds(c.Clone(), k.seeds), false) {
		if k.err = err; err != nil {
			return false
		}
		if k.fails(o) {
			if score++; score == 1 {
				c.Seed, c.Run = k.seeds[runs], o.Played.Hash
			}
		}
		k.left--
		if runs++; score+len(k.seeds)-runs < least {
			return false
		}
	}
	k.best, k.score = c, score
	return true
}

// drop leaves out steps: at once all that do nothing in the failing run, then each in turn.
func (k *shrinker) drop() {
	if c := k.census(); c != nil {
		idle := k.best.Clone()
		idle.Steps = nil
		for i, step := range k.best.Steps {
			if c.didSomething(i, step) {
				step.Seed = scenario.DefaultSeed(len(idle.Steps))
				idle.Steps = append(idle.Steps, step)
			}
		}
		if !k.try(idle) && k.score == 1 {
			k.reseed(idle)
		}
	}
	// Most of the budget is for triggers.
	for i := len(k.best.Steps) - 1; i >= 0 && k.left > budget*2/3; i-- {
		if step := k.best.Steps[i]; step.Verb != scenario.Wait || step.When != nil {
			k.try(without(k.best, i))
		}
	}
}

// reseed makes c the best if one of some more seeds fails with it. A failure that is rare
// among seeds is lost with any change, even that of a step which only waits.
func (k *shrinker) reseed(c *scenario.Scenario) {
	if k.err != nil {
		return
	}
	seeds, runs := otherSeeds(c.Seed, firstSpareSeed, spareSeeds), 0
	for o, err := range k.player.Each(k.ctx, withSeeds(c, seeds), false) {
		if k.err = err; err != nil {
			return
		}
		if k.left--; k.fails(o) {
			k.best, k.seeds[0] = c, seeds[runs]
			c.Seed, c.Run = seeds[runs], o.Played.Hash
			return
		}
		runs++
	}
}

// without returns s without a step. The others keep their times.
func without(s *scenario.Scenario, i int) *scenario.Scenario {
	c, gone := s.Clone(), s.Steps[i]
	c.Steps = slices.Delete(c.Steps, i, i+1)
	if i < len(c.Steps) && c.Steps[i].Relative && gone.When == nil {
		c.Steps[i].At, c.Steps[i].Relative = c.Steps[i].At+gone.At, gone.Relative
	}
	for j := i; j < len(c.Steps); j++ {
		if c.Steps[j].Seed == scenario.DefaultSeed(j+1) {
			c.Steps[j].Seed = scenario.DefaultSeed(j)
		}
	}
	if _, err := scenario.Parse(c.Format()); err != nil { // a later step says "it"
		return s
	}
	return c
}

// trigger replaces the instant or window of each step by the best of a few triggers.
func (k *shrinker) trigger() {
	var c *census
	for i := 0; i < len(k.best.Steps) && k.left > 0; i++ {
		step := k.best.Steps[i]
		if step.When != nil && !step.When.Window() || step.Verb == scenario.Wait || step.Verb == scenario.Join {
			continue
		}
		if c == nil {
			if c = k.census(); c == nil {
				return
			}
		}
		least, moved := max(k.score, 1), false
		for _, candidate := range c.candidates(k.best, i) {
			if k.tryFor(candidate, least) {
				least, moved = k.score+1, true
			}
		}
		if moved { // perhaps to a later place: look at this one again
			c, i = nil, i-1
		}
	}
}

// simplify drops the waits that are left, and settings that make no difference.
func (k *shrinker) simplify() {
	k.left = max(k.left, 2*trialSeeds)
	c := k.best.Clone()
	for i := len(c.Steps) - 1; i >= 0; i-- {
		if c.Steps[i].Verb == scenario.Wait && c.Steps[i].When == nil {
			c = without(c, i)
		}
	}
	for i := range c.Steps {
		c.Steps[i].Seed = scenario.DefaultSeed(i)
	}
	if string(c.Format()) != string(k.best.Format()) {
		k.try(c)
	}
	if c = k.best.Clone(); c.Think != 0 || c.Until != 0 {
		c.Think, c.Until = 0, 0
		k.try(c)
	}
}

// Rate returns with how many of n seeds a scenario fails. Shrink compares by none of them.
func Rate(ctx context.Context, p Player, s *scenario.Scenario, n int, same func(wire.Outcome) bool) (fails int, err error) {
	for o, err := range p.Each(ctx, withSeeds(s, otherSeeds(s.Seed, trialSeeds+1, n)), false) {
		if err != nil {
			return 0, err
		}
		if same(o) {
			fails++
		}
	}
	return fails, nil
}

// census returns what the best scenario's failing run visits, or nil.
func (k *shrinker) census() *census {
	if k.err != nil {
		return nil
	}
	var o wire.Outcome
	if o, k.err = k.player.Census(k.ctx, k.best.Format()); k.err != nil || o.Played == nil {
		return nil
	}
	return newCensus(o.Played)
}
