package cluster

import (
	"crypto/sha256"
	"fmt"
	"os"

	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A shortcut is a run that begins like earlier ones, as the candidates of a shrinker do. It
// continues from the latest snapshot on its way, and leaves some for the next.
type shortcut struct {
	*runner
	wire.Shortcut
	job     *job
	keys    []string // of the run up to the cue of each step
	current *live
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
func (r *runner) onceBy(way *wire.Shortcut, j *job, played *wire.Played) (*violation, []byte, error) {
	if way == nil {
		return r.onceOrDebug(j)
	}
	defer func() { played.NoSnapshots = r.shelf.off() }()
	if r.OneProcess {
		return r.once(j)
	}
	s := &shortcut{runner: r, Shortcut: *way, job: j, keys: j.prefixKeys()}
	ended, err := s.play()
	played.Skipped = s.from + 1
	return r.verdict(ended, err)
}

// prefixKeys returns, for each step, a hash of all that a run depends on until its cue has come.
func (j *job) prefixKeys() []string {
	settings, h := j.settings, sha256.New()
	settings.until = 0 // is read after the last step
	fmt.Fprintln(h, settings, j.scenario.Date)
	for _, step := range j.scenario.Steps {
		if fault.Moves[step.Verb].Has(fault.AtStart) {
			fmt.Fprintln(h, step.Target)
		}
	}
	keys := make([]string, len(j.scenario.Steps))
	for i, step := range j.scenario.Steps {
		cue := scenario.Step{At: step.At, Relative: step.Relative}
		if step.When != nil && !step.When.Window() {
			if cue.When = step.When; step.When.On.Kind == scenario.Peer {
				cue.Seed = step.Seed
			}
		}
		fmt.Fprintln(h, cue, cue.Seed)
		keys[i] = string(h.Sum(nil))
		fmt.Fprintln(h, step, step.Seed)
	}
	return keys
}

// play makes the run, and returns how the harness has ended.
func (s *shortcut) play() (*os.ProcessState, error) {
	if err := s.enter(); err != nil {
		return nil, err
	}
	for {
		paused, err := s.current.wait()
		if !paused {
			return s.current.ended, err
		}
		if err := s.keep(); err != nil {
			s.shelf.refused, s.Shared = err, 0 // the run is lost, as when Linux has no room for a fork
			return s.play()
		}
		if s.Cut && s.current.desk.status.step == s.job.length-1 {
			return s.current.cut()
		}
		fuzz.Alive(nil)
		s.current.resume()
	}
}

// enter begins the run, at a snapshot if there is one.
func (s *shortcut) enter() (err error) {
	for s.from = len(s.keys) - 1; s.from >= 0; s.from-- {
		if s.current = s.branchOf(s.keys[s.from]); s.current != nil {
			script := &s.current.desk.script
			script.settings, script.length = s.job.settings, s.job.length
			copy(script.steps[s.from:], s.job.steps[s.from:s.job.length])
			s.plan(s.current.desk)
			s.saved = costOf(s.current.head, true)
			return nil
		}
	}
	s.saved = 0
	s.current, err = s.begin(s.job, s.plan)
	return err
}

// plan makes the run pause at each step that is left.
func (s *shortcut) plan(d *desk) {
	for i := s.from + 1; i < d.script.length; i++ {
		d.script.steps[i].pause = true
	}
}

// keep makes a snapshot of the paused run if that pays, and goes on in a branch.
func (s *shortcut) keep() (err error) {
	step, cost := s.current.desk.status.step, costOf(s.current.head, true)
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
