package report

import (
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/seeds"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/base/plural"
)

// Totals are what a search has done, as the last line of -json.
type Totals struct {
	Tests, Runs, Flakes    int
	Simulated              time.Duration
	CPU                    time.Duration
	Elapsed                time.Duration
	Notes                  int `json:",omitempty"` // the notes among Flakes
	Undecided              int `json:",omitempty"` // those of Flakes that are neither a failure nor a note
	Together               int `json:",omitempty"` // runs of several tests in one process, besides Runs
	Replays, ReplaysFailed int `json:",omitempty"` // stored failures, and those of them that do not pass
}

// TotalsOf sums the runs of a search with seeds. It leaves the elapsed time and the replays to the caller.
func TotalsOf(r *seeds.Result) Totals {
	t := Totals{Tests: len(r.Trials), Undecided: len(r.Undecided())}
	for _, trial := range r.Trials {
		t.Runs += trial.Runs
		t.Flakes += len(trial.Flakes)
		t.Simulated += trial.Simulated
		t.CPU += trial.CPU
	}
	for _, g := range r.Groups {
		t.Together += g.Runs
		t.Simulated += g.Simulated
		t.CPU += g.CPU
	}
	for _, f := range r.Flakes() {
		if f.Note != "" {
			t.Notes++
		}
	}
	return t
}

// Effort says what was run.
func (t Totals) Effort(d *doc.Document) {
	d.Line("%s, %s: %.0f s simulated in %.1f s, %.1f s of CPU time%s", plural.Of(t.Tests, "test"), plural.Of(t.Runs, "run"),
		t.Simulated.Seconds(), t.Elapsed.Seconds(), t.CPU.Seconds(), doc.If(t.Together > 0, ", with %s of tests together", plural.Of(t.Together, "run")))
}

// Tally counts the findings, which package cmd/internal/flake/format prints.
func (t Totals) Tally(d *doc.Document) {
	d.Line("%s, %s%s", plural.Of(t.Flakes-t.Notes-t.Undecided, "failure"), plural.Of(t.Notes, "note"), doc.If(t.Undecided > 0, ", %d without a verdict", t.Undecided))
}
