package patterns

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/ijongo/ijongo/rewrite/module"
)

// layout writes some modules, and returns their directory.
func layout(t *testing.T) string {
	t.Helper()
	const (
		runtime = "require " + module.Runtime + " v0.0.0\n"
		fuzz    = "package p\n\nfunc FuzzX(f *testing.F) {}\n"
		test    = "package p\n\nfunc TestX(t *testing.T) {}\n"
	)
	files := fstest.MapFS{}
	for name, text := range map[string]string{
		"kv/go.mod":                        "module kv\ngo 1.26\nignore ./examples\nignore old\n",
		"kv/store/store.go":                "package store\n",
		"kv/notes":                         "",
		"kv/harness/go.mod":                "module kv/harness\n" + runtime,
		"kv/harness/x_test.go":             fuzz,
		"kv/harness/_ijongo/go.mod":        "module " + module.Runtime + "\n",
		"kv/harness/.ijongo/x/copy/go.mod": "module kv/harness\n" + runtime,
		"kv/harness/testdata/m/go.mod":     "module m\n" + runtime,
		"kv/e2e/deep/go.mod":               "module elsewhere\n" + runtime,
		"kv/e2e/deep/a/x_test.go":          fuzz + test,
		"kv/_parked/go.mod":                "module parked\n" + runtime,
		"kv/examples/a/go.mod":             "module a\n" + runtime,
		"kv/store/old/a/go.mod":            "module a\n" + runtime,
		"kv/cache/example.com/a@v1/go.mod": "module a\n" + runtime,
		"kv/copy/go.mod":                   "module kv\n" + runtime,
		"kv/copy/" + module.Manifest:       `{"Format": "` + module.Format + `"}`,
		"kv/parser/go.mod":                 "module parser\n",
		"kv/parser/x_test.go":              fuzz,
		"kv/tools/go.mod":                  "module tools\n",
		"kv/tools/x_test.go":               test,
		"work/go.work":                     "go 1.26\nuse .\nuse ./harness\nuse ./cluster\n",
		"work/go.mod":                      "module w\ngo 1.26\n",
		"work/w.go":                        "package w\n",
		"work/harness/go.mod":              "module w/harness\ngo 1.26\n" + runtime + "replace " + module.Runtime + " => ../../kv/harness/_ijongo\n",
		"work/harness/x_test.go":           fuzz,
		"work/cluster/go.mod":              "module w/cluster\ngo 1.26\n",
		"work/cluster/x_test.go":           "package p\nimport \"" + module.Runtime + "/cluster\"\nfunc FuzzX(f *testing.F) {}\n",
		"side/server/go.mod":               "module server\n",
		"side/server/x_test.go":            test,
		"side/harness/go.mod":              "module h\n" + runtime + "a mistake (\n",
	} {
		files[name] = &fstest.MapFile{Data: []byte(text)}
	}
	root := t.TempDir()
	if err := os.CopyFS(root, files); err != nil {
		t.Fatal(err)
	}
	t.Setenv("GOWORK", "")
	t.Setenv("GOPROXY", "off")
	return root
}

func TestSelect(t *testing.T) {
	root := layout(t)
	for _, c := range []struct{ dir, args, own, modules, leftOut string }{
		{"kv", "./...", "./...", "e2e/deep+tests harness", "_parked parser"},
		{"kv", "./... ./harness/... ./...", "./... ./...", "e2e/deep+tests harness", "_parked parser"},
		{"kv", ".", ".", "", ""},
		{"kv", "store/...", "./store/...", "", ""},
		{"kv", "./e2e/...", "", "e2e/deep+tests", ""},
		{"kv", "harness", "", "harness", ""},
		{"kv", "./parser", "", "parser", ""},
		{"kv", "./tools", "./tools", "", ""},
		{"kv", "kv/...", "kv/...", "harness", ""},
		{"kv/harness", "./...", "./...", "", ""},
		{"work", "./...", "./...", "cluster harness", ""},
		{"work", "./cluster", "", "cluster", ""},
		{"work", "work", "work", "", ""},
		{"work", "./harness", "./harness", "", ""},
		{"side", "./...", "", "harness", "server"},
		{".", "kv/harness", "", "kv/harness", ""}, // outside any module
	} {
		t.Chdir(filepath.Join(root, c.dir))
		s, err := Select(t.Context(), strings.Fields(c.args))
		if err != nil {
			t.Errorf("%s in %s: %v", c.args, c.dir, err)
			continue
		}
		var modules, leftOut []string
		for _, m := range s.Modules {
			if modules = append(modules, m.String()); m.HasTests {
				modules[len(modules)-1] += "+tests"
			}
		}
		for _, note := range s.Notes {
			leftOut = append(leftOut, strings.Fields(note)[3])
		}
		got := [3]string{strings.Join(s.Own, " "), strings.Join(modules, " "), strings.Join(leftOut, " ")}
		if want := [3]string{c.own, c.modules, c.leftOut}; got != want {
			t.Errorf("%s in %s: got %q, want %q", c.args, c.dir, got, want)
		}
	}
}

func TestResolve(t *testing.T) {
	t.Chdir(filepath.Join(layout(t), "kv"))
	for arg, want := range map[string]string{
		"store":          "./store",
		"kv/store":       "kv/store",
		"fmt":            "fmt",
		"all":            "all",
		"example.com/x":  "example.com/x",
		"./st...":        "./st...",
		"store/store.go": "store/store.go",
		"nowhere":        "there is no directory nowhere (write . or ./...)",
		"nowhere/...":    "there is no directory nowhere (write . or ./...)",
		"./harnes":       "there is no directory ./harnes (did you mean ./harness? write . or ./...)",
		"notes":          "notes is a file (write the directory of a package, such as . or ./...)",
	} {
		list, err := Resolve(t.Context(), arg)
		if err != nil {
			list = []string{err.Error()}
		}
		if list[0] != want {
			t.Errorf("%s: got %q, want %q", arg, list[0], want)
		}
	}
}
