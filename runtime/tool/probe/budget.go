//go:build go1.27

package probe

import "slices"

// A guessed group is one that ijongo has inserted in a program without annotations. Nobody has chosen its place, which
// may be in a hot loop, so a listener can limit its visits with [Listener.Period].

// samplesPerPeriod is how often in a period the listener hears that a guessed group repeats a value, and how
// often that it changes to the value.
const samplesPerPeriod = 32

// budgets are those of the injected groups. They are outside the heap, so that they move no object.
var budgets [8]budget

// A budget counts the samples of a group that were heard in a period.
type budget struct {
	period           int
	latest           uint64    // the key of the latest sample
	repeats, changes [64]uint8 // by key
}

// withinBudget counts a sample, and reports whether the listener is to hear of it.
func (g *Group) withinBudget(key uint64, period *int) bool {
	if period == nil || !injected.Guessed || *period == 0 {
		return true
	}
	i := slices.Index(program.injected, g)
	return i < 0 || i >= len(budgets) || budgets[i].spend(key, *period)
}

// spend needs no lock, because a simulator runs one goroutine at a time.
//
//go:norace
func (b *budget) spend(key uint64, period int) bool {
	if b.period != period {
		*b = budget{period: period, latest: b.latest}
	}
	counts := &b.repeats
	if key != b.latest {
		counts, b.latest = &b.changes, key
	}
	spent := &counts[key%uint64(len(counts))]
	if *spent == samplesPerPeriod {
		return false
	}
	*spent++
	return true
}
