package suite

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// writeModule writes a module whose packages a, b and c have tests, of which b
// imports a, and commits it.
func writeModule(t *testing.T) {
	t.Helper()
	t.Chdir(t.TempDir())
	write(t, "go.mod", "module example.com/m\n\ngo 1.26\n")
	write(t, "a/a.go", "package a\n")
	write(t, "a/a_test.go", "package a\n")
	write(t, "b/b_test.go", "package b\n\nimport _ \"example.com/m/a\"\n")
	write(t, "c/c_test.go", "package c\n")
	write(t, "c/testdata/in/1", "1")
	write(t, "d/d.go", "package d\n")
	for _, args := range []string{"init -q", "add .", "-c user.name=x -c user.email=x commit -q -m x"} {
		if out, err := exec.Command("git", strings.Fields(args)...).CombinedOutput(); err != nil {
			t.Fatalf("git %s: %v\n%s", args, err, out)
		}
	}
}

func write(t *testing.T, name, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

// packages shows the last element of each.
func packages(t *testing.T, changed string) string {
	t.Helper()
	c := Config{Patterns: []string{"./..."}, Changed: changed}
	list, err := c.Packages(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, p := range list {
		names = append(names, filepath.Base(p.ImportPath))
	}
	return strings.Join(names, " ")
}

func TestPackages(t *testing.T) {
	writeModule(t)
	if got := packages(t, ""); got != "a b c" {
		t.Errorf("got %s", got)
	}
}

// A change reaches the tests of its package, and of those that import it.
func TestChanged(t *testing.T) {
	writeModule(t)
	if got := packages(t, "HEAD"); got != "" {
		t.Errorf("nothing has changed, but got %s", got)
	}
	write(t, "a/a.go", "package a\n\nvar A int\n")
	if got := packages(t, "HEAD"); got != "a b" {
		t.Errorf("got %s after a change of a", got)
	}
	write(t, "c/testdata/in/2", "2")
	if got := packages(t, "HEAD"); got != "a c b" {
		t.Errorf("got %s after a change of the test data of c: those that were changed come first", got)
	}
	write(t, "go.mod", "module example.com/m\n\ngo 1.26.0\n")
	if got := packages(t, "HEAD"); got != "a b c" {
		t.Errorf("got %s after a change of go.mod", got)
	}
	c := Config{Patterns: []string{"./..."}, Changed: "nowhere"}
	if _, err := c.Packages(t.Context()); err == nil || !strings.Contains(err.Error(), "nowhere") {
		t.Errorf("got %v", err)
	}
}
