package runner

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Job is one campaign.
type Job struct {
	Subject Subject
	Arm     Arm
	Seed    uint64
	Limit   Cost // what is 0 has none

	// The Runner sets these.
	Control process.Target  // of the subject, if it has one
	Config  campaign.Config // as ijongo fuzz has it, without the seed, the limits and a folder
	Setup   string          // a hash of the binary, the subject and the arm
	Finds   string          // a directory for the input and the timeline of each failure that is replayed
}

// longestRun is the timeout of one run, also on a busy machine.
const longestRun = 10 * time.Minute

// timeout returns that of one run. One that hangs must not hold up a short campaign for long.
func (j *Job) timeout() time.Duration {
	if j.Limit.CPU == 0 {
		return longestRun
	}
	return min(max(time.Duration(j.Limit.CPU*float64(time.Second)), time.Minute), longestRun)
}

// run runs the campaign in this process.
func (j *Job) run(ctx context.Context) (*Record, error) {
	c := j.Config
	c.Seed, c.Execs, c.Timeout = j.Seed, j.Limit.Runs, j.timeout()
	d, err := process.Describe(ctx, c.Target, c.Timeout)
	if err != nil {
		return nil, err
	}
	replays := newReplays(j, c.Target, c.Timeout)
	defer replays.close()
	w := newWatcher(j, d, func(name string, input []byte) (wire.Outcome, error) { return replays.play(ctx, name, input) })
	if j.Control.Binary != "" {
		control := process.NewRunner(j.Control, c.Timeout)
		defer control.Fresh()
		w.control = func(input []byte) (wire.Outcome, error) { return control.Run(ctx, input, false) }
	}
	if j.Arm.Engine != "" {
		return &w.Record, j.runEngine(ctx, w)
	}
	searching, stop := context.WithCancel(ctx)
	defer stop()
	c.Received = func(m wire.Message) {
		w.receive(m)
		if w.over {
			stop()
		}
	}
	result, err := campaign.RunInTemp(searching, c)
	if err := cmp.Or(ctx.Err(), err, w.err); err != nil {
		return nil, err
	}
	if !w.over && j.Limit.Runs == 0 {
		return nil, errors.New("the campaign ended before its limit")
	}
	if j.Subject.Effort {
		w.Effort = effortOf(j.Subject.Bugs, w.covered.Crosses, result.Account, w.failed)
	}
	if j.Subject.Others {
		w.noteAside(result.Aside)
	}
	for _, a := range result.Answers {
		if j.Arm.Aimed && a.Name == j.Subject.Goal {
			w.Funnel = ordered.Map(a.Stages, func(s answer.Stage) Passes { return Passes{s.Text, s.Runs, s.Why} })
		}
	}
	return &w.Record, nil
}

// FindPath returns where the last failure that looked like a bug is kept: with the extension .input
// its input, and with .txt its text and timeline.
func (j *Job) FindPath(bug string) string {
	return filepath.Join(j.Finds, fileName(j.Subject.Name, bug, j.Arm.Name, fmt.Sprint(j.Seed)))
}

// replays are the failures of a campaign that have been run again from the start.
type replays struct {
	*Job
	runner *process.Runner
	alone  map[string]*process.Runner // for the bugs that have an Env
	last   *wire.Outcome              // of runner, since several bugs may fail the same check
}

func newReplays(j *Job, target process.Target, timeout time.Duration) *replays {
	r := &replays{Job: j, runner: process.NewRunner(target, timeout), alone: map[string]*process.Runner{}}
	for _, b := range j.Subject.Bugs {
		if b.Env != nil {
			alone := target
			alone.Env = slices.Concat(target.Env, b.Env) // the last value of a variable counts
			r.alone[b.Name] = process.NewRunner(alone, timeout)
		}
	}
	return r
}

func (r *replays) close() {
	r.runner.Fresh()
	for _, alone := range r.alone {
		alone.Fresh()
	}
}

// play replays an input with a timeline, and keeps both, so that a reader can check that it is the bug.
func (r *replays) play(ctx context.Context, bug string, input []byte) (wire.Outcome, error) {
	o, err := r.outcome(ctx, bug, input)
	if err != nil || o.Ending == wire.OK {
		return o, err
	}
	if err := os.MkdirAll(r.Finds, 0o755); err != nil {
		return o, err
	}
	path, text := r.FindPath(bug), o.Text+"\n"+strings.Join(o.Timeline, "\n")+"\n"
	return o, errors.Join(os.WriteFile(path+".input", input, 0o644), os.WriteFile(path+".txt", []byte(text), 0o644))
}

func (r *replays) outcome(ctx context.Context, bug string, input []byte) (wire.Outcome, error) {
	if alone := r.alone[bug]; alone != nil {
		return alone.Run(ctx, input, true)
	}
	if r.last == nil || !bytes.Equal(input, r.last.Input) {
		o, err := r.runner.Run(ctx, input, true)
		if err != nil {
			return o, err
		}
		r.last = &o
	}
	return *r.last, nil
}
