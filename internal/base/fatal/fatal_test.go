package fatal

import (
	"os"
	"os/exec"
	"strings"
	"testing"
)

func TestOnPanic(t *testing.T) {
	const child = "FATAL_TEST_CHILD"
	if os.Getenv(child) != "" {
		go func() {
			defer OnPanic()
			panic("no cell")
		}()
		select {}
	}
	cmd := exec.Command(os.Args[0], "-test.run=^TestOnPanic$")
	cmd.Env = append(os.Environ(), child+"=1", "GOTRACEBACK=crash")
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState.ExitCode() != 2 || !strings.HasPrefix(string(out), "ijongo: internal error") || !strings.Contains(string(out), "panic: no cell\n\ngoroutine") {
		t.Errorf("%v, and it printed:\n%s", err, out)
	}
}
