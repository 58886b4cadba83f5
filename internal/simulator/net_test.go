package simulator

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/base/testslow"
)

// testBinary builds the tests of a folder of testdata with the overlay.
func testBinary(t *testing.T, dir string) string {
	t.Helper()
	overlay, err := useOverlay(t, ".")
	if err != nil {
		t.Fatal(err)
	}
	binary := filepath.Join(t.TempDir(), "x.test")
	cmd := exec.CommandContext(t.Context(), "go", "test", "-c", "-overlay", overlay, "-o", binary, ".")
	cmd.Dir = filepath.Join("testdata", dir)
	cmd.Env = append(os.Environ(), "GOWORK=off")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return binary
}

// TestNetwork_Slow runs tests that use the network, files and processes. Two runs at
// once do not see each other, and say the same to the last digit of each time.
func TestNetwork_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	binary := testBinary(t, "net")
	for _, seed := range []string{"1", "2", "3"} {
		var runs [2]strings.Builder
		var reports [2]string
		var cmds [2]*exec.Cmd
		for i := range runs {
			reports[i] = filepath.Join(t.TempDir(), "report")
			cmds[i] = exec.CommandContext(t.Context(), binary, "-test.v", "-test.count=2")
			cmds[i].Env = append(os.Environ(), "IJONGO_SEED="+seed, "IJONGO_REPORT="+reports[i])
			cmds[i].Stdout, cmds[i].Stderr = &runs[i], &runs[i]
			if err := cmds[i].Start(); err != nil {
				t.Fatal(err)
			}
		}
		for i, cmd := range cmds {
			if err := cmd.Wait(); err != nil {
				t.Fatalf("seed %s: %v\n%s", seed, err, &runs[i])
			}
			b, err := os.ReadFile(reports[i])
			if err != nil {
				t.Fatal(err)
			}
			if reports[i] = string(b); strings.Contains(reports[i], "leak\t") {
				t.Errorf("seed %s: %s", seed, reports[i])
			}
		}
		if a, b := difference(runs[0].String()+reports[0], runs[1].String()+reports[1]); a != b {
			t.Errorf("seed %s: two runs differ:\n%s\n%s", seed, a, b)
		}
	}
}

// difference returns the first lines in which two texts differ.
func difference(a, b string) (string, string) {
	as, bs := strings.Split(a, "\n"), strings.Split(b, "\n")
	for i := range min(len(as), len(bs)) {
		if as[i] != bs[i] {
			return as[i], bs[i]
		}
	}
	return fmt.Sprint(len(as), " lines"), fmt.Sprint(len(bs), " lines")
}
