package repro

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// Removal gets stuck because a run of nodes is chaotic: without some early step another node is elected, and the later
// steps name the wrong node. So this file removes parts together with a repair, which is another seed or an exchange
// of two nodes. As in vary.go, it also moves among failing scenarios of the same length.

// nodePatience limits the runs of vary, as patience does for bytes. It is lower, because edits do much of the work.
const nodePatience = patience / 3

// A varier changes scenarios of nodes at random.
type varier struct {
	*rand.Rand
	nodes []string
	fresh []part // random replacements for parts; empty if the scenario has triggers, which must not be replaced
}

// vary changes the scenario at random, and continues from each variant that fails. A shorter variant becomes the best
// scenario. It gives up if a variant hangs or ends the process, because such runs are slow.
func (k *nodeShrinker) vary(ctx context.Context, runs int) {
	if k.err != nil || k.played == nil {
		return
	}
	k.lab.Doing = "varying steps"
	v := varier{Rand: rand.New(rand.NewPCG(0, 0)), nodes: k.played.Machines} // the same input shrinks to the same result
	current := k.best.Scenario
	parts := k.parts()
	if !slices.ContainsFunc(parts, part.hasTrigger) {
		v.fresh, k.err = k.randomParts(ctx)
	}
	fewest := len(parts)
	fruitless := 0 // attempts since the last shorter scenario
	for range runs {
		if k.err != nil || len(parts) < 2 || fruitless >= nodePatience*min(fewest, manyEvents) {
			return
		}
		fruitless++
		c := v.variant(current, parts)
		if len(c.Steps) > len(k.best.Scenario.Steps) {
			continue
		}
		o, err := k.Run(ctx, c.Format(), false)
		k.lab.Count()
		k.err = err
		if err != nil || Fatal(o.Fault) {
			return
		}
		if !k.lab.Same(o) {
			continue
		}
		remaining := partsOf(c, o.Played)
		seedReplacesTrigger := len(o.Played.Came) < len(k.played.Came) && c.Seed != current.Seed
		if seedReplacesTrigger {
			continue
		}
		if len(remaining) >= fewest {
			current = c
			parts = remaining
			continue
		}
		if !k.try(c) {
			fruitless += guardSeeds // the runs that have measured its rate
			continue
		}
		k.tidy()
		current = k.best.Scenario
		parts = k.parts()
		fewest = len(parts)
		fruitless = 0
	}
}

// randomParts returns parts that the harness allows with the settings of the best scenario.
func (k *nodeShrinker) randomParts(ctx context.Context) (parts []part, err error) {
	const bursts = 32
	all, err := k.randomSteps(ctx, k.best.Scenario, bursts, mutate.Maker.Extend)
	return partsOf(&scenario.Scenario{Steps: slices.Concat(all...)}, nil), err
}

// variant returns a scenario with a few random changes, none of which adds a part.
func (v varier) variant(s *scenario.Scenario, parts []part) *scenario.Scenario {
	parts = slices.Clone(parts)
	seed := s.Seed
	// After each change, another change follows with a chance of one in four.
	for more := true; more && len(parts) > 0; more = v.IntN(4) == 0 {
		i := v.IntN(len(parts))
		p := parts[i]
		choice := v.IntN(8)
		removes := choice <= 2 || v.IntN(len(parts)) >= manyEvents // a long scenario mostly gets removals
		switch {
		case removes: // remove a range of parts, and perhaps repair the rest
			longest := len(parts) >> (1 + v.IntN(6)) // from 1/2 to 1/64 of the parts
			n := 1 + v.IntN(max(longest, 1))
			parts = slices.Delete(parts, i, min(i+n, len(parts)))
			switch v.IntN(3) {
			case 0:
				seed = v.seed()
			case 1:
				v.exchangeNodes(parts[i:])
			}
		case choice == 3: // move a part
			parts = slices.Insert(slices.Delete(parts, i, i+1), v.IntN(len(parts)), p)
		case choice == 4:
			seed = v.seed()
		case choice <= 6 && len(v.fresh) > 0:
			parts[i] = v.fresh[v.IntN(len(v.fresh))]
		case p.At > 0:
			parts[i].At = v.near(p.At)
		case p.By > 0 && v.IntN(2) == 0:
			parts[i].By = v.near(p.By)
		case p.For > 0 && v.IntN(2) == 0:
			parts[i].For = v.near(p.For)
		default:
			v.exchangeNodes(parts[i : i+1])
		}
	}
	c := withParts(s, parts)
	c.Seed = seed
	return c
}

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
	other := func(name string) string {
		switch name {
		case a:
			return b
		case b:
			return a
		}
		return name
	}
	for i := range parts {
		p := &parts[i]
		for _, t := range []*scenario.Target{&p.Target, &p.Other} {
			t.Names = slices.Clone(t.Names)
			for j, name := range t.Names {
				t.Names[j] = other(name)
			}
			slices.Sort(t.Names)
		}
		p.Args = slices.Clone(p.Args)
		for j, arg := range p.Args {
			p.Args[j].Value = other(arg.Value)
		}
	}
}
