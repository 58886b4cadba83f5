package seeds

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/cmd/internal/flake/baseline"
	"github.com/ijongo/ijongo/internal/base/quote"
)

// A Gate decides which findings fail a build, and which are only notes.
type Gate struct {
	MaxDelay time.Duration       // a failure that needs more is a stall, and not a race
	Bounded  bool                // stalls and failures on a later date are notes
	File     string              // the file of the baseline
	Known    baseline.File       // the findings that the baseline lists
	Lines    map[string][]string // the source that Known quotes, on a machine without it
}

// Entry returns what identifies a finding, whatever its seed.
func (g *Gate) Entry(f *flake.Flake) baseline.Entry { return baseline.Of(f, g.MaxDelay) }

// note says why a finding does not fail the build, or nothing if it does.
func (g *Gate) note(f *flake.Flake) string {
	switch {
	case g.Known.HasAt(g.Entry(f), f.Failure, g.Lines):
		return "known, listed in " + quote.ShortPath(g.File)
	case needs(f, "timer") && !f.World.Leaks:
		return "the test itself passes (-leaks makes this a failure)"
	case !g.Bounded, f.Inconclusive(): // a test without a verdict has not passed
		return ""
	case f.Late() > g.MaxDelay && !f.Spins:
		return fmt.Sprintf("needs a stall of more than %v", g.MaxDelay.Round(time.Microsecond))
	case needs(f, "date"):
		return "fails on a later date"
	}
	return ""
}

func needs(f *flake.Flake, condition string) bool {
	return slices.ContainsFunc(f.Conditions, func(c flake.Condition) bool { return c.Name == condition })
}

// Accept adds the findings that would fail the build to the baseline, which makes them notes.
// It returns how many entries are new.
func (g *Gate) Accept(list []*flake.Flake) (added int, err error) {
	for _, f := range list {
		if f.Note == "" && g.Known.Add(g.Entry(f)) {
			added++
		}
	}
	if err := g.Known.Write(g.File); err != nil {
		return 0, err
	}
	for _, f := range list {
		f.Note = cmp.Or(f.Note, g.note(f))
	}
	return added, nil
}
