package campaign

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// How often a suspect is run again. A run that ends its process costs a new
// process each time, and one of a cluster takes a second, so the first few runs decide
// whether it is worth more.
const (
	confirmRuns  = 20
	confirmFirst = 3
)

// A triage confirms suspects, one after the other.
type triage struct {
	Config
	desc        *wire.Description
	kind        engine.Kind
	apart       bool                  // failures of one key are told apart by their causes, or without shrinking by their messages
	known       map[string][]*Failure // confirmed by earlier campaigns, by key
	unconfirmed []*Failure            // left by earlier campaigns
	found       map[string]bool       // keys of this one
	classOf     func(*wire.Outcome) wire.Class
	unmatched   *unmatched
	runner      *Runner
	in          chan suspect
	out         chan suspect
	ended       chan struct{}
}

func newTriage(c Config, d *wire.Description) (*triage, error) {
	failures, err := LoadFailures(c.Folder.Dir)
	if err != nil {
		return nil, err
	}
	class, err := c.Which.Classes()
	if err != nil {
		return nil, err
	}
	unmatched, err := newUnmatched(c.KnownPatterns)
	if err != nil {
		return nil, err
	}
	t := &triage{
		Config: c, classOf: class, unmatched: unmatched, desc: d, kind: engine.Of(d), runner: NewRunner(c.Target, 2*c.Timeout),
		known: make(map[string][]*Failure), found: make(map[string]bool), in: make(chan suspect), out: make(chan suspect), ended: make(chan struct{}),
	}
	t.apart = t.kind.Causes && (c.KeepGoing || c.pastKnown())
	for _, f := range failures {
		if !f.Unconfirmed {
			t.known[f.Key] = append(t.known[f.Key], f)
		} else if len(f.Damaged) == 0 {
			t.unconfirmed = append(t.unconfirmed, f)
		}
		for _, d := range f.Damaged {
			c.Logf("%v", d)
		}
	}
	return t, nil
}

// class says why a failure does not count, as far as its text says, and notes which patterns have matched it.
func (t *triage) class(o *wire.Outcome) wire.Class {
	class := t.classOf(o)
	if class == wire.Known {
		t.unmatched.remove(o)
	}
	return class
}

// selects reports whether a failure counts, as far as its text says.
func (t *triage) selects(o *wire.Outcome) bool { return t.class(o) == "" }

// counts returns selects for the texts of runs that fail like f.
func (t *triage) counts(f *Failure) func(text string) bool {
	return func(text string) bool { return t.selects(&wire.Outcome{Key: f.Key, Former: f.former, Text: text}) }
}

// work confirms suspects until close.
func (t *triage) work(ctx context.Context) {
	defer close(t.ended)
	defer fatal.OnPanic()
	for s := range t.in {
		before := t.Target.meter.spentOn(wire.TaskConfirm)
		s.err = t.confirm(ctx, &s)
		if s.failure != nil {
			s.failure, s.others, s.err = t.record(ctx, s, s.failure)
		}
		t.runner.Fresh()
		if t.kind.Costly && !s.pending {
			t.Target.meter.confirmed(s.Outcome, t.Target.meter.spentOn(wire.TaskConfirm)-before)
		}
		t.out <- s
	}
}

func (t *triage) close() {
	close(t.in)
	<-t.ended
	t.runner.Fresh()
}

// confirm runs the suspect again, in a process that has run nothing else, and gives it a failure,
// or a note that says why it has none. Nothing else decides whether there is a failure.
func (t *triage) confirm(ctx context.Context, s *suspect) error {
	if s.pending && s.Fault == wire.Hang && t.found[hangKey] {
		return nil
	}
	c, err := t.repeat(ctx, t.runner, *s)
	if err != nil {
		return err
	}
	if s.pending && t.found[c.Key] {
		return t.release(c.Fault, s.Input) // one of many that fail like this
	}
	known, err := t.IsKnown(ctx, t.runner, t.desc, c.Outcome)
	if err != nil {
		return err
	}
	if known || !t.selects(&c.Outcome) {
		s.note = fmt.Sprintf("the input %s fails in a way that does not count (%s)", corpus.Name(s.Input), c.Key)
		s.aside = new(aside(wire.Unexamined, "but alone its input fails in a way that does not count", s.Outcome))
		if known && c.Key == s.Key {
			s.aside = new(aside(wire.Known, "with the cause of a known scenario", s.Outcome))
		}
		return t.release(c.Fault, s.Input)
	}
	if killed(c.Outcome) && c.Hits < c.Runs {
		c.Hits = 0 // whoever ended the search may have ended these runs too
	}
	s.note, err = t.harmless(*s, c)
	if s.note != "" || err != nil {
		s.aside = new(aside(wire.Dismissed, "but not when its input ran alone", s.Outcome))
		return err
	}
	f := t.newFailure(c.Outcome, s.Input)
	f.FoundIn = s.foundIn
	f.Hits, f.Runs = c.Hits, c.Runs
	if f.Hits == 0 {
		f.Text += fmt.Sprintf("\nThe same input did not fail in this way in %s: the code is not deterministic.\n", plural.Of(c.Runs, "further run"))
	}
	s.failure = f
	return t.useScenario(ctx, t.runner, f, c.Outcome)
}

