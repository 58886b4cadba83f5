//go:build go1.26

package seeded

import (
	"fmt"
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
