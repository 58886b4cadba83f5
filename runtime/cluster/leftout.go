//go:build go1.26

package cluster

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// announceLeftOut says that go test does not run the stored failures of a fuzz function. A
// program with the simulator runs its byte inputs, but no scenarios: they say how to build it.
func announceLeftOut(test string, simulates bool) {
	if os.Getenv(abi.EnvScenarios) != "" {
		return
	}
	left, _ := filepath.Glob(filepath.Join("testdata", "scenarios", test, "*.scenario")) // the pattern is right
	if len(left) == 0 && !simulates {
		left, _ = filepath.Glob(filepath.Join("testdata", "fuzz", test, "*"))
	}
	if len(left) == 0 {
		return
	}
	out := os.Stderr
	if shown := parentStderr(); shown != nil {
		defer shown.Close()
		out = shown
	}
	fmt.Fprintf(out, "%s: go test leaves out %s (%d): they need the simulator (write: ijongo test .)\n", test, filepath.Dir(left[0]), len(left))
}

// parentStderr returns the standard error of the go command that runs this test, or nil. Given
// packages and no -v, that command discards what a passing test prints.
func parentStderr() *os.File {
	parent := fmt.Sprintf("/proc/%d/", os.Getppid())
	if program, err := os.Readlink(parent + "exe"); err != nil || filepath.Base(program) != "go" || testing.Verbose() {
		return nil
	}
	// A regular file would be opened with a position of its own, and overwritten.
	if info, err := os.Stat(parent + "fd/2"); err != nil || info.Mode()&(fs.ModeCharDevice|fs.ModeNamedPipe) == 0 {
		return nil
	}
	file, _ := os.OpenFile(parent+"fd/2", os.O_WRONLY, 0) // or else the test's own will do
	return file
}
