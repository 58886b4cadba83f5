package simulator

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/ijongo/ijongo/internal/base/testslow"
)

// build builds what is in a folder of testdata, a program or a test, with the
// overlay or without it, and returns the name of the binary.
func build(t testing.TB, dir string, overlaid bool, args ...string) string {
	t.Helper()
	if testing.Short() {
		t.Skip("builds packages of the standard library that the other tests do not need")
	}
	binary := filepath.Join(t.TempDir(), filepath.Base(dir))
	args = append(args, "-o", binary)
	if overlaid {
		overlay, err := useOverlay(t, filepath.Join("testdata", dir))
		if err != nil {
			t.Fatal(err)
		}
		args = append(args, "-overlay", overlay, "-trimpath") // shares the standard library that ijongo fuzz compiles
	}
	cmd := exec.Command("go", args...)
	cmd.Dir = filepath.Join("testdata", dir)
	cmd.Env = append(os.Environ(), "GOWORK=off")
	if dir != "c" {
		cmd.Env = append(cmd.Env, "CGO_ENABLED=0")
	}
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %v\n%s", cmd, err, out)
	}
	return binary
}

// A result is what a process has printed, and what its report says.
type result struct {
	out    string
	code   int
	report string
}

// run starts a binary with a seed, or without one if it is empty.
func run(t testing.TB, binary, seed, world string, args ...string) result {
	t.Helper()
	report := filepath.Join(t.TempDir(), "report")
	cmd := exec.Command(binary, args...)
	if seed != "" {
		cmd.Env = append(os.Environ(), "IJONGO_SEED="+seed, "IJONGO_WORLD="+world, "IJONGO_REPORT="+report)
	}
	out, err := cmd.CombinedOutput()
	if exit := new(exec.ExitError); err != nil && !errors.As(err, &exit) {
		t.Fatal(err)
	}
	said, err := os.ReadFile(report)
	if seed != "" && err != nil && cmd.ProcessState.ExitCode() != 2 {
		t.Fatal(err)
	}
	return result{string(out), cmd.ProcessState.ExitCode(), string(said)}
}

// end returns the fields of the last line of a report.
func (r result) end(t testing.TB) (cause, hash string) {
	t.Helper()
	lines := strings.Split(strings.TrimSpace(r.report), "\n")
	f := strings.Split(lines[len(lines)-1], "\t")
	if len(f) != 9 || f[0] != "end" {
		t.Fatalf("report ends with %q\n%s", f, r.out)
	}
	return f[1], f[3]
}

// TestSeed_Slow runs a program that prints whatever chance decides: all of it is the
// same in each process with one seed, and other seeds change it.
func TestSeed_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	if testing.Short() { // the standard library is not built for each Go
		testSeed(t)
		return
	}
	eachGo(t, testSeed)
}

func testSeed(t *testing.T) {
	seen := seenBinary(t)
	first := sameRuns(t, seen, 20)
	lines := strings.Split(first.out, "\n")
	fixed := map[string]bool{}
	for _, line := range lines[:len(lines)-1] {
		fixed[line] = true
	}
	hashes := map[string]bool{}
	for seed := range 10 {
		r := run(t, seen, fmt.Sprint(seed), "")
		_, hash := r.end(t)
		hashes[hash] = true
		for line := range fixed {
			if !strings.Contains(r.out, line+"\n") {
				delete(fixed, line)
			}
		}
	}
	if len(hashes) != 10 {
		t.Errorf("10 seeds had %d hashes", len(hashes))
	}
	for line := range fixed {
		t.Errorf("10 seeds, and always %s", line)
	}

	t.Setenv("GODEBUG", "fips140=on") // random numbers have another source
	sameRuns(t, seen, 2)
}

// sameRuns runs a program with one seed, and checks that it does the same so many times more.
func sameRuns(t *testing.T, binary string, times int) (first result) {
	first = run(t, binary, "1", "")
	if first.code != 0 {
		t.Fatalf("exit code %d\n%s", first.code, first.out)
	}
	var again sync.WaitGroup
	for range times {
		again.Go(func() {
			if r := run(t, binary, "1", ""); r != first {
				t.Errorf("a second run differs:\n%s%s\nfirst:\n%s%s", r.out, r.report, first.out, first.report)
			}
		})
	}
	again.Wait()
	return first
}

// TestOrdinary_Slow runs a small test suite in three ways that have to look the same: as
// go test has built it, with the overlay, and with a seed too.
func TestOrdinary_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	args := []string{"-test.v", "-test.timeout=30s", "-test.count=2", "-greeting=hi"}
	want := run(t, build(t, "suite", false, "test", "-c", "-vet=off"), "", "", args...)
	suite := build(t, "suite", true, "test", "-c", "-vet=off")
	for _, seed := range []string{"", "1", "2"} {
		got := run(t, suite, seed, "", args...)
		if got.code != want.code || outcome(got.out) != outcome(want.out) {
			t.Errorf("seed %q: exit code %d\n%s\nwant %d\n%s", seed, got.code, outcome(got.out), want.code, outcome(want.out))
		}
	}
}

