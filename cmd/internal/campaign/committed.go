package campaign

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The committed scenarios are the regression tests in testdata. A search judges each scenario that its build can run
// and that is no known bug, as ijongo test does, and cannot pass while such a scenario fails. It judges them before its
// first run, because a search without a limit ends only by an interrupt.

// A failingScenario is a scenario in testdata, with a run in which it fails.
type failingScenario struct {
	*judge.Scenario
	run wire.Outcome
}

// readCommitted sets c.scenarios to the committed scenarios that the campaign's build can judge, apart from known
// bugs. It logs each scenario that it cannot read or judge.
func (c *Config) readCommitted(d *wire.Description) {
	if !engines.Of(d).HasScenarios() {
		return
	}
	all, unread := judge.Committed(c.Target.Dir, c.Target.Name)
	c.unread = unread
	dir := judge.Scenarios.Dir(c.Target.Dir, c.Target.Name)
	for _, err := range unread {
		c.Logf("cannot read a scenario: %s", quote.Line(strings.Replace(err.Error(), dir, quote.ShortPath(dir), 1)))
	}
	for _, f := range all {
		if c.Known.HasScenario(f.Scenario) {
			continue
		}
		switch {
		case !statesAll(f.Scenario, c.Folder.Info.Set):
			c.noteUnjudged(f, "-set asks for other settings")
		case !canJudge(f.Build, c.ownBuild()) || !c.Target.HasValues(f.Build.Env):
			c.noteUnjudged(f, "it needs other flags or variables")
		default:
			c.scenarios = append(c.scenarios, f)
		}
	}
}

// statesAll reports whether a scenario has a line for each of some settings, which have the form NAME=VALUE.
func statesAll(s *scenario.Scenario, settings []string) bool {
	return !slices.ContainsFunc(settings, func(setting string) bool {
		name, value, _ := strings.Cut(setting, "=")
		return !slices.ContainsFunc(s.Set, func(c scenario.Choice) bool { return c.Name == name && c.Value == value })
	})
}

func (c *Config) noteUnjudged(f *judge.Scenario, why string) {
	c.Logf("this search does not judge %s, because %s (ijongo test does)", quote.Line(quote.ShortPath(f.Path)), quote.Line(why))
}

// ownBuild returns the flags that the campaign writes into its scenarios.
func (c *Config) ownBuild() scenario.Build {
	var own scenario.Scenario
	c.Folder.Info.Stamp(&own, c.Target.Dir, wire.Outcome{})
	return own.Build
}

// canJudge reports whether a campaign with the flags own can judge a scenario with the flags stored. They have to
// agree. But if the scenario has neither -changed nor -aim, the campaign may add them, since they only choose states.
func canJudge(stored, own scenario.Build) bool {
	if stored.Changed == "" && len(stored.Aims) == 0 {
		own.Changed = ""
		own.Aims = nil
	}
	return sameBuild(stored, own)
}

// sameBuild reports whether the flags that are stored in a scenario equal the campaign's own flags. A scenario
// without -known or -tags inherits that flag from the campaign. [process.Target.HasValues] compares the variables.
func sameBuild(stored, own scenario.Build) bool {
	stored.Known = cmp.Or(stored.Known, own.Known)
	stored.Env, stored.Unset = own.Env, own.Unset
	stored.Tags = cmp.Or(stored.Tags, own.Tags)
	return bytes.Equal((&scenario.Scenario{Build: stored}).Format(), (&scenario.Scenario{Build: own}).Format())
}

// judgeCommitted judges the scenarios in testdata until one fails.
func (s *search) judgeCommitted(ctx context.Context) error {
	defer s.triage.Runner.Fresh()
	for _, f := range s.scenarios {
		err := s.judgeScenario(ctx, f)
		if ctx.Err() != nil {
			s.addStale(f, scenario.Pos{}, "the search was interrupted before it had judged the scenario (run ijongo test)")
			continue
		}
		if err != nil || s.failing != nil {
			return err
		}
	}
	return nil
}

// judgeScenario judges one scenario. A verdict takes many runs, so a first run shows whether they can be skipped.
func (s *search) judgeScenario(ctx context.Context, f *judge.Scenario) error {
	defer s.triage.Runner.Withhold(f.Build.Unset)()
	j := s.judge()
	first, err := j.Run(ctx, f.Format(), false)
	if err != nil {
		return err
	}
	pass := s.passFileOf(f, first)
	if pass.isCurrent() {
		return nil // an earlier search has judged it, and nothing has changed since
	}
	if s.trustsOneRun() && first.Ending == wire.OK {
		return nil
	}
	isWithinLimits := first.Played != nil && !first.Played.BeyondLimits
	if !isWithinLimits && s.trustsOneRun() {
		s.noteUnjudged(f, "it goes beyond the limits of the harness")
		return nil
	}
	v, err := j.Decide(ctx, f, f.Runs(engines.ReplayRule, s.desc))
	if err != nil {
		return err
	}
	return s.recordScenario(f, first, v, pass)
}

