package bytes

import (
	"bytes"
	"math/rand/v2"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A schedule is a byte input that consists of a header and events of one size. Removing its events gets stuck where
// they depend on each other. For example, "deliver the next message" needs every earlier delivery, although another
// argument would pick the message at once. So this file moves at random among failing schedules of the same length,
// until it finds a schedule from which an event can be removed.

const (
	patience   = 300 // varyEvents gives up after this many fruitless runs for each event, counting at most manyEvents
	manyEvents = 32  // a longer schedule mostly gets removals, which make its runs cheaper
)

// canVary reports whether the inputs are schedules that get shorter as they shrink. If there is an idle kind of event,
// shrinking replaces events by that kind instead.
func canVary(l probe.Layout) bool {
	return l.Record > 1 && !slices.ContainsFunc(l.Kinds, func(k probe.Kind) bool { return k.Idle })
}

// varyEvents changes a schedule at random, goes on from each variant that fails, and keeps each shorter variant.
// It gives up if a variant hangs or ends the process, because such runs are slow.
func (l shrinker) varyEvents() {
	random := rand.New(rand.NewPCG(0, 0)) // the same input shrinks to the same result
	layout := l.Declared()
	current := l.Best.Data
	fruitless := 0
	for range l.RoundRuns() {
		events := (len(current) - layout.Header) / layout.Record
		if l.Err != nil || events < 2 || fruitless >= patience*min(events, manyEvents) {
			return
		}
		fruitless++

		input := variant(random, current, layout)
		o, fails := l.Play(input)
		if repro.Fatal(o.Ending) {
			return
		}
		if !fails {
			continue
		}
		if len(input) < len(current) && l.tryBytes(input, l.FailsAgain) {
			fruitless = 0
		}
		current = input
	}
}

// variant returns a copy of a schedule with a few random changes, none of which makes it longer.
func variant(r *rand.Rand, input []byte, l probe.Layout) []byte {
	input = bytes.Clone(input)
	header := input[:l.Header]
	events := slices.Collect(slices.Chunk(input[l.Header:], l.Record))
	// After each change, another change follows with a chance of one in four.
	for more := true; more && len(events) > 0; more = r.IntN(4) == 0 {
		i := r.IntN(len(events))
		event := events[i]
		kind := event[0]
		choice := r.IntN(8)
		removesRange := choice == 0 || r.IntN(len(events)) >= manyEvents
		switch {
		case removesRange:
			longest := len(events) >> r.IntN(5) // from all events to 1/16 of them
			n := 1 + r.IntN(max(longest, 1))
			from := r.IntN(len(events) - n + 1)
			events = slices.Delete(events, from, from+n)
		case choice == 1:
			events = slices.Delete(events, i, i+1)
		case choice == 2: // move the event
			to := r.IntN(len(events))
			events = slices.Insert(slices.Delete(events, i, i+1), to, event)
		case choice == 3:
			copy(event, events[r.IntN(len(events))])
		case choice == 4:
			for j := range event {
				event[j] = byte(r.Uint32())
			}
		case choice == 5 && len(header) > 0:
			header[r.IntN(len(header))] = byte(r.Uint32())
		default:
			event[r.IntN(len(event))] = byte(r.Uint32())
		}
		isKindDisabled := len(l.Kinds) > 0 && l.Kinds[int(event[0])%len(l.Kinds)].Share() == 0
		if isKindDisabled {
			event[0] = kind
		}
	}
	return slices.Concat(header, slices.Concat(events...))
}
