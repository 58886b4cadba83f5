package life

import (
	"cmp"
	"slices"

	"github.com/ijongo/ijongo/internal/base/plural"
)

// A life keeps its first events, the last decisive ones, and then the latest up to a total.
const firstEvents, decisiveEvents, mostEvents = 10, 8, 32

// fold sorts events, and leaves what matters of them.
func fold(events []event) []Event {
	slices.SortStableFunc(events, func(a, b event) int { return cmp.Compare(a.At, b.At) })
	return shorten(withoutRepetitions(events))
}

// withoutRepetitions keeps the first and the last of the events that a process repeats.
func withoutRepetitions(events []event) (kept []Event) {
	type key struct {
		machine, like, caller string
		crashes               int
	}
	keys, total, crashes := make([]key, len(events)), map[key]int{}, map[string]int{}
	for i, e := range events {
		keys[i] = key{e.Machine, cmp.Or(e.like, e.Text), where(e.Callers), crashes[e.Machine]}
		total[keys[i]]++
		if e.Kind == Crashed {
			crashes[e.Machine]++
		}
	}
	count := map[key]int{}
	for i, e := range events {
		count[keys[i]]++
		n := count[keys[i]]
		if n > 2 {
			e.Times = n
		}
		if n == 1 || n == total[keys[i]] {
			kept = append(kept, e.Event)
		}
	}
	return kept
}

func shorten(events []Event) (kept []Event) {
	keep, room := make([]bool, len(events)), mostEvents-firstEvents
	for i, e := range slices.Backward(events) {
		keep[i] = i < firstEvents
		if !keep[i] && (e.Decisive || e.Kind == Completed) && room > mostEvents-firstEvents-decisiveEvents {
			keep[i] = true
			room--
		}
	}
	for i := len(events) - 1; i >= 0 && room > 0; i-- {
		if !keep[i] {
			keep[i] = true
			room--
		}
	}
	for i := 0; i < len(events); {
		gap := slices.Index(keep[i:], true) // the last one is kept
		if gap < 2 {
			kept, i = append(kept, events[i]), i+1
			continue
		}
		kept, i = append(kept, Event{At: events[i].At, Kind: Omitted, Text: "(" + plural.Of(gap, "more event") + ")"}), i+gap
	}
	return kept
}
