package build

import (
	"context"
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Package is a package with fuzz functions.
type Package struct {
	ImportPath string
	Dir        string
	Module     struct {
		Path, Dir string
		Main      bool
	}
	Targets   []string // its fuzz functions, in the order of the source
	Simulated bool     // its tests use package cluster
	Nodes     bool     `json:",omitempty"` // its tests use package nodes, and not package cluster
	Programs  []string // that its clusters run: import paths of main packages

	GoFiles, TestGoFiles, XTestGoFiles []string

	imports []string // of its tests, outside the standard library and ijongo
	rapid   bool     // its tests import pgregory.net/rapid

	goroutines bool // its tests have nodes with goroutines, which need the simulator's scheduler
}

// Find loads the package that arg names: an import path or a folder, which may be in
// another module.
func Find(ctx context.Context, arg string) (*Package, error) {
	dir, pattern := where(arg)
	if strings.HasSuffix(arg, ".go") {
		return nil, fmt.Errorf("%s: a file (name the directory of a package with a fuzz function)", arg)
	}
	if dir != arg && build.IsLocalImport(arg) && !strings.Contains(arg, "...") {
		return nil, fmt.Errorf("%s: no such directory (name the directory of a package with a fuzz function)", arg)
	}
	found, err := list(ctx, dir, pattern)
	if err != nil {
		return nil, err
	}
	p, err := single(arg, found)
	if err != nil {
		return nil, err
	}
	return p, p.findTargets()
}

// where returns the folder in which to run the go command, and the pattern there.
func where(arg string) (dir, pattern string) {
	if isDir(arg) {
		return arg, "."
	}
	return ".", arg
}

func isDir(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

func single(arg string, found []*Package) (*Package, error) {
	switch {
	case len(found) == 0:
		return nil, fmt.Errorf("%s: no such package (name one package with a fuzz function)", arg)
	case len(found) > 1:
		var names []string
		for _, p := range found {
			names = append(names, p.ImportPath)
		}
		const most = 10
		if len(names) > most {
			names = append(names[:most], "…")
		}
		return nil, fmt.Errorf("%s: %d packages (name one of %s)", arg, len(found), strings.Join(names, ", "))
	case found[0].Module.Dir == "":
		return nil, fmt.Errorf("%s: not in a module (write a go.mod: go mod init)", arg)
	}
	return found[0], nil
}

// Scan reads the test files of a package from [List], and sets Targets,
// Simulated and Programs.
func (p *Package) Scan() error {
	fset := token.NewFileSet()
	p.Targets, p.imports = nil, nil
	var files []*ast.File
	for _, name := range slices.Concat(p.TestGoFiles, p.XTestGoFiles) {
		file, err := parser.ParseFile(fset, filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		files = append(files, file)
		p.Simulated = p.Simulated || isHarness(file)
		p.noteImports(file)
		p.rapid = p.rapid || imports(file, "pgregory.net/rapid")
		for _, fn := range gocode.Funcs(file) {
			if isTarget(fn) {
				p.Targets = append(p.Targets, fn.Name.Name)
			}
		}
	}
	p.Nodes = !p.Simulated && slices.ContainsFunc(files, usesNodes)
	p.goroutines = hasGoroutines(files)
	p.findPrograms(fset, files[:len(p.TestGoFiles)])
	p.findPrograms(fset, files[len(p.TestGoFiles):])
	return nil
}

// findTargets scans a package that must have a fuzz function.
func (p *Package) findTargets() error {
	if err := p.Scan(); err != nil {
		return err
	}
	if len(p.Targets) == 0 {
		body := "func(t *testing.T, schedule []byte) { … }"
		if p.rapid {
			body = "rapid.MakeFuzz(what rapid.Check gets)"
		}
		return fmt.Errorf("%s: no fuzz function in its _test.go files (write func FuzzName(f *testing.F) { f.Fuzz(%s) })", p.ImportPath, body)
	}
	return nil
}

func imports(file *ast.File, path string) bool {
	return slices.ContainsFunc(file.Imports, func(i *ast.ImportSpec) bool { return gocode.ImportPath(i) == path })
}

func isTarget(fn *ast.FuncDecl) bool {
	if !gocode.IsTest(fn.Name.Name, "Fuzz") || fn.Recv != nil || fn.Type.Params.NumFields() != 1 {
		return false
	}
	param := types.ExprString(fn.Type.Params.List[0].Type)
	return param == "*F" || strings.HasPrefix(param, "*") && strings.HasSuffix(param, ".F")
}

// Select returns the fuzz function whose name matches pattern, which may be empty if there
// is only one.
func (p *Package) Select(pattern string) (string, error) {
	re, err := regexp.Compile(pattern)
	if err != nil {
		return "", fmt.Errorf("-run %s: %w", pattern, err)
	}
	match := ordered.Filter(p.Targets, re.MatchString)
	switch {
	case len(match) == 1:
		return match[0], nil
	case len(match) > 1:
		return "", fmt.Errorf("%s: %d fuzz functions: %s (name one: -run '^%s$')", p.ImportPath, len(match), strings.Join(match, ", "), match[0])
	}
	return "", fmt.Errorf("%s: no fuzz function matches -run %s (there are %s)", p.ImportPath, pattern, strings.Join(p.Targets, ", "))
}
