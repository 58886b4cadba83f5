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

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/failure/judge"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A search gives the scenarios in testdata the verdicts that ijongo test gives them. It does so before its first run,
// because a search without a limit ends only by an interrupt.

// A failingScenario is a scenario in testdata, with a run in which it fails.
type failingScenario struct {
	path string
	run  wire.Outcome
}

// readCommitted reads the scenarios in testdata, and keeps those that can run in the campaign's build and are no
// known bugs. It names those that it cannot read or run.
func (c *Config) readCommitted(d *wire.Description) {
	if !repro.HasScenarios(d) {
		return
	}
	all, unread := judge.Committed(c.Target.Dir, c.Target.Name)
	c.unread = unread
	dir := ScenarioDir(c.Target.Dir, c.Target.Name)
	for _, err := range unread {
		c.Logf("cannot read a scenario: %s", quote.Line(strings.Replace(err.Error(), dir, quote.ShortPath(dir), 1)))
	}
	for _, f := range all {
		switch {
		case c.isKnownScenario(string(f.Format())):
		case len(c.Folder.info.Set) > 0:
			c.noteUnjudged(f, "-set would change its settings")
		case f.Test != "" && f.Test != c.Target.Name:
			c.noteUnjudged(f, "it is of "+f.Test)
		case !runsIn(f.Build, c.ownBuild(d)):
			c.noteUnjudged(f, "it needs other flags or variables")
		default:
			c.scenarios = append(c.scenarios, f)
		}
	}
}

func (c *Config) noteUnjudged(f *judge.Scenario, why string) {
	c.Logf("this search does not judge %s, because %s (ijongo test does)", quote.Line(quote.ShortPath(f.Path)), quote.Line(why))
}

// ownBuild returns the flags that the campaign writes into its scenarios.
func (c *Config) ownBuild(d *wire.Description) scenario.Build {
	own := scenario.Scenario{OfNodes: d.IsNodes()}
	c.Folder.info.Stamp(&own, c.Target.Dir, wire.Outcome{})
	return own.Build
}

// runsIn reports whether a scenario with some flags fails in a campaign with others only if its bug is there.
func runsIn(stored, own scenario.Build) bool {
	if stored.Changed == "" && len(stored.Aims) == 0 { // they only choose the states
		own.Changed = ""
		own.Aims = nil
	}
	return sameBuild(stored, own)
}

// sameBuild reports whether a replay with the campaign's -known and -tags would have the campaign's build.
func sameBuild(stored, own scenario.Build) bool {
	stored.Known = cmp.Or(stored.Known, own.Known)
	stored.Tags = cmp.Or(stored.Tags, own.Tags)
	return bytes.Equal((&scenario.Scenario{Build: stored}).Format(), (&scenario.Scenario{Build: own}).Format())
}

// judgeCommitted judges the scenarios in testdata until one fails.
func (s *search) judgeCommitted(ctx context.Context) error {
	defer s.triage.runner.Fresh()
	for _, f := range s.scenarios {
		switch err := s.judgeScenario(ctx, f); {
		case ctx.Err() != nil:
			s.addStale(f, scenario.Pos{}, "the search was interrupted before it had judged the scenario (run ijongo test)")
		case err != nil, s.failing != nil:
			return err
		}
	}
	return nil
}

func (s *search) judgeScenario(ctx context.Context, f *judge.Scenario) error {
	j := s.judge()
	own, err := j.Run(ctx, f.Format(), false)
	if err != nil {
		return err
	}
	pass := s.passOf(f, own)
	isBrief := s.NoSeeds && s.desc.IsCluster() // each mutant has a search of its own
	isStrict := s.desc.IsNodes() || s.desc.Has(judge.StrictScenarios) && !isBrief
	switch {
	case pass.isRemembered(), isBrief && own.Fault == wire.OK:
		return nil
	case !isStrict && (own.Played == nil || own.Played.BeyondLimits):
		s.noteUnjudged(f, "it goes beyond the limits of the harness")
		return nil
	}
	v, err := j.Decide(ctx, f, f.Runs(repro.ReplayRule, s.desc))
	switch {
	case err != nil:
		return err
	case v.Failed():
		s.failing = &failingScenario{f.Path, v.Outcome}
		s.Logf("the scenario %s fails, so this search cannot pass", quote.Line(judge.Scenarios.Name(f.Path)))
	case v.Result == judge.Known:
	case v.Doubt() != "" && !v.CheckIsGone && (lacksPlace(f, own) || !sameBuild(f.Build, s.ownBuild(s.desc))):
		s.noteUnjudged(f, "its steps do not act in this build")
	case v.Doubt() != "" && isStrict:
		s.addStale(f, v.Pos, v.Doubt())
	case v.Doubt() != "":
		s.noteDoubt(filepath.Base(f.Path), v)
	case isStrict && v.Workloads != nil && v.Workloads.Undecided >= uint64(v.Tried):
		s.addStale(f, scenario.Pos{}, "no run of the scenario was decided: "+v.Workloads.Why)
	default:
		return pass.remember()
	}
	return nil
}

// lacksPlace reports whether a run was refused because of a place in a function. A replay would build with it.
func lacksPlace(f *judge.Scenario, o wire.Outcome) bool {
	return !f.OfNodes && o.Played != nil && o.Played.Refused != nil && slices.ContainsFunc(f.States(), func(s scenario.State) bool {
		return s.Kind == scenario.Func && s.Pos.Line == repro.PosOf(f.Scenario, o.Played.Refused).Line
	})
}

// addStale records, for the verdict of the search, why a scenario neither fails nor passes.
func (s *search) addStale(f *judge.Scenario, at scenario.Pos, why string) {
	mistake := (&judge.Scenario{Path: quote.ShortPath(f.Path)}).Errorf(at, "%s", why)
	s.stale = append(s.stale, quote.Line(mistake.Error()))
}

// A pass is the file in which a campaign remembers that a scenario has passed.
type pass struct {
	path string
	sum  string // of all that the verdict depends on; "" if that is not known
}

// passOf returns the pass of a scenario whose own seed has made a run.
func (s *search) passOf(f *judge.Scenario, own wire.Outcome) pass {
	if own.Fault != wire.OK || own.Played == nil || own.Played.Build == "" {
		return pass{}
	}
	sum := sha256.Sum256(fmt.Appendf(f.Format(), "%q %q %q %v", own.Played.Build, s.Code, Version(), s.Timeout))
	return pass{filepath.Join(s.Folder.Dir, "passed", judge.Scenarios.Name(f.Path)), fmt.Sprintf("%x\n", sum)}
}

func (p pass) isRemembered() bool {
	text, err := os.ReadFile(p.path) // after any error the scenario is judged again
	return err == nil && string(text) == p.sum
}

func (p pass) remember() error {
	if p.sum == "" {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(p.path), 0o755); err != nil {
		return err
	}
	return wholefile.Write(p.path, []byte(p.sum), 0o644)
}

// reportCommitted reports the scenario that fails, unless the search has a failure of its own. It takes a few runs,
// also after an interrupt.
func (s *search) reportCommitted(ctx context.Context) error {
	if s.failing == nil || len(s.found) > 0 {
		return nil
	}
	defer s.triage.runner.Fresh()
	return s.reportScenario(context.WithoutCancel(ctx), judge.Scenarios.Name(s.failing.path), s.failing.path, s.failing.run)
}
