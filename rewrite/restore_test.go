package rewrite

import (
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"
	"golang.org/x/tools/txtar"

	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/module"
	ijon "github.com/ijongo/ijongo/runtime"
)

// A step edits a module, and names the packages that the next plan has to check and rewrite.
type step struct {
	name           string
	file, old, new string // without old, new is appended
	configure      func(*Config)
	planned        string
}

func TestCacheOfCluster(t *testing.T) {
	const all = "codec harness server store wal"
	c := Config{Harness: true, Hook: true, Sites: true, Programs: []string{"example.com/kv/server"}}
	runSteps(t, "cluster.txtar", c, []step{
		{name: "first", planned: all},
		{name: "unchanged", planned: "harness"},
		{name: "harness", file: "harness/kv_test.go", new: "func helper() {}", planned: "harness"},
		{name: "earlier numbers", file: "codec/codec.go", new: "func More(c chan int) { if len(c) > 77 { <-c } }", planned: "codec harness server"},
		{name: "annotated", file: "store/store.go", new: "func more() {}", planned: "harness server store"},
		{name: "import of annotated", file: "wal/wal.go", new: "func more() {}", planned: "harness server store wal"},
		{name: "sidecar", file: "harness/kv.ijon", new: "at (*Store).Put entry : min s.Term", planned: "harness store"},
		{name: "other build", file: "codec/codec_windows.go", new: "package codec\n\nvar ijongo_taken int", planned: "codec harness"},
		{name: "first comment", file: "codec/codec.go", old: "// here", new: "//ijon:max len(text)", planned: "codec harness server store"},
		{name: "with comment", planned: "harness"},
		{name: "last comment", file: "codec/codec.go", old: "//ijon:max len(text)", new: "", planned: "codec harness server store"},
		{name: "watch", file: "harness/kv.ijon", new: "watch Store.Term : max Term", planned: "harness server store"},
		{name: "with watch", planned: "harness"},
		{name: "new writer", file: "codec/write.go", new: "package codec\n\nimport \"example.com/kv/store\"\n\nfunc Reset(s *store.Store) { s.Term = 0 }",
			planned: "codec harness server store"},
		{name: "warning", file: "wal/wal_windows.go", new: "package wal\n\nfunc f(n int) {\n\t//ijon:max n\n}", planned: all},
		{name: "with warning", planned: "harness"},
		{name: "check in harness", file: "harness/kv_test.go", new: "func check(n int) {\n\t//ijon:always n > 0\n}", planned: all},
	})
}

func TestCacheWithOptions(t *testing.T) {
	const all = "codec harness server store wal"
	skip := func(c *Config) { c.Skip = []string{"example.com/kv/codec"} }
	changed := func(c *Config) {
		var err error
		if c.Before, err = change.Since(t.Context(), filepath.Dir(c.Dir), filepath.Join(c.Dir, "../limit.diff")); err != nil {
			t.Fatal(err)
		}
	}
	c := Config{Harness: true, Hook: true, Sites: true, Programs: []string{"example.com/kv/server"}}
	runSteps(t, "cluster.txtar", c, []step{
		{name: "first", planned: all},
		{name: "aim", configure: func(c *Config) { c.Aims = []string{"example.com/kv/codec.Size"} }, planned: "codec harness store"},
		{name: "awaited", configure: func(c *Config) { c.Awaited = []string{"wal.Append: return n + 1"} }, planned: "codec harness store wal"},
		{name: "changed constant", configure: changed, planned: "harness server store wal"},
		{name: "skip", configure: skip, planned: all},
		{name: "with skip", configure: skip, planned: "harness"},
		{name: "const line", file: "harness/kv.ijon", new: "package example.com/kv/wal\nconst Limit = 300", planned: all},
		{name: "with const line", planned: "harness store wal"},
		{name: "guesses", configure: func(c *Config) { c.Sidecars = nil }, planned: all},
	})
}

// Without tables, the numbers of the counters are in the text of a package.
func TestCacheOfTests(t *testing.T) {
	c := Config{Tests: true, Counts: true, Modules: []string{"example.com/kv"}, Programs: []string{"example.com/kv/server"}}
	runSteps(t, "cluster.txtar", c, []step{
		{name: "first", planned: "codec harness server store wal"},
		{name: "same numbers", file: "codec/codec.go", new: "var more int", planned: "codec harness server"},
		{name: "other numbers", file: "codec/codec.go", new: "func another() {}", planned: "codec harness server store wal"},
	})
}

