package triage

import (
	"context"
	"fmt"
	"path/filepath"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/death"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/meter"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// How often a suspect is run again. A run that ends its process costs a new
// process each time, and one of a cluster takes a second, so the first few runs decide
// whether it is worth more.
const (
	confirmRuns  = 20
	confirmFirst = 3
)

// confirm runs the suspect again, in a process that has run nothing else, and gives it a failure,
// or a note that says why it has none. Nothing else decides whether there is a failure.
func (t *Triage) confirm(ctx context.Context, s *Suspect) error {
	if s.Pending && s.Ending == wire.Hang && t.found[death.HangKey] {
		return nil
	}
	c, err := t.repeat(ctx, t.Runner, *s)
	if err != nil {
		return err
	}
	if s.Pending && t.found[c.Key] {
		return t.release(*s, c.Ending) // one of many that fail like this
	}
	known, err := t.Known.Explain(ctx, t.Runner, t.Description, c.Outcome)
	if err != nil {
		return err
	}
	if known || !t.Selects(&c.Outcome) {
		s.Note = fmt.Sprintf("the input %s fails in a way that does not count (%s)", corpus.Name(s.Input), c.Key)
		s.Aside = new(AsideOf(wire.Unexamined, "but alone its input fails in a way that does not count", s.Outcome))
		if known && c.Key == s.Key {
			s.Aside = new(AsideOf(wire.Known, "with the cause of a known scenario", s.Outcome))
		}
		return t.release(*s, c.Ending)
	}
	if death.IsKilled(c.Outcome) && c.Hits < c.Runs {
		c.Hits = 0 // whoever ended the search may have ended these runs too
	}
	s.Note, err = t.harmless(*s, c)
	if s.Note != "" || err != nil {
		s.Aside = new(AsideOf(wire.Dismissed, "but not when its input ran alone", s.Outcome))
		return err
	}
	f := t.NewFailure(c.Outcome, s.Parsed)
	f.FoundIn = s.FoundIn
	f.Hits, f.Runs = c.Hits, c.Runs
	if f.Hits == 0 {
		f.Text += fmt.Sprintf("\nThe same input did not fail in this way in %s: the code is not deterministic.\n", plural.Of(c.Runs, "further run"))
	}
	s.Failure = f
	return t.useScenario(ctx, t.Runner, f, c.Outcome)
}

// A confirmation is how a suspect fails, and how often it has in so many runs.
type confirmation struct {
	wire.Outcome
	lab.Rate
	exact int           // runs of a cluster that were the same as the one before, in every decision
	cpu   time.Duration // that the runs have taken
}

// tooDear reports whether another run would take a confirmation past its limit of CPU time. Scheduling steps do not
// show every cost, as of a server that fills its memory. The first run is always made.
func (t *Triage) tooDear(c *confirmation) bool {
	b := t.Engine.Budget()
	limit := max(b.Confirm, time.Duration(b.ConfirmRuns)*t.Target.Meter().UsualRun())
	return c.cpu+c.cpu/time.Duration(c.Runs) > limit
}

// repeat counts how often the suspect fails in the same way. If it never does but
// fails in another, that other way is taken.
func (t *Triage) repeat(ctx context.Context, r *process.Runner, s Suspect) (confirmation, error) {
	c, cpu, task := confirmation{Outcome: s.Outcome}, t.Target.Meter(), meter.TaskOf(ctx)
	r.UpdateMeter()
	before := cpu.SpentOn(task)
	input, err := engines.Lasting(ctx, r.Harness(t.Description), s.Parsed) // what is saved has to fail
	if err != nil {
		return c, err
	}
	for o, err := range r.Again(ctx, input.Data, s.affords(), confirmFirst) {
		if err != nil {
			return c, err
		}
		c.Runs++
		if c.Runs <= confirmFirst { // the later runs overlap
			r.UpdateMeter()
		}
		c.cpu = cpu.SpentOn(task) - before
		if o.Ending != wire.OK && (o.Key == c.Key || c.Runs == 1) {
			c.Hits++
			if !t.Engine.RunsInWorker() && o.Played != nil && c.Played != nil && c.Runs > 1 && o.Played.Hash == c.Played.Hash {
				c.exact++
			}
			c.Outcome = o
		}
		if t.enough(&s, &c) {
			break
		}
	}
	return c, nil
}

// enough reports whether more runs would tell nothing.
func (t *Triage) enough(s *Suspect, c *confirmation) bool {
	switch {
	case s.Pending && t.found[c.Key]:
		return true
	case t.ConfirmOnce && c.Hits > 0, c.Runs == confirmFirst && c.exact == c.Runs-1:
		return true
	case c.Hits == c.Runs && c.Key == s.Key && c.Played != nil && c.Played.Digest.Turns >= costlyTurns:
		return true
	case (c.Hits > 0 || c.Runs >= confirmFirst && !s.mayBeHarmless()) && t.tooDear(c):
		return true // it is a failure, whatever further runs show
	case s.Ending == wire.Hang && c.Ending == wire.Hang:
		return true // each run takes as long as the timeout
	case s.Died && c.Runs == confirmFirst && c.Hits == c.Runs && (!s.Pending || repro.Fatal(c.Ending)):
		return true // each run costs a process
	}
	return false
}

// harmless says why an input that does not fail when it runs alone is no
// failure; "" if it is a failure all the same, and a flaky one.
func (t *Triage) harmless(s Suspect, c confirmation) (string, error) {
	if c.Hits > 0 {
		return "", nil
	}
	file := filepath.Join(t.Folder.SuspectsDir(), corpus.Name(s.Input))
	switch {
	case s.Pending && !s.Keep:
		return fmt.Sprintf("the input %s does no harm (%s)", corpus.Name(s.Input), s.Key), nil
	case s.Pending:
		return fmt.Sprintf("%s, and it does not in %s alone; no failure, the input is %s", s.Key, plural.Of(c.Runs, "run"), file), t.Folder.KeepSuspect(s.Input)
	case s.Ending == wire.Hang:
		where := ""
		if frame := death.UserFrame(s.Text); frame != "" {
			where = "; it was ended in " + frame
		}
		return fmt.Sprintf("a run was slower than %v but not when it ran alone; no failure, the input is %s%s", t.Timeout, file, where), nil
	case s.Check == wire.NodeHangCheck:
		return fmt.Sprintf("a node was ended in a long loop %s, which ends when its run is alone; no failure, the input is %s", s.State, file), t.Folder.KeepSuspect(s.Input)
	case s.Ending == wire.Memory:
		return fmt.Sprintf("a worker ran out of memory, but not when its run ran alone: earlier runs keep memory; no failure, the input is %s", file), nil
	case death.IsKilled(s.Outcome):
		return fmt.Sprintf("a worker was killed from outside (is memory low?): its run does not end it when it runs alone; no failure, the input is %s", file), nil
	}
	return "", nil
}

// Establish returns the failure of a run, or nil if that does not fail in the same way again.
func (t *Triage) Establish(ctx context.Context, r *process.Runner, s Suspect) (*folder.Failure, error) {
	c, err := t.repeat(ctx, r, s)
	if err != nil || c.Hits == 0 || !c.FailsWith(s.Key) || !t.Selects(&c.Outcome) {
		return nil, err
	}
	f := t.NewFailure(c.Outcome, s.Parsed)
	f.Hits, f.Runs = c.Hits, c.Runs
	return f, t.useScenario(ctx, r, f, c.Outcome)
}
