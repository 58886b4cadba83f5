package report

import (
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

const noDrawnRun = "the search has tried nothing new, because it repeats the saved runs first (give it more -execs or -time)"

// DescribeGuesses names the states that ijongo has guessed for a harness of nodes, and says how to keep them.
func DescribeGuesses(t *target.Target, guesses *manifest.Guesses) {
	if len(guesses.Suggested) > 0 {
		t.Logf("no annotation names a state, so these are guessed: %s", strings.Join(guesses.Suggested, ", "))
		t.Logf("your first annotation replaces the guesses; to keep and edit them: %s",
			inDir(t.Package.Dir, Command(append([]string{"suggest", "-o", "suggested.ijon"}, guesses.Packages...)...)))
	}
}

// steeringNotes says what has kept the search of a cluster or of nodes from working as it should. Suggest is the
// command that proposes annotations for the package.
func steeringNotes(s *wire.Steering, suggest string) (lines []string) {
	if s == nil {
		return nil
	}
	switch {
	case s.Runs == 0:
		lines = []string{noDrawnRun}
	case s.Near != nil && s.Near.Kinds != nil: // a search of -near has no states and no snapshots
		return nil
	default:
		if note := engines.OfSearch(s).SteeringNote(s, suggest); note != "" {
			lines = []string{note}
		}
	}
	switch {
	case s.Note != "" && s.Branches > 0:
		lines = append(lines, "a snapshot was refused or lost, so the steps that led to it are replayed: "+s.Note)
	case s.Note != "":
		lines = append(lines, "no snapshots, so each run is replayed from its start: "+s.Note)
	}
	if s.Differed > 0 {
		lines = append(lines, fmt.Sprintf("nondeterministic: %d of %s that were replayed differed, so a failure may not replay (-json has the scenario of the first as Differs)",
			s.Differed, plural.Of(s.Compared, "run")))
	}
	return lines
}
