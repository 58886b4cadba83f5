package campaign

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/afl"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/internal/base/fatal"
	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An AFL is an afl-fuzz that searches instead of the target's own engine.
type AFL struct {
	Tool       *afl.Tool
	Dictionary string // file of words, or ""
	Mutator    string // shared object, or ""
}

// Name returns the name and version of the engine, or "" for the target's own.
func (a *AFL) Name() string {
	if a == nil {
		return ""
	}
	return strings.TrimSpace("afl-fuzz " + a.Tool.Version)
}

const (
	limitEvery  = 10 * time.Millisecond  // between checks whether an instance has made its runs
	tallyEvery  = 250 * time.Millisecond // between reports of its counts
	folderEvery = time.Second            // between looks into its directory
	aflGrace    = 10 * time.Second       // to end in order
)

// An instance is a worker that runs afl-fuzz until its share of the runs is done or
// ctx ends. afl-fuzz searches in a directory of its own inside that of the campaign, from
// which the campaign takes its crashes and hangs.
type instance struct {
	*search
	index int
	quota uint64 // runs; 0 is no limit
	ran   uint64 // by earlier processes
	idle  int    // processes in a row that died in one of their first runs
}

func (i *instance) run(ctx context.Context) error {
	for ctx.Err() == nil {
		over, err := i.session(ctx)
		if over || err != nil {
			return err
		}
		i.events <- instanceRestarted{}
	}
	return nil
}

// session runs one afl-fuzz. It returns over if there is no more to do.
func (i *instance) session(ctx context.Context) (over bool, err error) {
	p, err := i.launch()
	if err != nil {
		return true, err
	}
	stopped := i.watch(ctx, p)
	runs := p.scan()
	i.report(p)
	err = p.tally.Close()
	i.ran += runs
	i.events <- processEnded{worker: i.index, runs: runs}
	state := p.cmd.ProcessState
	switch {
	case err != nil:
		return true, err
	case stopped, state.Success() && i.quota > 0 && i.ran >= i.quota:
		return true, nil
	case state.Success():
		i.Logf("afl-fuzz %s has ended by itself", p.name)
		return true, nil
	}
	return false, i.died(p, runs)
}

// died returns an error if afl-fuzz gave up, or nil if it was killed, so that it makes
// sense to start another one.
func (i *instance) died(p *aflProcess, runs uint64) error {
	if i.idle++; runs > earlyRuns {
		i.idle = 1
	}
	status, ok := p.cmd.ProcessState.Sys().(syscall.WaitStatus)
	if ok && status.Signaled() && i.idle < process.MaxIdleDeaths {
		return nil
	}
	printed := i.Target.Hide(afl.Plain(p.output.String()))
	what := fmt.Sprintf("afl-fuzz %s ended (%v)", p.name, p.cmd.ProcessState)
	if runs == 0 {
		what = fmt.Sprintf("afl-fuzz %s could not begin (%v)", p.name, p.cmd.ProcessState)
	}
	if advice := afl.Advice(printed); advice != "" {
		what += "; " + advice
	}
	return &process.TargetError{What: what, Output: afl.LastLines(printed)}
}

// An aflProcess is a running afl-fuzz.
type aflProcess struct {
	name   string
	dir    string // its directory
	cmd    *exec.Cmd
	output process.Output
	tally  *afl.Tally
	before afl.Stats // of earlier sessions in the directory
	ended  chan struct{}

	stats afl.Stats // its last statistics
	count int       // of entries in its queue
}

func (i *instance) launch() (*aflProcess, error) {
	p := &aflProcess{name: i.Folder.InstanceName(i.index), ended: make(chan struct{})}
	p.dir = filepath.Join(i.Folder.Dir, p.name)
	setup := i.setup(p.name)
	goesOn, err := prepareInstance(p.dir, setup.Version)
	if err != nil {
		return nil, err
	}
	if goesOn {
		setup.Seeds = ""
		if s, err := afl.ReadStats(p.dir); err == nil { // otherwise it was killed before it wrote them
			p.before = s
		}
	}
	if i.quota > 0 {
		setup.Execs = p.before.Execs + i.quota - i.ran
	}
	if p.tally, err = afl.CreateTally(setup.Tally); err != nil {
		return nil, err
	}
	command := slices.Concat(i.AFL.Tool.Command, setup.Args())
	p.cmd = exec.Command(command[0], command[1:]...)
	p.cmd.Dir = i.Target.Dir
	p.cmd.Env = setup.Env(append(os.Environ(), i.Target.Env...))
	p.cmd.Stdout, p.cmd.Stderr = &p.output, &p.output
	p.cmd.SysProcAttr = posix.Child(syscall.SIGTERM) // so that it releases its shared memory and ends its target
	p.cmd.WaitDelay = process.Grace                  // for processes that it started
	if err := p.cmd.Start(); err != nil {
		return nil, errors.Join(fmt.Errorf("cannot start afl-fuzz: %w", err), p.tally.Close())
	}
	go func() {
		defer fatal.OnPanic()
		p.cmd.Wait() // the state says more than the error
		close(p.ended)
	}()
	return p, nil
}

