package simulator

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/base/testslow"
)

// TestFiles_Slow runs tests that use files on Linux, in a simulated process and on a machine.
func TestFiles_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	binary, dir := testBinary(t, "files"), t.TempDir()
	victims := strings.Fields("a b c d e f")
	for _, name := range victims {
		if err := os.WriteFile(filepath.Join(dir, name), []byte("precious"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	run := func(env ...string) string {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), binary, "-test.v")
		cmd.Dir, cmd.Env = dir, append(os.Environ(), env...)
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", env, err, out)
		}
		return string(out)
	}
	run("TEST_LEAKS=1")
	run("TEST_LEAKS=1", "IJONGO_SEED=1")
	for _, seed := range []string{"IJONGO_SEED=1", "IJONGO_SEED=2"} {
		var reports [2]string
		for i := range reports {
			file := filepath.Join(t.TempDir(), "report")
			out := run(seed, "IJONGO_REPORT="+file)
			b, err := os.ReadFile(file)
			if reports[i] = out + string(b); err != nil || strings.Contains(reports[i], "leak\t") || strings.Contains(out, "ijongo:") {
				t.Errorf("%s: %v\n%s", seed, err, reports[i])
			}
		}
		if a, b := difference(reports[0], reports[1]); a != b {
			t.Errorf("%s: two runs differ:\n%s\n%s", seed, a, b)
		}
	}
	out := run("IJONGO_SEED=1", "IJONGO_DISK=root="+t.TempDir())
	if !regexp.MustCompile(`has no system call swapoff \(called at \S*files_test.go:\d+\)`).MatchString(out) {
		t.Errorf("no refusal with the caller's place:\n%s", out)
	}
	for _, name := range victims {
		name = filepath.Join(dir, name)
		text, err := os.ReadFile(name)
		if info, _ := os.Stat(name); string(text) != "precious" || info.Mode() != 0o600 {
			t.Errorf("the machine has changed %s: %q, %v", name, text, err)
		}
	}
}

// The runtime has a list of what the kernel imports, to initialize it early.
func TestKernelImports(t *testing.T) {
	overlay, err := useOverlay(t, ".")
	if err != nil {
		t.Fatal(err)
	}
	deps := func(pkg string) []string {
		out, err := exec.CommandContext(t.Context(), "go", "list", "-overlay", overlay, "-deps", pkg).Output()
		if err != nil {
			t.Fatal(err)
		}
		return strings.Fields(string(out))
	}
	source, err := added.ReadFile("_std/runtime/sim_early.go")
	if err != nil {
		t.Fatal(err)
	}
	_, list, _ := strings.Cut(string(source), "const simKernelImports =")
	list, _, _ = strings.Cut(list, "\n\n")
	known := append(deps("syscall"), strings.Fields(strings.ReplaceAll(list, `"`, " "))...)
	for _, pkg := range deps("internal/syscall") {
		if !slices.Contains(known, pkg) {
			t.Errorf("simKernelImports in _std/runtime/sim_early.go lacks %s", pkg)
		}
	}
}
