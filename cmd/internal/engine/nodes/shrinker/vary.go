package shrinker

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// Removal gets stuck because a run of nodes is chaotic: without some early step another node is elected, and the later
// steps name the wrong node. So this file removes parts together with a repair, which is another seed or an exchange
// of two nodes. It also moves among failing scenarios of the same length.

const (
	patience  = 100 // vary gives up after this many fruitless runs for each step, counting at most manySteps
	manySteps = 32  // a longer scenario mostly gets removals, which make its runs cheaper
)

// A varier changes scenarios of nodes at random.
type varier struct {
	*rand.Rand
	nodes []string
	fresh []part // random replacements for parts; empty if the scenario has triggers, which must not be replaced
}

// newVarier has a fixed seed, so that the same input shrinks to the same result.
func (k *shrinker) newVarier() varier {
	return varier{Rand: rand.New(rand.NewPCG(0, 0)), nodes: k.Best.Played.Machines}
}

// vary changes the scenario at random, and continues from each variant that fails. A shorter variant becomes the best
// scenario. It gives up if a variant hangs or ends the process, because such runs are slow.
func (k *shrinker) vary() {
	if k.Best.Played == nil {
		return
	}
	k.Lab.Doing = "varying steps"
	v := k.newVarier()
	current := k.Best.Scenario
	parts := k.parts()
	if !slices.ContainsFunc(parts, part.hasTrigger) {
		v.fresh, k.Err = k.randomParts()
	}
	fewest := len(parts)
	fruitless := 0 // attempts since the last shorter scenario
	for range k.RoundRuns() {
		isStuck := fruitless >= patience*min(fewest, manySteps)
		if k.Err != nil || len(parts) < 2 || isStuck {
			return
		}
		fruitless++
		c := v.variant(current, parts)
		if len(c.Steps) > len(k.Best.Steps) {
			continue
		}
		o, fails := k.Play(c.Format())
		if repro.Fatal(o.Ending) {
			return
		}
		if !fails {
			continue
		}
		remaining := partsOf(c, o.Played)
		// A variant that fails with fewer triggers and another seed may only be lucky.
		seedReplacesTrigger := len(o.Played.Came) < len(k.Best.Played.Came) && c.Seed != current.Seed
		if seedReplacesTrigger {
			continue
		}
		if len(remaining) >= fewest { // it is no shorter, but later variants start from it
			current = c
			parts = remaining
			continue
		}
		if !k.try(c) {
			fruitless += guardSeeds // the runs that have measured its rate
			continue
		}
		current = k.Best.Scenario
		parts = k.parts()
		fewest = len(parts)
		fruitless = 0
	}
}

// randomParts returns parts that the harness allows with the settings of the best scenario.
func (k *shrinker) randomParts() (parts []part, err error) {
	const bursts = 32
	all, err := k.RandomSteps(k.Ctx, k.Best.Scenario, bursts)
	return partsOf(&scenario.Scenario{Steps: slices.Concat(all...)}, nil), err
}

// variant returns a scenario with a few random changes, none of which adds a part.
func (v varier) variant(s *scenario.Scenario, parts []part) *scenario.Scenario {
	d := variantDraft{parts: slices.Clone(parts), seed: s.Seed}
	for len(d.parts) > 0 {
		v.change(&d)
		if !v.oneIn(4) {
			break
		}
	}
	c := withParts(s, d.parts)
	c.Seed = d.seed
	return c
}

// A variantDraft is a variant while it is being changed.
type variantDraft struct {
	parts []part
	seed  uint64
}

// change makes one random change. Of eight changes, three remove parts, one moves a part, one draws a new seed, two
// replace a part if they may, and the rest adjust a part. A long scenario mostly gets removals instead.
func (v varier) change(d *variantDraft) {
	i := v.IntN(len(d.parts))
	choice := v.IntN(8)
	switch {
	case choice <= 2 || v.IntN(len(d.parts)) >= manySteps:
		v.removeFrom(d, i)
	case choice == 3:
		moved := d.parts[i]
		to := v.IntN(len(d.parts))
		d.parts = slices.Insert(slices.Delete(d.parts, i, i+1), to, moved)
	case choice == 4:
		d.seed = v.seed()
	case choice <= 6 && len(v.fresh) > 0:
		d.parts[i] = v.fresh[v.IntN(len(v.fresh))]
	default:
		v.adjust(d, i)
	}
}

// removeFrom removes a range of parts that begins at i. In two of three cases it also tries a repair.
func (v varier) removeFrom(d *variantDraft, i int) {
	longest := len(d.parts) >> (1 + v.IntN(6)) // from 1/2 to 1/64 of the parts
	n := 1 + v.IntN(max(longest, 1))
	d.parts = slices.Delete(d.parts, i, min(i+n, len(d.parts)))
	switch v.IntN(3) {
	case 0:
		d.seed = v.seed()
	case 1:
		v.exchangeNodes(d.parts[i:])
	}
}

// adjust changes one of the times of part i, or else its nodes.
func (v varier) adjust(d *variantDraft, i int) {
	p := &d.parts[i]
	switch {
	case p.At > 0:
		p.At = v.near(p.At)
	case p.By > 0 && v.oneIn(2):
		p.By = v.near(p.By)
	case p.For > 0 && v.oneIn(2):
		p.For = v.near(p.For)
	default:
		v.exchangeNodes(d.parts[i : i+1])
	}
}

func (v varier) oneIn(n int) bool { return v.IntN(n) == 0 }

// seed returns a seed that is short to write.
func (v varier) seed() uint64 { return v.Uint64N(10_000) }

// near returns a time of up to twice d.
func (v varier) near(d time.Duration) time.Duration {
	return time.Duration(1+v.Int64N(2*d.Milliseconds())) * time.Millisecond
}

// exchangeNodes swaps two random nodes in the targets and arguments of parts.
func (v varier) exchangeNodes(parts []part) {
	order := v.Perm(len(v.nodes))
	a := v.nodes[order[0]]
	b := v.nodes[order[len(order)-1]]
	for i := range parts {
		p := &parts[i]
		edit.SwapTargets(a, b, &p.Target, &p.Other)
		edit.SwapArgs(a, b, &p.Step)
		slices.Sort(p.Target.Names)
		slices.Sort(p.Other.Names)
	}
}
