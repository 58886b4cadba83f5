//go:build go1.27

package seeded

import (
	"fmt"
	"math/rand"
	"reflect"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// The tests of rewritten code are in testdata/script/deterministic_*.txtar.

var place = NewPlace(1, "place")

func inRun[T any](seed uint64, f func() T) T {
	draw.Begin(seed)
	defer draw.End()
	return f()
}

func mapOf(n int) map[int]int {
	m := map[int]int{}
	for i := range n {
		m[i] = i
	}
	return m
}

func TestEveryPermutationComes(t *testing.T) {
	counts := map[string]int{}
	for seed := range uint64(2400) {
		counts[inRun(seed, func() string { return fmt.Sprint(slices.Collect(Keys(place, mapOf(4)))) })]++
	}
	for order, n := range counts {
		if len(counts) != 24 || n < 60 || n > 140 {
			t.Errorf("%s, one of %d orders, came %d times in 2400", order, len(counts), n)
		}
	}
}

func TestKeysThatCannotBeOrderedAreReported(t *testing.T) {
	for pos, c := range map[string]struct {
		m        map[*int]bool
		reported bool
	}{
		"different content": {map[*int]bool{new(1): true, new(2): true}, false},
		"equal content":     {map[*int]bool{new(1): true, new(1): true}, true},
	} {
		inRun(1, func() []*int { return slices.Collect(Keys(NewPlace(1, pos), c.m)) })
		if got := slices.Contains(draw.Causes(), pos); got != c.reported {
			t.Errorf("%s is reported: %v", pos, got)
		}
	}
}

func sum(m map[int]int) (n int) {
	for l, k, v := Range(m).Start(place); l.Next(&k, &v); {
		n += v
	}
	return n
}

func TestRunDoesNotAllocate(t *testing.T) {
	m := mapOf(smallMap)
	event := func() int {
		return sum(m) + place.Rand1().Intn(10) + place.Rand2().IntN(10) + place.Now().Second() + Key(1)
	}
	if n := testing.AllocsPerRun(10, func() { inRun(1, event) }); n > 0 {
		t.Errorf("%v allocations", n)
	}
}

var sink int

func BenchmarkRange(b *testing.B) {
	for _, size := range []int{3, smallMap, 1000} {
		m := mapOf(size)
		b.Run(fmt.Sprint("go/", size), func(b *testing.B) {
			for b.Loop() {
				for _, v := range m {
					sink += v
				}
			}
		})
		b.Run(fmt.Sprint("seeded/", size), func(b *testing.B) {
			draw.Begin(1)
			defer draw.End()
			b.ReportAllocs()
			for b.Loop() {
				sink += sum(m)
			}
		})
	}
}

func TestKeysOfEmptyMapAreNotNil(t *testing.T) {
	empty := reflect.ValueOf(map[int]int{})
	if inRun(1, place.Reflected(empty).MapKeys) == nil {
		t.Error("the keys are nil, unlike those of package reflect")
	}
}

func TestFixedSeedBeginsAgainForEachRunAndNode(t *testing.T) {
	g := place.Generators(false).Fixed()
	r := g.New(g.NewSource(1))
	plain := rand.New(rand.NewSource(1))
	r.Int() // before the first run, as in an init function
	plain.Int()
	want := fmt.Sprint(plain.Perm(9))
	for seed := range uint64(2) {
		got := inRun(seed, func() [2]string {
			first := fmt.Sprint(r.Perm(9))
			draw.SetNode(1)
			return [2]string{first, fmt.Sprint(r.Perm(9))}
		})
		if got != [2]string{want, want} {
			t.Errorf("seed %d: two nodes got %q, want %s", seed, got, want)
		}
	}
	r.Seed(2) // which may come from the clock
	if inRun(1, r.Int) == inRun(2, r.Int) {
		t.Error("a generator that is seeded again does not draw from the input")
	}
}

func TestStoredFunctionCrossesOnlyInNodeWithoutDisk(t *testing.T) {
	c := &Crossing{Pos: "stored"}
	sprint := Before(c.Writes, fmt.Sprint)
	defer draw.SetInNode(false)
	for _, step := range []struct{ inNode, ownDisk, named bool }{{false, false, false}, {true, true, false}, {true, false, true}} {
		draw.SetInNode(step.inNode)
		draw.SetOwnDisk(step.ownDisk)
		if got := sprint(1, 2); got != "1 2" || slices.Contains(draw.Causes(), "stored") != step.named {
			t.Errorf("%+v: the result is %q, and the causes are %q", step, got, draw.Causes())
		}
	}
}
