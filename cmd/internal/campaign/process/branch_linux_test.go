package process

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/testhost"
	"github.com/ijongo/ijongo/internal/base/testseed"
	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// buildCluster builds a package with harnesses of package cluster, and returns runners of them.
func buildCluster(t testing.TB, dir string) func(name string) *Runner {
	t.Helper()
	if testing.Short() {
		t.Skip("builds the simulator")
	}
	t.Setenv("CGO_ENABLED", "0")
	p, err := build.Find(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	b, err := build.Build(t.Context(), p, build.Options{}, t.TempDir(), t.Logf)
	if err != nil {
		t.Fatal(err)
	}
	return func(name string) *Runner {
		r := NewRunner(Target{Binary: b.Path, Dir: p.Dir, Name: name}, 10*time.Minute)
		t.Cleanup(r.Fresh)
		return r
	}
}

func scenarioOf(steps ...string) []byte {
	return []byte("ijongo scenario 3 for a cluster\nuntil 1s\n" + strings.Join(steps, "\n") + "\n")
}

func branch(t testing.TB, r *Runner, input []byte, s wire.Shortcut) wire.Outcome {
	t.Helper()
	var o wire.Outcome
	var err error
	for o, err = range r.Ask(t.Context(), slices.Values([]wire.Request{{Input: input, Shortcut: &s}})) {
	}
	if err != nil || o.Played == nil || o.Played.Refused != nil {
		t.Fatalf("%v: %+v\n%s", err, o, input)
	}
	return o
}

// equalsReplay makes a run with snapshots at all steps and one from the start, and compares them.
func equalsReplay(t *testing.T, r *Runner, steps []string) *wire.Played {
	t.Helper()
	input := scenarioOf(steps...)
	got := branch(t, r, input, wire.Shortcut{Shared: len(steps), Always: true})
	want, err := r.Run(t.Context(), input, false)
	if err != nil || want.Played == nil || want.Played.Skipped != 0 || want.Played.Digest.Turns == 0 {
		t.Fatalf("the replay: %v: %+v", err, want)
	}
	if got.Key != want.Key || got.Hash != want.Hash || got.Played.Hash != want.Played.Hash || got.Played.Digest != want.Played.Digest {
		t.Errorf("a branch at step %d differs from its replay:\n%s\n%+v\n%+v\n%s", got.Played.Skipped, got.Text, *got.Played, *want.Played, input)
	}
	if got.Ending != wire.OK {
		t.Errorf("%s\n%s", got.Text, input)
	}
	return got.Played
}

// growTree plays scenarios that each begin like an earlier one.
func growTree(t *testing.T, r *Runner, n int) {
	rng := rand.New(rand.NewPCG(testseed.Of(1), 2))
	actions := []string{"wait", "kill a for 1ms", "powercut a for 50ms", "powercut b for 600ms", "kill b for 200ms", "pause a for 300ms", "partition a from b for 200ms"}
	played := [][]string{nil}
	for range n {
		parent := played[len(played)-1-rng.IntN(min(len(played), 3))]
		steps := slices.Clone(parent[:len(parent)-rng.IntN(min(len(parent), 3)+1)])
		shared := len(steps)
		for range 2 {
			steps = append(steps, fmt.Sprintf("after %dms: %s, seed %d", []int{0, 1, 50, 200, 400}[rng.IntN(5)], actions[rng.IntN(len(actions))], rng.Uint32()))
		}
		if p := equalsReplay(t, r, steps); p.Skipped < shared || p.NoSnapshots != "" {
			t.Fatalf("a run has skipped %d steps of %d (%s)", p.Skipped, shared, p.NoSnapshots)
		}
		played = append(played, steps)
	}
}

func TestBranchesOfTheRegister_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	growTree(t, buildCluster(t, "../../../../examples/register")("FuzzRepaired"), 8)
}

