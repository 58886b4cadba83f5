//go:build go1.26

package search

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/feature"
	"github.com/ijongo/ijongo/runtime/internal/generate"
	"github.com/ijongo/ijongo/runtime/internal/mutator"
)

// This file divides the cost of a search among its mutators.

// A share is a mutator, and its part of a search.
type share struct {
	*mutator.Mutator
	owed, cost  float64
	runs, finds uint64
	pay
}

const (
	// openingRuns start a new cluster. Most bugs are shallow, and nothing is rare before there were some runs.
	openingRuns     = 12
	goalOpeningRuns = 4 // the user has said what is rare

	// Without a goal, the mutators that follow the corpus have from leastClimb to mostClimb times their share.
	leastClimb, mostClimb = 0.15, 1.5

	// A mutator of the sweep keeps sweptWeight times its share when its lists are done. A case may need luck.
	sweptWeight = 0.2

	// outageDebt is the number of usual runs that the mutator for outages owes at first, since its runs cost most.
	outageDebt = 2
)

// retired is a mutator of earlier releases, whose users may still leave it out.
const retired = "trim"

// adaptive is the name by which a user leaves out the adaptation of the shares.
const adaptive = "adaptive"

// RulesIn returns the rules among the names that a search leaves out. The other names have to be of mutators.
func RulesIn(names []string) (rules generate.Rule, err error) {
	var mutators []string
	for i := range mutator.All {
		mutators = append(mutators, mutator.All[i].Name)
	}
	for _, name := range names {
		if i := slices.Index(generate.RuleNames, name); i >= 0 {
			rules |= 1 << i
		} else if !slices.Contains(mutators, name) && name != retired && name != adaptive && name != "vary" {
			return 0, fmt.Errorf("-x without: no mutator %q (write some of %s; or of the rules %s)", name, strings.Join(mutators, ", "), strings.Join(generate.RuleNames, ", "))
		}
	}
	return rules, nil
}

// uses reports whether a mutator has a part in the search.
func (s *Search) uses(m *mutator.Mutator) bool {
	switch {
	case s.OnlyEdits:
		return m.Name == mutator.Near
	case slices.Contains(s.Without, m.Name), m.Sweeps != nil && s.Goal:
		return false
	case m.Outages:
		return s.Spec.LongestOutage > 0
	case s.Mode == wire.SteerOff:
		return m.Name == mutator.Random
	case m.Name == mutator.Near:
		return s.Editor != nil && s.Mode != wire.SteerBlind
	case m.Goals:
		return len(s.goals) > 0 && s.Mode != wire.SteerBlind
	case m.Delays:
		return s.Delays && !s.Goal && len(s.Features.Sites) > 0
	}
	return m.Suits == nil && m.Sweeps == nil || s.Mode != wire.SteerBlind
}

// opening returns how many runs start a new cluster before any goes on from a feature.
func (s *Search) opening() int {
	switch {
	case s.AtOnce:
		return 0
	case s.Goal:
		return goalOpeningRuns
	}
	return openingRuns
}

// weight returns a mutator's present share of the cost.
func (s *Search) weight(m *share) float64 {
	weight := m.Weights[s.workload]
	switch {
	case s.OnlyEdits:
		return weight
	case m.Name == mutator.Near && (s.runs < openingRuns || !s.Editor.Due()):
		return 0
	case m.Suits != nil && s.runs < s.opening():
		return 0
	case s.Goal:
		return weight * s.underGoal(m)
	case m.Goals && !s.table.HasHoles():
		return 0
	case slices.Contains(s.Without, adaptive):
		return weight * s.fixedFactor(m)
	case m.Goals:
		return weight * s.sweepEnding()
	case m.Climbs():
		return weight * s.climb()
	case m.Sweeps != nil:
		return weight * max(sweptWeight, math.Sqrt(1-s.swept(m.Sweeps...)))
	}
	return weight
}

// fixedFactor returns the factor for the weight of a mutator if the shares do not adapt.
func (s *Search) fixedFactor(m *share) float64 {
	switch {
	case m.Goals:
		return 0.25
	case m.Climbs() && len(s.table.All(feature.Written)) == 0:
		return 0.25
	case m.Sweeps != nil && s.swept(m.Sweeps...) == 1:
		return sweptWeight
	}
	return 1
}

