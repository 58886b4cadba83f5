package rewrite

import (
	"context"
	"go/ast"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/module"
)

func isTestFile(name string) bool { return strings.HasSuffix(name, "_test.go") }

// loadsAllTests reports whether the test files of Patterns need types even if nothing annotates them.
func (c *Config) loadsAllTests() bool { return c.Hook || c.Tests || c.TestFiles }

// matchRoots lists the packages of the patterns, and returns the paths of the packages whose tests need
// types. The other tests may not even compile, which must not keep their package from being instrumented.
func (prog *program) matchRoots(ctx context.Context, patterns []string) (roots []*packages.Package, tested []string, err error) {
	listsTests := prog.cfg.loadsAllTests() || prog.cfg.TestImports
	if roots, err = prog.match(ctx, patterns, listsTests); err != nil {
		return nil, nil, err
	}
	for _, p := range roots {
		if !isTest(p) && prog.needsTestsOf(p) {
			tested = append(tested, p.PkgPath)
		}
	}
	if !listsTests && len(tested) > 0 {
		// The first listing has left out all tests, so add the test packages that have turned out to be needed.
		variants, err := prog.match(ctx, tested, true)
		if err != nil {
			return nil, nil, err
		}
		roots = append(roots, slices.DeleteFunc(variants, func(p *packages.Package) bool { return !isTest(p) })...)
	}
	return roots, tested, nil
}

// needsTestsOf reports whether the test files of p have to be type-checked.
func (prog *program) needsTestsOf(p *packages.Package) bool {
	expanded := prog.cfg.expanded // the file that Expand is to show
	expandsTest := isTestFile(expanded) && declarationsIn(filepath.Join(p.Dir, expanded)) != nil
	return prog.cfg.loadsAllTests() || expandsTest || prog.hasAnnotatedTests(p) || prog.testsPlayEvents(p)
}

// hasAnnotatedTests reports whether a comment or a sidecar annotates a test file of p.
func (prog *program) hasAnnotatedTests(p *packages.Package) bool {
	if !p.Module.Main {
		return false
	}
	names, err := module.Sources(p.Dir, "_test.go")
	if err != nil {
		return true // loading the tests reports the error
	}
	if prog.annotated(p.PkgPath + "_test") { // a sidecar names the external test package
		return true
	}
	return slices.ContainsFunc(names, func(name string) bool {
		return hasDirective(name) || prog.sidecarAnnotates(p.PkgPath, name)
	})
}

// sidecarAnnotates reports whether a sidecar annotates a function or a type in a file of the package at path.
func (prog *program) sidecarAnnotates(path, filename string) bool {
	var names []string
	for _, sp := range prog.sidecarPackages() {
		if sp.Path != path {
			continue
		}
		for _, a := range sp.Anchors {
			names = append(names, a.Func)
		}
		for _, a := range sp.After {
			names = append(names, a.Func)
		}
		for _, w := range sp.Watches {
			names = append(names, w.Type)
		}
	}
	if len(names) == 0 {
		return false
	}
	tree := declarationsIn(filename)
	return tree != nil && slices.ContainsFunc(names, func(name string) bool { return declares(tree, name) })
}

// declares reports whether a file declares a function or a type with the given name.
func declares(tree *ast.File, name string) bool {
	for _, spec := range gocode.Specs[*ast.TypeSpec](tree) {
		if spec.Name.Name == name {
			return true
		}
	}
	return declOf(tree, name) != nil
}

// sidecarPackage returns the package that the package line of a sidecar names, or nil.
func (prog *program) sidecarPackage(path string) *pkg {
	return findPackage(prog.annotatable(), path)
}

// declaring returns the package of p's test files if only they declare the named function or type, and otherwise p.
func (prog *program) declaring(p *pkg, name string) *pkg {
	for _, f := range slices.Concat(p.files, filesOf(prog.tests)) {
		isInPackageOrTests := f.pkg == p || f.pkg.ForTest == p.PkgPath
		if isInPackageOrTests && declares(f.ast, name) {
			return f.pkg
		}
	}
	return p
}

// planTestFiles plans the annotations of test files. It skips a file without annotations, so that an ordinary test
// does not change the manifest. The manifest's hash decides whether stored coverage belongs to the same program.
func (prog *program) planTestFiles() (errs annot.Errors) {
	for _, f := range filesOf(prog.tests) {
		placed, faults := annot.ParseFile(prog.Fset, f.ast, f.Src)
		isAnnotated := len(placed) > 0 || len(faults) > 0
		if prog.cfg.TestFiles || isAnnotated {
			errs = append(errs, prog.planFile(f)...)
		}
	}
	return errs
}

// loadedTestsOf reports whether the tests of p are a part of this build.
func (prog *program) loadedTestsOf(p *pkg) bool {
	return slices.Contains(prog.cfg.checked.selection.tested, p.PkgPath)
}

// lacksCluster reports whether p consists of test files, and no package in their test binary describes a cluster.
func (prog *program) lacksCluster(p *pkg) bool {
	var tests []*packages.Package // the internal and external tests, which share a binary
	for _, q := range prog.tests {
		if q.ForTest == p.ForTest {
			tests = append(tests, q.Package.Package)
		}
	}
	linked := slices.Collect(packages.Postorder(tests))
	return len(tests) > 0 && !slices.ContainsFunc(linked, isHarness)
}