func TestBranches_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	runner := buildCluster(t, "../testdata/branch")
	steps := []string{"at 500ms: kill a for 1ms", "at 700ms: wait", "at 900ms: wait"}
	t.Run("files", func(t *testing.T) { growTree(t, runner("FuzzFiles"), 16) })
	t.Run("slow forks", func(t *testing.T) {
		r := runner("FuzzFiles")
		r.target.Binary = slowed(t, r.target.Binary, "mmap")
		// No machine runs between these steps, so nothing but a snapshot waits for its fork.
		steps := append([]string{"at 500ms: wait"}, slices.Repeat([]string{"after 0s: wait"}, 4)...)
		equalsReplay(t, r, steps)
		if p := equalsReplay(t, r, steps); p.Skipped != len(steps) || p.NoSnapshots != "" {
			t.Errorf("a run has skipped %d steps of %d (%s)", p.Skipped, len(steps), p.NoSnapshots)
		}
	})
	t.Run("the runner's goroutines do not count", func(t *testing.T) {
		equalsReplay(t, runner("FuzzBackground"), steps)
	})
	t.Run("refused", func(t *testing.T) {
		for name, why := range map[string]string{
			"FuzzPrivate":   "machine a has a private mapping of /data/private",
			"FuzzAnonymous": "machine a has a shared mapping of /dev/zero",
			"FuzzChild":     "machine a has started a child process",
			"FuzzOne":       "the machines share a process",
		} {
			r := runner(name)
			equalsReplay(t, r, steps)
			if p := equalsReplay(t, r, steps); p.Skipped != 0 || !strings.HasPrefix(p.NoSnapshots, why) {
				t.Errorf("%s has skipped %d steps, and notes %q; want %q", name, p.Skipped, p.NoSnapshots, why)
			}
		}
	})
	t.Run("ancestors evicted", func(t *testing.T) {
		r := runner("FuzzFiles")
		r.target.SnapshotMemory = 1
		equalsReplay(t, r, steps)
		if p, n := equalsReplay(t, r, steps), len(descendants(t, r)); p.Skipped != len(steps) || n != 1+3 {
			t.Errorf("%d steps skipped, %d processes; want %d, and a janitor and one snapshot", p.Skipped, n, len(steps))
		}
	})
	t.Run("memory is bounded", func(t *testing.T) {
		const limit = 64 << 20
		r := runner("FuzzFiles")
		r.target.SnapshotMemory = limit
		var chain []string
		most := 0
		for i := range 18 { // later one snapshot alone exceeds the limit
			chain = append(chain, fmt.Sprint("after 500ms: wait, seed ", i))
			branch(t, r, scenarioOf(chain...), wire.Shortcut{Shared: len(chain), Always: true, Cut: true})
			most = max(most, anonymousMemory(t, slices.DeleteFunc(descendants(t, r), isJanitor)))
		}
		t.Logf("at most %d kB", most>>10)
		if most > limit || most < limit/2 {
			t.Errorf("the snapshots took up to %d MB of %d", most>>20, limit>>20)
		}
	})
	t.Run("snapshots killed", func(t *testing.T) {
		r := runner("FuzzFiles")
		equalsReplay(t, r, steps)
		for _, pid := range descendants(t, r) {
			syscall.Kill(pid, syscall.SIGKILL)
		}
		if p := equalsReplay(t, r, steps); p.Skipped != 0 {
			t.Errorf("%d steps skipped", p.Skipped)
		}
	})
	t.Run("living snapshots are charged", func(t *testing.T) {
		r := runner("FuzzFiles")
		p, err := r.target.launch(wire.Config{
			Mode: wire.Search, Seed: testseed.Of(0), Corpus: t.TempDir(), Queue: "w0", Workers: 1, MaxLen: wire.MaxInput, Execs: 80,
			Feedback: []string{"archive"}, Steer: wire.SteerOn, AtOnce: true,
			// Prefixes have to be common, and cost enough for a snapshot. In an outage a file would be read to its end.
			Without: "lean,random,scatter,revisit,outage",
		}, Counters{})
		if err != nil {
			t.Fatal(err)
		}
		defer p.release()
		var last wire.Message
		for m := range p.messages {
			if m.Failure != nil {
				t.Errorf("the search ends early: %s\n%s", m.Failure.Text, m.Failure.Input)
			}
			if m.Stats != nil {
				last = m
			}
		}
		<-p.ended
		if last.Stats == nil || last.Stats.Steering == nil || last.Stats.Steering.Branches == 0 {
			t.Fatalf("no branch: %+v\n%s", last.Stats, &p.output)
		}
		// The rest is the cost of ending them.
		if all := p.cmd.ProcessState.UserTime() + p.cmd.ProcessState.SystemTime(); last.Spent.CPU > all || last.Spent.CPU < all*8/10 {
			t.Errorf("it reports %v of %v", last.Spent.CPU, all)
		} else {
			t.Logf("it reports %v of %v", last.Spent.CPU, all)
		}
	})
	t.Run("runner killed", func(t *testing.T) {
		r := runner("FuzzFiles")
		equalsReplay(t, r, steps)
		worker, left := r.p.cmd.Process, descendants(t, r)
		dirs := func() []string {
			found, _ := filepath.Glob(fmt.Sprintf("/dev/shm/ijongo-*-%08d", worker.Pid))
			return found
		}
		if len(left) != 1+3*len(steps) || len(dirs()) == 0 {
			t.Fatalf("processes %v, directories %v", left, dirs())
		}
		worker.Kill()
		for began := time.Now(); len(left) > 0 || len(dirs()) > 0; time.Sleep(10 * time.Millisecond) {
			if left = slices.DeleteFunc(left, gone); time.Since(began) > time.Minute {
				t.Fatalf("processes %v and directories %v are left", left, dirs())
			}
		}
	})
}

