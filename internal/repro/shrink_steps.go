package repro

import (
	"cmp"
	"context"
	"iter"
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

// shrinkSteps returns a scenario that fails as s does with its seed, has no step, argument or
// setting that it does not need, and waits for states instead of instants. When ctx ends, it returns its error and the
// best so far.
//
// A long scenario is first reduced to the steps without which it does not fail at all. After that
// a change is kept only if the result fails with at least as many seeds. Candidates continue from
// snapshots, and end soon after the time of the failure; the result is checked from its start.
func shrinkSteps(ctx context.Context, r Runner, s *scenario.Scenario, same func(wire.Outcome) bool) (witness, error) {
	k := &shrinker{ctx: ctx, runner: r, same: same, left: budget}
	if !k.begin(s.Clone()) {
		return witness{Scenario: s}, k.err
	}
	k.bound()
	k.shortenOutages(func(c *scenario.Scenario) bool { return k.once(c, k.cut) })
	reduced := k.last()-k.first() > fewSteps
	if reduced {
		k.reduce()
	}
	k.seeds = append([]uint64{s.Seed}, otherSeeds(s.Seed, 1, trialSeeds-1)...)
	k.try(k.best.Scenario)
	k.shortenOutages(k.try)
	k.dropIdle()
	if !reduced {
		k.dropEach()
	}
	k.dropFaults()
	k.closeGaps()
	k.dropSettings()
	k.dropArguments()
	k.trigger()
	k.preferSyncs()
	k.simplify(s)
	if !k.begin(k.best.Scenario) { // a branch has differed from its replay
		k.begin(s.Clone())
	}
	if k.err != nil {
		return k.best, k.err
	}
	rate, err := SeedRate(ctx, r, k.best.Scenario, rateSeeds, same)
	if err == nil {
		k.best.Fails, k.best.Seeds = rate.Hits, rate.Runs
	}
	return k.best, err
}

// A shrinker has the best scenario so far.
type shrinker struct {
	ctx    context.Context
	runner Runner
	same   func(wire.Outcome) bool
	best   witness
	cut    bool // its last step is a horizon: the failure comes before, and runs end there
	err    error

	seeds       []uint64
	score       int  // of seeds with which the best fails
	left        int  // of the budget
	sparesSpent bool // none of the spare seeds has failed
}

func (k *shrinker) fails(o wire.Outcome) bool {
	return o.Played != nil && o.Played.Missed == nil && k.same(o)
}

// begin makes s the best if it fails in a run from its start.
func (k *shrinker) begin(s *scenario.Scenario) bool {
	if k.err != nil {
		return false
	}
	o, err := k.runner.Run(k.ctx, s.Format(), false)
	if k.err = err; err != nil || o.Played == nil || !k.same(o) {
		return false
	}
	k.best = witnessOf(s, o)
	return true
}

// leastWait is how long a candidate waits at least, for a trigger and for the failure.
const leastWait = 500 * time.Millisecond

// bound keeps candidates from playing what does not matter. It drops the steps after the failure,
// and shortens the wait for a trigger that does not come. Unless the failure needs the recovery,
// it adds the horizon.
func (k *shrinker) bound() {
	w, longest := k.best, time.Duration(0)
	reached := min(len(w.acted), len(w.Steps))
	for i := range reached {
		longest = max(longest, w.span(i, i+1))
	}
	c, timeout := w.Clone(), max(3*round(longest), 10*leastWait)
	c.Timeout = min(timeout, cmp.Or(w.Timeout, scenario.DefaultTimeout))
	after := w.length - w.before(reached)
	ended := c.Clone()
	ended.Steps = append(ended.Steps[:reached], scenario.Step{At: round(after + min(after, 2*time.Second) + leastWait), Relative: true, Seed: scenario.DefaultSeed(reached)})
	if k.cut = reached < scenario.MaxSteps && k.once(ended, true); k.cut {
		return
	}
	if reached < len(w.Steps) && triggered(w.Steps[reached]) { // it has not come
		c.Steps = append(c.Steps[:reached], scenario.Step{At: cmp.Or(w.Timeout, scenario.DefaultTimeout), Relative: true})
	}
	k.once(c, false)
}

// once makes c the best if it fails with its own seed.
func (k *shrinker) once(c *scenario.Scenario, cut bool) bool {
	o, ok := k.branch(c, wire.Shortcut{Shared: len(c.Steps) - 1, Cut: cut})
	if ok = ok && k.fails(o); ok {
		k.best = witnessOf(c, o)
	}
	return ok
}

// branch runs s with its own seed. It reports false if there was no run, or that has not ended in order.
func (k *shrinker) branch(s *scenario.Scenario, from wire.Shortcut) (o wire.Outcome, ok bool) {
	if k.err == nil {
		o, k.err = k.runner.Branch(k.ctx, s.Format(), from)
	}
	return o, k.err == nil && o.Played != nil
}

// try makes c the best if it fails with as many seeds, and reports whether it does.
func (k *shrinker) try(c *scenario.Scenario) bool { return k.tryFor(c, max(k.score, 1)) }

func (k *shrinker) tryFor(c *scenario.Scenario, least int) bool {
	if k.err != nil || k.left <= 0 || least > len(k.seeds) {
		return false
	}
	var first witness
	score, runs := 0, 0
	for o, err := range k.trials(c, k.seeds, min(common(c, k.best.Scenario)+1, k.last())) {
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

// trials runs c with some seeds. Each seed stays with one process.
func (k *shrinker) trials(c *scenario.Scenario, seeds []uint64, shared int) iter.Seq2[wire.Outcome, error] {
	return k.runner.Branches(k.ctx, func(yield func([]byte, wire.Shortcut) bool) {
		for i := 0; i < len(seeds) && yield(withSeed(c, seeds[i]), wire.Shortcut{Shared: shared, Cut: k.cut}); i++ {
		}
	})
}

// dropIdle leaves out all steps that do nothing in the failing run.
func (k *shrinker) dropIdle() {
	if !slices.ContainsFunc(k.best.Steps[k.first():max(k.first(), k.last())], func(s scenario.Step) bool { return isWait(s) || s.When.Window() }) {
		return
	}
	c := k.visits()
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
		k.trySpares(idle)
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

// trySpares is try, with more seeds for a failure that is rare among them. That is lost with any
// change, even that of a step which only waits.
func (k *shrinker) trySpares(c *scenario.Scenario) bool {
	if k.try(c) {
		return true
	}
	if k.err != nil || k.score > 1 || k.sparesSpent {
		return false
	}
	k.sparesSpent = true
	seeds, runs := otherSeeds(c.Seed, firstSpareSeed, spareSeeds), 0
	for o, err := range k.trials(c, seeds, 0) {
		if k.err = err; err != nil {
			return false
		}
		if k.left--; k.fails(o) {
			c.Seed, k.seeds[0] = seeds[runs], seeds[runs]
			k.best, k.sparesSpent = witnessOf(c, o), false
			return true
		}
		runs++
	}
	return false
}

// trigger replaces the instant or window of each step by the best of a few triggers.
func (k *shrinker) trigger() {
	var c *visitLog
	for i := 0; i < len(k.best.Steps) && k.left > 0; i++ {
		step := k.best.Steps[i]
		if triggered(step) || step.Verb == scenario.Wait || step.Verb == scenario.Join {
			continue
		}
		if c == nil {
			if c = k.visits(); c == nil {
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
// steps, settings, and the ordinals of statements. It tries all at once, and else one after the other.
func (k *shrinker) simplify(original *scenario.Scenario) {
	changes := []func(*scenario.Scenario) *scenario.Scenario{withoutWaits, withDefaultSeeds, withDefaults, k.withFewerCallers(), withoutOrdinals}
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
	if fresh(all) && k.trySpares(all) {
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

// withoutOrdinals lets each trigger stand for all statements with its text. That outlasts more edits.
func withoutOrdinals(c *scenario.Scenario) *scenario.Scenario {
	for _, step := range c.Steps {
		if step.When != nil && step.When.Kind == scenario.Func {
			step.When.Value, _ = scenario.SplitStatement(step.When.Value)
		}
	}
	return c
}

func withDefaults(c *scenario.Scenario) *scenario.Scenario {
	c.Think, c.Until, c.Watch = 0, 0, false
	return c
}

// visits returns what the best scenario's failing run visits, or nil.
func (k *shrinker) visits() *visitLog { return k.visitsOf(k.best.Scenario) }

func (k *shrinker) visitsOf(s *scenario.Scenario) *visitLog {
	if k.err != nil {
		return nil
	}
	var o wire.Outcome
	if o, k.err = k.runner.Census(k.ctx, s.Format()); k.err != nil || o.Played == nil {
		return nil
	}
	return newVisitLog(o.Played)
}
