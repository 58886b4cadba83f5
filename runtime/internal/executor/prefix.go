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
	s := &prefixRun{Executor: e, Shortcut: *by, job: j, keys: j.PrefixKeys()}
	ended, err := s.play()
	played.Skipped = s.from + 1
	return e.verdict(ended, err)
}

// play makes the run, and returns how the harness has ended.
func (s *prefixRun) play() (*os.ProcessState, error) {
	if err := s.enter(); err != nil {
		return nil, err
	}
	for {
		paused, err := s.current.wait()
		if !paused {
			return s.current.ended, err
		}
		if err := s.keep(); err != nil {
			s.cache.refused, s.Shared = err, 0 // the run is lost, as when Linux has no room for a fork
			return s.play()
		}
		if s.Cut && s.current.block.Status.Step == s.job.Length-1 {
			return s.current.cut()
		}
		s.request.Alive(nil)
		s.current.resume()
	}
}

// enter begins the run, at a snapshot if there is one.
func (s *prefixRun) enter() (err error) {
	for s.from = len(s.keys) - 1; s.from >= 0; s.from-- {
		if s.current = s.branchOf(s.keys[s.from]); s.current != nil {
			script := &s.current.block.Script
			script.Settings, script.Length = s.job.Settings, s.job.Length
			copy(script.Steps[s.from:], s.job.Steps[s.from:s.job.Length])
			s.plan(s.current.block)
			s.saved = costOf(s.current.head, true)
			return nil
		}
	}
	s.saved = 0
	s.current, err = s.begin(s.job, s.plan)
	return err
}

// plan makes the run pause at each step that is left.
func (s *prefixRun) plan(d *control.Block) {
	for i := s.from + 1; i < d.Script.Length; i++ {
		d.Script.Steps[i].Pause = true
	}
}

// keep makes a snapshot of the paused run if that pays, and goes on in a branch.
func (s *prefixRun) keep() (err error) {
	step, cost := s.current.block.Status.Step, costOf(s.current.head, true)
	least := float64(snapshotSpacing)
	if step == s.Shared-1 {
		least = snapshotCost
	}
	if step >= s.Shared || step == s.from || cost-s.saved < least && !s.Always {
		return nil
	}
	before := s.current
	if s.current, err = before.keep(s.keys[step]); s.current == before {
		s.Shared = 0 // it would be refused again
	}
	s.saved = cost
	return err
}