// trustsOneRun reports whether one passing run is enough for a scenario. That holds for the mutants of a cluster,
// whose searches set NoSeeds: runs are slow, and every mutant would repeat them.
func (s *search) trustsOneRun() bool {
	b := engines.Of(s.desc).Budget()
	return s.NoSeeds && !b.Affords(b.Similar)
}

// recordScenario records the verdict on a scenario, given its first run. It writes pass if the scenario has passed.
func (s *search) recordScenario(f *judge.Scenario, first wire.Outcome, v *rules.Verdict, pass passFile) error {
	mayApplyElsewhere := v.Result != rules.Fixed && v.LacksValue() == nil && !v.CheckIsGone // no build would restore a deleted check
	switch doubt := v.Inconclusive(); {
	case v.Failed():
		s.failing = &failingScenario{f, v.Outcome}
		s.Logf("the scenario %s fails, so this search cannot pass", quote.Line(judge.Scenarios.Name(f.Path)))
	case v.Result == rules.Known:
	case doubt == nil:
		return pass.write()
	case mayApplyElsewhere && s.needsOtherBuild(f, first):
		s.noteUnjudged(f, "its steps do not act in this build")
	case !s.trustsOneRun():
		s.addStale(f, doubt.Pos, doubt.Msg)
	case v.Doubt() != "":
		s.noteDoubt(filepath.Base(f.Path), v)
	}
	return nil
}

// needsOtherBuild reports whether ijongo test would make another build for the scenario, in which it may still apply.
func (s *search) needsOtherBuild(f *judge.Scenario, first wire.Outcome) bool {
	return lacksPlace(f, first) || !sameBuild(f.Build, s.ownBuild())
}

// lacksPlace reports whether a cluster has refused the scenario at a step that waits for a place in a function.
// The campaign's build may not have instrumented that function.
func lacksPlace(f *judge.Scenario, o wire.Outcome) bool {
	if o.Played == nil || o.Played.Refused == nil {
		return false
	}
	return slices.ContainsFunc(f.States(), func(s scenario.State) bool {
		return s.Kind == scenario.Func && s.Pos.Line == rules.PosOf(f.Scenario, o.Played.Refused).Line
	})
}

// addStale records why a scenario neither fails nor passes. The search then cannot pass.
func (s *search) addStale(f *judge.Scenario, at scenario.Pos, why string) {
	mistake := (&judge.Scenario{Path: quote.ShortPath(f.Path)}).Errorf(at, "%s", why)
	s.stale = append(s.stale, quote.Line(mistake.Error()))
}

// reportCommitted reports the scenario that fails, unless the search has found a failure itself. The report needs
// a few more runs, which are made even after an interrupt.
func (s *search) reportCommitted(ctx context.Context) error {
	if s.failing == nil || len(s.found) > 0 {
		return nil
	}
	defer s.triage.Runner.Fresh()
	defer s.triage.Runner.Withhold(s.failing.Build.Unset)()
	return s.reportScenario(context.WithoutCancel(ctx), judge.Scenarios.Name(s.failing.Path), s.failing.Path, s.failing.run)
}

// A passFile records that a scenario in testdata has passed, so that the next search need not judge it again.
// The zero passFile is never current, and writing it does nothing.
type passFile struct {
	path string
	sum  string // the content: a hash of everything that the verdict depends on
}

// passFileOf returns the passFile for a scenario, given its first run. It returns the zero value if that run has
// failed or does not identify its build.
func (s *search) passFileOf(f *judge.Scenario, first wire.Outcome) passFile {
	if first.Ending != wire.OK || first.Played == nil || first.Played.Build == "" {
		return passFile{}
	}
	inputs := fmt.Appendf(f.Format(), "%q %q %q %v", first.Played.Build, s.Code, folder.Version(), s.Timeout)
	return passFile{
		path: filepath.Join(s.Folder.Dir, "passed", judge.Scenarios.Name(f.Path)),
		sum:  fmt.Sprintf("%x\n", sha256.Sum256(inputs)),
	}
}

// isCurrent reports whether an earlier search has written the file with the same hash.
func (p passFile) isCurrent() bool {
	text, err := os.ReadFile(p.path) // after any error the scenario is judged again
	return err == nil && string(text) == p.sum
}

func (p passFile) write() error {
	if p == (passFile{}) {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(p.path), 0o755); err != nil {
		return err
	}
	return wholefile.Write(p.path, []byte(p.sum), 0o644)
}
