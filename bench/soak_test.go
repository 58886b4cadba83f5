package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/rig"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
)

// TestSoak_Slow kills a campaign a few times, on a target that fails in several ways. TestLongSoak
// does it for half an hour.
func TestSoak_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	dir, ijongo := prepareCommand(t)
	var out bytes.Buffer
	s := newSoakTest(ijongo, "bench/testdata/fragile", filepath.Join(dir, "campaign"), 2, 1, &out)
	enough := func(s *soakTest) bool { return s.kills >= 2 && s.workerKills >= 1 && len(s.failed) >= 1 }
	if err := s.run(t.Context(), enough, time.Second); err != nil {
		t.Fatalf("%v\n%s", err, out.String())
	}
	t.Log(out.String())
	if !regexp.MustCompile(`(?m)^soak: [1-9]\d* entries and [1-9] failures survived [1-9]\d* kills`).Match(out.Bytes()) {
		t.Errorf("the summary is wrong:\n%s", out.String())
	}
}

// TestSoakSeesALoss: an entry or a failure that is gone is an error.
func TestSoakSeesALoss(t *testing.T) {
	s := newSoakTest("", "", t.TempDir(), 1, 1, nil)
	s.admitted["ca978112ca1bbdca"] = "w0/queue/id:000000,sig:ca978112ca1bbdca"
	if err := s.check(); err == nil || err.Error() != "lost: the entry that was in w0/queue/id:000000,sig:ca978112ca1bbdca" {
		t.Errorf("%v", err)
	}
	s.admitted = nil
	s.failed["key"] = true
	if err := s.check(); err == nil || err.Error() != `lost: the failure "key"` {
		t.Errorf("%v", err)
	}
}

// A soakTest kills a campaign again and again, and remembers what was in its directory:
// nothing of that may ever be missing. Linux only: it finds processes and their
// memory in /proc.
type soakTest struct {
	ijongo  string
	pkg     string
	dir     string
	workers int
	correct bool // the target has no bug
	rng     *rand.Rand
	out     io.Writer

	admitted map[string]string // by the name of an entry: the path where it was seen first
	failed   map[string]bool   // keys of failures

	begun, kills, workerKills int // supervisors started and killed, workers killed
	resumed                   int // killed campaigns of a steered cluster that had gone on from the corpus
	supervisor, target        int // most memory of one process, in kB
	total                     int // and of the whole campaign
}

// A lostError names what was in the directory and is missing now.
type lostError string

func (e lostError) Error() string { return "lost: " + string(e) }

func newSoakTest(ijongo, pkg, dir string, workers int, seed uint64, out io.Writer) *soakTest {
	return &soakTest{
		ijongo: ijongo, pkg: pkg, dir: dir, workers: workers, rng: rand.New(rand.NewPCG(seed, 0)), out: out,
		admitted: make(map[string]string), failed: make(map[string]bool),
	}
}

// run kills campaigns until there is enough. Then it lets one end in order, and
// prints a summary.
func (s *soakTest) run(ctx context.Context, enough func(*soakTest) bool, every time.Duration) error {
	if err := s.undisturbed("-execs", "10"); err != nil { // builds the target
		return err
	}
	for !enough(s) {
		if err := s.life(ctx, enough, every); err != nil {
			return err
		}
		fmt.Fprintf(s.out, "%d supervisors and %d workers killed; %d entries, %d failures, none lost; at most %d MB\n",
			s.kills, s.workerKills, len(s.admitted), len(s.failed), s.total/1024)
	}
	if err := s.undisturbed("-time", "3s"); err != nil {
		return err
	}
	if err := s.regain(); err != nil {
		return err
	}
	fmt.Fprintf(s.out, "soak: %d entries and %d failures survived %d kills of the supervisor and %d of workers; most memory: supervisor %d MB, worker %d MB, campaign %d MB\n",
		len(s.admitted), len(s.failed), s.kills, s.workerKills, s.supervisor/1024, s.target/1024, s.total/1024)
	return nil
}

func (s *soakTest) start(extra ...string) (*exec.Cmd, *bytes.Buffer, error) {
	args := append([]string{"fuzz", "-keep-going", "-workers", strconv.Itoa(s.workers), "-seed", strconv.Itoa(s.begun), "-dir", s.dir}, extra...)
	s.begun++
	c := exec.Command(s.ijongo, append(args, ".")...)
	c.Dir = s.pkg
	printed := new(bytes.Buffer)
	c.Stdout, c.Stderr = printed, printed
	return c, printed, c.Start()
}