// useScenario replaces the byte input of a cluster or of nodes by its scenario, which makes the same run. The later
// stages know only scenarios. That of a hang lacks what a run reports at its end, and is read again.
func (t *triage) useScenario(ctx context.Context, r *Runner, f *Failure, o wire.Outcome) error {
	if f.Steps && f.Fault != wire.Hang || !t.kind.Scenarios {
		return nil
	}
	s, read, err := repro.Read(ctx, r, f.Input)
	if s == nil {
		return err
	}
	o.Played = cmp.Or(o.Played, read)
	t.Folder.info.Stamp(s, t.Target.Dir, o)
	f.setInput(s.Format(), t.desc)
	f.Found = f.Size
	if t.kind.Converts {
		f.Original = f.Input
	}
	return nil
}

// record names and writes the failure of a suspect. An earlier one may take its place. It also
// returns what is to be compared with it.
func (t *triage) record(ctx context.Context, s suspect, f *Failure) (_ *Failure, others []suspect, err error) {
	switch {
	case t.found[f.Key]: // another suspect had the same key when it ran alone
		return nil, nil, t.released(s, f.Fault)
	case t.keepsEarlier(f):
		f, others, err = t.name(ctx, f)
	default:
		err = t.prefer(ctx, f)
	}
	if err == nil {
		f.FoundIn = cmp.Or(s.foundIn, f.FoundIn)
		t.found[f.Key] = true
		err = t.write(f)
	}
	if err != nil {
		return nil, nil, err
	}
	return f, others, t.released(s, f.Fault)
}

// released is release for a suspect that may not have ended its process.
func (t *triage) released(s suspect, fault wire.Fault) error {
	if !s.died {
		return nil
	}
	return t.release(fault, s.Input)
}

// A confirmation is how a suspect fails, and how often it has in so many runs.
type confirmation struct {
	wire.Outcome
	lab.Rate
	exact int           // runs of a cluster that were the same as the one before, in every decision
	cpu   time.Duration // that the runs have taken
}

// The CPU time that a confirmation may take. Its first run is always made.
const (
	confirmCPU       = 3 * time.Second
	confirmCostlyCPU = 8 * time.Second // of a cluster, unless its usual runs allow more
)

// tooDear reports whether another run would take a confirmation past its limit of CPU time. Scheduling steps do not show
// every cost, as of a server that fills its memory.
func (t *triage) tooDear(c *confirmation) bool {
	limit := confirmCPU
	if t.kind.Costly {
		limit = max(confirmCostlyCPU, wire.DefaultCostLimit*t.Target.meter.usualRun())
	}
	return c.cpu+c.cpu/time.Duration(c.Runs) > limit
}

