package executor

import (
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/control"
	"github.com/ijongo/ijongo/runtime/internal/run"
	"github.com/ijongo/ijongo/runtime/internal/script"
	"github.com/ijongo/ijongo/runtime/internal/steer"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A steeredCluster makes the runs of the steered search, step by step. It is a steer.Cluster.
type steeredCluster struct {
	*Executor
	steered  *execution // nil between two runs
	compiler *script.Compiler
	written  written
	failure  *run.Failure // of the last run
	output   []byte       // of the last run
	cut      bool         // it has ended without the recovery
	missed   bool         // it was cut because the trigger of its last step had not come
}

func (c *steeredCluster) Applies(s *scenario.Scenario) bool {
	variant, mistake := script.Variant(c.Variants, s.Set)
	return mistake == nil && c.compiler.Rewrite(variant, new(script.Script), s.Steps, 0) == nil
}

func (c *steeredCluster) Play(s *scenario.Scenario, w *steer.Wants) (steer.Stop, error) {
	last := len(s.Steps) - 1
	open := func(b *control.Block) {
		step := &b.Script.Steps[last]
		step.Open, step.Pause = true, true
		step.At, step.Relative = s.Steps[last].At, s.Steps[last].Relative // the text of a trigger has no deadline
	}
	var err error
	if c.steered == nil {
		err = c.launch(s, w, open)
	} else if err = c.rewrite(s, w); err == nil {
		open(c.steered.block)
		c.steered.resume()
	}
	for paused := true; err == nil; c.steered.resume() {
		if paused, err = c.steered.wait(); err != nil {
			break
		}
		if !paused || c.steered.block.Status.Step == last {
			return c.stop(s, paused)
		}
		c.request.Alive(nil)
	}
	return steer.Stop{}, err
}

func (c *steeredCluster) End(s *scenario.Scenario, w *steer.Wants, recover bool) (steer.Stop, error) {
	if err := c.rewrite(s, w); err != nil {
		return steer.Stop{}, err
	}
	c.steered.block.Script.Cut = !recover
	c.missed = s.Steps[len(s.Steps)-1].When != nil && !c.steered.block.Status.Triggered
	if _, err := c.steered.finish(); err != nil {
		return steer.Stop{}, err
	}
	return c.stop(s, false)
}

// asWritten makes the text of a scenario the input of the current run, and returns it with the steps
// from one on as a replay reads them.
func (c *steeredCluster) asWritten(s *scenario.Scenario, from int) (*scenario.Scenario, error) {
	s, err := c.written.update(s, from)
	c.request.Alive(c.written.text)
	return s, err
}

// launch begins a run.
func (c *steeredCluster) launch(s *scenario.Scenario, w *steer.Wants, open func(*control.Block)) (err error) {
	c.written = written{}
	if s, err = c.asWritten(s, 0); err != nil {
		return err
	}
	j := &script.Job{Scenario: s}
	if mistake := j.Compile(c.Variants); mistake != nil {
		return mistake
	}
	if c.OneProcess && c.alone {
		if err := c.clear(); err != nil {
			return err
		}
	}
	c.steered, err = c.begin(j, func(b *control.Block) {
		b.Want(w)
		open(b)
	})
	return err
}

// rewrite replaces the script of the paused run, from the step at which it is.
func (c *steeredCluster) rewrite(s *scenario.Scenario, w *steer.Wants) error {
	b := c.steered.block
	s, err := c.asWritten(s, b.Status.Step)
	if err != nil {
		return err
	}
	if c.Spec, err = c.Variants.With(s.Set); err != nil { // the run may be a branch
		return err
	}
	if mistake := c.compiler.Rewrite(c.Spec, &b.Script, s.Steps, b.Status.Step); mistake != nil {
		return mistake
	}
	b.Want(w)
	b.Status.Trigger = abi.Trigger{}
	return nil
}

// spareFaults are left for the last steps of a run, and for the harness.
const spareFaults = 100

// stop says where the run is. If it is over, its feedback becomes that of this process.
func (c *steeredCluster) stop(s *scenario.Scenario, paused bool) (steer.Stop, error) {
	x, last := c.steered, len(s.Steps)-1
	now := &x.block.Status
	stop := steer.Stop{
		Over: !paused, Cost: costOf(x.head, paused), Monitor: &x.block.Monitor, Sites: x.block.SiteCounts(),
		Triggered: paused && now.Triggered, It: now.It - 1, Clients: now.Clients, Waits: now.Waits, State: now.State,
		Full: x.head.Plan.Planned > abi.MaxFaults-spareFaults,
	}
	stop.Plain = c.windows.plain()
	noteCalls(&stop, x.block)
	trigger := now.Trigger
	if !paused && trigger == (abi.Trigger{}) { // a failure may come between a claim and its report
		trigger = x.head.Plan.Trigger
	}
	if step := &x.block.Script.Steps[last]; now.Step == last && step.Open && step.Cue == script.Timed && (stop.Triggered || !paused) {
		if stop.Claimed = trigger.Name != 0 || trigger.Call != 0; trigger.Call != 0 {
			stop.Call = abi.RareCalls[trigger.Call-1]
		}
	}
	if paused {
		return stop, nil
	}
	c.steered, c.cut = nil, x.block.Script.Cut
	var err error
	if c.failure, c.output, err = c.verdict(x.ended, nil); err != nil {
		return stop, err
	}
	if stop.Failed = c.failure != nil; stop.Failed && c.OneProcess {
		return stop, nil // what counts is its run in a new process
	}
	stop.Edges = ijon.Counters()
	return stop, c.takeOver(&script.Job{Script: &x.block.Script, Event: func(time.Duration) int { return 0 }})
}

// noteCalls adds to a stop what has come of the run's calls.
func noteCalls(stop *steer.Stop, b *control.Block) {
	results := b.Status.Results[:b.Script.Length]
	for i := range results {
		stop.Calls[i] = results[i].Status
	}
	stop.SetUp = b.Status.SetUp
	stop.Result = func(step int) (time.Duration, string) { return results[step].Took, results[step].Message() }
}

// bootCost is that of starting a process, in scheduling steps.
const bootCost = 700

// costOf returns the work of a run since its start, in scheduling steps.
func costOf(head *abi.Head, paused bool) float64 {
	turns := head.Summary.Turns
	for i := range head.State {
		if turns += bootCost * uint64(head.State[i].Boots); paused {
			turns += head.State[i].Turns
		}
	}
	return float64(turns)
}

func (c *steeredCluster) Branch(key string) (bool, error) {
	if c.cache.get(key) == nil {
		return false, nil
	}
	c.meterStart()
	if c.steered, c.written = c.branchOf(key), (written{}); c.steered != nil {
		c.meter.from = c.steered.block.Status.Step
		c.steered.meterPause()
		c.limiter.impose(&c.steered.block.Limit, true)
	}
	return c.steered != nil, nil
}

func (c *steeredCluster) Snapshot(key string) (kept bool, err error) {
	before := c.steered
	c.steered, err = before.keep(key)
	return c.steered != before && err == nil, err
}

func (c *steeredCluster) Drop(key string) { c.cache.drop(key) }
