package simulator

import (
	"flag"
	"path/filepath"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/base/testslow"
)

// TestNodes runs the tests of the package that drives sim_node.go. They print hashes of their runs, on which
// two processes have to agree.
func TestNodes(t *testing.T) {
	eachGo(t, func(t *testing.T) {
		binary := build(t, "../../../runtime/internal/nodes/goroutines", true, "test", "-c", "-vet=off")
		first := run(t, binary, "", "")
		if first.code != 0 || !strings.HasPrefix(first.out, "[") {
			t.Fatal(first.out)
		}
		if second := run(t, binary, "", "", "-test.run=Replays"); second != first {
			t.Errorf("one process prints\n%s\nand another\n%s", first.out, second.out)
		}
	})
}

var draws = flag.String("draws", "2", "how many protocols TestWorkingNodes_Slow draws of each kind")

// TestWorkingNodes_Slow runs those tests of package nodes whose nodes have goroutines.
func TestWorkingNodes_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	binary := build(t, "../../../runtime/nodes", true, "test", "-c", "-vet=off")
	runs := filepath.Join(t.TempDir(), "runs.json")
	for _, args := range [][]string{
		{"-test.run=VerdictOfDrawnRuns/server", "-draws=" + *draws},
		{"-test.run=Goroutines"},
		{"-test.run=DrawnRunsReplay", "-record=" + runs},
		{"-test.run=DrawnRunsReplay", "-replay=" + runs},
	} {
		got := run(t, binary, "", "", append(args, "-test.v")...)
		if got.code != 0 || strings.Contains(got.out, "--- SKIP") || !strings.Contains(got.out, "--- PASS") {
			t.Errorf("%s:\n%s", args, got.out)
		}
	}
}

// TestConnsOfNodes_Slow runs golang.org/x/net/nettest on the TCP connections of nodes.
func TestConnsOfNodes_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	got := run(t, build(t, "conns", true, "test", "-c", "-vet=off"), "", "", "-test.v")
	if got.code != 0 || !strings.Contains(got.out, "--- PASS: TestConn/ConcurrentMethods") {
		t.Error(got.out)
	}
}
