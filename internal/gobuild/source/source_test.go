package source

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestFinder(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{
		"harness/go.mod":    "module example.com/harness\n\nreplace example.com/tiny => ../\n",
		"harness/a_test.go": "package a\n",
		"store/store.go":    "package store\r\n\r\nvar x = 1\r\n",
	} {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(dir)
	f := New(t.Context(), filepath.Join(dir, "harness"))
	const replaced = "example.com/tiny" + noVersion + "store/store.go:3"
	for text, want := range map[string]string{
		"in f (" + replaced + ":2)":         "in f (store/store.go:3:2)",
		"example.com/tiny/store/store.go:3": "store/store.go:3",
		"example.com/harness/a_test.go:1":   "harness/a_test.go:1",
		"a_test.go:1":                       "harness/a_test.go:1",
		"a| a_test.go:1: a line of a log":   "a| a_test.go:1: a line of a log",
		"example.com/gone@v1.0.0/x.go:7":    "example.com/gone@v1.0.0/x.go:7",
	} {
		if got := f.Localize(text); got != want {
			t.Errorf("%s is %s, want %s", text, got, want)
		}
	}
	if lines, first := f.Lines(replaced, 1); first != 2 || !slices.Equal(lines, []string{"", "var x = 1", ""}) {
		t.Errorf("lines %q from %d", lines, first)
	}
	if lines, _ := f.Lines("a_test.go:9", 0); lines != nil {
		t.Errorf("lines %q beyond the end", lines)
	}
}

func TestAbbreviate(t *testing.T) {
	for text, want := range map[string]string{
		"in f  /go/pkg/mod/github.com/redis/go-redis/v9@v9.1.0/pool/pool.go:7, from g": "in f  go-redis/pool/pool.go:7, from g",
		"(example.com/raft@v1.7.3/log.go:7)":                                           "(raft/log.go:7)",
		"/a/very/long/directory/of/somebody/project/store/store.go:3":                  "…/project/store/store.go:3",
		"store/store.go:3": "store/store.go:3",
	} {
		if got := new(Finder).Abbreviate(text); got != want {
			t.Errorf("%s is %s, want %s", text, got, want)
		}
	}
}

func TestPublic(t *testing.T) {
	for text, want := range map[string]string{
		"in f /ijongo/go/src/example.com/kv@v1.0.0/a.go:1":     "in f example.com/kv@v1.0.0/a.go:1",
		"/ijongo/go/src/example.com/kv" + noVersion + "a.go:1": "example.com/kv/a.go:1",
		"open /ijongo/go/src/example.com/kv/kv.yml":            "open /ijongo/go/src/example.com/kv/kv.yml",
	} {
		if got := Public(text); got != want {
			t.Errorf("Public(%q) = %q, want %q", text, got, want)
		}
	}
}
