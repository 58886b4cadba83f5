package structure

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

// ofHarnesses are the public packages that may gain names.
var ofHarnesses = []string{
	"linearizable", "runtime", "runtime/calls", "runtime/cluster", "runtime/history", "runtime/nodes", "runtime/sim", "runtime/workload",
}

const (
	closingRecord = "testdata/api/go/bc3f1db8.txt" // the last release in which all public packages could grow
	exceptionFile = "testdata/api/exceptions.txt"
)

// TestPromiseDoesNotGrow keeps new names of the tool out of the public packages, where they could
// never be changed again.
func TestPromiseDoesNotGrow(t *testing.T) {
	added := addedNames(t)
	text, err := os.ReadFile("../../" + exceptionFile)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		line, _, _ = strings.Cut(line, "#")
		dir, names, _ := strings.Cut(line, ":")
		for name := range strings.FieldsSeq(names) {
			if !added[dir+"."+name] {
				t.Errorf("%s.%s needs no exception (remove it from %s)", dir, name, exceptionFile)
			}
			delete(added, dir+"."+name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(added)) {
		t.Errorf("%s is a new public name that no harness needs (unexport it, or use an internal package)", name)
	}
}

// addedNames returns, as DIR.NAME, what the public packages of the tool export beyond closingRecord.
func addedNames(t *testing.T) map[string]bool {
	record, err := parser.ParseFile(token.NewFileSet(), "../../"+closingRecord, nil, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	released, added := topLevelNames(record), map[string]bool{}
	for filename, file := range readSources(t) {
		dir := path.Dir(filename)
		if file.Name.Name == "main" || slices.Contains(ofHarnesses, dir) || slices.ContainsFunc(strings.Split(dir, "/"), isPrivate) {
			continue
		}
		prefix := strings.ToUpper(dir[:1]) + strings.ReplaceAll(dir[1:], "/", "_") + "__" // as apicheck writes it
		for name := range topLevelNames(file) {
			if token.IsExported(name) && !released[prefix+name] {
				added[dir+"."+name] = true
			}
		}
	}
	return added
}

// isPrivate reports whether nothing below a directory of this name is promised.
func isPrivate(name string) bool { return name == "internal" || name == "bench" || name == "_std" }

func topLevelNames(file *ast.File) map[string]bool {
	names := map[string]bool{}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.File, *ast.GenDecl:
			return true
		case *ast.FuncDecl:
			if n.Recv == nil {
				names[n.Name.Name] = true
			}
		case *ast.TypeSpec:
			names[n.Name.Name] = true
		case *ast.ValueSpec:
			for _, name := range n.Names {
				names[name.Name] = true
			}
		}
		return false
	})
	return names
}
