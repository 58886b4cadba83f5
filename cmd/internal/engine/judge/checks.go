package judge

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"regexp"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/rewrite/manifest"
	neighbor "github.com/ijongo/ijongo/runtime/tool/neighbor/nodes"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/spell"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Code is what only the build of a harness knows of its checks.
type Code struct {
	// Checks has a regular expression for each name of a check that the harness states only during a run.
	Checks []string

	manifest.Outline

	// HasMessage reports whether the message of a failure can contain a phrase. It is nil if that is not known.
	HasMessage func(ctx context.Context, phrase string) (bool, error)
}

// requireCheck makes the pass of a scenario inapplicable if nothing could have reported its recorded failure.
func (j Judge) requireCheck(ctx context.Context, s *scenario.Scenario, v *rules.Verdict) error {
	if !j.needsCheck(s) {
		return nil
	}
	checks := slices.Concat(v.Outcome.Played.Checks, annotatedChecks(j.Items))
	if found, err := j.hasCheck(ctx, s, checks); found || err != nil {
		return err
	}
	name := cmp.Or(s.Check, s.Expect)
	v.Result = rules.Inapplicable
	v.CheckIsGone = true
	v.Pos = cmp.Or(s.PosOf("check", name), s.PosOf("expect", name))
	if j.lacksAllChecks(s) {
		v.Why = fmt.Sprintf("the harness has no clients and no checks, so nothing could report %q (attach its workload again, or delete the scenario)", name)
	} else {
		v.Why = fmt.Sprintf(`the harness has no check %q (%srestore the check, write its present name in the line "check", or delete the scenario)`, name, spell.Hint(name, checks))
	}
	return nil
}

// needsCheck reports whether a scenario passes only while the harness has the check that it expects to fail.
func (j Judge) needsCheck(s *scenario.Scenario) bool {
	if j.Code == nil || !rules.NeedsCheck(s) {
		return false
	}
	return s.Check != "" || engines.OfScenario(s).RunsInWorker() || expectNeedsCheck(s)
}

func (j Judge) lacksAllChecks(s *scenario.Scenario) bool {
	return j.Unchecked && s.Run != 0
}

// checkRuns is about how many runs makesCheck takes.
const checkRuns = 100

// hasCheck reports whether a harness that declares some checks can still fail as a scenario expects.
func (j Judge) hasCheck(ctx context.Context, s *scenario.Scenario, declared []string) (bool, error) {
	switch {
	case slices.ContainsFunc(declared, s.Expects), impliesCheck(s, declared):
		return true, nil
	case j.lacksAllChecks(s):
		return false, nil
	}
	switch found, err := j.Code.states(s); {
	case found || err != nil:
		return found, err
	case engines.OfScenario(s).Budget().Affords(checkRuns):
		return j.makesCheck(ctx, s)
	case s.Check == "":
		return j.hasMessage(ctx, s)
	}
	return false, nil
}

// annotatedChecks returns the names under which the annotations can be violated.
func annotatedChecks(items []probe.Item) (names []string) {
	for _, item := range items {
		for _, bin := range item.Bins {
			switch {
			case bin.Kind != probe.Never:
			case item.IsSuspicion():
				names = append(names, "never "+item.Name)
			case slices.Contains([]string{"point", "cross", "trans", "seq"}, item.Kind):
				names = append(names, "never "+item.Title()+": "+bin.Name)
			default:
				names = append(names, item.Kind+" "+item.Name)
			}
		}
	}
	return names
}

// states reports whether the check of a scenario is one of c.Checks.
func (c *Code) states(s *scenario.Scenario) (bool, error) {
	for _, pattern := range c.Checks {
		name, err := regexp.Compile("(?s)^" + pattern)
		if err != nil {
			return false, fmt.Errorf("the checks of the build: %w", err)
		}
		if match := name.FindString(cmp.Or(s.Check, s.Expect)); match != "" && s.Names(match) {
			return true, nil
		}
	}
	return false, nil
}

// makesCheck reports whether some random run of nodes makes the check of a scenario.
func (j Judge) makesCheck(ctx context.Context, s *scenario.Scenario) (bool, error) {
	header, err := j.HeaderOf(ctx, s)
	if err != nil {
		return false, err
	}
	play := func(inputs iter.Seq[[]byte]) iter.Seq2[wire.Outcome, error] {
		return j.Ask(ctx, func(yield func(wire.Request) bool) {
			inputs(func(input []byte) bool { return yield(wire.Request{Input: input, Census: true}) })
		})
	}
	return neighbor.MakesCheck(play, s, j.Declared(), header)
}