func (i *instance) setup(name string) *afl.Instance {
	t := i.Target
	return &afl.Instance{
		Version: i.AFL.Tool.Version, Name: name, Number: i.index, Sync: i.Folder.Dir, Seeds: i.Folder.AFLSeedsDir(), Seed: i.Seed + uint64(i.index), Timeout: i.Timeout,
		Target:     t.Command(),
		Dictionary: i.AFL.Dictionary, Mutator: i.AFL.Mutator, Records: i.desc.Record > 0,
		Feedback: i.Feedback, Goal: i.Goal, MemLimit: t.MemLimit, Tally: filepath.Join(i.Folder.AFLDir(), name+".tally"),
	}
}

// prepareInstance prepares the directory of an instance for another session, and reports
// whether there was one before. It renames the directories of crashes and hangs, because
// afl-fuzz would delete or rename their files. It removes the notes of another version
// beside the queue, which this version would not remove.
func prepareInstance(dir, version string) (goesOn bool, err error) {
	for _, kind := range []string{"crashes", "hangs"} {
		if err := rotate(filepath.Join(dir, kind)); err != nil {
			return false, err
		}
	}
	stats, err := afl.ReadStats(dir)
	other := err == nil && stats.Version != version
	for _, queue := range []string{"queue", "_resume"} {
		goesOn = goesOn || saved(dir, queue) > 0
		if !other {
			continue
		}
		if err := os.RemoveAll(filepath.Join(dir, queue, ".state")); err != nil {
			return false, err
		}
	}
	return goesOn, nil
}

// rotate renames a directory that is not empty.
func rotate(dir string) error {
	files, err := os.ReadDir(dir)
	if len(files) == 0 {
		return wholefile.IgnoreMissing(err)
	}
	for n := 0; ; n++ {
		to := fmt.Sprintf("%s.%d", dir, n)
		if _, err := os.Lstat(to); errors.Is(err, os.ErrNotExist) {
			return os.Rename(dir, to)
		}
	}
}

// watch reports what the instance does until it has ended. It returns stopped if the
// campaign ended it.
func (i *instance) watch(ctx context.Context, p *aflProcess) (stopped bool) {
	tick, look := time.Tick(tallyEvery), time.Tick(folderEvery)
	var limit <-chan time.Time
	if i.quota > 0 {
		limit = time.Tick(limitEvery)
	}
	halt := ctx.Done()
	stop := func() {
		if stopped {
			return
		}
		stopped = true
		p.cmd.Process.Signal(syscall.SIGINT) // an error means that it has ended
		time.AfterFunc(aflGrace, p.abandon)
	}
	for {
		select {
		case <-p.ended:
			return stopped
		case <-halt:
			halt = nil
			stop()
		case <-limit:
			if i.ran+p.runs() >= i.quota {
				stop() // afl-fuzz looks at its own limit less often
			}
		case <-tick:
			i.report(p)
		case <-look:
			count := p.count
			p.scan()
			if p.count > count && count > 0 {
				i.events <- messageReceived{Find: new(wire.Find), worker: i.index}
			}
		}
	}
}

// abandon kills the process if it has not ended.
func (p *aflProcess) abandon() {
	select {
	case <-p.ended:
	default:
		posix.Kill(-p.cmd.Process.Pid, syscall.SIGKILL) // an error means that no process is left
	}
}

// runs returns how many runs the process has made: as the target counted them, or as
// afl-fuzz reports them if the target does not count.
func (p *aflProcess) runs() uint64 {
	reported := p.stats.Execs - min(p.stats.Execs, p.before.Execs)
	return max(p.tally.Runs(), reported)
}

// scan reads the directory of the instance as far as it is written.
func (p *aflProcess) scan() (runs uint64) {
	if s, err := afl.ReadStats(p.dir); err == nil {
		p.stats = s
	}
	root, writer := filepath.Split(p.dir)
	if files, err := corpus.Files(root, writer); err == nil && len(files) > 0 {
		p.count = len(files)
	}
	p.stats.Crashes, p.stats.Hangs = saved(p.dir, "crashes"), saved(p.dir, "hangs")
	return p.runs()
}

// saved counts the inputs in a directory of an instance.
func saved(dir, kind string) (n int) {
	files, _ := os.ReadDir(filepath.Join(dir, kind)) // it may not be made yet
	for _, f := range files {
		if strings.HasPrefix(f.Name(), "id:") {
			n++
		}
	}
	return n
}

// report reports the counts.
func (i *instance) report(p *aflProcess) {
	s := p.stats
	stats := wire.Stats{Execs: p.runs(), Events: p.tally.Events(), Corpus: p.count, Edges: s.Edges}
	i.events <- messageReceived{Stats: &stats, worker: i.index, afl: &s}
}
