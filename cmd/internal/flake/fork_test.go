package flake

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/internal/base/testhost"
	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/simulator"
)

// forks builds testdata/forks for the simulator.
func forks(t testing.TB, env ...string) *Binary {
	if testing.Short() {
		t.Skip("builds the simulated standard library")
	}
	dir, err := filepath.Abs("testdata/forks")
	if err != nil {
		t.Fatal(err)
	}
	overlay, toolchain, err := simulator.Prepare(t.Context(), dir)
	if err != nil {
		testhost.Lacks(t, err)
	}
	b := &Binary{Package: "forks", Path: filepath.Join(t.TempDir(), "forks.test"), Dir: dir, Wall: time.Minute, Forks: true}
	cmd := goenv.Env(toolchain).With("GOWORK=off").With(env...).Command(t.Context(), dir, "test", "-c", "-vet=off", "-overlay", overlay, "-o", b.Path)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	if b.Scratch, err = NewScratch(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := b.Scratch.Remove(); err != nil {
			t.Error(err)
		}
	})
	return b
}

func begun(t testing.TB, b *Binary, name string) *Test {
	test := &Test{Binary: b, Name: name}
	if _, err := test.begin(t.Context()); err != nil {
		t.Fatal(err)
	}
	return test
}

// sameAsFresh checks that a fork is the run that a new process makes.
func sameAsFresh(t *testing.T, b *Binary) {
	test := begun(t, b, "TestAll")
	if !test.shared {
		t.Fatalf("the runs are no forks: %+v", test.calm)
	}
	logs := make(map[string]bool)
	for seed := range uint64(12) {
		w := test.World(seed, nil)
		forked, err := test.run(t.Context(), w)
		if err != nil {
			t.Fatal(err)
		}
		fresh, err := test.runAs(t.Context(), w, job{fresh: true})
		if err != nil {
			t.Fatal(err)
		}
		if forked.Failed() || forked.Hash != fresh.Hash || forked.Log != fresh.Log || logs[forked.Log] {
			t.Errorf("seed %d: a fork has hash %s and\n%s\na new process %s and\n%s", seed, forked.Hash, forked.Log, fresh.Hash, fresh.Log)
		}
		logs[forked.Log] = true
	}
	if n := b.Scratch.servers.started; n != 1 {
		t.Errorf("%d servers were started", n)
	}
}

func TestForks(t *testing.T) {
	b := forks(t, "CGO_ENABLED=0", "GOFLAGS=-trimpath") // shares the standard library that ijongo fuzz compiles
	sameAsFresh(t, b)

	if got := begun(t, b, "TestCrash").calm; got.Outcome != Panic || !strings.HasPrefix(got.Log, "initialised ") {
		t.Errorf("got %s:\n%s", got.Outcome, got.Log)
	}
	if left, err := os.ReadDir(b.sharedTemp()); err != nil || len(left) > 0 {
		t.Errorf("a crash has left %v, %v", left, err)
	}

	b.Wall = 200 * time.Millisecond
	if got := begun(t, b, "TestSpin").calm; got.Outcome != Killed || !strings.Contains(got.Log, "forks.TestSpin") {
		t.Errorf("got %s:\n%s", got.Outcome, got.Log)
	}

	// After these initialisations each run needs a new process.
	for _, how := range []string{"file", "flags"} {
		t.Setenv("SPOIL", how)
		spoilt := *b
		spoilt.Package, spoilt.Wall = how, time.Minute
		if test := begun(t, &spoilt, "TestAll"); test.shared || !strings.Contains(test.calm.Log, "--- PASS: TestAll") {
			t.Errorf("%s: shared is %v, and the log\n%s", how, test.shared, test.calm.Log)
		}
	}
}

// With package net a binary is linked with the C library, which starts its threads.
func TestForksWithCgo_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	if out, err := exec.Command("go", "env", "CGO_ENABLED").Output(); err != nil || string(out) != "1\n" {
		testhost.Lacks(t, "no cgo")
	}
	b := forks(t, "GOFLAGS=-trimpath=false") // as package suite builds
	sameAsFresh(t, b)
	if r, err := b.Run(t.Context(), "TestSpinAndEnd", World{Shared: true}); err != nil || r.Outcome != Pass {
		t.Errorf("got %+v, %v", r, err)
	}
}

func BenchmarkRun(b *testing.B) {
	test := begun(b, forks(b, "GOFLAGS=-trimpath=false"), "TestNothing")
	for name, j := range map[string]job{"fork": {}, "fresh": {fresh: true}} {
		b.Run(name, func(b *testing.B) {
			var cpu time.Duration
			for b.Loop() {
				r, err := test.runAs(b.Context(), test.calmWorld(1), j)
				if err != nil {
					b.Fatal(err)
				}
				cpu += r.CPU
			}
			b.ReportMetric(float64(cpu)/float64(b.N), "child-cpu-ns/op")
		})
	}
}
