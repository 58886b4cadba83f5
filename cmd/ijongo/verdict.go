package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/verdict"
	"github.com/ijongo/ijongo/internal/command/stored"
	"github.com/ijongo/ijongo/internal/failure/judge"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/failure/symptom"
	"github.com/ijongo/ijongo/internal/report"
	"github.com/ijongo/ijongo/internal/report/doc"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// printFound prints the report of a failure, and returns errFound.
func printFound(w io.Writer, format string, args ...any) error {
	_, err := fmt.Fprintf(w, format, args...)
	return cmp.Or(err, error(errFound))
}

// A verdictRecord is what -json says of an input that has been run.
type verdictRecord struct {
	Test    string
	Verdict verdict.Verdict
	Runs    uint64
	Seed    *uint64 `json:",omitempty"` // of the scenario's run that has failed
	Hash    string  `json:",omitempty"` // of a cluster's run, as in the line "run" of a scenario

	Key, Headline, Text string   `json:",omitempty"`
	Notes               []string `json:",omitempty"` // the sentences that follow the verdict in the text
	Timeline            []string `json:",omitempty"`
	Again               string   `json:",omitempty"` // the file of a similar input that still fails
}

// recordOf returns the record of a run, and of the runs like it. More has further lines.
func recordOf(in *stored.Input, o wire.Outcome, account verdict.Account, more string) verdictRecord {
	r := verdictRecord{Test: in.Target.Name, Verdict: account.Verdict(), Runs: account.Runs, Timeline: o.Timeline}
	if o.Played != nil && o.Played.Hash != 0 {
		r.Hash = fmt.Sprintf("%016x", o.Played.Hash)
	}
	if r.Verdict == verdict.Failed {
		r.Key, r.Headline, r.Text = o.Key, o.Key, o.Text
		if in.IsCluster() {
			r.Headline = symptom.Headline(o.Key, o.Oracle, o.Text)
		}
		if s := repro.ScenarioOf(o.Input, in.Description); s != nil {
			r.Seed = &s.Seed
		}
	}
	for line := range strings.Lines(more) {
		r.Notes = append(r.Notes, strings.TrimSpace(line))
	}
	return r
}

// printOutcome prints the timeline of a run, how it and the runs like it have ended, and what else there is to say.
func printOutcome(ctx context.Context, w printer, in *stored.Input, o wire.Outcome, account verdict.Account, more string) error {
	r, result := recordOf(in, o, account, more), fmt.Sprintf("ok: %s does not fail", in.Target.Name)
	switch v := r.Verdict; {
	case v == verdict.Failed && in.IsCluster():
		result = fmt.Sprintf("--- FAIL: %s: %s\n%s", in.Target.Name, quote.Line(r.Headline), doc.Indent(symptom.Text(symptom.Message(o.Text, symptom.AllCalls))))
	case v == verdict.Failed:
		result = fmt.Sprintf("--- FAIL: %s: %s\n%s", in.Target.Name, quote.Line(o.Key), doc.Indent(o.Text))
	case v == verdict.Inconclusive && o.Skipped:
		result = fmt.Sprintf("inconclusive: %s skips this input, so it tests nothing", in.Target.Name)
	case v == verdict.Inconclusive:
		result = fmt.Sprintf("inconclusive: %s does not fail, but no run was decided", in.Target.Name)
	case in.InFailure:
		result += " any more"
	}
	if r.Verdict == verdict.Passed && in.Unchecked && in.Kind != stored.NoFaults {
		in.Target.Logf("%s", report.Unchecked)
	}
	text := asLines(o.Timeline) + result + "\n" + more
	if in.IsCluster() {
		text = in.Target.Sources(ctx).Localize(text)
	}
	return cmp.Or(w.print("verdict", r, text), exitBy(r.Verdict))
}

func asLines(lines []string) string { return strings.Join(append(lines, ""), "\n") }

// printVerdict prints the verdict on a scenario, after the timeline of the run that it is about,
// and then what else there is to say.
func printVerdict(ctx context.Context, w printer, in *stored.Input, v *judge.Verdict, timeline []string, more string) error {
	s, o, account := in.Scenario.Scenario, v.Outcome, in.Account(v)
	o.Timeline = timeline
	for _, change := range changes(s, v) {
		in.Target.Logf("%s", change)
	}
	if err := in.Inconclusive(v); err != nil { // the timeline shows why, such as a server that has exited
		unwritten := w.print("verdict", recordOf(in, o, account, more+shortPaths(err.Error())), asLines(timeline)+more)
		return cmp.Or(unwritten, withCode(account.Verdict().ExitCode(), err))
	}
	if !repro.Drawn(s) { // of which the timeline says it
		for _, idle := range in.IdleSteps(v) {
			in.Target.Logf("%s", shortPaths(idle.Error()))
		}
	}
	if known := in.Target.Info.Passes; known != "" && v.Result == judge.Fixed {
		in.Target.Logf("failures that match %q are known, and do not count", known)
	}
	return printOutcome(ctx, w, in, o, account, describeVerdict(s, v)+more)
}

// caveatOf is the caveat of one run.
func caveatOf(o wire.Outcome) string {
	if o.Played == nil {
		return ""
	}
	return report.Caveat(o.Played.Workloads, 1)
}

// changes says why the run is not the one that was recorded.
func changes(s *scenario.Scenario, v *judge.Verdict) (lines []string) {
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

// describeVerdict says what the runs have shown.
func describeVerdict(s *scenario.Scenario, v *judge.Verdict) string {
	switch {
	case v.Result == judge.Fixed:
		return fmt.Sprintf("passes with %s, of which %d took all steps; %s\n", plural.Of(v.Tried, "seed"), v.Effective, failedBefore(s)) + report.Caveat(v.Workloads, v.Tried)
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
