package campaign

import (
	"syscall"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/internal/base/testseed"
	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// usedByAll returns the CPU time of this process and of all its descendants that have ended, as Linux has
// counted it. With adoptOrphans that includes those which their parent has not reaped.
func usedByAll(t *testing.T) (sum time.Duration) {
	for pid := 1; pid > 0; {
		pid, _ = syscall.Wait4(-1, nil, syscall.WNOHANG, nil) // the error says that there is no child
	}
	for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		var u syscall.Rusage
		if err := syscall.Getrusage(who, &u); err != nil {
			t.Fatal(err)
		}
		sum += time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	return sum
}

func adoptOrphans(t *testing.T) {
	const setChildSubreaper = 36
	if _, _, errno := syscall.RawSyscall(syscall.SYS_PRCTL, setChildSubreaper, 1, 0); errno != 0 {
		t.Fatal(errno)
	}
	t.Cleanup(func() { syscall.RawSyscall(syscall.SYS_PRCTL, setChildSubreaper, 0, 0) })
}

// accountOf runs a campaign, and checks that its account adds up to what its processes have used.
func accountOf(t *testing.T, c Config) *Result {
	t.Helper()
	before := usedByAll(t)
	r := mustRun(t, c)
	used, a := usedByAll(t)-before, r.Account
	// Linux gives the time of the calling process in ticks of 10 ms, and the campaign saves files after its last report.
	if (used - a.CPU).Abs() > used/20+50*time.Millisecond {
		t.Errorf("the account has %v, and the processes have used %v: %+v", a.CPU, used, a.Tasks)
	}
	if totalCPU(a.Tasks) != a.CPU {
		t.Errorf("the tasks %+v do not add up to %v", a.Tasks, a.CPU)
	}
	stored, err := folder.ReadStatus(c.Folder.Dir)
	if err != nil || stored[0].Progress.Account.CPU != a.CPU || len(stored[0].Progress.Account.Calls) != len(a.Calls) {
		t.Errorf("the directory has another account: %v", err)
	}
	return r
}

func TestTheAccountOfAClusterAddsUp_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	targetOf := buildTargets(t)
	adoptOrphans(t)
	// The first has a process for each machine, and snapshots. The second makes all runs in one process.
	for name, execs := range map[string]uint64{"FuzzSmall": 50, "FuzzOne": 200} {
		r := accountOf(t, Config{Target: targetOf(name), Folder: open(t, t.TempDir()), Execs: execs, Workers: 2, Seed: testseed.Of(1)})
		a := r.Account
		searched := wire.PartOf(&a.Tasks, wire.TaskSearch).CPU
		var runs uint64
		for _, kind := range a.Kinds {
			runs += kind.Runs
		}
		if totalCPU(a.Kinds) != searched || totalCPU(a.Phases) != searched || runs != r.Runs {
			t.Errorf("%s: %d runs in %v have the kinds %+v and the phases %+v", name, r.Runs, searched, a.Kinds, a.Phases)
		}
		if rest := wire.PartOf(&a.Phases, wire.Remainder).CPU; rest > searched/4+100*time.Millisecond {
			t.Errorf("%s: %v of %v are in no phase", name, rest, searched)
		}
	}
}

func TestTheAccountOutlastsTheProcessesOfAWorker(t *testing.T) {
	c, _ := config(t, "panics elsewhere")
	c.KeepGoing, c.Execs = true, 100
	adoptOrphans(t)
	r := accountOf(t, c)
	if r.Restarts == 0 || wire.PartOf(&r.Account.Tasks, wire.TaskConfirm).CPU == 0 {
		t.Errorf("%d restarts, with the tasks %+v", r.Restarts, r.Account.Tasks)
	}
}

// buildTargets builds the harnesses in testdata/branch, and returns their targets by name.
func buildTargets(t *testing.T) func(name string) process.Target {
	t.Setenv("CGO_ENABLED", "0")
	p, err := build.Find(t.Context(), "./testdata/branch")
	if err != nil {
		t.Fatal(err)
	}
	b, err := build.Build(t.Context(), p, build.Options{}, t.TempDir(), t.Logf)
	if err != nil {
		t.Fatal(err)
	}
	return func(name string) process.Target { return process.Target{Binary: b.Path, Dir: p.Dir, Name: name} }
}

func totalCPU(parts []wire.Part) (sum time.Duration) {
	for _, p := range parts {
		sum += p.CPU
	}
	return sum
}
