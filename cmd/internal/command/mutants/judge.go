package mutants

import (
	"cmp"
	"context"
	"hash/fnv"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/rewrite/mutant"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A trial is the work on one mutant.
type trial struct {
	*Session
	Verdict
	base    *baseline
	on, off *process.Runner // off visits the mutant's states, and changes nothing
}

// judge returns the verdict on a mutant. If no run of the baseline executes its code, it gets no search.
func (s *Session) judge(ctx context.Context, base *baseline, m subject) (*Verdict, error) {
	runs, differs := base.reaching(m, s.Seed)
	t := &trial{Session: s, base: base, Mutant: m.Mutant, Fate: NeverReached, Executed: len(runs) > 0}
	t.on, t.off = s.runner(1+m.number), s.runner(-1-m.number)
	defer t.on.Fresh()
	defer t.off.Fresh()
	runs = runs[:min(uint64(len(runs)), 1+s.Execs/4)]
	if differs {
		t.Fate = NotNoticed
		if err := t.replay(ctx, runs); err != nil {
			return nil, err
		}
	}
	for len(runs) > 0 && !t.settled() && t.Runs < t.budget() {
		if err := t.aim(ctx, runs); err != nil {
			return nil, err
		}
	}
	// A mutant that brings back a fixed bug is no gap in the harness, even if a short search misses it.
	return &t.Verdict, t.tryEach(ctx, t.regressions, 0)
}

// budget returns how many runs the mutant gets. One that has yet to make a difference gets a third, since most
// of those handle errors that no fault causes.
func (t *trial) budget() uint64 {
	if t.Fate == NeverReached {
		return 1 + (t.Execs-1)/3
	}
	return t.Execs
}

func (s *Session) runner(mutant int) *process.Runner {
	target := s.Config.Target
	target.Mutant = mutant
	return process.NewRunner(target, s.Config.Timeout)
}

// replay tries the mutant without a fault, and then with some runs of the baseline.
func (t *trial) replay(ctx context.Context, runs []reach) error {
	inputs := slices.Clone(engines.Of(t.desc).Calm(t.desc))
	for _, r := range runs {
		if len(r.Input) > 0 {
			inputs = append(inputs, t.impatient(r.Input).Data)
		}
	}
	return t.tryEach(ctx, inputs, len(engines.Of(t.desc).Calm(t.desc)))
}

// tryEach tries inputs until the verdict is settled. The first plain inputs have no fault.
func (t *trial) tryEach(ctx context.Context, inputs [][]byte, plain int) error {
	for i := 0; i < len(inputs) && !t.settled(); i++ {
		t.Runs++
		if err := t.try(ctx, inputs[i], i < plain); err != nil {
			return err
		}
	}
	return nil
}

// triggerTimeout is more than nearly all steps of a search have waited for their trigger.
const triggerTimeout = 5 * time.Second

// impatient returns the input with that timeout, if it is a scenario. A mutant changes the course of a run, so
// a trigger often does not come, and the default would make such runs the dearest.
func (t *trial) impatient(input []byte) repro.Input {
	in := engines.Parse(input, t.desc)
	if in.Scenario == nil || !in.Scenario.Watch { // a person may have written it
		return in
	}
	in.Scenario.Timeout = triggerTimeout
	return repro.InputOf(in.Scenario)
}

// try runs an input with the mutant. If that fails, it finds out whether the mutant is the cause, and whether
// the faults of the input are needed.
func (t *trial) try(ctx context.Context, input []byte, plain bool) error {
	o, failed, err := t.play(ctx, t.on, input)
	if err != nil || !failed || t.base.fails(&o) && !plain {
		return err
	}
	lasting, err := engines.Lasting(ctx, repro.Harness{Runner: t.off, Description: t.desc}, engines.Parse(input, t.desc))
	if err != nil {
		return err
	}
	input = lasting.Data
	if control, failed, err := t.play(ctx, t.off, input); err != nil || failed {
		t.noteUnrelated(&control, lasting)
		return err
	}
	if t.Kind == mutant.DroppedLock && strings.Contains(o.Text, "nlock of unlocked") { // package sync also has Unlock and RUnlock there
		t.Fate = Invalid
		return nil
	}
	if !engines.Of(t.desc).KeepsBytes() {
		t.Scenario = string(input)
	} else if s := lasting.Scenario; s != nil {
		calm, failed, err := t.playFaultless(ctx, s, actedIn(&o))
		if err != nil {
			return err
		}
		if plain = failed; plain {
			o = calm
		}
		t.Scenario = string(o.Input)
	}
	t.Executed = true
	if t.Fate, t.Check, t.Text = Caught, cmp.Or(o.Check, checkNames[o.Ending], o.Key), quote.Cut(o.Text, mostText); plain {
		t.Fate = CaughtPlainly
	}
	return nil
}

// mostText bounds the text of a failure in a verdict. That of a hang has all goroutines.
const mostText = 2000

// actedIn returns when the steps of a run have acted. A run that hangs, or ends its process, does not say.
func actedIn(o *wire.Outcome) []time.Duration {
	if o.Played == nil {
		return nil
	}
	return o.Played.Acted
}

// checkNames stand for a check if a run fails without one.
var checkNames = map[wire.Ending]string{wire.Panic: "panic", wire.Crash: "crash", wire.Exit: "exit", wire.Hang: "hang", wire.Memory: "memory"}

// play makes a run, and reports whether it fails in a way that is not known.
func (t *trial) play(ctx context.Context, r *process.Runner, input []byte) (o wire.Outcome, failed bool, err error) {
	j := judge.Judge{Runner: r, Description: t.desc, Selects: t.selects}
	v, err := j.Decide(ctx, judge.Input{Data: input}, 0)
	if err != nil {
		return o, false, err
	}
	if v.Result != rules.Fixed {
		r.Fresh() // the run may have left a lock or a goroutine behind
	}
	return v.Outcome, v.Failed(), nil
}

// noteUnrelated keeps a failure that has needed no mutant, unless its key is known.
func (t *trial) noteUnrelated(o *wire.Outcome, in repro.Input) {
	if o.Ending == wire.OK || t.base.fails(o) || slices.ContainsFunc(t.Unrelated, func(f Failure) bool { return f.Key == o.Key }) {
		return
	}
	f := Failure{Key: o.Key, Func: t.Func}
	if in.Scenario != nil {
		f.Scenario = string(in.Data)
	}
	t.Unrelated = append(t.Unrelated, f)
}

// aim searches with the mutant on until a run fails, or its runs are used up. The search of a cluster has
// the mutant's place as its goal, and so injects faults there.
func (t *trial) aim(ctx context.Context, runs []reach) error {
	searching, stop := context.WithCancel(ctx)
	defer stop()
	name := fnv.New64a()
	name.Write([]byte(t.Name))
	c := t.Config
	c.Target, c.Seed, c.Workers, c.Execs = t.on.Target(), t.Seed+name.Sum64()+t.Runs, 1, t.budget()-t.Runs
	c.Testdata, c.Edges, c.Logf = "", nil, nil
	c.NoSeeds, c.AtOnce, c.Unminimized, c.ConfirmOnce = true, true, true, true
	for _, r := range runs {
		c.Inputs = append(c.Inputs, t.upToMutant(r))
	}
	c.Goal = cmp.Or(engines.Of(t.desc).MutantGoal(), c.Goal)
	var failure *wire.Outcome
	c.Received = func(m wire.Message) {
		if since := m.Spent.Since; since != nil && since.Reached[probe.MutantState] > 0 {
			t.Fate = NotNoticed
		}
		if failure == nil && m.Failure != nil { // try confirms it with fewer runs than the campaign would
			failure = m.Failure
			stop()
		}
	}
	r, err := campaign.RunInTemp(searching, c)
	if err := cmp.Or(ctx.Err(), err); err != nil {
		return err
	}
	if t.Runs += max(r.Runs, 1); failure == nil {
		return nil
	}
	return t.try(ctx, failure.Input, false)
}

// upToMutant returns the input of a run, and of a cluster's run the scenario that ends where it first reaches
// the mutant. Until then the mutant has changed nothing, so that scenario gets there with the mutant too.
func (t *trial) upToMutant(r reach) []byte {
	if engines.Of(t.desc).MutantGoal() == "" {
		return r.Input
	}
	// The last trigger does not come either if only the final checks reach the mutant.
	s := cmp.Or(t.impatient(r.Input).Scenario, &scenario.Scenario{Timeout: triggerTimeout})
	state := scenario.State{Name: probe.MutantPlace}
	if r.Differs {
		state.Name = probe.MutantState
	}
	s.Steps = append(ordered.Head(s.Steps, r.Step), scenario.Step{When: &scenario.Trigger{State: state, Nth: 1}})
	s.Watch = true // so that the search goes on from it, and does not run it first
	return s.Format()
}

// playFaultless plays the calls and views of a scenario with the mutant. acted says when its steps have acted.
func (t *trial) playFaultless(ctx context.Context, s *scenario.Scenario, acted []time.Duration) (wire.Outcome, bool, error) {
	calm := edit.WithoutRestarts(edit.Faultless(edit.Timed(s, acted)))
	o, failed, err := t.play(ctx, t.on, calm.Format())
	if err != nil || failed || s.Views != nil {
		return o, failed, err
	}
	calm.Views = []string{edit.CompareMachines} // a harness without views refuses that without a run
	return t.play(ctx, t.on, calm.Format())
}
