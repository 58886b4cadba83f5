package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/bench/rig"
	"github.com/ijongo/ijongo/campaign/afl"
	ijonafl "github.com/ijongo/ijongo/runtime/afl"
)

// A stressTest disturbs a target under one version of AFL++ and one protocol: runs
// end close to the timeout, inputs fail in every way, and processes of the target
// are killed, on a machine that has more to do than it has cores. Linux only: it
// finds processes in /proc.
type stressTest struct {
	instance rig.Instance
	sync     string // the protocol
	rng      *rand.Rand

	planted, counted string // files
	tally            *afl.Tally
	begun            time.Time // when the tool began to search
	kills            int
	pause            time.Duration // the longest without a run
}

// kinds is how many failures the target can tell apart.
const kinds = 21

// patience is how long a process may take for anything on a busy machine. What takes
// longer hangs.
const patience = 2 * time.Minute

func aflStress(flags *flag.FlagSet) action {
	length := flags.Duration("time", 20*time.Minute, "how long, for all versions and protocols together")
	load := flags.Int("load", 4, "number of processes that keep the machine busy")
	seed := flags.Uint64("seed", 1, "of the kills")
	only := onlyFlag(flags, "only versions and protocols that match `REGEXP`, such as '5.* futex'")
	return func(ctx context.Context, dir string) error {
		versions, err := tools()
		if err != nil {
			return err
		}
		target, err := aflTarget(ctx, "stress", dir)
		if err != nil {
			return err
		}
		ctx, idle := context.WithCancel(ctx)
		defer idle()
		if err := keepBusy(ctx, *load); err != nil {
			return err
		}
		tests := stressTests(versions, target, dir, *seed)
		tests = slices.DeleteFunc(tests, func(s *stressTest) bool { return !only.MatchString(s.name()) })
		each := *length / time.Duration(max(1, len(tests)))
		return stressAll(ctx, tests, func(s *stressTest) bool { return time.Since(s.begun) >= each }, os.Stdout)
	}
}

func (s *stressTest) name() string { return s.instance.Tool.Version + " " + s.sync }

// stressTests has one for each protocol of each version.
func stressTests(versions []rig.Tool, target, dir string, seed uint64) (tests []*stressTest) {
	for _, t := range versions {
		for _, sync := range t.Syncs() {
			s := &stressTest{sync: sync, rng: rand.New(rand.NewPCG(seed, uint64(len(tests))))}
			at := filepath.Join(dir, t.Version+"-"+sync)
			s.planted, s.counted = filepath.Join(at, "planted"), filepath.Join(at, "tally")
			s.instance = rig.Instance{
				Tool: t, Target: []string{target}, Dir: at, Args: []string{"-t", "20"},
				Env: []string{ijonafl.EnvSync + "=" + sync, ijonafl.EnvTally + "=" + s.counted, "STRESS_PLANTED=" + s.planted,
					"AFL_DISABLE_TRIM=1", "AFL_HANG_TMOUT=200"}, // an input that crashes while it is trimmed is not kept
			}
			tests = append(tests, s)
		}
	}
	return tests
}

// stressAll runs one test after the other, each until it has had enough.
func stressAll(ctx context.Context, tests []*stressTest, enough func(*stressTest) bool, out io.Writer) error {
	fmt.Fprintln(out, "| AFL++ | protocol | runs | processes | killed | inputs kept | failures planted | kinds planted | kinds kept | longest pause |\n"+
		"|---|---|---|---|---|---|---|---|---|---|")
	for _, s := range tests {
		if err := s.run(ctx, enough, out); err != nil {
			return fmt.Errorf("AFL++ %s: %w", s.name(), err)
		}
	}
	return nil
}

// keepBusy starts n processes that work until ctx is done.
func keepBusy(ctx context.Context, n int) error {
	for range n {
		c := exec.CommandContext(ctx, "sh", "-c", "while :; do :; done")
		if err := c.Start(); err != nil {
			return err
		}
		go c.Wait()
	}
	return nil
}

func (s *stressTest) run(ctx context.Context, enough func(*stressTest) bool, out io.Writer) error {
	if err := os.MkdirAll(s.instance.Dir, 0o777); err != nil {
		return err
	}
	if err := os.WriteFile(s.planted, nil, 0o666); err != nil {
		return err
	}
	var err error
	if s.tally, err = afl.CreateTally(s.counted); err != nil {
		return err
	}
	defer s.tally.Close()
	c, err := s.instance.Start(ctx, []byte("begin"))
	if err != nil {
		return err
	}
	ended := make(chan error, 1)
	go func() { ended <- c.Wait() }()
	defer c.Process.Kill() // it may have ended
	if err := s.disturb(ctx, enough, ended); err != nil {
		return err
	}
	if err := stop(c.Process, ended); err != nil {
		return s.instance.Explain(err)
	}
	if err := s.left(c.Process.Pid); err != nil {
		return err
	}
	return s.check(out)
}

