package simulator

import (
	"os/exec"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/base/testhost"
	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// TestC_Slow runs the tests of testdata/c, on Linux and in the simulator.
func TestC_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	if out, err := exec.Command("go", "env", "CGO_ENABLED").Output(); err != nil || string(out) != "1\n" || runtime.GOARCH != "amd64" {
		testhost.Lacks(t, "needs cgo and amd64")
	}
	if !testhost.HasFSGSBASE() {
		testhost.Lacks(t, "needs a processor with FSGSBASE") // or else C would sleep in real time
	}
	binary := build(t, "c", true, "test", "-c")
	if r := run(t, binary, "", ""); r.code != 0 {
		t.Fatalf("on Linux:\n%s", r.out)
	}
	if r := run(t, binary, "1", "", "-test.run=TestSignals"); r.code != 0 {
		t.Errorf("with signals:\n%s", r.out)
	}
	if r := run(t, "sh", "1", "", "-c", `ulimit -d 1000000 && exec "$0" -test.run=TestMany`, binary); r.code != 0 {
		t.Errorf("with a limit on memory:\n%s", r.out)
	}
	t.Run("seeds", func(t *testing.T) { testCSeeds(t, binary) })
	t.Run("ends", func(t *testing.T) { testCEnds(t, binary) })
}

// testCSeeds checks that all that C sees follows from the seed, and so does the order of its threads.
func testCSeeds(t *testing.T, binary string) {
	const seeds, world = 8, "switches=100000,delays=1000"
	args := []string{"-test.skip=TestSignals|TestMany", "-nap=10m"}
	seen := map[string]map[string]bool{"workers": {}, "chance": {}}
	for seed := range seeds {
		first, second := run(t, binary, strconv.Itoa(seed), world, args...), run(t, binary, strconv.Itoa(seed), world, args...)
		if first.code != 0 || first != second || strings.Contains(first.report, "leak\t") || strings.Contains(first.out, "ijongo:") {
			t.Fatalf("seed %d:\n%s%s\nand then:\n%s%s", seed, first.out, first.report, second.out, second.report)
		}
		for line := range strings.Lines(first.out) {
			if what, value, _ := strings.Cut(line, ": "); seen[what] != nil {
				seen[what][value] = true
			}
		}
	}
	if len(seen["workers"]) < 3 || len(seen["chance"]) != seeds {
		t.Errorf("the seeds differ too little: %v", seen)
	}
}

func testCEnds(t *testing.T, binary string) {
	for _, c := range []struct {
		end, setting string
		code         int
		out, report  string
	}{
		{"exit", "", 7, `^$`, "end\texit\t7\t"},
		{"abort", "", 2, `^fatal error: SIGABRT: abort in C\n\ngoroutine \d+ \[running\]:\nc._Cfunc_abort`, "end\tpanic\t"},
		{"crash", "", 2, `^SIGSEGV: (?s:.*)signal arrived during cgo execution\n(?s:.*)\nc._Cfunc_crash`, "end\tpanic\t"},
		{"chain", "", 2, `^SIGSEGV: (?s:.*)signal arrived during cgo execution\n(?s:.*)\nc._Cfunc_crash`, "end\tpanic\t"},
		{"twice", "", 2, `^SIGSEGV: (?s:.*)signal arrived during cgo execution\n(?s:.*)\nc._Cfunc_faultTwice`, "end\tpanic\t"},
		{"system", "", 0, `^ijongo: the simulation has no system call clone \(called by C.system at .*c.go:\d+\)\nsystem: false\n`, "end\texit\t0\t"},
		{"system", "real", 0, `^system: true\n`, "leak\tcalls C, which is not simulated: IJONGO_C=real is set\n"},
	} {
		t.Setenv(abi.EnvC, c.setting)
		r := run(t, binary, "1", "", "-test.run=TestEnd", "-end="+c.end)
		if r.code != c.code || !regexp.MustCompile(c.out).MatchString(r.out) || !strings.Contains(r.report, c.report) {
			t.Errorf("%+v: exit code %d\n%s%s", c, r.code, r.out, r.report)
		}
	}
}
