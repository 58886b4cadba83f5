package report

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/build"
)

// TestSuggestCommand: the advice of a search without states names the servers, not the harness.
func TestSuggestCommand(t *testing.T) {
	const imports = `package h; import ("net/http"; "example.com/lib"; "github.com/ijongo/ijongo/runtime/cluster"); `
	for body, want := range map[string]string{
		`c.Program("a", "example.com/kv/cmd/kv")`:        " suggest -deps example.com/kv/cmd/kv",
		`c.Machine("a", lib.Serve)`:                      " suggest -deps example.com/lib",
		`c.Program("a", "example.com/kv/cmd/kv@v1.0.0")`: " help suggest",
	} {
		p := &build.Package{ImportPath: "h", Dir: t.TempDir(), TestGoFiles: []string{"h_test.go"}}
		if err := os.WriteFile(filepath.Join(p.Dir, "h_test.go"), []byte(imports+"func f() { "+body+" }"), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := p.Scan(); err != nil {
			t.Fatal(err)
		}
		if got := suggestCommand(p); !strings.HasSuffix(got, want) {
			t.Errorf("%s: %s, want%s", body, got, want)
		}
	}
}