// disturb waits until the tool has begun to search. From then on it kills processes
// of the target at random, and checks that runs go on, until there is enough.
func (s *stressTest) disturb(ctx context.Context, enough func(*stressTest) bool, ended <-chan error) error {
	look := time.NewTicker(20 * time.Millisecond)
	defer look.Stop()
	var runs uint64
	var next time.Time
	for since := time.Now(); s.begun.IsZero() || !enough(s); {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case err := <-ended:
			return s.instance.Explain(fmt.Errorf("it ended by itself: %v", err))
		case <-look.C:
		}
		if n := s.tally.Runs(); n != runs {
			if !s.begun.IsZero() {
				s.pause = max(s.pause, time.Since(since))
			}
			runs, since = n, time.Now()
		} else if time.Since(since) > patience {
			return s.instance.Explain(fmt.Errorf("it hangs: no run for %v after %d", patience, runs))
		}
		if s.begun.IsZero() {
			if _, err := s.instance.Stats(); err == nil {
				s.begun = time.Now()
			}
		} else if time.Now().After(next) {
			s.kill()
			next = time.Now().Add(time.Duration(s.rng.IntN(600)) * time.Millisecond)
		}
	}
	return nil
}

// kill kills a process that was started by another process of the target.
func (s *stressTest) kill() {
	all := s.processes()
	started := slices.DeleteFunc(slices.Clone(all), func(pid int) bool { return !slices.Contains(all, rig.Parent(pid)) })
	if len(started) > 0 && syscall.Kill(started[s.rng.IntN(len(started))], syscall.SIGKILL) == nil {
		s.kills++
	}
}

// stop ends the tool as a user does.
func stop(p *os.Process, ended <-chan error) error {
	p.Signal(syscall.SIGTERM) // it may have ended
	select {
	case <-ended: // the exit code is that of a signal or not, by version
		return nil
	case <-time.After(patience):
		return errors.New("it does not end")
	}
}

// left returns an error if processes of the target, or shared memory of the tool, are
// left behind.
func (s *stressTest) left(tool int) error {
	var left []int
	for deadline := time.Now().Add(patience); time.Now().Before(deadline); time.Sleep(20 * time.Millisecond) {
		if left = s.processes(); len(left) == 0 {
			break
		}
	}
	if len(left) > 0 {
		return fmt.Errorf("processes are left: %v", left)
	}
	if ids := segments(tool); len(ids) > 0 {
		return fmt.Errorf("shared memory is left: segments %v", ids)
	}
	return nil
}

// check returns an error if a kind of failure has happened twice and the tool has
// kept no input of that kind. If it happened only once, a kill may have interfered.
// The last failure does not count: the tool may have been stopped while it ran that
// input, or ran it again.
func (s *stressTest) check(out io.Writer) error {
	notes, err := os.ReadFile(s.planted)
	if err != nil {
		return err
	}
	finished := len(notes)
	for finished > 0 && notes[finished-1] == notes[len(notes)-1] {
		finished--
	}
	var happened [kinds]int
	for _, id := range notes[:finished] {
		happened[id%kinds]++
	}
	kept, files, err := s.kept()
	if err != nil {
		return err
	}
	there := 0
	for id, n := range happened {
		if n > 0 {
			there++
		}
		if n > 1 && !kept[id] {
			return fmt.Errorf("lost: failure %d, which has happened %d times", id, n)
		}
	}
	_, err = fmt.Fprintf(out, "| %s | %s | %d | %d | %d | %d | %d | %d | %d | %v |\n", s.instance.Tool.Version, s.sync, s.tally.Runs(), s.tally.Starts(),
		s.kills, files, len(notes), there, len(kept), s.pause.Round(10*time.Millisecond))
	return err
}

// kept are the kinds of failures among the crashes and hangs of the tool.
func (s *stressTest) kept() (kept map[int]bool, files int, err error) {
	kept = map[int]bool{}
	for _, folder := range []string{"crashes", "hangs"} {
		paths, err := filepath.Glob(filepath.Join(s.instance.Out(), folder, "id:*"))
		if err != nil {
			return nil, 0, err
		}
		for _, path := range paths {
			b, err := os.ReadFile(path)
			if err != nil {
				return nil, 0, err
			}
			files++
			if len(b) > 2 && b[2] >= 252 {
				kept[int(b[1]%kinds)] = true
			}
		}
	}
	return kept, files, nil
}

// processes returns those of the target.
func (s *stressTest) processes() []int {
	return rig.Running(func(program string) bool { return program == s.instance.Target[0] })
}

// segments returns the SysV shared memory that a process has created.
func segments(creator int) (ids []string) {
	text, err := os.ReadFile("/proc/sysvipc/shm")
	if err != nil {
		return nil // not every kernel has it
	}
	for line := range strings.Lines(string(text)) {
		if f := strings.Fields(line); len(f) > 4 && f[4] == strconv.Itoa(creator) {
			ids = append(ids, f[1])
		}
	}
	return ids
}
