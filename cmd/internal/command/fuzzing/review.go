package fuzzing

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/cmd/internal/campaign/coverage"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/command/origin"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/gobuild/source"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

// A Review is the answer for a change. Its files have their paths in the repository.
type Review struct {
	Base        string // as the user has named it
	Verdict     verdict.Verdict
	Failures    []*Failure      // the new ones first
	Blocks      []answer.Answer // of all functions together, in the order of the source
	Unjudged    []Unjudged      // the rest of the change
	Doubts      []string        // why it cannot pass, apart from the blocks
	NoTime      []string        // what the deadline or an interrupt has cut short
	Functions   []*Tally
	Campaigns   []*Campaign            `json:"-"` // the latest of each function that has had a turn
	Differences []coverage.Differences `json:"-"` // for each of the Campaigns, of all turns of its function
	Limit       time.Duration
	Elapsed     time.Duration
	Interrupted bool
}

// A Failure is one of a search of a change.
type Failure struct {
	*folder.Failure `json:"-"`
	Campaign        *Campaign `json:"-"`

	Target, File string // the fuzz function, and the scenario or input
	Title        string `json:"Key"`
	Origin       origin.Origin
}

// Unjudged are changed files that need no run.
type Unjudged struct {
	Kind  change.Kind
	Files []string
}

// failure returns the entry of a failure that a subject has had before, or nil.
func (g *gate) failure(s *subject, f *folder.Failure) *Failure {
	return ordered.Find(g.Failures, func(seen *Failure) bool {
		isSame := seen.Name == f.Name || f.ScenarioFile != "" && seen.ScenarioFile == f.ScenarioFile
		return isSame && seen.Campaign.Target.Dir == s.campaign.Target.Dir
	})
}

// addBlocks adds the answers of a subject's latest turn. A failure that the base has too breaks no block.
func (g *gate) addBlocks(ctx context.Context, s *subject) {
	sources := s.campaign.Target.Sources(context.WithoutCancel(ctx))
	for _, a := range answer.Blocks(s.last.Answers) {
		a.Broken = false
		for i, f := range a.Failures {
			a.Broken = a.Broken || f.Reached && g.failure(s, s.last.Found[i]).Origin.Answer != origin.Old
		}
		b, path := *a.Block, sources.Path(a.Block.File)
		g.hasRow[path] = true
		b.File, b.Why = cmp.Or(source.InRepository(path), source.Public(b.File)), source.Public(sources.ForRepository(b.Why))
		a.Name = fmt.Sprintf("%s:%d %s", b.File, b.Line, b.Place) // the same in harnesses of other modules
		a.Block, a.Failures, a.Answer = &b, nil, a.Goal.Answer()
		s.blocks, s.reaches = append(s.blocks, a.Name), s.reaches || a.Reached > 0
		if i := slices.IndexFunc(g.Blocks, func(other answer.Answer) bool { return other.Name == a.Name }); i >= 0 {
			g.Blocks[i] = g.Blocks[i].Plus(a)
		} else {
			g.Blocks = append(g.Blocks, a)
		}
	}
}

// conclude completes the review after the last turn.
func (g *gate) conclude() {
	g.Blocks = answer.Blocks(g.Blocks)
	urgency := []origin.Answer{origin.New, origin.Unknown, origin.Old}
	slices.SortStableFunc(g.Failures, ordered.By(func(f *Failure) int { return slices.Index(urgency, f.Origin.Answer) }))
	lacked := func(format string, applies func(*Failure) bool) {
		if n := ordered.Count(g.Failures, applies); n > 0 {
			g.NoTime = append(g.NoTime, fmt.Sprintf(format, plural.Of(n, "failure")))
		}
	}
	lacked("confirming %s", func(f *Failure) bool { return f.Unconfirmed })
	lacked("shrinking %s to the end", func(f *Failure) bool { return f.Unfinished && (g.Limit > 0 || g.Interrupted) })
	lacked("trying %s on the base", func(f *Failure) bool { return f.Origin.NoTime })
	isComplete := true // every function that links the change has been built
	for _, s := range g.subjects {
		if s.campaign != nil {
			g.Campaigns, g.Differences = append(g.Campaigns, s.campaign), append(g.Differences, s.last.Differences)
		}
		isComplete = isComplete && (s.last != nil || s.Skipped != "")
		g.settle(s)
	}
	if g.several {
		if !slices.ContainsFunc(g.subjects, func(s *subject) bool { return s.Skipped != "" }) { // or that may reach the check
			doubtUnevaluated(g.Functions)
		}
		doubtOpenGoals(g.Functions)
	}
	account := verdict.Account{Failures: len(g.Failures), Goals: answer.Goals(g.Blocks)}
	for _, t := range g.Functions {
		account.Runs += t.Runs
		for _, doubt := range t.Doubts {
			if g.several {
				doubt = t.Target + ": " + doubt
			}
			g.Doubts = append(g.Doubts, doubt)
		}
	}
	account.Untested = len(g.Doubts)
	g.Verdict = account.Verdict()
	g.findUnjudged(isComplete)
}

// settle sets the doubts and the verdict of a function. Its last turn decides, which has taken up what the others had
// left open. A function that does not reach the change only must not hide a failure.
func (g *gate) settle(s *subject) {
	s.Doubts = nil
	switch {
	case s.Error != "":
		first, _, _ := strings.Cut(s.Error, "\n")
		s.Doubts = []string{first}
	case s.Skipped != "" && (s.last == nil || s.last.Unaccounted == 0):
	case s.Runs == 0 && !s.Failed():
		g.NoTime = append(g.NoTime, "building and searching "+s.Target)
		s.Doubts = []string{"the search has made no run (give it more -time, which includes the build)"}
	default:
		ofBlocks := answer.Doubt(answer.Blocks(s.last.Answers))
		s.Doubts = ordered.Filter(s.last.Doubts, func(doubt string) bool { return doubt != ofBlocks })
	}
	s.Verdict = verdict.Account{Runs: 1, Failures: len(s.Failures), Untested: len(s.Doubts)}.Verdict()
}

// findUnjudged lists the changed files without a row. Unless all builds were made, one that a build reads may lack its row
// for that reason.
func (g *gate) findUnjudged(isComplete bool) {
	files := map[change.Kind][]string{}
	for set := range g.changes {
		for _, name := range set.Names() {
			isRead := slices.ContainsFunc(g.subjects, func(s *subject) bool { return s.files[name] })
			if !g.hasRow[name] && (isComplete || !isRead) {
				kind := set.Describe(name, isRead)
				files[kind] = append(files[kind], cmp.Or(source.InRepository(name), set.Base.Changed[name], source.Public(name)))
			}
		}
	}
	for _, kind := range slices.Sorted(maps.Keys(files)) {
		g.Unjudged = append(g.Unjudged, Unjudged{kind, ordered.Distinct(files[kind])})
	}
}
