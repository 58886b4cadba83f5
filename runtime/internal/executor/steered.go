package executor

import (
	"fmt"
	"time"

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
	standIns *standIns
	failure  *run.Failure // of the last run
	output   []byte       // of the last run
	cut      bool         // it has ended without the recovery
	missed   bool         // it was cut because the trigger of its last step had not come
}

func (p *steeredCluster) Applies(s *scenario.Scenario) bool {
	return p.compiler.Rewrite(new(script.Script), s.Steps, 0) == nil
}

func (p *steeredCluster) Play(s *scenario.Scenario, w *steer.Wants) (steer.Stop, error) {
	last := len(s.Steps) - 1
	open := func(d *control.Block) {
		step := &d.Script.Steps[last]
		step.Open, step.Pause = true, true
		step.At, step.Relative = s.Steps[last].At, s.Steps[last].Relative // the text of a trigger has no deadline
	}
	var err error
	if p.steered == nil {
		err = p.launch(s, w, open)
	} else if err = p.rewrite(s, w); err == nil {
		open(p.steered.block)
		p.steered.resume()
	}
	for paused := true; err == nil; p.steered.resume() {
		if paused, err = p.steered.wait(); err != nil {
			break
		}
		if !paused || p.steered.block.Status.Step == last {
			return p.stop(s, paused)
		}
		p.request.Alive(nil)
	}
	return steer.Stop{}, err
}

func (p *steeredCluster) End(s *scenario.Scenario, w *steer.Wants, recover bool) (steer.Stop, error) {
	if err := p.rewrite(s, w); err != nil {
		return steer.Stop{}, err
	}
	p.steered.block.Script.Cut = !recover
	p.missed = s.Steps[len(s.Steps)-1].When != nil && !p.steered.block.Status.Triggered
	if _, err := p.steered.finish(); err != nil {
		return steer.Stop{}, err
	}
	return p.stop(s, false)
}

// asWritten makes the text of a scenario the input of the current run, and returns it as a replay
// reads it. A run that is played from that cannot depend on a field that the text leaves out.
func (p *steeredCluster) asWritten(s *scenario.Scenario) (*scenario.Scenario, error) {
	text := s.Format()
	p.request.Alive(text)
	parsed, err := scenario.Parse(text)
	if err != nil {
		return nil, fmt.Errorf("the search has written an invalid scenario: %w\n%s", err, text)
	}
	return parsed, nil
}

// launch begins a run.
func (p *steeredCluster) launch(s *scenario.Scenario, w *steer.Wants, open func(*control.Block)) (err error) {
	if s, err = p.asWritten(s); err != nil {
		return err
	}
	compiled, mistake := script.Compile(p.Spec, s)
	if mistake != nil {
		return mistake
	}
	if p.OneProcess && p.alone {
		if err := p.clear(); err != nil {
			return err
		}
	}
	p.steered, err = p.begin(&script.Job{Script: compiled, Scenario: s}, func(d *control.Block) {
		d.Monitor.Want(w)
		d.Report(p.standIns.chosen)
		open(d)
	})
	return err
}

// rewrite replaces the script of the paused run, from the step at which it is.
func (p *steeredCluster) rewrite(s *scenario.Scenario, w *steer.Wants) error {
	s, err := p.asWritten(s)
	if err != nil {
		return err
	}
	d := p.steered.block
	if mistake := p.compiler.Rewrite(&d.Script, s.Steps, d.Status.Step); mistake != nil {
		return mistake
	}
	d.Monitor.Want(w)
	d.Report(p.standIns.chosen)
	d.Status.Trigger = abi.Trigger{}
	return nil
}

// spareFaults are left for the last steps of a run, and for the harness.
const spareFaults = 100

// stop says where the run is. If it is over, its feedback becomes that of this process.
func (p *steeredCluster) stop(s *scenario.Scenario, paused bool) (steer.Stop, error) {
	l, last := p.steered, len(s.Steps)-1
	now := &l.block.Status
	stop := steer.Stop{
		Over: !paused, Cost: costOf(l.head, paused), Monitor: &l.block.Monitor,
		Triggered: paused && now.Triggered, It: now.It - 1, State: now.State,
		Full: l.head.Plan.Planned > abi.MaxFaults-spareFaults,
	}
	trigger := now.Trigger
	if !paused && trigger == (abi.Trigger{}) { // a failure may come between a claim and its report
		trigger = l.head.Plan.Trigger
	}
	if step := &l.block.Script.Steps[last]; now.Step == last && step.Open && step.Cue == script.Timed && (stop.Triggered || !paused) {
		if stop.Claimed = trigger.Name != 0 || trigger.Call != 0; trigger.Call != 0 {
			stop.Call = abi.RareCalls[trigger.Call-1]
		}
	}
	if paused {
		return stop, nil
	}
	p.steered, p.cut = nil, l.block.Script.Cut
	var err error
	if p.failure, p.output, err = p.verdict(l.ended, nil); err != nil {
		return stop, err
	}
	if stop.Failed = p.failure != nil; stop.Failed && p.OneProcess {
		return stop, nil // what counts is its run in a new process
	}
	_, err = p.takeOver(&script.Job{Script: &l.block.Script, Event: func(time.Duration) int { return 0 }})
	return stop, err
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

func (p *steeredCluster) Branch(key string) (bool, error) {
	if p.cache.get(key) == nil {
		return false, nil
	}
	p.steered = p.branchOf(key)
	return p.steered != nil, nil
}

func (p *steeredCluster) Snapshot(key string) (kept bool, err error) {
	before := p.steered
	p.steered, err = before.keep(key)
	return p.steered != before && err == nil, err
}

func (p *steeredCluster) Drop(key string) { p.cache.drop(key) }
