package repro

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// nodeRateSeeds is [RateSeeds] for nodes, whose runs are cheaper.
const nodeRateSeeds = 100

// A nodeShrinker shrinks a scenario of nodes. Its bytes are good for removing and varying many events, and its text
// for the edits in nodes_edit.go, which have to know what a step means.
type nodeShrinker struct {
	byteShrinker

	// current is the latest scenario that has failed. It is not always the best, because one step that a person
	// has written may be several events.
	current *scenario.Scenario
	longest time.Duration // that a step of the input takes
}

// nodes shrinks a scenario of nodes, and records its rate.
func (m *minimizer) nodes(ctx context.Context, s *scenario.Scenario) error {
	found := Shrunk{Input: s.Format(), Scenario: s}
	m.best = found
	m.lab.SetBudget(ctx)
	k := &nodeShrinker{byteShrinker: byteShrinker{minimizer: m}, current: s, longest: longestTime(s)}
	err := errFlaky
	if !m.Flaky {
		err = k.alternate(ctx)
	}
	if errors.Is(err, errFlaky) {
		m.publish(found)
		k.current = s
		err = k.withBytes(ctx, func(b *byteShrinker) error { return b.flaky(ctx, m.byteRuns()) })
	}
	if err != nil {
		return err
	}
	return k.finish(ctx)
}

// alternate does the cheap work first, so that the result is good even if the time ends early.
func (k *nodeShrinker) alternate(ctx context.Context) error {
	first, err := k.Run(ctx, k.best.Input, false)
	if err != nil {
		return err
	}
	if same := k.lab.Same; !first.RecoveryHasAsked {
		// A scenario that left its requests to the recovery would hide them from its reader, and would stop
		// failing once the harness dropped an unrelated check of liveness.
		k.lab.Same = func(o wire.Outcome) bool { return same(o) && !o.RecoveryHasAsked }
		defer func() { k.lab.Same = same }()
	}
	if err := k.withBytes(ctx, func(b *byteShrinker) error { return b.shrink(roughRuns, b.failsTwice(ctx)) }); err != nil {
		return err
	}
	if err := k.edit(ctx); err != nil {
		return err
	}
	if err := k.withBytes(ctx, func(b *byteShrinker) error { return b.steady(ctx, k.byteRuns()) }); err != nil {
		return err
	}
	return k.edit(ctx)
}

// withBytes runs a pass on the bytes of the current scenario, and adopts each of its results.
func (k *nodeShrinker) withBytes(ctx context.Context, pass func(*byteShrinker) error) error {
	k.lab.Doing = "leaving out events"
	input, err := k.ToBytes(ctx, k.current)
	if err != nil {
		return err
	}
	var unread error
	adopt := func(smaller Shrunk) {
		read, _, err := Read(ctx, k, smaller.Input)
		unread = cmp.Or(unread, err)
		if read == nil {
			return
		}
		c := k.current.Clone() // it has the lines of the build
		c.Seed = read.Seed
		c.Set = read.Set
		c.Without = read.Without
		c.Steps = read.Steps
		k.adopt(c, smaller.Text)
	}
	ofBytes := &minimizer{Harness: k.Harness, Goal: Goal{Fault: k.Fault, Better: adopt}, lab: k.lab, best: Shrunk{Input: input}}
	err = pass(&byteShrinker{minimizer: ofBytes})
	return cmp.Or(unread, err)
}

// adopt goes on from a scenario that has failed with a message, and publishes it unless the best is shorter.
func (k *nodeShrinker) adopt(s *scenario.Scenario, text string) {
	s.Run = 0
	s.Fails = 0
	s.Seeds = 0
	k.current = s
	if saved := len(k.best.Scenario.Steps) - len(s.Steps); saved >= 0 {
		k.credit(saved)
		k.publish(Shrunk{Input: s.Format(), Scenario: s, Text: text})
	}
}

// finish records the run of the best scenario, and its rate.
func (k *nodeShrinker) finish(ctx context.Context) error {
	o, err := k.Run(ctx, k.best.Input, false)
	if err != nil {
		return err
	}
	if o.Played == nil { // each run costs a process
		k.rate(RateSeeds)
		return k.lab.Err()
	}
	if k.lab.Same(o) {
		k.best.Scenario = k.best.Scenario.Clone()
		k.best.Scenario.Run = o.Played.Hash
		k.best.Scenario.Go = o.Played.Go
		k.best.Text = o.Text
	}
	k.rate(nodeRateSeeds)
	return k.lab.Err()
}
