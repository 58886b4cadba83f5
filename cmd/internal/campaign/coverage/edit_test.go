package coverage

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"
	"golang.org/x/tools/txtar"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/project/buildid"
	"github.com/ijongo/ijongo/internal/base/fingerprint"
	"github.com/ijongo/ijongo/internal/base/outline"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

const editedServer = `v1.0.0 role term>0
-- kv.go --
package kv

const limit = 4

func serve(handle func()) {
	ready()
	handle()
}

func (s *store) put() {
	s.mu.Unlock()
	s.save(limit)
}

func (s store) save(n int) { s.file.Sync() }
func elect()               { term++ }
func unused()              { print(1) }
-- kv_test.go --
package kv

func FuzzKV()    { serve(check) }
func check()     { assert(true) }
func TestOther() { print(2) }
`

// fingerprintOf takes an archive whose comment has the version of a dependency, and the expressions of a state and
// of a check.
func fingerprintOf(t *testing.T, archive string) (*fingerprint.Program, outline.Program) {
	parsed := txtar.Parse([]byte(archive))
	words := strings.Fields(string(parsed.Comment))
	server := &golist.Package{ImportPath: "example.com/kv", Name: "kv", Dir: t.TempDir()}
	for _, f := range parsed.Files {
		server.GoFiles = append(server.GoFiles, f.Name)
		if err := os.WriteFile(filepath.Join(server.Dir, f.Name), f.Data, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	dependency := &golist.Package{ImportPath: "example.com/wal/v2", Name: "wal", Module: &packages.Module{Version: words[0]}}
	p, err := buildid.Fingerprint([]*golist.Package{dependency, server}, []string{"FuzzKV"})
	if err != nil {
		t.Fatal(err)
	}
	functions := outline.Program{{Name: "example.com/kv.elect", File: "kv.go", First: 1, Last: 1}}
	if strings.Contains(archive, "s.mu.Unlock()") {
		functions = append(functions, &outline.Function{Name: "example.com/kv.(*store).put", Sites: []string{"s.mu.Unlock()"}})
	}
	d := &wire.Description{
		Annotations: []probe.Annotation{{Name: "role", Expr: words[1], Pos: "kv.go:1:1"}},
		Items:       []probe.Item{{Expr: words[2], Bins: []probe.Bin{{Kind: probe.Never}}}},
	}
	return withAnnotations(*p, d, functions), functions
}

func TestTheOrderOfConstantsCountsOnlyWithIota(t *testing.T) {
	sumOfPut := func(constants string) string {
		p, _ := fingerprintOf(t, strings.Replace(editedServer, "limit = 4", "("+constants+")", 1))
		return p.Packages["example.com/kv"].Function("(*store).put").Sum
	}
	for _, c := range []struct {
		before, after string
		differs       bool
	}{
		{"a = iota; limit = iota", "limit = iota; a = iota", true},
		{"a = 7; limit = 1 << iota", "limit = 1 << iota", true},
		{"a = iota; _; limit; _", "a = iota; _; _; limit", true},
		{"limit = iota", "limit = iota; a", false},
		{"a = 1; limit = 2", "limit = 2; a = 1", false},
	} {
		if differs := sumOfPut(c.before) != sumOfPut(c.after); differs != c.differs {
			t.Errorf("from %q to %q: the function differs: %v, want %v", c.before, c.after, differs, c.differs)
		}
	}
}

func TestWhatAnEditLeavesOfTheSweep(t *testing.T) {
	rows := [][2]string{
		{"changes", "Put"},
		{"gaps", "func example.com/kv.(*store).put after `s.mu.Unlock()`"},
		{"places", "role becomes 1"},
		{"places", "syscall rename in wal/v2.Cut"},
		{"places", "syscall fsync in kv.store.save from kv.serve line +2"},
	}
	for _, c := range []struct {
		name, from, to string
		want           string // for each row: it is done (#), open (o) or gone (-)
		line           int    // of the call in serve afterwards
	}{
		{"a comment", "package kv", "// Text.\npackage kv", "#####", 2},
		{"a comment in a caller", "ready()", "ready()\n// Text.", "#####", 3},
		{"a line break", "save(limit)", "save(\nlimit,\n)", "#####", 2},
		{"renamed files", "-- kv", "-- store", "#####", 2},
		{"another test", "print(2)", "print(3)", "#####", 2},
		{"code that never ran", "print(1)", "print(3)", "#####", 2},
		{"an argument", "save(limit)", "save(1)", "-o###", 2},
		{"a constant", "= 4", "= 5", "-o###", 2},
		{"a caller", "ready()", "ready()\nn++", "####o", 3},
		{"the function of a state", "term++", "term--", "##o##", 2},
		{"the expression of a state", "role", "s.role", "##-##", 2},
		{"a dependency", "v1.0.0", "v1.0.1", "-##o#", 2},
		{"a deleted statement", "s.mu.Unlock()", "", "--###", 2},
		{"a deleted call", "s.file.Sync()", "", "####-", 2},
		{"a renamed function", "put", "set", "#-###", 2},
		{"a check of the harness", "true", "false", "-----", 2},
		{"a check in an annotation", "term>0", "term>1", "-----", 2},
	} {
		old := &cover.Profile{Edges: []*cover.Edge{{Package: "example.com/kv", Func: "unused"}}}
		for _, row := range rows {
			old.AddCrosses([]cover.Cross{{Name: row[0], Rows: []wire.CrossRow{{Name: row[1], Bins: []wire.CrossBin{{Hits: 1, Tries: 1}}}}}})
		}
		before, _ := fingerprintOf(t, editedServer)
		after, functions := fingerprintOf(t, strings.ReplaceAll(editedServer, c.from, c.to))
		v := &Coverage{folder: new(folder.Folder), functions: functions}
		v.followEdit(old, before, after, t.Logf)

		got := []byte("-----")
		eachCrossBin(old.Crosses, func(place crossPlace, b *wire.CrossBin) {
			i := slices.IndexFunc(rows, func(row [2]string) bool {
				return strings.Replace(row[1], "+2", fmt.Sprint("+", c.line), 1) == place.row
			})
			comesFirst := slices.Contains(v.Edited, place.row)
			if i < 0 || comesFirst != (b.Hits == 0) {
				t.Fatalf("%s: the row %q has %d hits, and %q come first", c.name, place.row, b.Hits, v.Edited)
			}
			got[i] = "o#"[b.Hits]
		})
		if string(got) != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}
