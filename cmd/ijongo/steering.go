package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// shownTopics is how many names a line of the report on states has. -json has all.
const shownTopics = 12

// steeringLines says which states a search has struck, which it has not, and how deep each max got.
func steeringLines(s *wire.Steering) (lines []string) {
	if s == nil {
		return nil
	}
	if s.Strikes == 0 {
		return []string{"no state was struck yet (the first 20 runs are random)"}
	}
	topics := slices.Clone(s.Topics)
	slices.SortStableFunc(topics, func(a, b wire.Topic) int { return cmp.Compare(b.Strikes, a.Strikes) })
	var struck, unstruck, unseen, records []string
	for _, t := range topics {
		name := quote.Line(t.Name)
		switch {
		case t.Strikes > 0 && t.States > 1:
			struck = append(struck, fmt.Sprintf("%s %d (%d of %d values)", name, t.Strikes, t.Struck, t.States))
		case t.Strikes > 0:
			struck = append(struck, fmt.Sprintf("%s %d", name, t.Strikes))
		case strings.HasPrefix(t.Name, "syscall "): // nobody has asked for it
		case t.States > 0:
			unstruck = append(unstruck, name)
		default:
			unseen = append(unseen, name)
		}
		if t.Best != "" {
			records = append(records, fmt.Sprintf("%s %s after %s", name, quote.Line(t.Best), plural.Of(t.Steps, "step")))
		}
	}
	for _, l := range []struct {
		lead  string
		names []string
	}{
		{fmt.Sprintf("%s at %d of %s", plural.Of(s.Strikes, "strike"), s.Struck, plural.Of(s.States, "state")), struck},
		{"visited, not yet struck", unstruck},
		{"not visited in a steered run", unseen},
		{"records", records},
	} {
		if more := len(l.names) - shownTopics; more > 0 {
			l.names = append(l.names[:shownTopics], fmt.Sprintf("and %d more", more))
		}
		if len(l.names) > 0 {
			lines = append(lines, l.lead+": "+strings.Join(l.names, ", "))
		}
	}
	if s.Note != "" {
		lines = append(lines, "no snapshots, so each way to a state is replayed: "+s.Note)
	}
	return lines
}
