package progress

import (
	"fmt"
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// sweepLists are the automatic crosses whose bins are the cases of the sweep.
var sweepLists = []string{"changes", "places", "gaps", "timers"}

// IsSweepList reports whether the bins of an automatic cross are cases of the sweep.
func IsSweepList(c cover.Cross) bool { return slices.Contains(sweepLists, c.Name) }

// A Sweep says how far the search of a cluster is with the cases that it tries once each. A case is done when it has
// a hit. The counts include earlier campaigns in the directory, as far as their code is unchanged.
type Sweep struct {
	Lists []cover.CrossTotal

	// Rest is about how long the open cases will take, if no further ones turn up.
	Rest time.Duration `json:",omitempty"`
}

// closedOf returns how many cases will take no more time.
func closedOf(t cover.CrossTotal) int { return t.Hit + t.GivenUp }

// SweepOf returns the sweep of a campaign, given the totals of its crosses at its start and after some time. It
// returns nil if there is no case yet. The lists advance side by side, so the slowest decides. One that has not
// advanced counts as if it had done one case.
func SweepOf(before, now []cover.CrossTotal, elapsed time.Duration, shards int) *Sweep {
	s := new(Sweep)
	for _, name := range sweepLists {
		t := totalNamed(now, name)
		if t.Bins == 0 {
			continue
		}
		s.Lists = append(s.Lists, t)
		open := max(0, t.Bins/max(shards, 1)-closedOf(t)) // the other shards do the rest
		gained := closedOf(t) - closedOf(totalNamed(before, name))
		s.Rest = max(s.Rest, elapsed/time.Duration(max(gained, 1))*time.Duration(open))
	}
	if s.Lists == nil {
		return nil
	}
	return s
}

func totalNamed(all []cover.CrossTotal, name string) cover.CrossTotal {
	return ordered.Find(all, func(t cover.CrossTotal) bool { return t.Name == name })
}

// String returns how much is done and how long the rest will take, as in "12 % (about 40m left)".
func (s *Sweep) String() string {
	sum := cover.SumTotals(s.Lists)
	text := fmt.Sprint(100*sum.Hit/max(sum.Bins, 1), " %")
	switch {
	case s.Rest >= 2*time.Hour:
		return fmt.Sprintf("%s (about %.0fh left)", text, s.Rest.Hours())
	case s.Rest >= 2*time.Minute:
		return fmt.Sprintf("%s (about %.0fm left)", text, s.Rest.Minutes())
	case s.Rest > 0:
		return fmt.Sprintf("%s (about %.0fs left)", text, max(1, s.Rest.Seconds()))
	case sum.GivenUp > 0 && closedOf(sum) == sum.Bins:
		return text + " (gave up on the rest)"
	}
	return text
}