// outcome leaves out what may differ between two ordinary runs: the order in which
// parallel tests go on, and how long they took.
func outcome(out string) string {
	var lines []string
	for line := range strings.Lines(out) {
		if !regexp.MustCompile(`^=== (CONT|NAME|PAUSE)`).MatchString(line) {
			lines = append(lines, regexp.MustCompile(`\(\d+\.\d+s\)`).ReplaceAllString(line, ""))
		}
	}
	slices.Sort(lines)
	return strings.Join(lines, "")
}

// TestEnds checks how the ends of a process are told apart.
func TestEnds(t *testing.T) {
	suite := build(t, "suite", true, "test", "-c", "-vet=off")
	t.Setenv("FOREVER", "1")
	for _, test := range []struct {
		name, world, cause, out string
		args                    []string
	}{
		{"passes", "", "exit", "PASS", []string{"-test.run=TestFolder"}},
		{"fails", "", "exit", "FAIL: TestFails", []string{"-test.run=TestFails"}},
		{"deadlock", "", "deadlock", "suite.TestForever(", []string{"-test.run=TestForever$"}},
		{"deadlock without an alarm", "", "deadlock", "suite.TestForever(", []string{"-test.run=TestForever$", "-test.timeout=0"}},
		{"timeout", "", "timeout", "panic: test timed out after 1h0m0s", []string{"-test.run=TestForeverBusy", "-test.timeout=1h"}},
		{"turns", "turns=100", "turns", "suite.TestForeverBusy(", []string{"-test.run=TestForeverBusy"}},
		{"panic", "", "panic", "panic: oh", []string{"-test.run=TestForeverPanics"}},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := run(t, suite, "1", test.world, test.args...)
			if cause, _ := r.end(t); cause != test.cause || !strings.Contains(r.out, test.out) {
				t.Errorf("got %s, want %s and %q:\n%s", cause, test.cause, test.out, r.out)
			}
		})
	}
}

// TestSpinning_Slow checks that a goroutine which waits without blocking, as atomics allow,
// ends in spite of that, and that the report does not promise the same run again.
func TestSpinning_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	t.Setenv("FOREVER", "1")
	r := run(t, build(t, "suite", true, "test", "-c", "-vet=off"), "1", "", "-test.run=TestForeverSpins")
	if r.code != 0 || !strings.HasPrefix(r.report, "leak\tcomputes for three seconds without blocking") || strings.Count(r.report, "leak\t") != 1 {
		t.Errorf("exit code %d\n%s\n%s", r.code, r.report, r.out)
	}
}

// TestNeverBlocking checks that time passes for a goroutine that works until a timer fires, and that
// the garbage of a long turn is collected.
func TestNeverBlocking(t *testing.T) {
	t.Setenv("FOREVER", "1")
	if r := run(t, build(t, "suite", true, "test", "-c", "-vet=off"), "1", "", "-test.run=TestForever(Asks|Allocates)"); r.code != 0 {
		t.Error(r.out)
	}
}

// TestEnvironment checks what is said about a variable that makes no sense.
func TestEnvironment(t *testing.T) {
	seen := seenBinary(t)
	for _, test := range []struct{ seed, world, want string }{
		{"-1", "", "ijongo: IJONGO_SEED: want a decimal number\n"},
		{"18446744073709551616", "", "ijongo: IJONGO_SEED: want a decimal number\n"},
		{"1", "delays=2000000", "ijongo: IJONGO_WORLD: what is delays=2000000?\n"},
		{"1", "delays=1,delaymax=3", "ijongo: IJONGO_WORLD: what is delaymax=3?\n"},
		{"1", "keep=3-", "ijongo: IJONGO_WORLD: what is keep=3-?\n"},
		{"1", "speed=3", "ijongo: IJONGO_WORLD: what is speed=3?\n"},
	} {
		if r := run(t, seen, test.seed, test.world); r.code != 2 || r.out != test.want {
			t.Errorf("IJONGO_SEED=%s IJONGO_WORLD=%s: exit code %d, %q, want %q", test.seed, test.world, r.code, r.out, test.want)
		}
	}
}

// BenchmarkTurn passes the turn between two goroutines, in an ordinary process and in
// one with a seed.
func BenchmarkTurn(b *testing.B) {
	suite := build(b, "suite", true, "test", "-c", "-vet=off")
	for _, seed := range []string{"", "1"} {
		b.Run("seed="+seed, func(b *testing.B) {
			cmd := exec.Command(suite, "-test.run=TestTurns", fmt.Sprintf("-turns=%d", b.N))
			cmd.Env = os.Environ()
			if seed != "" {
				cmd.Env = append(cmd.Env, "IJONGO_SEED="+seed)
			}
			var out bytes.Buffer
			cmd.Stdout, cmd.Stderr = &out, &out
			if err := cmd.Run(); err != nil {
				b.Fatalf("%v\n%s", err, &out)
			}
		})
	}
}
