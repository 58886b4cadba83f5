package simulator

import (
	"strings"
	"testing"
)

// TestNodes runs the tests of the package that drives sim_node.go. They print hashes of their runs, on which
// two processes have to agree.
func TestNodes(t *testing.T) {
	eachGo(t, func(t *testing.T) {
		binary := build(t, "../../runtime/internal/nodes/goroutines", true, "test", "-c", "-vet=off")
		first := run(t, binary, "", "")
		if first.code != 0 || !strings.HasPrefix(first.out, "[") {
			t.Fatal(first.out)
		}
		if second := run(t, binary, "", "", "-test.run=Replays"); second != first {
			t.Errorf("one process prints\n%s\nand another\n%s", first.out, second.out)
		}
	})
}