func TestCacheOfNodes(t *testing.T) {
	runSteps(t, "nodes.txtar", Config{Harness: true, Hook: true, Nodes: true}, []step{
		{name: "first", planned: "errgroup harness store"},
		{name: "write to a variable", file: "harness/kv_test.go", new: "func reset() { store.Last = 0 }", planned: "harness store"},
		{name: "sidecar", file: "harness/kv.ijon", new: "at Put entry : max Last", planned: "harness store"},
	})
}

// runSteps checks that each step gives the same copy with and without a cache.
func runSteps(t *testing.T, archive string, base Config, steps []step) {
	t.Parallel()
	dir := extract(t, filepath.Join("testdata", archive))
	base.Dir, base.Patterns, base.Sidecars = filepath.Join(dir, "harness"), []string{"."}, []string{filepath.Join(dir, "harness/kv.ijon")}
	base.Out, base.Target, base.Share, base.Compiler.ImportsOnly = filepath.Join(t.TempDir(), "copy"), ijon.Files, true, true
	cache := Cache{Dir: t.TempDir()}
	for _, s := range steps {
		s.edit(t, dir)
		c := base
		if s.configure != nil {
			s.configure(&c)
		}
		want, _ := writeCopy(t, c)
		c.Cache = cache
		got, planned := writeCopy(t, c)
		if planned != s.planned {
			t.Errorf("%s: has planned %q, want %q", s.name, planned, s.planned)
		}
		if !slices.Equal(slices.Sorted(maps.Keys(got)), slices.Sorted(maps.Keys(want))) {
			t.Errorf("%s: the copy has other files with the cache", s.name)
		}
		for name := range want {
			if got[name] != want[name] {
				t.Errorf("%s: %s is\n%s\nwant\n%s", s.name, name, got[name], want[name])
			}
		}
	}
}

// extract writes the module in an archive to a new directory. It requires what this checkout does, and has its runtime.
func extract(t *testing.T, name string) (dir string) {
	archive, err := txtar.ParseFile(name)
	if err != nil {
		t.Fatal(err)
	}
	files, err := txtar.FS(archive)
	if err != nil {
		t.Fatal(err)
	}
	runtime, err := filepath.Abs("../runtime")
	if err != nil {
		t.Fatal(err)
	}
	dir = t.TempDir()
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"go.mod", "go.sum"} {
		text, err := os.ReadFile(filepath.Join("..", name))
		if err != nil {
			t.Fatal(err)
		}
		step{file: name, new: string(text)}.edit(t, dir)
	}
	step{file: "go.mod", old: load.CommandModule, new: "example.com/kv"}.edit(t, dir)
	step{file: "go.mod", new: "replace " + module.Runtime + " => " + strconv.Quote(runtime)}.edit(t, dir)
	return dir
}

func (s step) edit(t *testing.T, dir string) {
	if s.file == "" {
		return
	}
	name := filepath.Join(dir, s.file)
	src, err := os.ReadFile(name)
	if err != nil && !os.IsNotExist(err) {
		t.Fatal(err)
	}
	text := string(src) + s.new + "\n"
	if s.old != "" {
		text = strings.Replace(string(src), s.old, s.new, 1)
	}
	if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

// writeCopy returns the contents of the copy by name, and the directories of the packages that were not restored.
func writeCopy(t *testing.T, c Config) (files map[string]string, planned string) {
	p, err := NewPlan(t.Context(), c)
	if err == nil && c.Sites {
		p, err = p.WithClusterGuesses(t.Context(), suggestInStore)
	}
	if err == nil {
		err = p.Err()
	}
	if err == nil {
		err = p.Write(t.Context())
	}
	if err != nil {
		t.Fatal(err)
	}
	files = map[string]string{}
	for name, f := range p.passes.emitter.Output.Files {
		files[name] = string(f.Data)
	}
	dirs := map[string]bool{}
	for _, q := range p.passes.All() {
		if q.TypesInfo != nil { // its function bodies have been checked
			dirs[path.Base(q.Folder)] = true
		}
	}
	return files, strings.Join(slices.Sorted(maps.Keys(dirs)), " ")
}

func suggestInStore(list []*packages.Package) (sidecars []string) {
	for _, p := range list {
		if p.Name == "store" && len(p.Syntax) > 0 {
			sidecars = append(sidecars, "ijon 1\npackage example.com/kv/store\nwatch Store.Term : max Term\n")
		}
	}
	return sidecars
}
