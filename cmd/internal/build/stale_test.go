package build

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"golang.org/x/tools/txtar"

	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

const staleModule = `
-- m/go.mod --
module m
go 1.21
require dep v0.0.0
require unused v0.0.0
replace dep => ../dep
replace unused => ../unused
-- m/m.go --
package m
import ("embed"; _ "dep")
//go:embed data
var data embed.FS
var less = 1 < 2
-- m/m_test.go --
package m
import "testing"
func FuzzM(f *testing.F) {}
-- m/m.ijon --
ijon 1
package m
add testdata/added.go
-- m/testdata/added.go --
package m
import _ "m/helper"
-- m/helper/helper.go --
package helper
-- m/data/deep/a.txt --
-- m/words.dict --
-- dep/go.mod --
module dep
-- dep/dep.go --
package dep
-- fork/go.mod --
module dep
-- fork/dep.go --
package dep
-- unused/go.mod --
module unused
`

// TestEveryInputIsInTheKey_Slow changes one input after the other. The files are older than any listing, so each
// step begins with one that has been kept.
func TestEveryInputIsInTheKey_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	root, long := t.TempDir(), time.Unix(1e9, 1)
	write := func(name, text string) {
		path := filepath.Join(root, name)
		err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o777), os.WriteFile(path, []byte(text), 0o777))
		for ; err == nil && path != root; path = filepath.Dir(path) {
			err = os.Chtimes(path, long, long)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, f := range txtar.Parse([]byte(staleModule)).Files {
		write(f.Name, string(f.Data))
	}
	edit := func(name, old, new string) {
		text, err := os.ReadFile(filepath.Join(root, name))
		if err != nil {
			t.Fatal(err)
		}
		write(name, strings.Replace(string(text), old, new, 1))
	}
	goCommand, err := exec.LookPath("go")
	if err != nil {
		t.Fatal(err)
	}
	env := goenv.Env{"XDG_CACHE_HOME=" + filepath.Join(root, "cache"), "GOENV=" + filepath.Join(root, "goenv"), "GOWORK="}
	p, err := Find(env.Context(t.Context()), filepath.Join(root, "m"))
	if err != nil {
		t.Fatal(err)
	}
	o := Options{Dictionary: filepath.Join(root, "m/words.dict")}
	key := func() string {
		o := o
		_, key, err := o.key(env.Context(t.Context()), p)
		if err != nil {
			t.Fatal(err)
		}
		return key
	}
	seen := map[string]string{key(): "nothing"}
	if kept, _ := filepath.Glob(filepath.Join(root, "cache/ijongo/builds/*.json")); len(kept) == 0 {
		t.Fatal("no listing is kept")
	}
	write("m/notes.txt", "")
	if seen[key()] == "" {
		t.Error("a file that is not built changes the key")
	}
	for _, step := range []struct {
		input  string
		change func()
	}{
		{"an edit that keeps size and time", func() { edit("m/m.go", "<", ">") }},
		{"a new file", func() { write("m/new.go", "package m\n") }},
		{"a new import", func() { write("m/sub/sub.go", "package sub\n"); write("m/new.go", "package m\nimport _ \"m/sub\"\n") }},
		{"the package that is newly imported", func() { write("m/sub/sub.go", "package sub\nvar X int\n") }},
		{"a test file", func() { edit("m/m_test.go", "{}", "{ f.Skip() }") }},
		{"an embedded file", func() { write("m/data/deep/a.txt", "a") }},
		{"a new embedded file", func() { write("m/data/deep/b.txt", "") }},
		{"a sidecar", func() { edit("m/m.ijon", "ijon 1", "ijon 1\n") }},
		{"a new sidecar", func() { write("m/new.ijon", "ijon 1\n") }},
		{"a file that a sidecar adds", func() { edit("m/testdata/added.go", "m\n", "m\n\n") }},
		{"a package that only such a file imports", func() { write("m/helper/helper.go", "package helper\nvar X int\n") }},
		{"a dictionary", func() { write("m/words.dict", `"word"`) }},
		{"-instrument", func() { o.Instrument = []string{"dep"} }},
		{"-skip", func() { o.Skip = []string{"new.go"} }},
		{"-aim", func() { o.Aims = []string{"m.F"} }},
		{"mutants", func() { o.Mutants = true }},
		{"a tag", func() { env = env.WithTags("slow") }},
		{"a flag of the go command", func() { env = env.With("GOFLAGS=-gcflags=-N") }},
		{"a dependency in a directory", func() { write("dep/dep.go", "package dep\nvar X int\n") }},
		{"a replace line", func() { edit("m/go.mod", "../dep", "../fork") }},
		{"the go.mod of a module that is not imported", func() { write("unused/go.mod", "module unused\ngo 1.21\n") }},
		{"a new workspace", func() { write("go.work", "go 1.21\nuse ./m\n") }},
		{"a replace line of the workspace", func() { write("go.work", "go 1.21\nuse ./m\nreplace unused => ./unused\n") }},
		{"CGO_ENABLED", func() { env = env.With("CGO_ENABLED=0") }},
		{"CGO_CFLAGS", func() { env = env.With("CGO_CFLAGS=-DDEBUG") }},
		{"GOEXPERIMENT", func() { env = env.With("GOEXPERIMENT=staticlockranking") }},
		{"go env -w", func() { write("goenv", "CGO_LDFLAGS=-lm\n") }},
		{"the release of Go", func() {
			write("bin/go", "#!/bin/sh\n'"+goCommand+"' \"$@\" | sed 's/\"GOVERSION\": \"/&newer-/'\n")
			t.Setenv("PATH", filepath.Join(root, "bin")+string(filepath.ListSeparator)+os.Getenv("PATH"))
		}},
	} {
		step.change()
		now := key()
		if before, stale := seen[now]; stale {
			t.Errorf("after a change of %s, the build is taken for that after a change of %s", step.input, before)
		}
		seen[now] = step.input
	}
}