// repeat counts how often the suspect fails in the same way. If it never does but
// fails in another, that other way is taken.
func (t *triage) repeat(ctx context.Context, r *Runner, s suspect) (confirmation, error) {
	c, meter, task := confirmation{Outcome: s.Outcome}, t.Target.meter, taskOf(ctx)
	before := meter.spentWith(r.p, task)
	input, err := engine.Lasting(ctx, r.harness(t.desc), engine.Parse(s.Input, t.desc)) // what is saved has to fail
	if err != nil {
		return c, err
	}
	for o, err := range r.again(ctx, input.Data, s.affords()) {
		if err != nil {
			return c, err
		}
		c.Runs++
		var idle *process // the later runs overlap, and their processes are read once a second
		if c.Runs <= confirmFirst {
			idle = r.p
		}
		c.cpu = meter.spentWith(idle, task) - before
		if o.Fault != wire.OK && (o.Key == c.Key || c.Runs == 1) {
			c.Hits++
			if t.kind.Costly && o.Played != nil && c.Played != nil && c.Runs > 1 && o.Played.Hash == c.Played.Hash {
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

// again yields up to n runs of an input. One of the first few is usually the last, so a run beside them
// would be wasted. Only the later ones share the cores.
func (r *Runner) again(ctx context.Context, input []byte, n int) iter.Seq2[wire.Outcome, error] {
	return func(yield func(wire.Outcome, error) bool) {
		for range min(n, confirmFirst) {
			if !yield(r.Run(ctx, input, false)) {
				return
			}
		}
		r.Each(ctx, repeated(input, n-confirmFirst), false)(yield)
	}
}

// enough reports whether more runs would tell nothing.
func (t *triage) enough(s *suspect, c *confirmation) bool {
	switch {
	case s.pending && t.found[c.Key]:
		return true
	case t.ConfirmOnce && c.Hits > 0, c.Runs == confirmFirst && c.exact == c.Runs-1:
		return true
	case c.Hits == c.Runs && c.Key == s.Key && c.Played != nil && c.Played.Digest.Turns >= costlyTurns:
		return true
	case (c.Hits > 0 || c.Runs >= confirmFirst && !s.mayBeHarmless()) && t.tooDear(c):
		return true // it is a failure, whatever further runs show
	case s.Fault == wire.Hang && c.Fault == wire.Hang:
		return true // each run takes as long as the timeout
	case s.died && c.Runs == confirmFirst && c.Hits == c.Runs && (!s.pending || repro.Fatal(c.Fault)):
		return true // each run costs a process
	}
	return false
}

// harmless says why an input that does not fail when it runs alone is no
// failure; "" if it is a failure all the same, and a flaky one.
func (t *triage) harmless(s suspect, c confirmation) (string, error) {
	if c.Hits > 0 {
		return "", nil
	}
	file := filepath.Join(t.Folder.suspects(), corpus.Name(s.Input))
	switch {
	case s.pending && !s.keep:
		return fmt.Sprintf("the input %s does no harm (%s)", corpus.Name(s.Input), s.Key), nil
	case s.pending:
		return fmt.Sprintf("%s, and it does not in %s alone; no failure, the input is %s", s.Key, plural.Of(c.Runs, "run"), file), t.Folder.keepSuspect(s.Input)
	case s.Fault == wire.Hang:
		where := ""
		if frame := userFrame(s.Text); frame != "" {
			where = "; it was ended in " + frame
		}
		return fmt.Sprintf("a run was slower than %v but not when it ran alone; no failure, the input is %s%s", t.Timeout, file, where), nil
	case s.Oracle == wire.NodeHangCheck:
		return fmt.Sprintf("a node was ended in a long loop %s, which ends when its run is alone; no failure, the input is %s", s.State, file), t.Folder.keepSuspect(s.Input)
	case s.Fault == wire.Memory:
		return fmt.Sprintf("a worker ran out of memory, but not when its run ran alone: earlier runs keep memory; no failure, the input is %s", file), nil
	case killed(s.Outcome):
		return fmt.Sprintf("a worker was killed from outside (is memory low?): its run does not end it when it runs alone; no failure, the input is %s", file), nil
	}
	return "", nil
}

// earlier returns what earlier campaigns recorded of f, or nil. If they have its key only
// with unlike messages, f gets a name of its own, so that it replaces none of them.
func (t *triage) earlier(ctx context.Context, f *Failure) (*Failure, error) {
	same := f.Same()
	for _, old := range slices.Concat(t.known[f.Key], t.known[f.former]) {
		if old.Key != f.Key && f.Oracle == "" { // the former key of a panic stands for all callers of a logger
			o, err := t.runner.Run(ctx, old.Input, false)
			if err != nil {
				return nil, err
			}
			if o.Key != f.Key {
				continue
			}
		}
		if len(old.Damaged) > 0 || same(wire.Outcome{Fault: f.Fault, Key: f.Key, Text: old.Text}) {
			f.Name, f.Known = old.Name, true
			return old, nil
		}
		f.Name = nameOf(f.Key+"\x00"+Message(f.Key, f.Text), f.Key)
	}
	return nil, nil
}

// prefer takes the input of an earlier campaign if it is smaller and still
// does it.
func (t *triage) prefer(ctx context.Context, f *Failure) error {
	old, err := t.earlier(ctx, f)
	if old == nil || len(old.Damaged) > 0 || longer(old, f) || old.Hits*f.Runs < f.Hits*old.Runs {
		return err
	}
	o, err := t.runner.Run(ctx, old.Input, false)
	if err != nil || !f.Same()(o) {
		return err
	}
	f.setInput(old.Input, t.desc)
	f.Original, f.Found, f.FirstMessage = old.Original, old.Found, old.FirstMessage
	f.Hits, f.Runs, f.Text, f.Facts = old.Hits, old.Runs, o.Text, o.Facts
	return nil
}

// longer reports whether the input of a is longer than that of b.
func longer(a, b *Failure) bool {
	if a.Steps || b.Steps {
		return a.Size > b.Size
	}
	return len(a.Input) > len(b.Input)
}

// killed reports whether another program may have ended the process.
func killed(o wire.Outcome) bool {
	return o.Fault == wire.Crash && (o.Key == "signal: killed" || o.Key == "signal: terminated")
}

// newFailure returns the failure of one run. It changes nothing in t.
func (t *triage) newFailure(o wire.Outcome, input []byte) *Failure {
	if t.kind.Converts && !scenario.Is(input) && o.Played != nil && o.Played.Scenario != "" {
		input = []byte(o.Played.Scenario)
	}
	f := &Failure{
		Name: nameOf(o.Key, o.Key), Key: o.Key, Oracle: o.Oracle, State: o.State, Fault: o.Fault, Text: o.Text, Original: input,
		Setting: t.Folder.info.Setting, Build: t.Folder.info.buildFlags(t.Target.Dir), InCopy: o.Oracle == wire.NodeHangCheck || o.Oracle != "" && annotated(o.Oracle, t.desc),
		Facts: o.Facts, former: o.Former, DefaultFaults: o.Played != nil && o.Played.DefaultFaults,
	}
	if s := engine.Parse(input, t.desc).Scenario; s != nil {
		t.Folder.info.Stamp(s, t.Target.Dir, o)
		f.Edit, input = wire.EditOf(input), s.Format()
	}
	f.setInput(input, t.desc)
	f.Found = f.Size
	return f
}

// release is what becomes of the input of a process that died, when its
// failure has been recorded. One that fails without ending its process may
// have been in the corpus, and another did the killing: it takes its place
// again.
func (t *triage) release(fault wire.Fault, input []byte) error {
	if !repro.Fatal(fault) {
		if err := t.Folder.restore(input); err != nil {
			return err
		}
	}
	return t.Folder.cleared(input)
}

func (t *triage) write(f *Failure) error {
	if f.Steps && !t.kind.Servers { // plain go test runs it too
		f.editScenario(t.desc, func(s *scenario.Scenario) { s.NeedsCopy = t.note(f).NeedsCopy })
	}
	lastScenario, lastInput := f.storedFile(t.Folder.failures(), scenarioFile), f.storedFile(t.Folder.failures(), goFile)
	if err := f.save(t.Folder.failures(), t.desc); err != nil {
		return t.rescue(f, err)
	}
	if t.Testdata == "" || f.committed || f.Fault == wire.Memory { // plain go test would have no limit of memory
		return nil
	}
	var err error
	if f.Scenario != "" && !t.NoScenarios {
		f.GoFile, err = filepath.Join(f.Dir, goFile), f.publishScenario(t.Testdata, lastScenario)
	} else {
		err = f.publish(t.Testdata, t.desc, t.note(f), lastInput)
	}
	if err != nil {
		return fmt.Errorf("%w (the failure is in %s)", err, f.Dir)
	}
	return nil
}

// rescue puts the input of a failure that cannot be recorded somewhere else.
func (t *triage) rescue(f *Failure, err error) error {
	name, _, other := corpus.Add(os.TempDir(), f.Input)
	if other != nil {
		return fmt.Errorf("%w, and the input that violates %q cannot be saved elsewhere: %w", err, f.Key, other)
	}
	return fmt.Errorf("%w; the input that violates %q is in %s", err, f.Key, filepath.Join(os.TempDir(), name))
}
