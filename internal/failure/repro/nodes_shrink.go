package repro

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// nodeRateSeeds is [RateSeeds] for nodes, whose runs are cheaper.
const nodeRateSeeds = 100

// A nodeShrinker shrinks a scenario of nodes in several passes. Each pass starts from the best scenario so far.
type nodeShrinker struct {
	byteShrinker

	accepts func(input []byte) (bool, error) // reports whether a candidate keeps the failure
	err     error                            // the first error, after which no candidate runs
	played  *wire.Played                     // the run of the best scenario; nil if it ends the process, or is flaky
	longest time.Duration                    // the longest time that a step of the original scenario takes

	mostHits  int  // the most failing seeds that keepsRate has counted for a candidate
	slowSeeds bool // some other seed hangs or ends the process, so keepsRate measures nothing
}

// nodes shrinks a scenario of nodes, and records its rate.
func (m *minimizer) nodes(ctx context.Context, s *scenario.Scenario) error {
	found := Shrunk{Input: s.Format(), Scenario: s}
	m.best = found
	m.lab.SetBudget(ctx)
	k := &nodeShrinker{byteShrinker: byteShrinker{minimizer: m}, longest: longestTime(s)}
	var err error
	isFlaky := m.Flaky
	if !isFlaky {
		err = k.steadySteps(ctx)
		isFlaky = errors.Is(err, errFlaky)
	}
	if isFlaky {
		m.publish(found) // start from the original scenario
		err = k.flakySteps(ctx)
	}
	if err != nil {
		return err
	}
	return k.finish(ctx)
}

// steadySteps shrinks a scenario that fails in every run, and returns errFlaky if a candidate fails only sometimes.
// The cheap passes come first, so that the result is good even if time runs out.
func (k *nodeShrinker) steadySteps(ctx context.Context) error {
	first, err := k.Run(ctx, k.best.Input, false)
	if err != nil {
		return err
	}
	same := k.lab.Same
	defer func() { k.lab.Same = same }()
	k.lab.Same = func(o wire.Outcome) bool {
		// The recovery after the last step sends requests of its own. A candidate must not come to rely on them: its
		// reader would not see them, and it would stop failing once the harness dropped its check of liveness.
		return same(o) && (first.RecoveryHasAsked || !o.RecoveryHasAsked)
	}
	k.played = first.Played
	k.accepts = k.failsTwice(ctx)
	k.keepsRate(k.best.Scenario) // sets the first k.mostHits
	k.tidy()
	k.redraw(ctx, redrawnSteps)
	for {
		k.widenTriggers()
		k.removeMost(roughRuns)
		isRedrawn := k.redraw(ctx, mostEdited)
		if !isRedrawn {
			break
		}
	}
	if len(k.best.Scenario.Steps) <= mostEdited {
		k.edit(ctx)
	}
	k.vary(ctx, k.byteRuns())
	k.removeMost(k.byteRuns())
	k.edit(ctx)
	k.dropNeedlessTriggers()
	k.tidy()
	if k.err != nil {
		return k.err
	}
	return k.failsAgain(ctx, k.best.Input, steadyRuns)
}

// flakySteps shrinks a flaky scenario. It only removes steps, because each candidate takes many runs.
func (k *nodeShrinker) flakySteps(ctx context.Context) error {
	k.Flaky = true
	k.played = nil
	k.accepts, k.err = k.failsAsOften(ctx)
	if k.accepts != nil {
		k.removeMost(k.byteRuns())
	}
	return k.err
}

func (k *nodeShrinker) parts() []part { return partsOf(k.best.Scenario, k.played) }

func (k *nodeShrinker) tryParts(parts []part) bool { return k.try(withParts(k.best.Scenario, parts)) }

// tryFirst tries candidates until one has the failure, and reports whether one has.
func (k *nodeShrinker) tryFirst(candidates []*scenario.Scenario) bool {
	return slices.ContainsFunc(candidates, k.try)
}

// try reports whether a candidate has the failure, and then makes it the best.
func (k *nodeShrinker) try(c *scenario.Scenario) (fails bool) {
	if k.err != nil {
		return false
	}
	// The records of earlier runs do not hold for an edited scenario.
	c.Forget()
	c.Run = 0
	c.Fails = 0
	c.Seeds = 0
	input := c.Format()
	if bytes.Equal(input, k.best.Input) {
		return true
	}
	fails, k.err = k.accepts(input)
	if !fails || k.err != nil || !k.keepsRate(c) {
		return false
	}
	if !k.Flaky {
		k.played = k.failed.Played
	}
	k.credit(len(k.best.Scenario.Steps) - len(c.Steps))
	k.publish(Shrunk{Input: input, Scenario: c, Text: k.failed.Text})
	return true
}

// finish records the run of the best scenario, and its rate.
func (k *nodeShrinker) finish(ctx context.Context) error {
	o, err := k.Run(ctx, k.best.Input, false)
	if err != nil {
		return err
	}
	if o.Played == nil { // each run ends its process, so fewer seeds are tried
		k.rate(RateSeeds)
		return k.lab.Err()
	}
	if k.lab.Same(o) {
		k.best.Scenario = k.best.Scenario.Clone()
		k.best.Scenario.Run = o.Played.Hash
		k.best.Scenario.Go = o.Played.Go
		k.best.Text = o.Text
	}
	// The rate comes first, because recordNodes records effects only in a scenario that has a rate.
	k.rate(nodeRateSeeds)
	if k.lab.Same(o) {
		s := k.best.Scenario.Clone()
		RecordNodes(s, o.Played)
		k.publish(Shrunk{Input: s.Format(), Scenario: s, Text: o.Text})
	}
	return k.lab.Err()
}