// life starts a supervisor, kills some of its workers, and finally kills the
// supervisor.
func (s *soakTest) life(ctx context.Context, enough func(*soakTest) bool, every time.Duration) error {
	c, printed, err := s.start()
	if err != nil {
		return err
	}
	ended := make(chan error, 1)
	go func() { ended <- c.Wait() }()
	defer c.Process.Kill() // it may have ended
	look := time.NewTicker(100 * time.Millisecond)
	defer look.Stop()
	next := time.Now().Add(s.pause(every))
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case err := <-ended:
			return fmt.Errorf("the campaign ended by itself: %v\n%s", err, printed)
		case <-look.C:
		}
		workers := s.measure(c.Process.Pid)
		if err := s.record(); err != nil {
			return err
		}
		if len(workers) == 0 || time.Now().Before(next) {
			continue
		}
		next = time.Now().Add(s.pause(every))
		if s.rng.IntN(3) > 0 && !enough(s) {
			if syscall.Kill(workers[s.rng.IntN(len(workers))], syscall.SIGKILL) == nil {
				s.workerKills++
			}
			continue
		}
		s.kills++
		c.Process.Kill()
		<-ended
		await(workers)
		if err := errors.Join(s.record(), s.noteResumed()); err != nil {
			return err
		}
		return s.check()
	}
}

// pause is the time until the next kill.
func (s *soakTest) pause(mean time.Duration) time.Duration {
	return time.Duration((0.25 + 1.5*s.rng.Float64()) * float64(mean))
}

// undisturbed runs a campaign that ends in order.
func (s *soakTest) undisturbed(flags ...string) error {
	c, printed, err := s.start(flags...)
	if err != nil {
		return err
	}
	if err := c.Wait(); broken(err) {
		return fmt.Errorf("an undisturbed campaign: %w\n%s", err, printed)
	}
	if err := s.record(); err != nil {
		return err
	}
	return s.check()
}

// record remembers what is in the directory.
func (s *soakTest) record() error {
	files, err := corpus.AllFiles(s.dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	for _, f := range files {
		if f.Dead || s.admitted[f.Name] != "" {
			continue
		}
		if _, err := f.Read(); err == nil {
			s.admitted[f.Name] = f.Path
		} else if !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	failures, err := folder.LoadFailures(s.dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for _, f := range failures {
		if s.failed[f.Key] = true; s.correct {
			return fmt.Errorf("a failure of a correct target: %s\n%s", f.Key, f.Text)
		}
	}
	return nil
}

// check returns an error if something is missing that was in the directory.
func (s *soakTest) check() error {
	files, err := corpus.AllFiles(s.dir)
	if err != nil {
		return err
	}
	there := make(map[string]bool)
	for _, f := range files {
		if f.Dead {
			_, err = os.Stat(filepath.Join(s.dir, "suspects", f.Name)) // waits to be judged
		} else {
			_, err = f.Read()
		}
		if err == nil {
			there[f.Name] = true
		}
	}
	for name, path := range s.admitted {
		if !there[name] {
			return lostError("the entry that was in " + path)
		}
	}
	failures, err := folder.LoadFailures(s.dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for key := range s.failed {
		if !slices.ContainsFunc(failures, func(f *folder.Failure) bool { return f.Key == key && len(f.Original) > 0 }) {
			return lostError(fmt.Sprintf("the failure %q", key))
		}
	}
	return nil
}

// measure records the memory of the campaign, and returns its workers. The machines and snapshots
// of a cluster run the same program, but are no children of the supervisor.
func (s *soakTest) measure(supervisor int) (workers []int) {
	sum := resident(supervisor)
	s.supervisor = max(s.supervisor, sum)
	binary, err := filepath.EvalSymlinks(filepath.Join(s.dir, "build", "target.test"))
	if err != nil { // the supervisor is still building it
		return nil
	}
	for _, pid := range rig.Running(func(program string) bool { return strings.HasPrefix(program, filepath.Dir(binary)) }) {
		if parent(pid) == supervisor {
			workers = append(workers, pid)
		}
		kB := resident(pid)
		s.target = max(s.target, kB)
		sum += kB
	}
	s.total = max(s.total, sum)
	return workers
}

// resident is the memory of a process in kB, or 0 if it has ended.
func resident(pid int) (n int) {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		return 0
	}
	_, rest, _ := strings.Cut(string(text), "\nVmRSS:")
	fmt.Sscan(rest, &n)
	return n
}

// parent is the parent of a process, or 0 if the process has ended.
func parent(pid int) (id int) {
	text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	rest := string(text[bytes.LastIndexByte(text, ')')+1:]) // its name may have blanks and brackets
	var state string
	fmt.Sscan(rest, &state, &id) // it fails if the file is gone
	return id
}

// await waits until the processes have ended, as they do after their supervisor.
func await(pids []int) {
	for _, pid := range pids {
		for deadline := time.Now().Add(5 * time.Second); time.Now().Before(deadline); time.Sleep(5 * time.Millisecond) {
			if syscall.Kill(pid, 0) != nil {
				break
			}
		}
	}
}
