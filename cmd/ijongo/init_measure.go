package main

import (
	"context"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/internal/repro/stored"
	"github.com/ijongo/ijongo/internal/scaffold"
	"github.com/ijongo/ijongo/internal/wholefile"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A meter makes the runs in which ijongo init measures a harness.
type meter struct {
	timeout        time.Duration
	stdout, stderr io.Writer
}

// report shows how the cluster in dir starts, and prints its times. It writes them into a
// module that is new.
func (m *meter) report(ctx context.Context, dir, run string, fresh *scaffold.Module) error {
	source, err := ownSource(m.stderr)
	if err != nil {
		return err
	}
	in, err := stored.Open(ctx, stored.Package(dir, run), stored.Options{Command: "init", Source: source, Whole: true, Timeout: m.timeout})
	if err != nil {
		return err
	}
	defer in.Close()
	calm, err := in.Run(ctx, []byte(scaffold.Calm), true)
	if err != nil {
		return err
	}
	if calm.Fault != wire.OK {
		calm.Timeline = excerpt(calm.Records(), 1<<62)
		return printOutcome(m.stdout, in, calm, "that was a run without faults\n")
	}
	times := scaffold.Times{Startup: scaffold.Startup(calm.Records())}
	shown := fmt.Sprintf("that was its start without faults; %s shows a whole run\n", selfCommand("replay", pathArg(dir)))
	if len(calm.Played.Machines) > 1 && !scaffold.Connected(calm.Records()) {
		shown += "the machines never talked to each other (give them their peers' names, or keep one if they do not replicate)\n"
	}
	calm.Timeline = excerpt(calm.Records(), times.Startup)
	if err := printOutcome(m.stdout, in, calm, shown); err != nil {
		return err
	}
	if times.Recovery, err = m.recovery(ctx, in, times, calm.Played.Machines); err != nil {
		return err
	}
	if fresh == nil { // a new harness has no checks yet
		took, err := m.random(ctx, in)
		if err != nil {
			return err
		}
		times.Recovery = max(times.Recovery, took)
	}
	what := "to copy into the harness"
	if fresh != nil {
		if done, err := fresh.SetTimes(times); err != nil {
			return err
		} else if done {
			what = "written to the harness"
		}
	}
	_, err = fmt.Fprintf(m.stdout, "\nTimes %s:\n\n%s\n", what, indent(strings.Join(times.Statements(), "\n")))
	return err
}

// recovery returns the longest recovery from a few faults. One that fails is a first find, or
// needs more time than the harness allows.
func (m *meter) recovery(ctx context.Context, in *stored.Input, t scaffold.Times, machines []string) (longest time.Duration, err error) {
	for _, fault := range scaffold.Faults(machines) {
		o, err := in.Run(ctx, []byte(t.Scenario(fault)), true)
		switch {
		case err != nil:
			return 0, err
		case o.Played != nil && o.Played.Refused != nil:
			return 0, fmt.Errorf("%s: %s", fault, o.Played.Refused.Text)
		case o.Fault != wire.OK:
			fmt.Fprintf(m.stdout, "after %q the run fails: a bug, or c.Recovery is too short\n%s\n", fault, indent(headline(o)))
			continue
		}
		took := scaffold.Recovery(o.Records())
		fmt.Fprintf(m.stdout, "after %q all checks hold within %v\n", fault, took.Round(time.Millisecond))
		longest = max(longest, took)
	}
	return longest, nil
}

// random returns the longest recovery from some random schedules. Those that fail are saved in
// the campaign directory, one for each kind of failure.
func (m *meter) random(ctx context.Context, in *stored.Input) (longest time.Duration, err error) {
	schedules, passed, seen := scaffold.Schedules(in.Layout), 0, map[string]bool{}
	for i, input := range schedules {
		switch o, err := in.Run(ctx, input, true); {
		case err != nil:
			return 0, err
		case o.Fault == wire.OK:
			passed++
			longest = max(longest, scaffold.Recovery(o.Records()))
		case !seen[o.Key]:
			seen[o.Key] = true
			fmt.Fprintf(m.stdout, "after random faults a run fails: a bug, or c.Recovery is too short\n%s\n", indent(headline(o)))
			file := filepath.Join(in.Target.Dir, fmt.Sprint("measured-", i+1, campaign.ScenarioExt))
			if err := saveScenario(ctx, in, input, file); err != nil {
				in.Target.Logf("the run is not saved: %v", err)
			} else {
				fmt.Fprintln(m.stdout, indent(selfCommand("replay", pathArg(file))))
			}
		}
	}
	if passed > 0 {
		fmt.Fprintf(m.stdout, "after %d of %d random schedules all checks hold within %v\n", passed, len(schedules), longest.Round(time.Millisecond))
	}
	return longest, nil
}

// saveScenario writes the scenario that makes the same run as input.
func saveScenario(ctx context.Context, in *stored.Input, input []byte, file string) error {
	converted, _, err := in.Convert(ctx, input)
	if err != nil {
		return err
	}
	return wholefile.Write(file, converted.Format(), 0o644)
}

// headline says in one line how a run failed.
func headline(o wire.Outcome) string {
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
