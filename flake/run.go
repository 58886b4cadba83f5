package flake

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/simulator/abi"
)

// A Binary is the test binary of a package.
type Binary struct {
	Package string // import path
	Path    string
	Dir     string        // of the package: tests run there
	Args    []string      // for the binary, such as -test.short
	Sub     string        // which subtests, as in -run TestX/Sub
	GOROOT  string        // files below it are not the user's
	Wall    time.Duration // a process that takes longer in real time is ended
	Leaks   bool          // each test fails that leaves goroutines behind
	Scratch *Scratch
	Date    time.Time // when the clock starts in a world that has no date; zero is the simulator's fixed date
}

// A Run is what came of one test in one world.
type Run struct {
	Test  string
	World World
	Report
	Failure // what is wrong; its Outcome may also be Pass or Skip
	Log     string
	CPU     time.Duration
	Wall    time.Duration
}

// Run runs a test in a world.
func (b *Binary) Run(ctx context.Context, test string, w World) (*Run, error) {
	return b.run(ctx, test, &w, "")
}

// Plain runs a test as go test does, outside of any world.
func (b *Binary) Plain(ctx context.Context, test string) (*Run, error) {
	return b.run(ctx, test, nil, "")
}

// run runs a test in a process, with a temporary directory that has the same name
// in every run of the same seed. The trace is written if it has a name.
func (b *Binary) run(ctx context.Context, test string, w *World, trace string) (r *Run, err error) {
	r = &Run{Test: test}
	if w != nil {
		r.World = *w
		r.World.Leaks = b.Leaks
		if w.Date.IsZero() {
			r.World.Date = b.Date
		}
	}
	key := []any{b.Package, test, r.World.Seed}
	for _, h := range r.World.Recipe { // so that the recipes of one seed seldom wait for each other
		key = append(key, h.Spot, h.Visit)
	}
	if w == nil {
		key = append(key, "plain") // it may run beside the worlds
	}
	defer b.Scratch.reserve(key)()
	dir, err := b.Scratch.Folder(key...)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, removeAll(dir)) }()
	p := process{binary: b, log: filepath.Join(dir, "log"), simulated: w != nil}
	tmp, report := filepath.Join(dir, "t"), filepath.Join(dir, "report")
	if err := os.Mkdir(tmp, 0o700); err != nil {
		return nil, err
	}
	env := []string{"TMPDIR=" + tmp, "PWD=" + b.Dir}
	if w != nil {
		env = append(append(env, r.World.Environment()...), abi.EnvReport+"="+report)
	}
	if trace != "" {
		env = append(env, abi.EnvTrace+"="+trace)
	}
	if err := p.run(ctx, b.Arguments(test), env); err != nil {
		return nil, fmt.Errorf("%s: %w", test, err)
	}
	r.CPU, r.Wall = p.state.UserTime()+p.state.SystemTime(), p.wall
	if r.Log, err = readLog(p.log); err != nil {
		return nil, err
	}
	if w != nil {
		if err := r.read(b, report); err != nil {
			return nil, err
		}
	}
	r.Failure = b.judge(r, &p)
	return r, nil
}

// read reads the report of the world.
func (r *Run) read(b *Binary, path string) error {
	report, err := readReport(path)
	if err != nil {
		return err
	}
	if report.Cause == "" && strings.HasPrefix(r.Log, "ijongo: ") {
		return errors.New(strings.TrimSpace(r.Log)) // it has not become a world
	}
	for i := range report.Disturbances {
		d := &report.Disturbances[i]
		d.Where = d.Start
		if f, ok := b.yours(d.Stack); ok {
			d.Where = f
		}
	}
	r.Report = *report
	return nil
}

// Pattern is what go test -run wants to run one test, or one subtest.
func Pattern(test string) string { return "^" + strings.ReplaceAll(test, "/", "$/^") + "$" }

// Arguments are those of go test, for one test.
func (b *Binary) Arguments(test string) []string {
	run := Pattern(test)
	if b.Sub != "" {
		run += "/" + b.Sub
	}
	return append([]string{"-test.run=" + run, "-test.v=true", "-test.paniconexit0", "-test.timeout=10m"}, b.Args...)
}

// readLog reads what a test has printed: all but the middle of a long log.
func readLog(path string) (string, error) {
	const half = 2 << 20
	f, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer f.Close() // it was only read
	info, err := f.Stat()
	if err != nil {
		return "", err
	}
	if info.Size() <= 2*half {
		text, err := os.ReadFile(path)
		return string(text), err
	}
	head, tail := make([]byte, half), make([]byte, half)
	if _, err := f.ReadAt(head, 0); err != nil {
		return "", err
	}
	if _, err := f.ReadAt(tail, info.Size()-half); err != nil {
		return "", err
	}
	return fmt.Sprintf("%s\n[%d bytes omitted]\n%s", head, info.Size()-2*half, tail), nil
}

// A process is one run of a test binary.
type process struct {
	binary    *Binary
	log       string // file
	simulated bool   // it kills its descendants itself, if it exits in order

	state  *os.ProcessState
	wall   time.Duration
	killed bool // it took too long
}

// run starts the process and waits for it. It is in a process group of its
// own, so that what it starts ends with it.
func (p *process) run(ctx context.Context, args, env []string) error {
	out, err := os.Create(p.log)
	if err != nil {
		return err
	}
	defer out.Close() // written by the process alone
	cmd := exec.Command(p.binary.Path, args...)
	cmd.Dir = p.binary.Dir
	cmd.Env = append(outside(os.Environ()), env...)
	cmd.Stdout, cmd.Stderr = out, out
	cmd.SysProcAttr = attributes()
	begin := time.Now()
	if err := cmd.Start(); err != nil {
		return err
	}
	tag := tagProcess(cmd.Process.Pid)
	ended := make(chan struct{})
	go func() {
		cmd.Wait() // the state says more than the error
		close(ended)
	}()
	p.wait(ctx, cmd.Process, ended)
	syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) // an error means that nobody is left
	<-ended
	p.state, p.wall = cmd.ProcessState, time.Since(begin)
	if !p.simulated || !p.state.Success() {
		killTagged(tag) // those that have left the group
	}
	return ctx.Err()
}

// wait returns when the process has ended or must end. One that takes too long
// may print its goroutines first. The time in which others had the processors does
// not count.
func (p *process) wait(ctx context.Context, running *os.Process, ended <-chan struct{}) {
	const grace = 2 * time.Second
	begin := time.Now()
	for left := p.binary.Wall; left > 0; left = p.binary.Wall + waited(running.Pid) - time.Since(begin) {
		select {
		case <-ended:
			return
		case <-ctx.Done():
			return
		case <-time.After(left):
		}
	}
	p.killed = true
	running.Signal(syscall.SIGQUIT) // an error means that it has ended
	select {
	case <-ended:
	case <-ctx.Done():
	case <-time.After(grace):
	}
}

// outside is an environment without the variables that make a world.
func outside(env []string) []string {
	var out []string
	for _, v := range env {
		if !strings.HasPrefix(v, abi.EnvPrefix) {
			out = append(out, v)
		}
	}
	return out
}
