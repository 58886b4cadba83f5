package simulator

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

var libraries = flag.Bool("libraries", false, "simulate modernc.org/sqlite, quic-go and other libraries, which take minutes to compile")

// TestLibraries simulates libraries that make system calls of their own.
func TestLibraries(t *testing.T) {
	if !*libraries {
		t.Skip("needs -libraries")
	}
	ijongo := filepath.Join(t.TempDir(), "ijongo")
	if out, err := exec.CommandContext(t.Context(), "go", "build", "-o", ijongo, "../cmd/ijongo").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	t.Cleanup(func() { os.RemoveAll("testdata/libraries/quic/.ijongo") }) // replay builds there
	fuzz := func(name string) string {
		return "fuzz -run " + name + " -dir " + t.TempDir() + " -seed 1 -workers 1 -execs 40 -timeout 0 -instrument none ./sqlite"
	}
	for _, test := range []struct {
		name, args string
		code       int
	}{
		{"fsnotify", "test -seeds 20 ./watch", 0},
		{"procfs and gopsutil", "test -seeds 2 ./host", 0},
		{"quic-go", "test -seeds 20 -run TestLoopback ./quic", 0},
		{"quic-go between machines", "replay -q ./quic", 0},
		{"sqlite", fuzz("FuzzDurable"), 0},
		{"sqlite without fsync", fuzz("FuzzUnsynced"), 1},
	} {
		t.Run(test.name, func(t *testing.T) {
			cmd := exec.CommandContext(t.Context(), ijongo, strings.Fields(test.args)...)
			cmd.Dir, cmd.Env = filepath.Join("testdata", "libraries"), append(os.Environ(), "GOWORK=off", "CGO_ENABLED=0")
			out, err := cmd.CombinedOutput()
			t.Logf("ijongo %s\n%s", test.args, out)
			if cmd.ProcessState.ExitCode() != test.code {
				t.Errorf("%v, want exit code %d", err, test.code)
			}
		})
	}
}
