//go:build go1.27

package search

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file has the search with a goal, which only the annotations of that goal guide. Suppose that the goal is
//
//	//ijon:cover truncatesTheLog ; goal log
//
// The archive has one cell for each situation of the goal that runs have reached, here "truncatesTheLog". The search
// keeps a few of those runs for each cell, and makes its inputs in three ways:
//
//  1. At random, as without a goal.
//  2. At random, but with the recipe of a run that has reached a rare cell. A recipe is the configuration of a run and
//     the frequency of each kind of event, such as "five nodes, many crashes, no partitions".
//  3. By replaying such a run up to the cell, and appending random events.
//
// The second way finds most bugs, as measured on etcd/raft, because the runs that continue one start are much alike.
// The third way finds the bins that a goal declares, by starting from similar bins.
//
// If the goal is a change, the edges of the changed functions guide too. Inputs without events have no recipes, so
// they depend on that. Random bytes seldom pass the checks on the way to the change, so half of the mutated inputs
// are those that were new in other edges.

// The least shares of the cost that the arms get in a search with a goal, depending on what the goal has.
var (
	sharesForGoal          = leastShares{random: 0.75, archive: 0.2, edges: 0.05}
	sharesForGoalWithMax   = leastShares{random: 0.55, archive: 0.2, edges: 0.05, other: 0.2}
	sharesForGoalWithBins  = leastShares{random: 0.1, archive: 0.8, other: 0.1}
	sharesForChangeOnBytes = leastShares{random: 0.25, archive: 0.1, edges: 0.4, other: 0.1}
)

const (
	recipePercent = 75   // of the random inputs follow a recipe
	maxExamples   = 16   // are kept for each cell
	longestPrefix = 1600 // events; a longer one is no example
)

// An example is one of the runs that have reached a cell.
type example struct {
	prefix []byte // its input, up to the event that reached the cell
	base   []byte // the shorter prefix that the run continued, whose snapshot may still exist
	recipe mutate.Recipe
}

// forGoal returns the channels among c that guide a search with a goal, and the least shares of its arms. The archive
// always guides. Best values do if the goal has any, and edges if the goal is a change.
func (c channels) forGoal(goal string) (channels, leastShares) {
	hasRecord := func(a probe.Annotation) bool { return a.Goal == goal && a.Verb.HasRecord() }
	guides := channels{
		channelArchive: true,
		channelMax:     c[channelMax] && slices.ContainsFunc(probe.Annotations(), hasRecord),
		channelEdges:   c[channelEdges] && goal == probe.ChangeGoal,
	}
	switch {
	case guides[channelEdges] && plainBytes():
		return guides, sharesForChangeOnBytes
	case guides[channelMax]:
		return guides, sharesForGoalWithMax
	}
	return guides, sharesForGoal
}

// plainBytes reports whether the harness has declared no events in its inputs.
func plainBytes() bool { return probe.Declared().Record == 0 }

// keepAsExample offers the latest run as an example to each known cell that it has reached. A cell keeps a uniform
// sample of the runs that it is offered (reservoir sampling).
func (s *search) keepAsExample(c *candidate) {
	a := s.seen.archive
	a.each(&s.Feedback, func(element int, t *probe.Touch) {
		i, events := a.index[element], int(t.Event)+1
		isCell := i > 0
		isInherited := events <= s.Feedback.Known // the run has only replayed its way to the cell
		if !isCell || isInherited || events > longestPrefix || a.notes.Muted(t.ID) {
			return
		}
		cell := &a.cells[i-1]
		cell.offered++
		at := len(cell.examples)
		if at < maxExamples {
			cell.examples = append(cell.examples, example{})
		} else if at = s.rng.Intn(cell.offered); at >= maxExamples {
			return
		}
		cell.examples[at] = example{
			prefix: slices.Clone(s.maker.Prefix(c.Input, events)),
			base:   c.base,
			recipe: s.maker.Recipe(c.Input, c.Imported),
		}
	})
}

// drawRecipe returns the recipe of a run that has reached a rare cell, or nil if the next random input has none.
func (s *search) drawRecipe() *mutate.Recipe {
	if !s.notes.aimed || len(s.seen.archive.cells) == 0 || s.rng.Intn(100) >= recipePercent {
		return nil
	}
	cell := s.seen.archive.pick(s.rng)
	if cell == nil || len(cell.examples) == 0 {
		return nil
	}
	return &cell.examples[s.rng.Intn(len(cell.examples))].recipe
}

// drawExample returns the shorter of two random examples. The shortest of all would be cheaper to replay, but then
// each visit of the cell would begin in the same state.
func (c *cell) drawExample(r *mutate.RNG) example {
	if len(c.examples) == 0 {
		return example{prefix: c.input, base: c.base}
	}
	one, other := c.examples[r.Intn(len(c.examples))], c.examples[r.Intn(len(c.examples))]
	if len(other.prefix) < len(one.prefix) {
		return other
	}
	return one
}

// chargeLength credits the length of a random input with all that was new in its run, even outside the goal. The goal
// alone has too few finds to tell good lengths from bad ones.
func (s *search) chargeLength(c *candidate, cost float64, all finds) {
	isRandom := !c.Imported && s.arms.length >= 0
	if !isRandom {
		return
	}
	if halved := s.lengths.charge(s.arms.length, cost, s.general.worth(all), all.any()); halved {
		s.general.forget()
	}
}
