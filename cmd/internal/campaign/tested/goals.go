package tested

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Goal says how far the campaigns in a directory are with the bins of one goal.
type Goal struct {
	Name            string
	Covered, Wanted int
	Late            int           // bins that the latest campaign has added near its end
	Idle            time.Duration // their time since the last new bin
	Holes           []string      `json:",omitempty"` // a few of those that are next to most bins with hits
	Labels          []string      `json:",omitempty"` // the same holes for people; see [cover.Item.FullLabel]
}

// mostHoles bounds Goal.Holes.
const mostHoles = 8

// Goals returns the goals that the user has given to items of a profile. Suspicions are no part of them.
func Goals(p *cover.Profile, late map[*cover.Bin]bool) (goals []Goal) {
	items := map[string][]*cover.Item{}
	for _, i := range p.Items {
		if i.Goal != "" && !isAdded(i.Goal) && !i.IsSuspicion() {
			items[i.Goal] = append(items[i.Goal], i)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(items)) {
		score := cover.ScoreOf(items[name])
		g := Goal{Name: name, Covered: score.Covered, Wanted: score.Wanted, Idle: p.Time}
		g.Holes, g.Labels = nearestHoles(items[name])
		for _, i := range items[name] {
			g.addGains(i, p.Time, late)
		}
		if g.Wanted > 0 {
			goals = append(goals, g)
		}
	}
	return goals
}

func (g *Goal) addGains(i *cover.Item, total time.Duration, late map[*cover.Bin]bool) {
	for k, b := range i.Bins {
		if b.Kind != probe.Wanted || b.Hits == 0 {
			continue
		}
		g.Idle = min(g.Idle, max(0, total-b.When))
		if late[&i.Bins[k]] {
			g.Late++
		}
	}
}

// nearestHoles returns the holes that have most neighbors with hits. Two bins of a cross are neighbors if they differ
// in one point, and by one bin of that. Any other hole counts as if it had one such neighbor.
func nearestHoles(items []*cover.Item) (names, labels []string) {
	type hole struct {
		item      *cover.Item
		bin       *cover.Bin
		neighbors int
	}
	var holes []hole
	for _, i := range items {
		neighbors := hitNeighbors(i)
		for _, b := range i.Bins {
			if b.Kind == probe.Wanted && i.Hole(&b) {
				holes = append(holes, hole{i, &b, neighbors[fmt.Sprint(b.At)]})
			}
		}
	}
	slices.SortStableFunc(holes, func(a, b hole) int { return cmp.Compare(b.neighbors, a.neighbors) })
	for _, h := range ordered.Head(holes, mostHoles) {
		names = append(names, h.item.Title()+" = "+h.bin.Name)
		labels = append(labels, h.item.FullLabel(h.bin))
	}
	return names, labels
}

// hitNeighbors counts for the coordinates of each bin how many of its neighbors have hits.
func hitNeighbors(i *cover.Item) map[string]int {
	counts := map[string]int{fmt.Sprint([]int(nil)): 1}
	for _, b := range i.Bins {
		for axis := 0; axis < len(b.At) && b.Hits > 0; axis++ {
			for _, by := range []int{-1, 1} {
				at := slices.Clone(b.At)
				at[axis] += by
				counts[fmt.Sprint(at)]++
			}
		}
	}
	return counts
}
