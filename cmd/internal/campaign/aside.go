package campaign

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// asides are the failing runs that a search has set aside.
type asides struct {
	counts wire.Asides
	files  []string // of the examples, with the indexes of counts
}

// setAside counts failing runs, and keeps the first example of each class and key.
func (s *search) setAside(more wire.Aside) {
	a, added := s.aside.counts.Of(more.Class, more.Key)
	a.Runs += more.Runs
	if !added {
		return
	}
	a.Why = more.Why
	s.aside.files = append(s.aside.files, s.keep(more))
	if more.Class == wire.AfterOutage { // a search without a limit would never say so
		s.Logf("a run fails: %s, %s; the search goes on", quote.Line(more.Key), quote.Line(more.Why))
	}
}

// setAsideEnded is setAside for a run that a worker has reported as failing. It has told nothing else.
func (s *search) setAsideEnded(a wire.Aside) {
	s.tally.past.Count(verdict.Untold, true)
	s.setAside(a)
}

// show adds the counts to a report, class by class.
func (all *asides) show(p *progress.Progress) {
	for i, a := range all.counts {
		p.Aside = append(p.Aside, progress.Aside{Class: a.Class, Key: a.Key, Why: a.Why, Runs: a.Runs, File: all.files[i]})
		if a.Class == wire.Unexamined {
			p.Unexamined += a.Runs
		}
	}
	slices.SortStableFunc(p.Aside, ordered.By(func(a progress.Aside) int { return slices.Index(progress.AsideClasses, a.Class) }))
}

// keep writes the example of runs that are set aside to kept/, with the files of an unconfirmed failure. It returns
// the file to replay, or "" if there is no example.
func (s *search) keep(a wire.Aside) string {
	e := a.Example
	if e == nil {
		return ""
	}
	f := s.triage.NewFailure(e.Outcome, s.inputOf(&e.Outcome))
	isKnownByPattern := a.Class == wire.Known && a.Why == ""
	followsKnown := a.Class == wire.Unexamined && len(e.Before) > 0
	if isKnownByPattern || followsKnown {
		// With the campaign's -known, a replay would ignore this failure too. It must ignore only the earlier failures.
		s.ignoreInReplay(f, e.Before)
	}
	if a.Class == wire.Cut {
		f.CutCode = s.Code
	}
	s.fail(s.Folder.Keep(f, a.Class, a.Key, s.desc))
	return folder.Relative(s.Folder.Dir, cmp.Or(f.ScenarioPath(), f.InputPath()))
}

// ignoreInReplay sets the -known pattern for replays of f to the given keys, apart from any key that would match f.
func (s *search) ignoreInReplay(f *folder.Failure, keys []string) {
	f.Passes = patternWithout(f.Key, keys)
	if f.Steps {
		f.EditScenario(s.desc, func(c *scenario.Scenario) { c.Build.Known = f.Passes })
		f.Original = f.Input
	}
}

// patternWithout returns a pattern for those of some keys that do not match another one.
func patternWithout(other string, keys []string) string {
	var patterns []string
	for _, key := range keys {
		if !strings.Contains(other, key) {
			patterns = append(patterns, regexp.QuoteMeta(key))
		}
	}
	return strings.Join(patterns, "|")
}

// keepDearest writes the scenarios of the dearest runs, in place of those of an earlier search.
func (s *search) keepDearest() error {
	dir := s.Folder.OwnKeptDir("dearest")
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	return s.Target.Meter().SaveDearest(func(rank int, o *wire.Outcome) (string, error) {
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return "", err
		}
		file := filepath.Join(dir, strconv.Itoa(rank)+judge.ScenarioExt)
		return folder.Relative(s.Folder.Dir, file), wholefile.Write(file, s.triage.NewFailure(*o, engines.Parse([]byte(o.Played.Scenario), s.desc)).Input, 0o644)
	})
}

// notePatterns takes runs that a worker has set aside. It sends an example whenever a pattern first matches.
func (s *search) notePatterns(a wire.Aside) {
	if a.Class != wire.Known || a.Example == nil {
		return
	}
	if s.triage.Class(&a.Example.Outcome) != wire.Known {
		s.triage.Unmatched.Clear() // a cluster keeps only the beginning of the text, so any of them may have matched
	}
}
