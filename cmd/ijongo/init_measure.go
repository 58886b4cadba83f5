package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/scaffold"
	"github.com/ijongo/ijongo/cmd/internal/command/stored"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A meter makes the runs in which ijongo init measures a harness.
type meter struct {
	timeout time.Duration
	stdout  printer
	stderr  io.Writer

	evidence scaffold.Evidence // of the run without faults
	weeded   bool              // runs have decided which suggestions stay
}

var errUnformed = errors.New("ijongo init: nothing was measured, because the cluster does not seem to have formed")

const unformedAdvice = `If one machine has to bootstrap and the others to join it, give them their own arguments: in the harness,
or in a new one with ijongo init -args a:-bootstrap -args 'b,c:-join a:7000'. If they join through an API,
call it in c.Setup. If only clients make them work, add a workload. If they do not replicate, use one machine.
`

// report shows how the cluster in dir starts, measures its times, and writes them into the
// harness. Fresh is its module if that is new.
func (m *meter) report(ctx context.Context, dir, function string, fresh *scaffold.Module) error {
	in, err := stored.Open(ctx, stored.Package(dir, function), stored.Options{Command: "init", Source: ownSource(m.stderr), Whole: true, Timeout: m.timeout})
	if err != nil {
		return err
	}
	defer in.Close()
	if err := in.Engine.Refuse(engine.MeasureTimes, pathArg(dir)); err != nil {
		return fmt.Errorf("ijongo init: -measure: %w", err)
	}
	calm, err := in.Run(ctx, []byte(scaffold.Calm), true)
	if err != nil {
		return err
	}
	if calm.Ending != wire.OK {
		calm.Timeline = excerpt(calm.Records(), 1<<62)
		return printOutcome(ctx, m.stdout, in, calm, in.AccountOf(calm), adviceOn(calm))
	}
	run := func(input []byte) (wire.Outcome, error) { return in.Run(ctx, input, true) }
	var times scaffold.Times
	if times.Startup, err = scaffold.MeasureStartup(run, calm); err != nil {
		return err
	}
	shown := fmt.Sprintf("the lines above show the cluster starting without faults (for a whole run: %s)\n", selfCommand("replay", pathArg(dir)))
	shown += caveatOf(calm)
	if m.evidence = scaffold.Examine(calm.Played); m.evidence.Unformed != "" {
		shown += "\nNothing is measured, because the cluster does not seem to have formed: " + m.evidence.Unformed + ".\n" + unformedAdvice
	} else if len(m.evidence.Alone) > 0 {
		shown += m.evidence.Silence() + " (unless that is by design, pass the peers' names, or use one machine)\n"
	}
	calm.Timeline = excerpt(calm.Records(), times.Startup)
	if err := printOutcome(ctx, m.stdout, in, calm, in.AccountOf(calm), shown); err != nil {
		return err
	}
	if m.evidence.Unformed != "" {
		return errUnformed
	}
	return m.measure(ctx, in, calm.Played.Machines, times, fresh)
}

// measure runs a cluster that has started with faults, and writes what it has learned.
func (m *meter) measure(ctx context.Context, in *stored.Input, machines []string, times scaffold.Times, fresh *scaffold.Module) error {
	run := func(input []byte) (wire.Outcome, error) { return in.Run(ctx, input, true) }
	var schedules [][]byte
	if fresh == nil { // a new harness has no checks yet
		schedules = scaffold.Schedules(in.Layout)
	}
	var unwritten error
	random, err := times.Measure(run, machines, schedules, func(t scaffold.Trial) { unwritten = cmp.Or(unwritten, m.print(ctx, in, t)) })
	if err = cmp.Or(err, unwritten); err != nil {
		return err
	}
	text := ""
	if len(random) > 0 {
		text = fmt.Sprintf("after %d of %d random scenarios %s\n", len(random), len(schedules), m.passes(slices.Max(random)))
	}
	if !m.evidence.Served && !m.evidence.Answered {
		text += "no client has used the cluster, so these runs do not show that it works or recovers\n"
		if times.Recovery < 2*time.Second { // nor has a check waited for it: every run takes one second
			times.Recovery = 0
		}
	}
	if fresh != nil {
		if err := dropCandidates(ctx, fresh, in, times); err != nil {
			return err
		}
		m.weeded = true
		times.Recovery = 0 // the workload is yet to be written or completed
	}
	return m.write(in, times, text, fresh == nil)
}

