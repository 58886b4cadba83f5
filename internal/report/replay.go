package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/verdict"
	"github.com/ijongo/ijongo/internal/command/stored"
	"github.com/ijongo/ijongo/internal/failure/judge"
	"github.com/ijongo/ijongo/internal/failure/symptom"
	"github.com/ijongo/ijongo/internal/report/doc"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// Outcome says how a run of a stored input, and the runs like it, have ended.
func Outcome(in *stored.Input, o wire.Outcome, v verdict.Verdict) string {
	name, title, message := in.Target.Name, o.Key, o.Text
	if in.IsCluster() {
		title, message = symptom.Headline(o.Key, o.Oracle, o.Text), symptom.Brief(o.Text, symptom.AllCalls)
	}
	return doc.Text(func(d *doc.Document) {
		switch {
		case v == verdict.Failed:
			d.Line("--- FAIL: %s: %s", name, title)
			d.Quote(message)
		case v != verdict.Inconclusive:
			d.Line("ok: %s does not fail%s", name, doc.If(in.InFailure, " any more"))
		case o.Skipped:
			d.Line("inconclusive: %s skips this input, so it tests nothing", name)
		default:
			d.Line("inconclusive: %s does not fail, but no run was decided", name)
		}
	})
}

// Changes says why the run is not the one that was recorded.
func Changes(s *scenario.Scenario, v *judge.Verdict) (lines []string) {
	played := v.Outcome.Played
	if played == nil || played.Refused != nil {
		return nil
	}
	if len(s.Machines) > 0 && !slices.Equal(s.Machines, played.Machines) {
		lines = append(lines, fmt.Sprintf("the scenario was made for the machines %s, and the harness has %s", strings.Join(s.Machines, " "), strings.Join(played.Machines, " ")))
	}
	if s.Run == 0 || v.Exact && v.Departure == "" || v.Result == judge.Unrepeated { // whose error says why
		return lines
	}
	if v.Departure != "" {
		return append(lines, v.Departure)
	}
	what := "the code or the harness has changed"
	if s.Go != "" && s.Go != played.Go {
		what = fmt.Sprintf("Go has changed from %s to %s", s.Go, played.Go)
	} else if s.Tool != "" && s.Tool != campaign.Version() {
		what = fmt.Sprintf("the code, the harness or ijongo (then %s, now %s) has changed", s.Tool, campaign.Version())
	}
	return append(lines, fmt.Sprintf("%s, so the recorded run cannot be repeated exactly (that is normal after a fix)", what))
}

// Verdict says what the runs have shown.
func Verdict(s *scenario.Scenario, v *judge.Verdict) string {
	switch {
	case v.Result == judge.Fixed:
		return fmt.Sprintf("passes with %s, of which %d took all steps; %s\n", plural.Of(v.Tried, "seed"), v.Effective, failedBefore(s)) + Caveat(v.Workloads, v.Tried)
	case v.Result == judge.FailsOtherwise:
		return fmt.Sprintf("fails with seed %d, but not with %q: none of %s did\n", v.Seed, s.Expect, plural.Of(v.Tried, "seed"))
	case v.Tried > 1:
		return fmt.Sprintf("fails with seed %d, after %d that did not\n", v.Seed, v.Tried-1)
	case v.Exact:
		return "fails in the very run that was recorded\n"
	}
	return fmt.Sprintf("fails with seed %d\n", v.Seed)
}

// failedBefore says what a pass is worth.
func failedBefore(s *scenario.Scenario) string {
	switch {
	case s.Seeds == 0:
		return "how often it failed before is not recorded"
	case s.Fails == 0:
		return fmt.Sprintf("before, it failed only with its own seed and with none of %d others, so this proves little (search again: ijongo fuzz)", s.Seeds)
	}
	return fmt.Sprintf("before, it failed with %d of %d", s.Fails, s.Seeds)
}
