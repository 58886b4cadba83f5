package cluster

import (
	"fmt"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/steer"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A pilot makes the runs of the steered search, step by step. It is a steer.Cluster.
type pilot struct {
	*runner
	live      *live // nil between two trips
	declared  []declaredState
	standIns  *standIns
	violation *violation // of the last run
	output    []byte     // of the last run
	cut       bool       // it has ended without the recovery
	missed    bool       // it was cut because the trigger of its last step had not come
}

func (p *pilot) Applies(s *scenario.Scenario) bool {
	k := p.compiler(new(script))
	k.steps(s.Steps, 0)
	return k.err == nil
}

func (p *pilot) compiler(out *script) *compiler {
	if p.declared == nil {
		p.declared = declaredStates()
	}
	return &compiler{Cluster: p.Cluster, names: p.roster(), out: out, declared: p.declared}
}

func (p *pilot) Play(s *scenario.Scenario, w *steer.Wants) (steer.Stop, error) {
	last := len(s.Steps) - 1
	open := func(d *desk) {
		step := &d.script.steps[last]
		step.open, step.pause = true, true
		step.at, step.relative = s.Steps[last].At, s.Steps[last].Relative // the text of a trigger has no deadline
	}
	var err error
	if p.live == nil {
		err = p.launch(s, w, open)
	} else if err = p.rewrite(s, w); err == nil {
		open(p.live.desk)
		p.live.resume()
	}
	for paused := true; err == nil; p.live.resume() {
		if paused, err = p.live.wait(); err != nil {
			break
		}
		if !paused || p.live.desk.status.step == last {
			return p.stop(s, paused)
		}
		fuzz.Alive(nil)
	}
	return steer.Stop{}, err
}

func (p *pilot) End(s *scenario.Scenario, w *steer.Wants, recover bool) (steer.Stop, error) {
	if err := p.rewrite(s, w); err != nil {
		return steer.Stop{}, err
	}
	p.live.desk.script.cut = !recover
	p.missed = s.Steps[len(s.Steps)-1].When != nil && !p.live.desk.status.triggered
	if _, err := p.live.finish(); err != nil {
		return steer.Stop{}, err
	}
	return p.stop(s, false)
}

// asWritten makes the text of a scenario the input of the current run, and returns it as a replay
// reads it. A run that is played from that cannot depend on a field that the text leaves out.
func asWritten(s *scenario.Scenario) (*scenario.Scenario, error) {
	text := s.Format()
	fuzz.Alive(text)
	parsed, err := scenario.Parse(text)
	if err != nil {
		return nil, fmt.Errorf("the search has written an invalid scenario: %w\n%s", err, text)
	}
	return parsed, nil
}

// launch begins a run.
func (p *pilot) launch(s *scenario.Scenario, w *steer.Wants, open func(*desk)) (err error) {
	if s, err = asWritten(s); err != nil {
		return err
	}
	script, mistake := p.compile(s)
	if mistake != nil {
		return mistake
	}
	if p.OneProcess && p.alone {
		if err := p.clear(); err != nil {
			return err
		}
	}
	p.live, err = p.begin(&job{script: script, scenario: s}, func(d *desk) {
		d.monitor.Want(w)
		d.hear(p.standIns.chosen)
		open(d)
	})
	return err
}

// rewrite replaces the script of the paused run, from the step at which it is.
func (p *pilot) rewrite(s *scenario.Scenario, w *steer.Wants) error {
	s, err := asWritten(s)
	if err != nil {
		return err
	}
	d := p.live.desk
	k := p.compiler(&d.script)
	if k.steps(s.Steps, d.status.step); k.err != nil {
		return k.err
	}
	d.monitor.Want(w)
	d.hear(p.standIns.chosen)
	d.status.trigger = abi.Trigger{}
	return nil
}

// spareFaults are left for the last steps of a run, and for the harness.
const spareFaults = 100

// stop says where the run is. If it is over, its feedback becomes that of this process.
func (p *pilot) stop(s *scenario.Scenario, paused bool) (steer.Stop, error) {
	l, last := p.live, len(s.Steps)-1
	now := &l.desk.status
	stop := steer.Stop{
		Over: !paused, Cost: costOf(l.head, paused), Monitor: &l.desk.monitor,
		Triggered: paused && now.triggered, It: now.it - 1, State: now.State,
		Full: l.head.Plan.Planned > abi.MaxFaults-spareFaults,
	}
	trigger := now.trigger
	if !paused && trigger == (abi.Trigger{}) { // a failure may come between a claim and its report
		trigger = l.head.Plan.Trigger
	}
	if step := &l.desk.script.steps[last]; now.step == last && step.open && step.cue == timed && (stop.Triggered || !paused) {
		if stop.Claimed = trigger.Name != 0 || trigger.Call != 0; trigger.Call != 0 {
			stop.Call = abi.RareCalls[trigger.Call-1]
		}
	}
	if paused {
		return stop, nil
	}
	p.live, p.cut = nil, l.desk.script.cut
	var err error
	if p.violation, p.output, err = p.verdict(l.ended, nil); err != nil {
		return stop, err
	}
	if stop.Failed = p.violation != nil; stop.Failed && p.OneProcess {
		return stop, nil // what counts is its run in a new process
	}
	_, err = p.takeOver(&job{script: &l.desk.script, event: func(time.Duration) int { return 0 }})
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

func (p *pilot) Branch(key string) (bool, error) {
	if p.shelf.get(key) == nil {
		return false, nil
	}
	p.live = p.branchOf(key)
	return p.live != nil, nil
}

func (p *pilot) Snapshot(key string) (kept bool, err error) {
	before := p.live
	p.live, err = before.keep(key)
	return p.live != before && err == nil, err
}

func (p *pilot) Drop(key string) { p.shelf.drop(key) }
