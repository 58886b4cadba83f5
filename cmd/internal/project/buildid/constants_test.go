package buildid

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/ijongo/ijongo/internal/base/fingerprint"
)

func TestConstLinesBelongToHarness(t *testing.T) {
	harness := func(lines string) string {
		name := filepath.Join(t.TempDir(), "p.ijon")
		if err := os.WriteFile(name, []byte("ijon 1\npackage p\n"+lines), 0o666); err != nil {
			t.Fatal(err)
		}
		p := &fingerprint.Program{Harness: "before"}
		if err := AddConstants(p, []string{name}); err != nil {
			t.Fatal(err)
		}
		return p.Harness
	}
	if harness("at F exit : max n") != "before" {
		t.Error("a sidecar without const lines changes the hash")
	}
	if harness("const N = 1") == harness("const N = 2") {
		t.Error("another value has the same hash")
	}
	if harness("const N = 1\nconst M = 2") != harness("const M = 2\nconst N = \\\n  1") {
		t.Error("the layout changes the hash")
	}
}
