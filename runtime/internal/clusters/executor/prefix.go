//go:build go1.27

package executor

import (
	"os"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A prefixRun is a run that begins like earlier ones, as the candidates of a shrinker do. It
// continues from the latest snapshot of its prefix, and leaves some for the next.
type prefixRun struct {
	*Executor
	wire.Shortcut
	job     *compiled.Job
	keys    []string // of the run up to the cue of each step
	current *execution
	from    int     // the step of the snapshot that it has continued from, or -1
	saved   float64 // the cost of the run up to its latest snapshot
}

// Costs in scheduling steps. Along a shared prefix there is a snapshot for each snapshotSpacing.
const (
	bootCost        = 700  // of starting a process
	branchCost      = 1000 // of going on from a snapshot
	snapshotCost    = 2 * branchCost
	snapshotSpacing = 10 * branchCost
)

// costOf returns the work of a run since its start, in scheduling steps.
func costOf(head *abi.Head, paused bool) float64 {
	turns := head.Summary.Turns
	for i := range head.State {
		turns += bootCost * uint64(head.State[i].Boots)
		if paused {
			turns += head.State[i].Turns
		}
	}
	return float64(turns)
}

// enter begins the run of a job at the latest snapshot that has one of its keys, or else at its start. Prepare
// may add to the control block. It returns the step of that snapshot, where the run is paused, or -1.
func (e *Executor) enter(j *compiled.Job, keys []string, prepare func(*control.Block)) (x *execution, from int, err error) {
	for from = len(keys) - 1; from >= 0; from-- {
		if e.cache.get(keys[from]) == nil {
			continue
		}
		e.meterStart()
		x = e.branchOf(keys[from])
		if x != nil {
			e.Spec = j.Cluster
			script := &x.block.Script
			script.Settings, script.Length = j.Settings, j.Length
			copy(script.Steps[from:], j.Steps[from:j.Length])
			prepare(x.block)
			return x, from, e.giveOrder(x.block)
		}
	}
	x, err = e.begin(j, prepare)
	return x, -1, err
}

// onceBy makes one run, by a shortcut unless that is nil. It adds to played what the shortcut has saved.
func (e *Executor) onceBy(by *wire.Shortcut, j *compiled.Job, played *wire.Played) (*run.Failure, []byte, error) {
	if by == nil {
		return e.onceOrDebug(j)
	}
	defer func() { played.NoSnapshots = e.cache.off() }()
	j.Recovery = by.Recovery
	if e.OneProcess || j.Experiment != nil { // a snapshot lacks the experiment
		return e.once(j)
	}
	p := &prefixRun{Executor: e, Shortcut: *by, job: j, keys: j.PrefixKeys()}
	ended, err := p.play()
	played.Skipped = p.from + 1
	return e.verdict(ended, err)
}

// play makes the run, and returns how the harness has ended.
func (p *prefixRun) play() (*os.ProcessState, error) {
	if err := p.start(); err != nil {
		return nil, err
	}
	for {
		paused, err := p.current.wait()
		if !paused {
			return p.current.ended, err
		}
		if err := p.keep(); err != nil {
			p.cache.refused, p.Shared = err, 0 // the run is lost, as when Linux has no room for a fork
			return p.play()
		}
		if p.Cut && p.current.block.Status.Step == p.job.Length-1 {
			return p.current.cut()
		}
		p.current.advance(nil)
		p.current.resume()
	}
}

// start begins the run, and makes it pause at each step that is left.
func (p *prefixRun) start() (err error) {
	p.current, p.from, err = p.enter(p.job, p.keys, func(b *control.Block) {
		for i := range b.Script.Steps[:b.Script.Length] {
			b.Script.Steps[i].Pause = true
		}
	})
	p.saved = 0
	if p.from >= 0 {
		p.saved = costOf(p.current.head, true)
	}
	return err
}

// keep makes a snapshot of the paused run if that pays, and goes on in a branch.
func (p *prefixRun) keep() (err error) {
	step, cost := p.current.block.Status.Step, costOf(p.current.head, true)
	least := float64(snapshotSpacing)
	if step == p.Shared-1 {
		least = branchCost
	}
	if step >= p.Shared || step == p.from || cost-p.saved < least && !p.Always {
		return nil
	}
	before := p.current
	p.current, err = before.keep(p.keys[step])
	if p.current == before {
		p.Shared = 0 // it would be refused again
	}
	p.saved = cost
	return err
}
