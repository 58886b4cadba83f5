//go:build go1.27

package executor

import (
	"os/exec"
	"strings"
	"testing"
)

func TestOnlyARunIsBoundToOneProcessor(t *testing.T) {
	processors := func(run func(*exec.Cmd) error) string {
		var out strings.Builder
		cmd := exec.Command("grep", "Cpus_allowed_list", "/proc/self/status")
		cmd.Stdout = &out
		if err := run(cmd); err != nil {
			t.Fatal(err)
		}
		return out.String()
	}
	all := processors((*exec.Cmd).Run)
	for range 20 {
		if list := processors(runTogether); strings.ContainsAny(list, ",-") {
			t.Fatalf("a run has %s", list)
		}
		if list := processors((*exec.Cmd).Run); list != all {
			t.Fatalf("after a run a process has %q, want %q", list, all)
		}
	}
}
