// Package structure has only tests: the rules that the source of the repository follows.
//
// Among them are these:
//
//   - Imports run downwards.
//   - The engines import what they have in common from runtime/internal/common, and never each other.
//   - Outside the runtime, cmd/internal/engine chooses between the engines.
//   - Build settings travel in a goenv.Env, and never in the process's environment.
package structure

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"strings"
	"sync"
	"testing"
)

// sources are the Go files of all modules, by path from the root, and testSources are their tests.
// Test data and the examples are left out.
var (
	sources     = sync.OnceValues(func() (map[string]*ast.File, error) { return parseFiles(false) })
	testSources = sync.OnceValues(func() (map[string]*ast.File, error) { return parseFiles(true) })
)

// parseFiles parses either the test files or all other Go files.
func parseFiles(tests bool) (map[string]*ast.File, error) {
	root, files := os.DirFS("../.."), map[string]*ast.File{}
	return files, fs.WalkDir(root, ".", func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case isLeftOut(path, d):
			return fs.SkipDir
		case !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") != tests:
			return nil
		}
		text, err := fs.ReadFile(root, path)
		if err == nil {
			files[path], err = parser.ParseFile(token.NewFileSet(), path, text, parser.ParseComments|parser.SkipObjectResolution)
		}
		return err
	})
}

// isLeftOut reports whether d is a hidden directory, or one with test data or the examples.
func isLeftOut(path string, d fs.DirEntry) bool {
	return d.IsDir() && path != "." && (d.Name()[0] == '.' || d.Name() == "testdata" || path == "examples")
}

func readSources(t *testing.T) map[string]*ast.File {
	t.Helper()
	files, err := sources()
	if err != nil || files["cmd/ijongo/main.go"] == nil {
		t.Fatalf("%d files without the command, or an error: %v", len(files), err)
	}
	return files
}

// readAll returns the sources and their tests.
func readAll(t *testing.T) map[string]*ast.File {
	t.Helper()
	tests, err := testSources()
	if err != nil {
		t.Fatal(err)
	}
	all := maps.Clone(readSources(t))
	maps.Copy(all, tests)
	return all
}
