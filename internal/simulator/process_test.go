package simulator

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/base/testhost"
	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// TestProcess_Slow runs the tests of testdata/process, which are about clocks, descriptors and children.
func TestProcess_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	binary := build(t, "process", true, "test", "-c")
	t.Run("clocks", func(t *testing.T) { testClocks(t, binary) })
	t.Run("date", func(t *testing.T) { testDate(t, binary) })
	t.Run("descriptors", func(t *testing.T) { testDescriptors(t, binary) })
	t.Run("children", func(t *testing.T) {
		isolated(t, binary, nil, "-test.run=TestChild") // Linux is the reference
		for _, world := range []string{"", "switches=200000", "switches=50000,delays=20000,delaymax=4ms"} {
			isolated(t, binary, []string{abi.EnvSeed + "=1", abi.EnvWorld + "=" + world}, "-test.run=TestChild")
		}
		isolated(t, binary, []string{abi.EnvSeed + "=0", abi.EnvTestSeed + "=7"}, "-test.run=TestChildIsReal")
	})
	t.Run("confinement", func(t *testing.T) { isolated(t, binary, nil, "-test.run=TestOutside") })
}

// isolated runs tests in PID and network namespaces of their own, where a fault of the simulator
// harms nobody.
func isolated(t *testing.T, binary string, env []string, args ...string) {
	t.Helper()
	unshare := []string{"--map-root-user", "--net", "--pid", "--fork", "--mount-proc", "--kill-child"}
	if out, err := exec.Command("unshare", append(unshare, "true")...).CombinedOutput(); err != nil {
		testhost.Lacks(t, "no namespaces: ", err, ": ", string(out))
	}
	// The shell is process 1, which ignores signals and reaps orphans.
	args = slices.Concat(unshare, []string{"sh", "-c", `env "$@"; exit $?`, "sh"}, env, []string{binary, "-test.v", "-test.timeout=5m"}, args)
	out, err := exec.CommandContext(t.Context(), "unshare", args...).CombinedOutput()
	if err != nil {
		t.Errorf("%v: %v\n%s", env, err, out)
	} else if bytes.Contains(out, []byte("--- SKIP")) {
		t.Logf("%s", out)
	}
}

func testClocks(t *testing.T, binary string) {
	t.Setenv(abi.EnvDate, "2001-02-03") // far from the real clock
	for _, seed := range []string{"", "1", "2"} {
		if r := run(t, binary, seed, "", "-test.run=Clock|GOMAXPROCS"); r.code != 0 {
			t.Errorf("seed %q:\n%s", seed, r.out)
		}
	}
}

func testDate(t *testing.T, binary string) {
	object := regexp.MustCompile(`object 0x\w+`)
	first := run(t, binary, "1", "", "-test.run=TestDate", "-test.v")
	if want := "date " + abi.FixedDate + " 00:00:00"; !strings.Contains(first.out, want) {
		t.Errorf("want %s:\n%s", want, first.out)
	}
	for date, want := range map[string]string{
		"2031-05-06":                       "date 2031-05-06 00:00:00",
		"2031-05-06T07:08:09.123456+02:00": "date 2031-05-06 05:08:09",
	} {
		t.Setenv(abi.EnvDate, date)
		r := run(t, binary, "1", "", "-test.run=TestDate", "-test.v")
		if !strings.Contains(r.out, want) || r.report != first.report || object.FindString(r.out) != object.FindString(first.out) {
			t.Errorf("want %s, and otherwise the same run:\n%s%s\nwithout a date:\n%s%s", want, r.out, r.report, first.out, first.report)
		}
	}
	t.Setenv(abi.EnvDate, "2031-02-30")
	if r := run(t, binary, "1", ""); r.code != 2 || !strings.HasPrefix(r.out, "ijongo: IJONGO_DATE: 2031-02-30 is no date (write ") {
		t.Errorf("exit code %d: %s", r.code, r.out)
	}
}

// Files have real descriptors, so those of the runtime must not depend on the host or on what is recorded.
func testDescriptors(t *testing.T, binary string) {
	report, trace := abi.EnvReport+"="+filepath.Join(t.TempDir(), "report"), abi.EnvTrace+"="+filepath.Join(t.TempDir(), "trace")
	for _, env := range [][]string{nil, {report}, {report, trace}, {"GODEBUG=containermaxprocs=0"}} {
		cmd := exec.Command(binary, "-test.run=TestDescriptors")
		cmd.Env = append(env, abi.EnvSeed+"=1")
		cmd.ExtraFiles = make([]*os.File, 8) // closes what the shell may have left open
		if out, err := cmd.CombinedOutput(); err != nil || string(out) != "descriptor 7\ndescriptor 8\nPASS\n" {
			t.Errorf("%v: %v\n%s", env, err, out)
		}
	}
}
