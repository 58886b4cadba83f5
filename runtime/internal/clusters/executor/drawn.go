//go:build go1.27

package executor

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A drawnCluster makes runs whose steps a search draws while they are in progress. It is a search.Cluster.
type drawnCluster struct {
	*Executor
	compiler *compiled.Compiler
	learning bool                // its runs only teach masks, and give no feedback
	best     map[probe.ID]uint64 // the rank of each max and its like, over all runs and instances
	begun    map[string]bool     // the keys of the prefixes that runs have begun with

	current *execution // nil between two runs
	text    growingText
	saved   float64 // as in a generate.Stop

	// Of the last run:
	failure *run.Failure
	output  []byte
	cut     bool // it has ended without the recovery
	missed  bool // it was cut because the trigger of its last step had not come
}

func (c *drawnCluster) Variant(choose func(scope.Setting) string) (*scope.Spec, error) {
	variant, err := c.Variants.Draw(choose)
	if err != nil {
		return nil, err
	}
	return variant.Scope(), nil
}

func (c *drawnCluster) Applies(s *scenario.Scenario) bool {
	variant, mistake := compiled.Variant(c.Variants, s.Set)
	return mistake == nil && c.compiler.Rewrite(variant, new(compiled.Script), s.Steps, 0) == nil
}

func (c *drawnCluster) Play(s *scenario.Scenario, w *monitor.Wants) (generate.Stop, error) {
	if c.current == nil {
		return c.launch(s, w)
	}
	if err := c.rewrite(s, w); err != nil {
		return generate.Stop{}, err
	}
	openLast(c.current.block, s)
	c.current.resume()
	paused, err := c.playUntil(len(s.Steps) - 1)
	if err != nil {
		return generate.Stop{}, err
	}
	return c.stop(s, paused)
}

// openLast opens the last step of a scenario, and lets the run pause there.
func openLast(b *control.Block, s *scenario.Scenario) {
	last := len(s.Steps) - 1
	step := &b.Script.Steps[last]
	step.Open, step.Pause = true, true
	step.At, step.Relative = s.Steps[last].At, s.Steps[last].Relative // the text of a trigger has no deadline
}

// playUntil plays until the cue of a step, or until the run is over.
func (c *drawnCluster) playUntil(step int) (paused bool, err error) {
	for {
		paused, err = c.current.wait()
		if err != nil || !paused || c.current.block.Status.Step == step {
			return paused, err
		}
		c.current.advance(nil)
		c.current.resume()
	}
}

// maxBegun bounds the prefixes that a search remembers.
const maxBegun = 1 << 14

// launch begins a run, from the latest snapshot of its prefix. It may leave a snapshot at the end of that.
func (c *drawnCluster) launch(s *scenario.Scenario, w *monitor.Wants) (generate.Stop, error) {
	last := len(s.Steps) - 1
	c.text, c.saved = growingText{}, 0
	c.request.Alive(c.text.update(s, 0))
	j := &compiled.Job{Scenario: s}
	if mistake := j.Compile(c.Variants); mistake != nil {
		return generate.Stop{}, mistake
	}
	var keys []string
	if c.cache.disabled == nil {
		keys = j.PrefixKeys()
	}
	from, err := c.enterDrawn(j, keys, w)
	if err != nil {
		return generate.Stop{}, err
	}
	paused, err := c.playUntil(last)
	if err != nil {
		return generate.Stop{}, err
	}
	if paused && from < last && keys != nil && (s.Steps[last].When == nil || c.current.block.Status.Triggered) {
		if err := c.keep(keys[last], s.Steps[last].When != nil); err != nil {
			return generate.Stop{}, err
		}
	}
	return c.stop(s, paused)
}

// enterDrawn starts or continues the run of a job. It returns the step of its snapshot, or -1.
func (c *drawnCluster) enterDrawn(j *compiled.Job, keys []string, w *monitor.Wants) (from int, err error) {
	if c.OneProcess && c.alone {
		if err := c.clear(); err != nil {
			return 0, err
		}
	}
	c.current, from, err = c.enter(j, keys, func(b *control.Block) {
		b.Want(w)
		openLast(b, j.Scenario)
	})
	if err != nil || from < 0 {
		return from, err
	}
	c.saved, c.meter.from = costOf(c.current.head, true)-branchCost, from
	c.current.meterPause()
	c.limiter.impose(&c.current.block.Limit, true)
	if from < j.Length-1 {
		c.current.block.Status.Trigger = abi.Trigger{}
	}
	return from, nil
}

// keep takes a snapshot at the end of a prefix, if that pays. A prefix that ends at a state is likely to be
// used again, and any other is if an earlier run has had it.
func (c *drawnCluster) keep(key string, atState bool) (err error) {
	if len(c.begun) == 0 || len(c.begun) == maxBegun {
		c.begun = map[string]bool{}
	}
	again, replayed := c.begun[key], costOf(c.current.head, true)-c.saved
	c.begun[key] = true
	if replayed < snapshotCost || !again && (!atState || replayed < snapshotSpacing) {
		return nil
	}
	before := c.current
	c.current, err = before.keep(key)
	if c.current != before {
		c.saved -= snapshotCost
	}
	return err
}

