package replay

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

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
// need, and waits for states instead of instants. When ctx ends, it returns its error and the
// best so far.
//
// A long scenario is first reduced to the steps without which it does not fail at all. After that
// a change is kept only if the result fails with at least as many seeds. Candidates continue from
// snapshots, and end soon after the time of the failure; the result is checked from its start.
func Shrink(ctx context.Context, p Brancher, s *scenario.Scenario, same func(wire.Outcome) bool) (*scenario.Scenario, error) {
	k := &shrinker{ctx: ctx, player: p, same: same, left: budget}
	if !k.begin(s.Clone()) {
		return s, k.err
	}
	k.bound()
	reduced := k.last()-k.first() > fewSteps
	if reduced {
		k.reduce()
	}
	k.seeds = append([]uint64{s.Seed}, otherSeeds(s.Seed, 1, trialSeeds-1)...)
	k.try(k.best.Scenario)
	k.dropIdle()
	if !reduced {
		k.dropEach()
	}
	k.trigger()
	k.simplify(s)
	if k.err != nil {
		return k.best.Scenario, k.err
	}
	if !k.begin(k.best.Scenario) && k.err == nil { // a branch has differed from its replay
		k.begin(s.Clone())
	}
	if k.err != nil {
		return k.best.Scenario, k.err
	}
	fails, err := Rate(ctx, p, k.best.Scenario, rateSeeds, same)
	if err == nil {
		k.best.Fails, k.best.Seeds = fails, rateSeeds
	}
	return k.best.Scenario, err
}

// A shrinker has the best scenario so far.
type shrinker struct {
	ctx    context.Context
	player Brancher
	same   func(wire.Outcome) bool
	best   witness
	cut    bool // its last step is a horizon: the failure comes before, and runs end there
	err    error

	seeds    []uint64
	score    int  // of seeds with which the best fails
	left     int  // of the budget
	insisted bool // in vain
}

func (k *shrinker) fails(o wire.Outcome) bool {
	return o.Played != nil && o.Played.Missed == nil && k.same(o)
}

// begin makes s the best if it fails in a run from its start.
func (k *shrinker) begin(s *scenario.Scenario) (fails bool) {
	for o, err := range k.player.Each(k.ctx, withSeeds(s, []uint64{s.Seed}), false) {
		if k.err = err; err == nil && o.Played != nil && k.same(o) {
			k.best, fails = witnessOf(s, o), true
		}
	}
	return fails
}

// leastPatience is how long a candidate waits at least, for a trigger and for the failure.
const leastPatience = 500 * time.Millisecond

// bound keeps candidates from playing what does not matter. It drops the steps after the failure,
// and shortens the wait for a trigger that does not come. Unless the failure needs the recovery,
// it adds the horizon.
func (k *shrinker) bound() {
	w, longest := k.best, time.Duration(0)
	reached := min(len(w.acted), len(w.Steps))
	for i := range reached {
		longest = max(longest, w.span(i, i+1))
	}
	c, timeout := w.Clone(), max(3*round(longest), 10*leastPatience)
	c.Timeout = min(timeout, cmp.Or(w.Timeout, scenario.DefaultTimeout))
	after := w.length - w.before(reached)
	ended := c.Clone()
	ended.Steps = append(ended.Steps[:reached], scenario.Step{At: round(after + min(after, 2*time.Second) + leastPatience), Relative: true, Seed: scenario.DefaultSeed(reached)})
	if k.cut = reached < scenario.MaxSteps && k.once(ended, true); k.cut {
		return
	}
	if reached < len(w.Steps) && triggered(w.Steps[reached]) { // it has not come
		c.Steps = append(c.Steps[:reached], scenario.Step{At: cmp.Or(w.Timeout, scenario.DefaultTimeout), Relative: true})
	}
	k.once(c, false)
}

// once makes c the best if it fails with its own seed.
func (k *shrinker) once(c *scenario.Scenario, cut bool) (fails bool) {
	if k.err != nil {
		return false
	}
	trial := Trial{Input: c.Format(), Shortcut: wire.Shortcut{Shared: len(c.Steps) - 1, Cut: cut}}
	for o, err := range k.player.Branches(k.ctx, slices.Values([]Trial{trial})) {
		if k.err = err; err == nil && k.fails(o) {
			k.best, fails = witnessOf(c, o), true
		}
	}
	return fails
}

// try makes c the best if it fails with as many seeds, and reports whether it does.
func (k *shrinker) try(c *scenario.Scenario) bool { return k.tryFor(c, max(k.score, 1)) }

func (k *shrinker) tryFor(c *scenario.Scenario, least int) bool {
	if k.err != nil || k.left <= 0 || least > len(k.seeds) {
		return false
	}
	var first witness
	score, runs := 0, 0
	for o, err := range k.player.Branches(k.ctx, k.trials(c, k.seeds, min(common(c, k.best.Scenario)+1, k.last()))) {
		if k.err = err; err != nil {
			return false
		}
		if k.fails(o) {
			if score++; score == 1 {
				first = witnessOf(c.Clone(), o)
				first.Seed = k.seeds[runs]
			}
		}
		k.left--
		if runs++; score+len(k.seeds)-runs < least {
			return false
		}
	}
	k.best, k.score = first, score
	return true
}