// swept returns the mean share that is done of those lists that have cases.
func (s *Search) swept(lists ...generate.List) float64 {
	done, n := 0.0, 0.0
	for _, l := range lists {
		if s.cases[l] > 0 {
			done, n = done+1-float64(s.open[l])/float64(s.cases[l]), n+1
		}
	}
	return done / max(1, n)
}

// sweepEnding returns a number that grows from 0 to 1, mostly near the end of the sweep.
func (s *Search) sweepEnding() float64 {
	swept := s.swept(generate.Changes, generate.Places, generate.Rivals)
	return swept * swept
}

// A yield is what the recent runs of some mutators have found, and what they have cost in usual runs.
type yield struct{ finds, cost float64 }

func (y *yield) add(finds, cost float64) {
	const remembered = 24 // usual runs
	kept := math.Exp(-cost / remembered)
	y.finds, y.cost = y.finds*kept+finds, y.cost*kept+cost
}

func (y yield) rate() float64 { return (y.finds + 1) / (y.cost + 1) }

// climb returns the factor for the mutators that follow the corpus. It grows as the sweep ends, and as their
// runs find more for their cost than the others.
func (s *Search) climb() float64 {
	pays := s.climbing.rate() / (s.climbing.rate() + s.others.rate())
	gain := s.sweepEnding() + 2*pays*pays
	if len(s.table.All(feature.Written)) == 0 { // states that nobody has chosen say less
		gain /= 4
	}
	return min(mostClimb, leastClimb+gain)
}

// review takes what a run has changed for the shares.
func (s *Search) review(ran *share, cost float64) {
	const writtenWorth = 4 // other features
	y, finds := &s.others, writtenWorth*s.table.Found(feature.Written)
	for kind := feature.Unwritten; kind <= feature.Result; kind++ {
		finds += s.table.Found(kind)
	}
	if ran.Climbs() {
		y = &s.climbing
	}
	y.add(float64(finds), cost/s.usualCost(cost))
	s.notePay(ran, cost/s.usualCost(cost))
	for l := range s.cases {
		s.cases[l], s.open[l] = s.generator.Review(generate.List(l))
	}
}

// next returns the mutator that lacks most of its share, and the feature that it starts from. A mutator
// that suits no feature loses its turn.
func (s *Search) next() (*share, *feature.Feature) {
	idle := map[*share]bool{}
	for {
		var due *share
		for i := range s.shares {
			if m := &s.shares[i]; s.weight(m) > 0 && !idle[m] && (due == nil || s.claim(m) > s.claim(due)) {
				due = m
			}
		}
		if due == nil { // the user has left out all others
			return &share{Mutator: &mutator.All[0]}, nil
		}
		if due.Suits == nil {
			return due, nil
		}
		suits := func(f *feature.Feature) bool { return (s.Delays || f.Kind != feature.Gap) && due.Suits(f) }
		if f := s.fan.next(); f != nil && suits(f) && (due.Climbs() || f.Cases.Need() > 0) {
			return due, f
		}
		pick := s.table.PickOpen
		if due.Climbs() {
			pick = s.table.Pick
		}
		if f := pick(s.RNG, suits); f != nil {
			return due, f
		}
		due.owed, idle[due] = 0, true
	}
}

// claim returns the cost that a mutator lacks of its share.
func (s *Search) claim(m *share) float64 {
	if m.Outages {
		return m.owed - outageDebt*s.usual - 1
	}
	return m.owed
}

// charge divides the cost of a run among the shares, and books it for its mutator.
// A cluster that needs minutes to recover is no fault of the mutator, so such a run counts less.
func (s *Search) charge(ran *share, cost float64, found bool) {
	const mostUsualRuns = 3
	ran.cost += cost
	if !ran.Outages {
		cost = min(cost, mostUsualRuns*s.usualCost(cost))
	}
	sum := 0.0
	for i := range s.shares {
		sum += s.weight(&s.shares[i])
	}
	for i := 0; i < len(s.shares) && sum > 0; i++ {
		s.shares[i].owed += cost * s.weight(&s.shares[i]) / sum
	}
	ran.owed, ran.runs = ran.owed-cost, ran.runs+1
	if found {
		ran.finds++
	}
}