// slowed returns a program that runs a binary with a system call delayed, as on a busy machine.
func slowed(t *testing.T, binary, call string) string {
	strace := fmt.Sprintf("strace -D -f -qq --seccomp-bpf -o /dev/null -e trace=%s -e inject=%[1]s:delay_enter=2000", call)
	if out, err := exec.Command("sh", "-c", strace+" true").CombinedOutput(); err != nil {
		testhost.Lacks(t, "needs strace and ptrace: ", err, ": ", string(out))
	}
	name := filepath.Join(t.TempDir(), "slowed")
	if err := os.WriteFile(name, fmt.Appendf(nil, "#!/bin/sh\nexec %s %s \"$@\"\n", strace, quote.Shell(binary)), 0o755); err != nil {
		t.Fatal(err)
	}
	return name
}

// descendants returns the children of a runner's process. Between runs they have none.
func descendants(t *testing.T, r *Runner) (pids []int) {
	all, err := filepath.Glob("/proc/[0-9]*")
	if err != nil {
		t.Fatal(err)
	}
	for _, dir := range all {
		pid, _ := strconv.Atoi(filepath.Base(dir))
		if f := statOf(pid); f != nil && f[1] == strconv.Itoa(r.p.cmd.Process.Pid) {
			pids = append(pids, pid)
		}
	}
	return pids
}

// anonymousMemory returns the bytes that some processes have together, without files.
func anonymousMemory(t *testing.T, pids []int) (sum int) {
	for _, pid := range pids {
		text, err := os.ReadFile(fmt.Sprintf("/proc/%d/smaps_rollup", pid))
		_, value, _ := strings.Cut(string(text), "Pss_Anon:")
		kB := 0
		if _, bad := fmt.Sscan(value, &kB); err != nil || bad != nil {
			t.Fatal(err, bad)
		}
		sum += kB << 10
	}
	return sum
}

// statOf returns the fields of /proc/PID/stat from the state on, or nil.
func statOf(pid int) []string {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return nil
	}
	return strings.Fields(string(stat[strings.LastIndexByte(string(stat), ')')+1:]))
}

// isJanitor reports whether a process leads a session.
func isJanitor(pid int) bool { return statOf(pid)[3] == strconv.Itoa(pid) }

func gone(pid int) bool {
	f := statOf(pid)
	return f == nil || f[0] == "Z"
}

// BenchmarkBranch measures the CPU time of a branch of the register that ends at once, and of
// one that first becomes a snapshot itself.
func BenchmarkBranch(b *testing.B) {
	runner := buildCluster(b, "../../../../examples/register")
	for _, shared := range []int{1, 2} {
		b.Run([]string{1: "branch", 2: "branch+snapshot+branch"}[shared], func(b *testing.B) {
			r, before := runner("FuzzRepaired"), childrenCPU()
			for i := 0; b.Loop(); i++ {
				input := scenarioOf(fmt.Sprint("at 300ms: wait, seed ", i), "after 1ms: wait")
				branch(b, r, input, wire.Shortcut{Shared: shared, Always: true, Cut: true})
			}
			r.Fresh()
			b.ReportMetric((childrenCPU()-before).Seconds()*1e3/float64(b.N), "cpu-ms/op")
		})
	}
}

func childrenCPU() time.Duration {
	var u syscall.Rusage
	syscall.Getrusage(syscall.RUSAGE_CHILDREN, &u) // fails for other arguments only
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
