package repro

import (
	"bytes"
	"context"
	"math/rand/v2"
	"slices"

	ijon "github.com/ijongo/ijongo/runtime"
)

// Removing events gets stuck where the events depend on each other. For example, "deliver the next message"
// needs every earlier delivery, although another argument would pick the message at once. Many schedules of
// the same length fail too, and some of them have an event to spare.

const (
	patience   = 300 // runs without a shorter schedule, for each of up to manyEvents events
	manyEvents = 32  // a longer schedule mostly loses ranges of events, which makes its runs cheaper
)

// canVary reports whether the inputs are schedules that get shorter as they shrink.
func canVary(l ijon.Layout) bool {
	return l.Record > 1 && !slices.ContainsFunc(l.Kinds, func(k ijon.Kind) bool { return k.Idle })
}

// vary changes a schedule at random, goes on from each variant that fails, and publishes each shorter variant.
// It gives up if a variant hangs or ends the process, because such runs are slow.
func (s *byteShrinker) vary(ctx context.Context, runs int) error {
	random := rand.New(rand.NewPCG(0, 0)) // the same input shrinks to the same result
	layout := s.Declared()
	current := s.best.Input
	fruitless := 0
	for range runs {
		events := (len(current) - layout.Header) / layout.Record
		if events < 2 || fruitless >= patience*min(events, manyEvents) {
			break
		}
		fruitless++
		input := variant(random, current, layout)
		o, err := s.Run(ctx, input, false)
		s.lab.Count()
		if err != nil || Fatal(o.Fault) {
			return err
		}
		if !s.lab.Same(o) {
			continue
		}
		if len(input) < len(current) {
			if err := s.failsAgain(ctx, input, 1); err != nil {
				return err
			}
			s.keep(input)
			fruitless = 0
		}
		current = input
	}
	return nil
}

// variant returns a copy of a schedule with a few random changes, none of which makes it longer.
func variant(r *rand.Rand, input []byte, l ijon.Layout) []byte {
	input = bytes.Clone(input)
	header := input[:l.Header]
	events := slices.Collect(slices.Chunk(input[l.Header:], l.Record))
	for more := true; more && len(events) > 0; more = r.IntN(4) == 0 {
		i := r.IntN(len(events))
		event := events[i]
		kind := event[0]
		switch choice := r.IntN(8); {
		case choice == 0 || r.IntN(len(events)) >= manyEvents:
			n := 1 + r.IntN(max(len(events)>>r.IntN(5), 1))
			from := r.IntN(len(events) - n + 1)
			events = slices.Delete(events, from, from+n)
		case choice == 1:
			events = slices.Delete(events, i, i+1)
		case choice == 2:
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
		if len(l.Kinds) > 0 && l.Kinds[int(event[0])%len(l.Kinds)].Share() == 0 { // the harness has turned it off
			event[0] = kind
		}
	}
	return slices.Concat(header, slices.Concat(events...))
}
