package executor

import (
	"os"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/control"
	"github.com/ijongo/ijongo/runtime/internal/run"
	"github.com/ijongo/ijongo/runtime/internal/script"
)

// A prefixRun is a run that begins like earlier ones, as the candidates of a shrinker do. It
// continues from the latest snapshot of its prefix, and leaves some for the next.
type prefixRun struct {
	*Executor
	wire.Shortcut
	job     *script.Job
	keys    []string // of the run up to the cue of each step
	current *execution
	from    int     // the step of the snapshot that it has continued from, or -1
	saved   float64 // the cost of the run up to its latest snapshot
}

// A snapshot and its branch cost about as much as snapshotCost scheduling steps. Along a shared prefix
// there is one for each snapshotSpacing.
const (
	snapshotCost    = 1000
	snapshotSpacing = 10 * snapshotCost
)

// onceBy is once by a shortcut, unless that is nil. It adds to played what has come of that.
func (e *Executor) onceBy(by *wire.Shortcut, j *script.Job, played *wire.Played) (*run.Failure, []byte, error) {
	if by == nil {
		return e.onceOrDebug(j)
	}
	defer func() { played.NoSnapshots = e.cache.off() }()
	if e.OneProcess {
		return e.once(j)
	}
	p := &prefixRun{Executor: e, Shortcut: *by, job: j, keys: j.PrefixKeys()}
	ended, err := p.play()
	played.Skipped = p.from + 1
	return e.verdict(ended, err)
}

// play makes the run, and returns how the harness has ended.
func (p *prefixRun) play() (*os.ProcessState, error) {
	if err := p.enter(); err != nil {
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
		p.request.Alive(nil)
		p.current.resume()
	}
}

// enter begins the run, at a snapshot if there is one.
func (p *prefixRun) enter() (err error) {
	for p.from = len(p.keys) - 1; p.from >= 0; p.from-- {
		if p.current = p.branchOf(p.keys[p.from]); p.current != nil {
			script := &p.current.block.Script
			script.Settings, script.Length = p.job.Settings, p.job.Length
			copy(script.Steps[p.from:], p.job.Steps[p.from:p.job.Length])
			p.plan(p.current.block)
			p.saved = costOf(p.current.head, true)
			return nil
		}
	}
	p.saved = 0
	p.current, err = p.begin(p.job, p.plan)
	return err
}

// plan makes the run pause at each step that is left.
func (p *prefixRun) plan(b *control.Block) {
	for i := p.from + 1; i < b.Script.Length; i++ {
		b.Script.Steps[i].Pause = true
	}
}

// keep makes a snapshot of the paused run if that pays, and goes on in a branch.
func (p *prefixRun) keep() (err error) {
	step, cost := p.current.block.Status.Step, costOf(p.current.head, true)
	least := float64(snapshotSpacing)
	if step == p.Shared-1 {
		least = snapshotCost
	}
	if step >= p.Shared || step == p.from || cost-p.saved < least && !p.Always {
		return nil
	}
	before := p.current
	if p.current, err = before.keep(p.keys[step]); p.current == before {
		p.Shared = 0 // it would be refused again
	}
	p.saved = cost
	return err
}
