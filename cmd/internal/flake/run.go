package flake

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/simulator/abi"
	"github.com/ijongo/ijongo/runtime/tool/limits"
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
	Forks   bool          // it was built with the overlay, so a search may fork it after initialisation
	Scratch *Scratch
	Date    time.Time // when the clock starts in a world that has no date; zero is the simulator's fixed date

	filter filter // of -run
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

	all []Failure // Failure is one of them; several subtests may fail
}

// Run runs a test in a world.
func (b *Binary) Run(ctx context.Context, test string, w World) (*Run, error) {
	return b.run(ctx, job{test: test, args: b.Arguments(test), world: &w})
}

// Plain runs a test as go test does, outside of any world, but under its conditions: with
// as many processors, and with Leaks as much time after the test.
func (b *Binary) Plain(ctx context.Context, test string) (*Run, error) {
	return b.run(ctx, job{test: test, args: b.Arguments(test)})
}

// A job describes a run.
type job struct {
	test  string
	args  []string
	world *World // nil is plain go test
	trace string // file to write
	fresh bool   // in a new process, even if a fork would do
}

func (b *Binary) runOnce(ctx context.Context, j job) (r *Run, err error) {
	r = &Run{Test: j.test}
	if j.world != nil {
		r.World = *j.world
		r.World.Leaks = b.Leaks
		if r.World.Date.IsZero() {
			r.World.Date = b.Date
		}
	}
	hits := limits.Host().Hits()
	err = errNoFork
	if b.Forks && r.World.Shared && r.World.Date.Equal(b.Date) && j.trace == "" && !j.fresh {
		if request := forkRequest(r.World, j.args); len(request) <= abi.MaxForkRequest {
			err = b.fork(ctx, r, request)
		}
	}
	if errors.Is(err, errNoFork) {
		err = b.start(ctx, r, j)
	}
	if err == nil && r.Failed() {
		err = limits.Host().Since(hits) // a child of the test may have been the victim
	}
	if err == nil && r.Outcome == Killed {
		err = limits.Host().Throttled(hits, b.Wall)
	}
	if err != nil {
		return nil, inRun(err, cmp.Or(j.test, b.Package), j.world)
	}
	return r, nil
}

// start makes a run in a new process, with a temporary directory that has the same name
// in every run of the same seed.
func (b *Binary) start(ctx context.Context, r *Run, j job) (err error) {
	key := []any{b.Package, j.test, r.World.Seed}
	for _, h := range r.World.Recipe { // so that the recipes of one seed seldom wait for each other
		key = append(key, h.Spot, h.Visit)
	}
	if j.world == nil {
		key = []any{b.Package, "plain"} // one at a time, as tests may use fixed ports
	}
	defer b.Scratch.reserve(key)()
	dir, err := b.Scratch.Folder(key...)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, lease.RemoveAll(dir)) }()
	p := process{binary: b, log: filepath.Join(dir, "log"), simulated: j.world != nil}
	tmp := filepath.Join(dir, "t")
	if r.World.Shared {
		tmp = b.sharedTemp()
		defer func() { err = errors.Join(err, b.removeTemp(&p)) }()
	}
	if err := os.MkdirAll(tmp, 0o700); err != nil {
		return err
	}
	report, err := os.Create(filepath.Join(dir, "report"))
	if err != nil {
		return err
	}
	defer report.Close() // it is only read
	if err := p.run(ctx, j.args, append(b.environment(r, j, report.Name()), "TMPDIR="+tmp)); err != nil {
		return err
	}
	charge(ctx, p.cpu)
	log, err := os.Open(p.log)
	if err != nil {
		return err
	}
	defer log.Close() // it is only read
	return r.collect(&p, log, report)
}

// environment returns the variables that make a new process the run.
func (b *Binary) environment(r *Run, j job, report string) []string {
	if j.world == nil {
		env := []string{"GOMAXPROCS=4"}
		if b.Leaks {
			env = append(env, abi.EnvLinger+"="+leakPatience.String())
		}
		return env
	}
	env := append(r.World.Environment(), abi.EnvReport+"="+report)
	if j.trace != "" {
		env = append(env, abi.EnvTrace+"="+j.trace)
	}
	return env
}

// collect reads what a process has left, and judges it.
func (r *Run) collect(p *process, log, report *os.File) (err error) {
	r.CPU, r.Wall = p.cpu, p.wall
	if r.Log, err = readLog(log); err != nil {
		return err
	}
	if p.simulated {
		if err := r.Report.read(report, p.binary); err != nil {
			return err
		}
	}
	if err := p.ourFault(r); err != nil {
		return err
	}
	if p.simulated && r.Cause == "" && strings.HasPrefix(r.Log, "ijongo: ") {
		return errors.New(strings.TrimSpace(r.Log)) // it has not become a world
	}
	r.Failure = p.binary.judge(r, p)
	r.all = []Failure{r.Failure}
	r.judgeBy(nil)
	return nil
}

// Arguments are those of go test, for one test.
func (b *Binary) Arguments(test string) []string { return b.arguments(b.pattern(test), "off") }

// arguments returns as many arguments for any run, as a fork cannot change their number.
func (b *Binary) arguments(run, shuffle string) []string {
	return append([]string{"-test.run=" + run, "-test.v=true", "-test.paniconexit0", "-test.timeout=10m", "-test.shuffle=" + shuffle}, b.Args...)
}

// readLog reads what a test has printed: all but the middle of a long log.
func readLog(f *os.File) (string, error) {
	const half = 2 << 20
	size, err := f.Seek(0, io.SeekEnd)
	if err != nil {
		return "", err
	}
	if size <= 2*half {
		text, err := readAt(f, 0, size)
		return string(text), err
	}
	head, errHead := readAt(f, 0, half)
	tail, errTail := readAt(f, size-half, half)
	return fmt.Sprintf("%s\n[%d bytes omitted]\n%s", head, size-2*half, tail), errors.Join(errHead, errTail)
}

func readAt(f *os.File, offset, size int64) ([]byte, error) {
	b := make([]byte, size)
	_, err := f.ReadAt(b, offset)
	return b, err
}