func (c *drawnCluster) End(s *scenario.Scenario, w *monitor.Wants, recover bool) (generate.Stop, error) {
	if views := compiled.ViewsOf(c.Spec, s); views != c.current.block.Script.Views {
		c.current.block.Script.Views, c.text = views, growingText{}
	}
	if err := c.rewrite(s, w); err != nil {
		return generate.Stop{}, err
	}
	c.current.block.Script.EndsAtPause = !recover
	c.missed = s.Steps[len(s.Steps)-1].When != nil && !c.current.block.Status.Triggered
	if _, err := c.current.finish(); err != nil {
		return generate.Stop{}, err
	}
	return c.stop(s, false)
}

// rewrite replaces the script of the paused run, from the step at which it is.
func (c *drawnCluster) rewrite(s *scenario.Scenario, w *monitor.Wants) error {
	b := c.current.block
	c.current.advance(c.text.update(s, b.Status.Step))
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
func (c *drawnCluster) stop(s *scenario.Scenario, paused bool) (generate.Stop, error) {
	x, last := c.current, len(s.Steps)-1
	now := &x.block.Status
	stop := generate.Stop{
		Over: !paused, Cost: costOf(x.head, paused), Saved: c.saved, Monitor: &x.block.Monitor,
		Triggered: paused && now.Triggered, It: now.It - 1, Clients: now.Clients, Waits: now.Waits, State: now.State,
		Full: x.head.Plan.Planned > abi.MaxFaults-spareFaults, SetUp: now.SetUp, Times: now.Acted[:],
	}
	c.observe(&stop)
	trigger := now.Trigger
	if !paused && trigger == (abi.Trigger{}) { // a failure may come between a claim and its report
		trigger = x.head.Plan.Trigger
	}
	if step := &x.block.Script.Steps[last]; now.Step == last && step.Open && step.Cue == compiled.Timed && (stop.Triggered || !paused) {
		stop.Claimed = trigger.Name != 0 || trigger.Call != 0
		if trigger.Call != 0 {
			stop.RareCall = abi.RareCalls[trigger.Call-1]
		}
	}
	if paused {
		return stop, nil
	}
	c.current, c.cut = nil, x.block.Script.EndsAtPause
	var err error
	if c.failure, c.output, err = c.verdict(x.ended, nil); err != nil {
		return stop, err
	}
	stop.Failed = c.failure != nil
	stop.Passed = !stop.Failed && !c.cut && !c.limiter.overrun.Cut && (c.workloads == nil || c.workloads.Undecided == 0)
	if c.viewed != nil {
		stop.Viewed = c.viewed.Made
	}
	if stop.Failed && c.OneProcess || c.learning {
		return stop, nil // of a failure in one process, what counts is its run in a new one
	}
	stop.Edges = probe.Run{}.GuidingCounters()
	return stop, c.takeOver(&compiled.Job{Script: &x.block.Script, Event: func(time.Duration) int { return 0 }})
}

// observe adds to a stop what the calls of the run have done.
func (c *drawnCluster) observe(stop *generate.Stop) {
	b, head := c.current.block, c.current.head
	stop.Result = func(step int) generate.Result {
		r, effects := &b.Status.Results[step], b.Effects(step)
		return generate.Result{Status: r.Status, Took: r.Took, Cost: float64(r.Turns), Error: r.Message, Wrote: effects.Wrote, Sent: effects.Sent}
	}
	stop.Sites.Counts = b.SiteCounts()
	stop.Sites.Details = func(site int) (request int, onServer, gap bool) {
		marks := b.Sites.Marks[site]
		return int(b.Sites.Requests[site]), marks&abi.MarkServer != 0, marks&abi.MarkGap != 0
	}
	stop.Sent = b.Credit.Packets[1 : 1+len(c.Machines)]
	stop.Usage = scope.UsageOf(&b.Credit)
	stop.Timeouts = fault.Timeouts(b.Credit.Timeouts)
	stop.Timers = func() (all []generate.Timer) {
		for _, t := range b.AppendTimers(nil, b.Status.Now) {
			all = append(all, generate.Timer{Machine: int(t.Machine) - 1, Step: control.StepOf(int(t.Request)), Due: time.Duration(t.Due)})
		}
		return all
	}
	var named uint64 // the other classes have only the simulator's own timers, as for an injected delay
	for class := range head.LongTimers {
		if head.LongTimers[class].Lasts != 0 {
			named |= 1 << class
		}
	}
	for m := range head.State[:1+len(c.Machines)] {
		stop.TimerClasses |= head.State[m].Timers & named
		if m > 0 {
			stop.TimersOf = append(stop.TimersOf, head.State[m].Timers)
		}
	}
}
