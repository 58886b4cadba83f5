package structure

import (
	"go/ast"
	"go/doc"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"testing"
)

// ofHarnesses are the packages that harnesses import.
var ofHarnesses = []string{
	"runtime", "runtime/calls", "runtime/cluster", "runtime/history", "runtime/nodes", "runtime/sim", "runtime/workload",
}

// TestHarnessPackagesHaveExamples demands an example with output, because go test does not run any other example.
func TestHarnessPackagesHaveExamples(t *testing.T) {
	hasOutput := func(e *doc.Example) bool { return e.Output != "" }
	for _, dir := range ofHarnesses {
		if !slices.ContainsFunc(examplesOf(t, dir), hasOutput) {
			t.Errorf("go test runs no example of %s (add an Example function that ends with an // Output: comment)", dir)
		}
	}
}

func examplesOf(t *testing.T, dir string) []*doc.Example {
	t.Helper()
	names, err := filepath.Glob(filepath.Join("../..", dir, "*_test.go"))
	if err != nil {
		t.Fatal(err)
	}
	var files []*ast.File
	for _, name := range names {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, file)
	}
	return doc.Examples(files...)
}