// trials returns the runs of c with some seeds. Each seed stays with one process.
func (k *shrinker) trials(c *scenario.Scenario, seeds []uint64, shared int) func(func(Trial) bool) {
	shortcut := wire.Shortcut{Shared: shared, Cut: k.cut}
	return func(yield func(Trial) bool) {
		for i := 0; i < len(seeds) && yield(Trial{WithSeed(c, seeds[i]), shortcut, i}); i++ {
		}
	}
}

// dropIdle leaves out all steps that do nothing in the failing run.
func (k *shrinker) dropIdle() {
	if !slices.ContainsFunc(k.best.Steps[k.first():max(k.first(), k.last())], func(s scenario.Step) bool { return isWait(s) || s.When.Window() }) {
		return
	}
	c := k.census()
	if c == nil {
		return
	}
	idle := k.best.Clone()
	idle.Steps = nil
	for i, step := range k.best.Steps {
		if i < k.first() || i >= k.last() || c.didSomething(i, step) {
			step.Seed = scenario.DefaultSeed(len(idle.Steps))
			idle.Steps = append(idle.Steps, step)
		}
	}
	if len(idle.Steps) < len(k.best.Steps) {
		k.insist(idle)
	}
}

// dropEach leaves out each step in turn, from the end. Most of the budget is for triggers.
func (k *shrinker) dropEach() {
	for i := k.last() - 1; i >= 0 && k.left > budget*2/3; i-- {
		if c := without(k.best.Scenario, i); c != k.best.Scenario && !isWait(k.best.Steps[i]) {
			k.try(c)
		}
	}
}

// insist is try, with more seeds for a failure that is rare among them. That is lost with any
// change, even that of a step which only waits.
func (k *shrinker) insist(c *scenario.Scenario) bool {
	if k.try(c) {
		return true
	}
	if k.err != nil || k.score > 1 || k.insisted {
		return false
	}
	k.insisted = true
	seeds, runs := otherSeeds(c.Seed, firstSpareSeed, spareSeeds), 0
	for o, err := range k.player.Branches(k.ctx, k.trials(c, seeds, 0)) {
		if k.err = err; err != nil {
			return false
		}
		if k.left--; k.fails(o) {
			c.Seed, k.seeds[0] = seeds[runs], seeds[runs]
			k.best, k.insisted = witnessOf(c, o), false
			return true
		}
		runs++
	}
	return false
}

// trigger replaces the instant or window of each step by the best of a few triggers.
func (k *shrinker) trigger() {
	var c *census
	for i := 0; i < len(k.best.Steps) && k.left > 0; i++ {
		step := k.best.Steps[i]
		if triggered(step) || step.Verb == scenario.Wait || step.Verb == scenario.Join {
			continue
		}
		if c == nil {
			if c = k.census(); c == nil {
				return
			}
		}
		moved, remoteBefore := false, remote(k.best.Scenario)
		for _, candidate := range c.candidates(k.best.Scenario, i) {
			least := max(k.score, 1)
			if moved || remote(candidate) > remoteBefore {
				least = k.score + 1
			}
			moved = k.tryFor(candidate, least) || moved
		}
		if moved { // perhaps to a later place: look at this one again
			c, i = nil, i-1
		}
	}
}

// remote counts the steps that act long after their trigger. Such a trigger explains nothing,
// unless it makes the failure more frequent.
func remote(s *scenario.Scenario) (n int) {
	for _, step := range s.Steps {
		if triggered(step) && step.Delay > 500*time.Millisecond {
			n++
		}
	}
	return n
}

// simplify takes out what makes no difference: the horizon and the other waits, the seeds of
// steps, and settings. It tries all at once, and else one after the other.
func (k *shrinker) simplify(original *scenario.Scenario) {
	changes := []func(*scenario.Scenario) *scenario.Scenario{withoutWaits, withDefaultSeeds, withDefaults}
	if k.cut {
		changes = slices.Insert(changes, 0, func(c *scenario.Scenario) *scenario.Scenario { return without(c, len(c.Steps)-1) })
	}
	k.cut, k.left = false, max(k.left, (len(changes)+1)*trialSeeds)
	k.best.Timeout = original.Timeout // it has not ended a wait in that run
	all := k.best.Clone()
	for _, change := range changes {
		all = change(all)
	}
	tried := map[string]bool{string(k.best.Format()): true}
	fresh := func(c *scenario.Scenario) bool {
		text := string(c.Format())
		defer func() { tried[text] = true }()
		return !tried[text]
	}
	if fresh(all) && k.insist(all) {
		return
	}
	for _, change := range changes {
		if c := change(k.best.Clone()); fresh(c) && k.try(c) {
			fresh(k.best.Scenario)
		}
	}
}

func withoutWaits(c *scenario.Scenario) *scenario.Scenario {
	for i := len(c.Steps) - 1; i >= 0; i-- {
		if isWait(c.Steps[i]) {
			c = without(c, i)
		}
	}
	return c
}

func withDefaultSeeds(c *scenario.Scenario) *scenario.Scenario {
	for i := range c.Steps {
		c.Steps[i].Seed = scenario.DefaultSeed(i)
	}
	return c
}

func withDefaults(c *scenario.Scenario) *scenario.Scenario {
	c.Think, c.Until, c.Watch = 0, 0, false
	return c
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