// passes describes a run that has passed some time after its faults. Only a workload shows a recovery.
func (m *meter) passes(after time.Duration) string {
	if after = after.Round(time.Millisecond); m.evidence.Served {
		return fmt.Sprint("the cluster recovers within ", after)
	}
	return fmt.Sprintf("nothing fails, and the run ends %v later", after)
}

// write sets the times in the harness, and prints them after some text, also if that fails.
func (m *meter) write(in *stored.Input, times scaffold.Times, text string, listChanges bool) error {
	changes, err := times.Write(in.Target.Function)
	written := err == nil && !slices.ContainsFunc(changes, func(c scaffold.Change) bool { return !c.Written })
	record := timesRecord{times, times.Statements(), written, changes}
	what := "measured"
	if written {
		what = "written to the harness"
	}
	text += fmt.Sprintf("\nTimes %s:\n\n%s\n", what, doc.Indent(strings.Join(record.Statements, "\n")))
	if len(changes) > 0 && (listChanges || !written) {
		text += "\n"
		for _, c := range changes {
			text += fmt.Sprintf("%s:%d: %s\n", near(c.File), c.Line, c.Text)
		}
	}
	return errors.Join(m.stdout.print("times", record, text), err)
}

// A timesRecord is what -json says of the measured times.
type timesRecord struct {
	scaffold.Times
	Statements []string
	Written    bool
	Changes    []scaffold.Change
}

// A trialRecord is what -json says of a trial.
type trialRecord struct {
	Action, Key, Text, File string        `json:",omitempty"`
	Recovery                time.Duration `json:",omitempty"`
}

// print reports a trial. It saves a random schedule, which has failed, in the campaign directory.
func (m *meter) print(ctx context.Context, in *stored.Input, t scaffold.Trial) error {
	record := trialRecord{Action: t.Action, Key: t.Key, Text: t.Text}
	text := fmt.Sprintf("after %q the run fails: either that is a bug, or the cluster needs a longer c.Recovery\n%s\n", t.Action, doc.Indent(firstLine(t.Outcome)))
	switch {
	case t.Action == "":
		text = fmt.Sprintf("after random faults a run fails: either that is a bug, or the cluster needs a longer c.Recovery\n%s\n", doc.Indent(firstLine(t.Outcome)))
		file := filepath.Join(in.Target.Dir, fmt.Sprint("measured-", t.Number, judge.ScenarioExt))
		if err := saveScenario(ctx, in, t.Input, file); err != nil {
			in.Target.Logf("the run is not saved: %v", err)
		} else {
			record.File, text = file, text+doc.Indent(selfCommand("replay", pathArg(file)))+"\n"
		}
	case t.Ending == wire.OK:
		record.Recovery = scaffold.Recovery(t.Records())
		text = fmt.Sprintf("after %q %s\n", t.Action, m.passes(record.Recovery))
	}
	return m.stdout.print("trial", record, text)
}

// saveScenario writes the scenario that makes the same run as input.
func saveScenario(ctx context.Context, in *stored.Input, input []byte, file string) error {
	converted, _, err := in.Convert(ctx, input)
	if err != nil {
		return err
	}
	return wholefile.Write(file, converted.Format(), 0o644)
}

// firstLine says in one line how a run failed.
func firstLine(o wire.Outcome) string {
	line, _, _ := strings.Cut(o.Text, "\n")
	return quote.Line(line)
}

// excerpt returns what machines printed and went through until some time, or the ends of that.
func excerpt(records []wire.Record, until time.Duration) (lines []string) {
	const end = 15
	for _, r := range records {
		if r.At <= until && r.Kind != wire.Packet && r.Kind != wire.Annotation && r.Kind != wire.End {
			lines = append(lines, r.String())
		}
	}
	if n := len(lines) - 2*end; n > 1 {
		return slices.Replace(lines, end, end+n, "("+plural.Of(n, "more line")+")")
	}
	return lines
}

// adviceOn says what to do about a failure without faults.
func adviceOn(calm wire.Outcome) string {
	text := "this run had no faults, so check the server's arguments and the harness first (nothing was measured)\n"
	if s := symptom.Of(calm); s.Exited && !s.Ready {
		text += fmt.Sprintf("if %s exits by design while a peer is not up, add c.MayExitAtStart() after c.Ready in the harness\n", s.Machine)
	}
	return text
}
