package simulator

import (
	"bytes"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var libraries = flag.Bool("libraries", false, "simulate SQLite, LMDB (which has to be installed), quic-go and other libraries: it takes minutes")

// TestLibraries simulates libraries that make system calls of their own.
func TestLibraries(t *testing.T) {
	if !*libraries {
		t.Skip("needs -libraries")
	}
	ijongo := filepath.Join(t.TempDir(), "ijongo")
	if out, err := exec.CommandContext(t.Context(), "go", "build", "-o", ijongo, "../../cmd/ijongo").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	t.Cleanup(func() { os.RemoveAll("testdata/libraries/quic/.ijongo") }) // replay builds there
	fuzz := func(dir, name, runs string) string {
		return "fuzz -run " + name + " -dir " + t.TempDir() + " -seed 1 -workers 1 -execs " + runs + " -timeout 0 -shrink 0 -instrument none " + dir
	}
	const withC, withoutC, lost = "", "0", "FAIL: .*no commit is lost"
	for _, test := range []struct{ name, cgo, args, failure string }{
		{"fsnotify", withoutC, "test -seeds 20 ./watch", ""},
		{"procfs and gopsutil", withoutC, "test -seeds 2 ./host", ""},
		{"quic-go", withoutC, "test -seeds 20 -run TestLoopback ./quic", ""},
		{"quic-go between machines", withoutC, "replay -q ./quic", ""},
		{"sqlite", withoutC, fuzz("./sqlite", "FuzzDurable", "40"), ""},
		{"sqlite without fsync", withoutC, fuzz("./sqlite", "FuzzUnsynced", "40"), "FAIL: "},
		{"C sqlite", withC, fuzz("./sqlite", "FuzzDurable", "40"), ""},
		{"C sqlite FULL", withC, fuzz("./sqlite", "FuzzFull", "300"), ""},
		{"C sqlite NORMAL", withC, fuzz("./sqlite", "FuzzNormal", "40"), lost},
		{"C lmdb", withC, fuzz("./lmdb", "FuzzDurable", "300"), ""},
		{"C lmdb NOMETASYNC", withC, fuzz("./lmdb", "FuzzLazyMeta", "40"), lost},
	} {
		t.Run(test.name, func(t *testing.T) {
			cmd := exec.CommandContext(t.Context(), ijongo, strings.Fields(test.args)...)
			cmd.Dir, cmd.Env = filepath.Join("testdata", "libraries"), append(os.Environ(), "CGO_ENABLED="+test.cgo)
			out, err := cmd.CombinedOutput()
			t.Logf("ijongo %s\n%s", test.args, out)
			code := min(len(test.failure), 1)
			if cmd.ProcessState.ExitCode() != code || !regexp.MustCompile(test.failure).Match(out) || bytes.Contains(out, []byte("the simulation has no")) {
				t.Errorf("%v, want exit code %d, %q and no refusal", err, code, test.failure)
			}
		})
	}
}
