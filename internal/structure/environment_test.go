package structure

import (
	"go/ast"
	"path"
	"slices"
	"testing"
)

// changeEnvironment are the functions that may change the environment of their process, and why.
var changeEnvironment = map[string]string{
	"cmd/internal/fleet/bucket/cloud.HideSecrets": "no child may inherit credentials, whichever package starts it",
	"cmd/internal/fleet/bucket/s3test.Setenv":     "for tests, through testing.TB",
	"runtime/tool/afl.enter":                      "in the target: its children must not take themselves for targets of afl-fuzz",
}

// TestEnvironmentStays keeps settings out of the environment of the process, where those of one
// target would reach the next.
func TestEnvironmentStays(t *testing.T) {
	seen := map[string]bool{}
	for name, file := range readSources(t) {
		for _, d := range file.Decls {
			where := name
			if fn, ok := d.(*ast.FuncDecl); ok {
				where = path.Dir(name) + "." + fn.Name.Name
			}
			for n := range ast.Preorder(d) {
				s, ok := n.(*ast.SelectorExpr)
				if !ok || !slices.Contains([]string{"Setenv", "Unsetenv", "Clearenv"}, s.Sel.Name) {
					continue
				}
				if seen[where] = true; changeEnvironment[where] == "" {
					t.Errorf("%s uses %s (pass a goenv.Env to the child process instead)", where, s.Sel.Name)
				}
			}
		}
	}
	for where := range changeEnvironment {
		if !seen[where] {
			t.Errorf("%s leaves the environment alone (remove it from the exceptions)", where)
		}
	}
}
