package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/command/stored"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/report"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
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
		r.Key, r.Headline, r.Text = o.Key, in.Engine.Headline(o), o.Text
		if s := engines.Parse(o.Input, in.Description).Scenario; s != nil {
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
	r := recordOf(in, o, account, more)
	if err := in.LacksValue(); err != nil && r.Verdict == verdict.Inconclusive {
		return cmp.Or(w.print("verdict", recordOf(in, o, account, shortPaths(err.Error())), ""), withCode(r.Verdict.ExitCode(), err))
	}
	if r.Verdict == verdict.Passed && in.Unchecked && in.Kind != stored.NoFaults {
		in.Target.Logf("%s", report.Unchecked)
	}
	if !in.Engine.HasScenarios() {
		o.Timeline = report.NameEvents(o.Timeline)
	}
	text := asLines(o.Timeline) + report.Outcome(in, o, r.Verdict) + more
	if in.Engine.HasScenarios() {
		text = in.Target.Sources(ctx).Localize(text)
	}
	return cmp.Or(w.print("verdict", r, text), exitBy(r.Verdict))
}

func asLines(lines []string) string { return strings.Join(append(lines, ""), "\n") }

// printVerdict prints the verdict on a scenario, after the timeline of the run that it is about,
// and then what else there is to say.
func printVerdict(ctx context.Context, w printer, in *stored.Input, v *rules.Verdict, timeline []string, more string) error {
	s, o, account := in.Scenario.Scenario, v.Outcome, in.Account(v)
	o.Timeline = timeline
	for _, change := range report.Changes(s, v) {
		in.Target.Logf("%s", change)
	}
	if err := in.Inconclusive(v); err != nil { // the timeline shows why, such as a server that has exited
		unwritten := w.print("verdict", recordOf(in, o, account, more+shortPaths(err.Error())), asLines(timeline)+more)
		return cmp.Or(unwritten, withCode(account.Verdict().ExitCode(), err))
	}
	if !rules.Drawn(s) { // of which the timeline says it
		for _, idle := range in.IdleSteps(v) {
			in.Target.Logf("%s", shortPaths(idle.Error()))
		}
	}
	switch known := in.Target.Info.Passes; {
	case in.KnownFails && v.Result == rules.FailsOtherwise:
		in.Target.Logf("%s", report.KnownCounts(known))
	case !in.KnownFails && known != "" && v.Result == rules.Fixed:
		in.Target.Logf("failures that match %q are known, and do not count", known)
	}
	return printOutcome(ctx, w, in, o, account, report.Verdict(s, v)+more)
}

// caveatOf is the caveat of one run.
func caveatOf(o wire.Outcome) string { return report.Caveat(o.Workloads(), 1) }
