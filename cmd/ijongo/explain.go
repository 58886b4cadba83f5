package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/internal/repro"
	"github.com/ijongo/ijongo/internal/repro/stored"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/story"
)

// What is told of a long story: the beginning of each event, and the end.
const firstRows, lastRows = 8, 30

func runExplain(ctx context.Context, argv []string, stdout, stderr io.Writer) error {
	arg, flags := newInputArg("explain", stderr)
	runs := flags.Int("n", 0, "try `N` random continuations after each event (default 200, or 20 for a simulated cluster)")
	flags.BoolVar(&arg.Whole, "all", false, fmt.Sprintf("print everything, not only state changes, %d lines after each event, and the last %d", firstRows, lastRows))
	if err := arg.parse(argv); err != nil {
		return err
	}
	if *runs < 0 {
		return fmt.Errorf("ijongo explain: -n %d (at least 1)", *runs)
	}
	in, err := arg.open(ctx)
	if err != nil {
		return err
	}
	defer in.Close()
	if in.IsScenario() {
		if _, err := in.Reseed(ctx); err != nil {
			return err
		}
	}
	o, err := in.Trace(ctx, in.Data)
	if err != nil {
		return err
	}
	if o.Fault == wire.OK {
		return fmt.Errorf("ijongo explain: %s does not fail (ijongo replay -n 100 says whether it ever does)", flags.Arg(0))
	}
	e, err := explain(ctx, in, o, *runs)
	if err != nil {
		return err
	}
	told := story.Of(o.Records(), o.Timeline)
	if !arg.Whole {
		told = told.Brief(firstRows, lastRows)
	}
	var b strings.Builder
	fmt.Fprintf(&b, "%s: %s\n%s\n\n", in.Target.Name, quote.Line(o.Key), indent(o.Text))
	if err := told.Write(&b, e.margin); err != nil {
		return err
	}
	b.WriteString(e.conclusion())
	_, err = io.WriteString(stdout, b.String())
	return err
}

// An explanation is what other schedules say of one that fails.
type explanation struct {
	events  int
	runs    int
	chances []int // after each event, of so many runs; none for an input without events
	spare   int   // events that can be left out; -1 if that is not known

	scenario bool // its events are steps, and the other runs differ in seeds only
}

func explain(ctx context.Context, in *stored.Input, o wire.Outcome, runs int) (e *explanation, err error) {
	e = &explanation{runs: cmp.Or(runs, repro.Others(in.Description)), spare: -1, scenario: in.IsScenario()}
	if in.Record == 0 || o.Fault == wire.Hang { // each of which takes as long as the timeout
		return e, nil
	}
	if e.events = repro.Size(in.Data, in.Description); e.events <= e.runs && !in.IsScenario() {
		if e.spare, err = in.Spare(ctx, in.Data, o.Key); err != nil {
			return nil, err
		}
	}
	e.chances, err = in.Chances(ctx, in.Data, o.Key, e.runs)
	return e, err
}

// margin is what stands beside an event: its number, and how many of the schedules fail that
// begin like this one.
func (e *explanation) margin(event int) string {
	if event < 0 || len(e.chances) == 0 {
		return strings.Repeat(" ", 12)
	}
	return fmt.Sprintf("%5d %3d%%  ", event, 100*e.chances[min(event+1, len(e.chances)-1)]/e.runs)
}

// conclusion says what the margin means, and what follows from it.
func (e *explanation) conclusion() string {
	if len(e.chances) == 0 {
		return ""
	}
	sure := len(e.chances)
	for sure > 0 && e.chances[sure-1] == e.runs {
		sure--
	}
	if e.scenario {
		return e.luck(sure)
	}
	text := fmt.Sprintf("\nBeside each event: the failure rate of %d random continuations of the schedule up to there.\n", e.runs)
	switch {
	case sure == 0:
		text += "They fail whatever the events are.\n"
	case sure < len(e.chances):
		text += fmt.Sprintf("After event %d all of them fail.\n", sure-1)
	}
	switch {
	case e.events == 0:
		text += "It takes no event.\n"
	case e.spare == 0 && e.events == 1:
		text += "It takes 1 event: without it this schedule passes.\n"
	case e.spare == 0:
		text += fmt.Sprintf("It takes %s: without any one of them this schedule passes.\n", plural.Of(e.events, "event"))
	case e.spare > 0:
		text += fmt.Sprintf("It takes %d of its %s: each of the others can be removed (ijongo minimize does it).\n", e.events-e.spare, plural.Of(e.events, "event"))
	}
	return text
}

// luck is the conclusion for a scenario whose runs all fail if its first steps keep their seeds.
func (e *explanation) luck(steps int) string {
	text := fmt.Sprintf("\nBeside each event: the failure rate of %d runs in which the later steps have other seeds.\n", e.runs)
	if steps == 0 {
		return text + "They fail whatever the seeds of the steps are.\n"
	}
	return text + fmt.Sprintf("The last chance to pass is between event %d and what follows it.\n", steps-1)
}
