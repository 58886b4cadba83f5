package repro

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A TriggerTest compares a scenario of nodes with one in which a step comes at random moments, instead of at its trigger.
type TriggerTest struct {
	State    string   // the name that the trigger waits for
	Step     string   // as the scenario has it
	AtState  lab.Rate // of the failure, with other seeds than the scenario's
	AtRandom lab.Rate // the same, with the step at a random moment
}

const (
	momentSeeds = 100
	enoughHits  = 10 // with fewer failing runs, equal rates prove nothing
)

// Needed reports whether the failure is clearly rarer without the trigger.
func (t TriggerTest) Needed() bool { return lab.ClearlyBelow(t.AtRandom, t.AtState) }

// Needless reports whether random moments do about as well as the trigger.
func (t TriggerTest) Needless() bool { return !t.Needed() && t.AtRandom.Hits >= enoughHits }

// TestTriggers tests each trigger of a scenario of nodes, which fails with a key and does not end its process.
func (h Harness) TestTriggers(ctx context.Context, s *scenario.Scenario, key string) (tests []TriggerTest, err error) {
	if len(s.States()) == 0 {
		return nil, nil
	}
	var seeded []*scenario.Scenario
	for n := range momentSeeds {
		seeded = append(seeded, lab.Report.Of(s, n))
	}
	atState, runs, err := h.playAll(ctx, seeded, key)
	if err != nil {
		return nil, err
	}
	random := rand.New(rand.NewPCG(s.Seed, 0))
	for i, step := range s.Steps {
		if step.When == nil {
			continue
		}
		var variants []*scenario.Scenario
		for n, played := range runs {
			variants = append(variants, atRandomMoment(seeded[n], i, played, random))
		}
		atRandom, _, err := h.playAll(ctx, variants, key)
		if err != nil {
			return nil, err
		}
		tests = append(tests, TriggerTest{step.When.Name, step.String(), atState, atRandom})
	}
	return tests, nil
}

// playAll runs scenarios until one hangs, and counts those that fail with a key.
func (h Harness) playAll(ctx context.Context, all []*scenario.Scenario, key string) (rate lab.Rate, runs []*wire.Played, err error) {
	var inputs [][]byte
	for _, s := range all {
		inputs = append(inputs, s.Format())
	}
	for o, err := range h.Each(ctx, slices.Values(inputs), false) {
		if err != nil || o.Fault == wire.Hang {
			return rate, runs, err
		}
		runs = append(runs, o.Played)
		if o.Played == nil || o.Played.Refused == nil {
			rate.Add(o.FailsWith(key))
		}
	}
	return rate, runs, nil
}

// atRandomMoment returns a scenario whose step i waits for a random time: up to twice as long as for its trigger in
// a run, or up to a timeout if that is longer. Only the moment changes, so "it" stays the node that came in that run.
func atRandomMoment(s *scenario.Scenario, i int, played *wire.Played, random *rand.Rand) *scenario.Scenario {
	if played == nil || i >= len(played.Acted) { // the run does not get that far
		return s
	}
	it := played.Came[i]
	if it == "" {
		it = played.Machines[random.IntN(len(played.Machines))]
	}
	peers := slices.DeleteFunc(slices.Clone(played.Machines), func(name string) bool { return name == it })
	name := func(t *scenario.Target) {
		switch t.Kind {
		case scenario.It:
			*t = scenario.Machines(it)
		case scenario.Peers:
			*t = scenario.Machines(peers...)
		}
	}
	c := s.Clone()
	longest := max(2*timeOfCue(played, i), played.NodesTimeout)
	c.Steps[i].When = nil
	setWait(&c.Steps[i], time.Duration(random.Int64N(int64(longest)+1)).Truncate(time.Millisecond))
	for ; i < len(c.Steps) && c.Steps[i].When == nil; i++ {
		if step := &c.Steps[i]; usesIt(step.Action) {
			name(&step.Target)
			name(&step.Other)
		}
	}
	if i < len(c.Steps) {
		name(&c.Steps[i].When.On)
	}
	return c
}
