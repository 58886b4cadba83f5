package cover

import (
	"cmp"
	"container/heap"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Pick is one set of a ranking.
type Pick struct {
	Set     int // index of the set
	New     int // elements that the picks before it lack
	Covered int // elements of this pick and those before it
}

// Rank picks a few sets that together have all elements of all sets. Elements are
// numbers from 0. It takes the set with the most new elements again and again, and
// then drops the sets that later ones made redundant. No set of the result can be
// left out. The smallest result would take forever to find; this one has at most
// 1 + ln(largest set) times as many sets (Chvatal 1979). Of equally good sets it
// takes the first.
func Rank(sets [][]int) []Pick {
	size := 0
	for _, s := range sets {
		for _, e := range s {
			size = max(size, e+1)
		}
	}
	kept := thin(sets, greedy(sets, size), size)
	return greedy(kept, size) // again, for their order and what is new in each
}

// greedy picks by the number of new elements. That number only gets smaller while
// sets are picked, so it counts again only for the set that seems best
// (Minoux 1978).
func greedy(sets [][]int, size int) (picks []Pick) {
	have, covered := make([]bool, size), 0
	var q queue
	for k, s := range sets {
		q = append(q, candidate{k, fresh(s, have)})
	}
	heap.Init(&q)
	for len(q) > 0 && q[0].gain > 0 {
		best := &q[0]
		if gain := fresh(sets[best.set], have); gain < best.gain {
			best.gain = gain
			heap.Fix(&q, 0)
			continue
		}
		for _, e := range sets[best.set] {
			have[e] = true
		}
		covered += best.gain
		picks = append(picks, Pick{best.set, best.gain, covered})
		heap.Pop(&q)
	}
	return picks
}

// fresh returns how many elements of set are not in have.
func fresh(set []int, have []bool) int {
	return ordered.Count(set, func(e int) bool { return !have[e] })
}

// thin drops the picks that others make redundant, beginning with the smallest. It returns the
// sets of the rest at their indexes, and nil at all others.
func thin(sets [][]int, picks []Pick, size int) [][]int {
	times := make([]int, size)
	for _, p := range picks {
		for _, e := range sets[p.Set] {
			times[e]++
		}
	}
	slices.SortStableFunc(picks, ordered.By(func(a Pick) int { return len(sets[a.Set]) }))
	kept := make([][]int, len(sets))
	for _, p := range picks {
		if slices.ContainsFunc(sets[p.Set], func(e int) bool { return times[e] == 1 }) {
			kept[p.Set] = sets[p.Set]
			continue
		}
		for _, e := range sets[p.Set] {
			times[e]--
		}
	}
	return kept
}

// A candidate is a set with its number of new elements when that was last counted.
type candidate struct{ set, gain int }

type queue []candidate

func (q queue) Len() int      { return len(q) }
func (q queue) Swap(i, j int) { q[i], q[j] = q[j], q[i] }
func (q *queue) Push(x any)   { *q = append(*q, x.(candidate)) }

func (q queue) Less(i, j int) bool {
	return cmp.Or(q[j].gain-q[i].gain, q[i].set-q[j].set) < 0
}

func (q *queue) Pop() any {
	last := len(*q) - 1
	x := (*q)[last]
	*q = (*q)[:last]
	return x
}

// Sets numbers the bins that the sides cover together, and with edges also the
// edges that they take. It returns for each side the numbers of those that it hit.
// One hit is enough, even if only all sides together have as many as AtLeast.
func Sets(edges bool, sides ...Side) (sets [][]int, all *Profile) {
	all, _ = Merge(sides...)
	f := newFinder(all)
	number := make([]int, len(all.Items)) // of the first bin of each item
	n := 0
	for k, i := range all.Items {
		number[k] = n
		n += len(i.Bins)
	}
	sets = make([][]int, len(sides))
	for side, s := range sides {
		for at, i := range s.Items {
			k, _ := f.item(at, i)
			for j := range i.Bins {
				to := f.bin(k, j, i.Bins[j].Name)
				if i.Bins[j].Hits > 0 && all.Items[k].Covered(&all.Items[k].Bins[to]) {
					sets[side] = append(sets[side], number[k]+to)
				}
			}
		}
		if edges {
			sets[side] = append(sets[side], takenEdges(s, all, n)...)
		}
	}
	return sets, all
}

// takenEdges returns the numbers of the edges that s took: n for the first edge of
// all, and so on.
func takenEdges(s Side, all *Profile, n int) (taken []int) {
	number := make(map[*Edge]int, len(all.Edges))
	for k, e := range all.Edges {
		number[e] = n + k
	}
	known, own := byFunction(all.Edges), byFunction(s.Edges)
	for name, edges := range own {
		for k, e := range edges {
			if e.Hits > 0 && k < len(known[name]) {
				taken = append(taken, number[known[name][k]])
			}
		}
	}
	return taken
}
