package runner

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/afl"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/internal/base/worktime"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An Engine is a fuzzer other than ijongo's own. It does not report its CPU time, so the runner asks the kernel.
type Engine string

// The engines.
const (
	GoFuzz Engine = "gofuzz" // go test -fuzz, on code that ijongo has not rewritten
	AFL    Engine = "afl"    // afl-fuzz, with the arguments, seeds and mutator of ijongo fuzz -engine afl
)

// pollEvery is the time between two looks at an engine.
const pollEvery = 25 * time.Millisecond

// engineFile returns the path of the test binary of GoFuzz, or of the mutator of AFL.
func (j *Job) engineFile() string { return j.Config.Target.Binary + "." + string(j.Arm.Engine) }

// buildEngine builds engineFile, if the arm has an engine.
func (j *Job) buildEngine(ctx context.Context) error {
	t := j.Config.Target
	switch j.Arm.Engine {
	case GoFuzz:
		_, err := goenv.From(ctx).Go(ctx, t.Dir, "test", "-c", "-vet=off", "-fuzz=^"+t.Name+"$", "-o", j.engineFile(), ".")
		return err
	case AFL:
		if version := j.Config.AFL.Tool.Version; version < "5" {
			return fmt.Errorf("AFL++ %s has no IJON (run testdata/afl/get-5.02c.sh DIR, and set %s=DIR/bin/afl-fuzz)", version, afl.EnvTool)
		}
		d, err := process.Describe(ctx, t, j.timeout())
		if err != nil {
			return err
		}
		return build.Mutator(ctx, &d.Layout, j.engineFile())
	}
	return nil
}

// An engineRun is a campaign of an engine.
type engineRun struct {
	*Job
	watcher *watcher      // records the finds, and sets its field over when the campaign is to end
	dir     string        // temporary
	earlier time.Duration // the CPU time of the engine's processes that have ended
}

// runEngine searches until the watcher has seen enough.
func (j *Job) runEngine(ctx context.Context, w *watcher) (err error) {
	if j.Limit.Runs > 0 {
		return errors.New("this arm counts no runs (limit it with -cpu alone)")
	}
	e := &engineRun{Job: j, watcher: w}
	if e.dir, err = os.MkdirTemp("", "ijongo-engine-"); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(e.dir)) }()
	if j.Arm.Engine == AFL {
		return e.runAFL(ctx)
	}
	return e.runGoFuzz(ctx)
}

// runGoFuzz runs Go's own fuzzer, which cannot be given a seed. That fuzzer exits at every failure, so it is started
// again until the watcher has seen enough.
func (e *engineRun) runGoFuzz(ctx context.Context) error {
	test := e.Subject.Test
	for !e.watcher.over {
		cmd := exec.CommandContext(ctx, e.engineFile(), "-test.run=^$", "-test.fuzz=^"+test+"$",
			"-test.parallel=1", "-test.fuzzcachedir=cache", "-test.fuzzminimizetime=0s")
		cmd.Dir = e.dir
		cmd.Env = append(os.Environ(), e.Config.Target.Env...)
		if err := e.watch(cmd, filepath.Join(e.dir, "testdata", "fuzz", test, "*")); err != nil {
			return err
		}
	}
	return nil
}

func (e *engineRun) runAFL(ctx context.Context) error {
	t := e.Config.Target
	tool := e.Config.AFL.Tool
	instance := &afl.Instance{
		Version: tool.Version, Name: "main", Sync: filepath.Join(e.dir, "out"), Seeds: filepath.Join(e.dir, "in"), Target: t.Command(),
		Seed: e.Seed, Timeout: e.timeout(), Mutator: e.engineFile(), Records: e.watcher.desc.Record > 0, MemLimit: t.MemLimit,
	}
	if err := os.Mkdir(instance.Seeds, 0o777); err != nil {
		return err
	}
	for _, input := range campaign.Seeds(e.watcher.desc, e.Seed) {
		if _, _, err := corpus.Add(instance.Seeds, input); err != nil {
			return err
		}
	}
	words := slices.Concat(tool.Command, instance.Args())
	cmd := exec.CommandContext(ctx, words[0], words[1:]...)
	cmd.Dir = t.Dir
	cmd.Env = instance.Env(slices.Concat(os.Environ(), t.Env, []string{"AFL_CRASHING_SEEDS_AS_NEW_CRASH=1"}))
	return e.watch(cmd, filepath.Join(instance.Sync, instance.Name, "crashes", "id:*"))
}

// watch runs the engine until it ends or the watcher has seen enough. The pattern matches the files in which the engine
// saves failing inputs.
func (e *engineRun) watch(cmd *exec.Cmd, pattern string) error {
	var output bytes.Buffer
	cmd.Stdout = &output
	cmd.Stderr = &output
	cmd.WaitDelay = time.Second
	if err := cmd.Start(); err != nil {
		return err
	}
	ended := make(chan struct{})
	go func() {
		cmd.Wait() // the engine also exits with an error after a find, so only its failing inputs count
		close(ended)
	}()
	defer func() {
		cmd.Process.Signal(os.Interrupt) // an error means that it has ended
		<-ended
	}()
	var cpu time.Duration // the highest reading so far
	failures := 0
	for running := true; running && !e.watcher.over; {
		select {
		case <-ended:
			running = false
			cpu = max(cpu, cmd.ProcessState.UserTime()+cmd.ProcessState.SystemTime())
		case <-time.After(pollEvery):
			cpu = max(cpu, worktime.TreeCPU(cmd.Process.Pid))
		}
		n, err := e.collect(pattern, &wire.Spent{CPU: e.earlier + cpu})
		if err := cmp.Or(err, e.watcher.err); err != nil {
			return err
		}
		failures += n
	}
	e.earlier += cpu
	endsAtFailure := e.Arm.Engine == GoFuzz && failures > 0
	if !e.watcher.over && !endsAtFailure {
		return fmt.Errorf("the engine ended before its limit (%v):\n%s", cmd.ProcessState, afl.LastLines(output.String()))
	}
	return nil
}

// collect gives the watcher the time and the failing inputs, and removes their files. It returns how many there were.
func (e *engineRun) collect(pattern string, spent *wire.Spent) (n int, err error) {
	e.watcher.receive(wire.Message{Spent: spent})
	files, err := filepath.Glob(pattern)
	if err != nil {
		return 0, err
	}
	for _, file := range files {
		input, err := os.ReadFile(file)
		if err != nil || len(input) == 0 { // an empty file is still being written, and the next call collects it
			return n, err
		}
		if e.Arm.Engine == GoFuzz {
			if _, input, err = args.ParseGoFile(input); err != nil {
				return n, err
			}
		}
		if err := errors.Join(e.judge(input, spent), os.Remove(file)); err != nil {
			return n, err
		}
		n++
	}
	return n, nil
}

// judge replays a failing input in ijongo's build, to learn how it fails.
func (e *engineRun) judge(input []byte, spent *wire.Spent) error {
	if e.watcher.over {
		return nil
	}
	o, err := e.watcher.replay("crash", input)
	switch {
	case err != nil:
		return err
	case o.Ending == wire.OK:
		e.watcher.note("a failure did not replay")
	default:
		e.watcher.receive(wire.Message{Spent: spent, Failure: &o})
	}
	return nil
}
