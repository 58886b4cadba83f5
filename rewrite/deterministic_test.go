package rewrite

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/ijongo/ijongo/rewrite/internal/load"
)

// A dependency that is taken not to use the clock stays as it is, and no search names it.
func TestMentionsThroughDotImport(t *testing.T) {
	for source, want := range map[string]bool{
		"import clock \"time\"\nvar t = clock.Now()":   true,
		"import . \"time\"\nvar t = Now()":             true,
		"import (\n\t. \"time\"\n)\nvar t = Now()":     true,
		"import . \"time\"\nvar d Duration":            false,
		"import \"time\"\n// Now is not read. \"Now\"": false,
	} {
		name := filepath.Join(t.TempDir(), "p.go")
		if err := os.WriteFile(name, []byte("package p\n"+source), 0o666); err != nil {
			t.Fatal(err)
		}
		if load.AnyMentions([]string{name}, []string{".Now"}) != want {
			t.Errorf("%q: got %t", source, !want)
		}
	}
}
