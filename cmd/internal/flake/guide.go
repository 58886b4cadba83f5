package flake

import (
	"math"
	"math/rand/v2"
	"slices"
	"time"
)

// A guide chooses the recipes of a test. A seed disturbs where the test spends its time, and
// hardly ever the statement that runs once. So every second run also holds a goroutine at
// a spot where few were delayed yet. If few runs come to that spot, it takes the seed and the
// recipe of one that did:
//
//	seed 3                  a reads the flag, and closes
//	seed 3, a is delayed       b comes to the line that handles "still open"
//	seed 3, both are delayed   both close
type guide struct {
	spots   []known
	index   map[uint32]int32 // by name
	changed []int32
	learned int            // runs, from the first one on
	ended   map[int]*input // the others that are over, by number
}

// An input is the seed and the recipe with which a run came to its spots.
type input struct {
	seed   uint64
	recipe Recipe
	spots  []Spot // until they are learned
}

// known is what the guide knows of a spot.
type known struct {
	name, visits uint32 // visits are those with input
	runs, holds  uint32
	input        *input // the latest one of those with the fewest holds
}

const (
	newSpots  = 256 // that a run may add, unless they have changed: a suite may have millions
	rivals    = 8   // spots that compete for a hold
	mostAhead = 256 // runs of a test that may be under way

	shortestDelay = 16 * time.Microsecond
	delayOctaves  = 15 // up to 262 ms, as the delays of a seed
)

// lessons is how many runs the guide learns from before run n. It is not all that are over, so
// that a search is the same with any number of processes.
func lessons(n int) int { return max((n+1)/2, n-mostAhead) }

// ready reports whether the runs are over that run n depends on.
func (g *guide) ready(n int) bool {
	for k := g.learned; k < lessons(n); k++ {
		if g.ended[k] == nil {
			return false
		}
	}
	return true
}

// add notes that run n is over. One that has failed leads nowhere new.
func (g *guide) add(n int, r *Run) {
	if g.ended == nil {
		g.ended, g.index = map[int]*input{}, map[uint32]int32{}
	}
	g.ended[n] = &input{seed: r.World.Seed, recipe: r.World.Recipe}
	if !r.Failed() {
		g.ended[n].spots = r.Spots
	}
}

// next returns the seed and the recipe of run n, which has to be ready. Fresh is its own seed.
func (g *guide) next(n int, fresh uint64) (uint64, Recipe) {
	r := rand.New(rand.NewPCG(fresh, 1))
	for ; g.learned < lessons(n); g.learned++ {
		g.learn(r, g.ended[g.learned])
		delete(g.ended, g.learned)
	}
	if n%2 == 0 || len(g.spots) == 0 {
		return fresh, nil
	}
	s := g.pick(r)
	s.holds++
	hold := Hold{Spot: s.name, Visit: 1 + r.Uint32N(s.visits), For: shortestDelay << r.IntN(delayOctaves)}
	if 2*int(s.runs) > g.learned {
		return fresh, Recipe{hold}
	}
	return s.input.seed, append(slices.Clip(s.input.recipe), hold)
}

// learn takes up the spots of a run, unless its recipe has no room for another hold.
func (g *guide) learn(r *rand.Rand, w *input) {
	spots, room := w.spots, newSpots
	if w.spots = nil; len(w.recipe) == maxDelays {
		return
	}
	r.Shuffle(len(spots), func(i, j int) { spots[i], spots[j] = spots[j], spots[i] })
	for _, s := range spots {
		i, ok := g.index[s.Name]
		if !ok {
			if room--; room < 0 && !s.Changed {
				continue
			}
			i = g.admit(s)
		}
		k := &g.spots[i]
		if k.runs++; k.input == nil || len(w.recipe) <= len(k.input.recipe) {
			k.input, k.visits = w, max(s.Visits, 1)
		}
	}
}

func (g *guide) admit(s Spot) int32 {
	i := int32(len(g.spots))
	g.spots, g.index[s.Name] = append(g.spots, known{name: s.Name}), i
	if s.Changed {
		g.changed = append(g.changed, i)
	}
	return i
}

// pick returns the first in rank of a few spots. Three times of four they are changed ones, if there are any.
func (g *guide) pick(r *rand.Rand) (best *known) {
	aimed := len(g.changed) > 0 && r.IntN(4) > 0
	for range rivals {
		s := &g.spots[r.IntN(len(g.spots))]
		if aimed {
			s = &g.spots[g.changed[r.IntN(len(g.changed))]]
		}
		if best == nil || s.rank() < best.rank() {
			best = s
		}
	}
	return best
}

// rank is less for a spot with fewer holds, and for one to which fewer runs have come.
func (s *known) rank() float64 { return float64(1+s.holds) * math.Sqrt(float64(s.runs)) }
