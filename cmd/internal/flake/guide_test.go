package flake

import (
	"reflect"
	"testing"
)

// follow makes 400 runs as a guide says, so many at a time. Spots says where each one comes.
func follow(atOnce int, spots func(World) []Spot) (worlds []World) {
	var g guide
	for len(worlds) < 400 {
		first := len(worlds)
		for n := first; n < min(first+atOnce, 400) && g.ready(n); n++ {
			seed, recipe := g.next(n, uint64(n))
			worlds = append(worlds, World{Seed: seed, Recipe: recipe})
		}
		for n := len(worlds) - 1; n >= first; n-- {
			g.add(n, &Run{World: worlds[n], Outcome: Pass, Spots: spots(worlds[n])})
		}
	}
	return worlds
}

// chain is a test that comes to spot 2 only if it is delayed at 1, and to 3 if it is delayed at 2 as well.
func chain(w World) []Spot {
	spots := []Spot{{Name: 1, Visits: 1}}
	for _, h := range w.Recipe {
		if last := spots[len(spots)-1].Name; h.Spot == last && last < 3 {
			spots = append(spots, Spot{Name: last + 1, Visits: 1})
		}
	}
	return spots
}

// holds counts how often each spot has the newest hold of a recipe.
func holds(worlds []World) map[uint32]int {
	n := map[uint32]int{}
	for _, w := range worlds {
		if len(w.Recipe) > 0 {
			n[w.Recipe[len(w.Recipe)-1].Spot]++
		}
	}
	return n
}

func TestARecipeGoesOnFromTheOneThatCameToItsSpot(t *testing.T) {
	worlds := follow(1, chain)
	if holds(worlds)[3] == 0 {
		t.Fatal("nobody is held at the end of the chain")
	}
	for _, w := range worlds {
		if n := len(w.Recipe); n > 0 && int(w.Recipe[n-1].Spot) != n {
			t.Fatalf("recipe %v is not the shortest way to its last hold", w.Recipe)
		}
	}
}

func TestDelaysGoToEachSpotAndMostlyToChangedOnes(t *testing.T) {
	n := holds(follow(1, func(World) []Spot {
		return []Spot{{Name: 1, Visits: 1e6}, {Name: 2, Visits: 1}, {Name: 3, Visits: 1, Changed: true}}
	}))
	if n[2] < n[1]-2 || n[1] == 0 || n[3] < 2*(n[1]+n[2]) {
		t.Errorf("holds: %d in a loop, %d outside of it, %d in a change", n[1], n[2], n[3])
	}
}

func TestRecipesAreTheSameWithMoreProcesses(t *testing.T) {
	if !reflect.DeepEqual(follow(1, chain), follow(16, chain)) {
		t.Error("they depend on which run ends first")
	}
}
