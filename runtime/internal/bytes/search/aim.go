//go:build go1.26

package search

import (
	"slices"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
)

// A search with a goal is aimed: nothing guides it but what has that goal, and it has
// three ways of making inputs. Some are random as ever. Some are random, and made by the
// recipe of a run that came to a rare cell: with the same configuration, and mostly the
// same mixture of events. And some go on from where such a run was.
//
// For faults, to go back alone brings little, because what follows from one situation is much
// alike: on those of etcd/raft recipes made the difference. Situations that a goal declares
// are found by going on from those that are near.
//
// The edges of a function that has changed belong to the aim: inputs that are new there are kept
// and mutated. Plain bytes have no recipes, so that is most of what helps them. And random bytes
// hardly get past the checks on the way there, so half of their mutants are of inputs that are far
// from the aim: new in other edges.
var (
	forGoal  = floors{random: 0.75, archive: 0.2, edges: 0.05}
	forBest  = floors{random: 0.55, archive: 0.2, edges: 0.05, other: 0.2}
	forBytes = floors{random: 0.25, archive: 0.1, edges: 0.4, other: 0.1}
	forHoles = floors{random: 0.1, archive: 0.8, other: 0.1}
)

const (
	recipePercent = 75   // of a hundred random inputs, those that are made by a recipe
	keptWays      = 16   // that are kept for each cell
	longestWay    = 1600 // in events
)

// A way is how a run came to a cell.
type way struct {
	start  []byte
	base   []byte // the shorter start from which that run went on
	recipe mutate.Recipe
}

// aim leaves of the channels what an aimed search needs: the archive, the best values
// if the goal has any, and the edges if it is a change.
func (c channels) aim(goal string) (channels, floors) {
	left := channels{
		channelArchive: true,
		channelMax:     c[channelMax] && climbs(goal),
		channelEdges:   c[channelEdges] && goal == ijon.ChangeGoal,
	}
	switch {
	case left[channelEdges] && plainBytes():
		return left, forBytes
	case left[channelMax]:
		return left, forBest
	}
	return left, forGoal
}

// plainBytes reports whether the inputs are no schedules.
func plainBytes() bool { return ijon.Declared().Record == 0 }

// climbs reports whether some annotation of the goal has a best value.
func climbs(goal string) bool {
	return slices.ContainsFunc(ijon.Annotations(), func(a ijon.Annotation) bool { return a.Goal == goal && a.Verb.HasRecord() })
}

// remember keeps how the run in hand came to cells that are known: of each a sample of
// all runs that were there.
func (s *search) remember(c *candidate) {
	a := s.seen.archive
	a.each(&s.Feedback, func(element int, t *ijon.Touch) {
		i, events := a.index[element], int(t.Event)+1
		if i <= 0 || events <= s.Feedback.Known || events > longestWay || a.notes.Muted(t.ID) {
			return
		}
		cell := &a.cells[i-1]
		cell.came++
		at := len(cell.ways)
		if at < keptWays {
			cell.ways = append(cell.ways, way{})
		} else if at = s.rng.Intn(cell.came); at >= keptWays {
			return
		}
		cell.ways[at] = way{
			start:  append([]byte(nil), s.maker.Prefix(c.Input, events)...),
			base:   c.base,
			recipe: s.maker.Recipe(c.Input, c.Imported),
		}
	})
}

// recipe is that of a run that came to a rare cell; nil if this input should be random,
// or no cell is known.
func (s *search) recipe() *mutate.Recipe {
	if !s.notes.aimed || len(s.seen.archive.cells) == 0 || s.rng.Intn(100) >= recipePercent {
		return nil
	}
	cell := s.seen.archive.pick(s.rng)
	if cell == nil || len(cell.ways) == 0 {
		return nil
	}
	return &cell.ways[s.rng.Intn(len(cell.ways))].recipe
}

// way is the shorter one of two ways to the cell, so that a search with a goal does not
// always begin at the same place.
func (c *cell) way(r *mutate.RNG) way {
	if len(c.ways) == 0 {
		return way{start: c.input, base: c.base}
	}
	one, other := c.ways[r.Intn(len(c.ways))], c.ways[r.Intn(len(c.ways))]
	if len(other.start) < len(one.start) {
		return other
	}
	return one
}

// tune books a random run under its length. An aimed search finds too little of its own
// to choose lengths by, so that all that is new counts, as in a random search.
func (s *search) tune(c *candidate, cost float64, all finds) {
	if !c.Imported && s.arms.length >= 0 && s.lengths.charge(s.arms.length, cost, s.general.worth(all), all.any()) {
		s.general.forget()
	}
}
