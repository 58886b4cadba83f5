package load

import (
	"context"
	"go/ast"
	"path/filepath"
	"slices"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/module"
)

// loadsAllTests reports whether the test files of Patterns need types even if nothing annotates them.
func (c *Config) loadsAllTests() bool { return c.Hook || c.Tests || c.TestFiles }

// matchRoots lists the packages of the patterns, and returns the paths of the packages whose tests need
// types. The other tests may not even compile, which must not keep their package from being instrumented.
func (ld *loader) matchRoots(ctx context.Context, patterns []string) (roots []*packages.Package, tested []string, err error) {
	listsTests := ld.Config.loadsAllTests() || ld.Config.TestImports
	if roots, err = ld.match(ctx, patterns, listsTests); err != nil {
		return nil, nil, err
	}
	for _, p := range roots {
		if !isTest(p) && ld.needsTestsOf(p) {
			tested = append(tested, p.PkgPath)
		}
	}
	if !listsTests && len(tested) > 0 {
		// The first listing has left out all tests, so add the test packages that have turned out to be needed.
		variants, err := ld.match(ctx, tested, true)
		if err != nil {
			return nil, nil, err
		}
		roots = append(roots, slices.DeleteFunc(variants, func(p *packages.Package) bool { return !isTest(p) })...)
	}
	return roots, tested, nil
}

// needsTestsOf reports whether the test files of p have to be type-checked.
func (ld *loader) needsTestsOf(p *packages.Package) bool {
	expanded := ld.Config.Expanded // the file that Expand is to show
	expandsTest := gocode.IsTestFile(expanded) && DeclarationsIn(filepath.Join(p.Dir, expanded)) != nil
	return ld.Config.loadsAllTests() || expandsTest || ld.hasAnnotatedTests(p) || ld.testsPlayEvents(p)
}

// hasAnnotatedTests reports whether a comment or a sidecar annotates a test file of p.
func (ld *loader) hasAnnotatedTests(p *packages.Package) bool {
	if !p.Module.Main {
		return false
	}
	names, err := module.Sources(p.Dir, "_test.go")
	if err != nil {
		return true // loading the tests reports the error
	}
	if ld.annotated(p.PkgPath + "_test") { // a sidecar names the external test package
		return true
	}
	return slices.ContainsFunc(names, func(name string) bool {
		return hasDirective(name) || ld.sidecarAnnotates(p.PkgPath, name)
	})
}

// sidecarAnnotates reports whether a sidecar annotates a function or a type in a file of the package at path.
func (ld *loader) sidecarAnnotates(path, filename string) bool {
	var names []string
	for _, sp := range ld.sidecarPackages() {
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
	tree := DeclarationsIn(filename)
	return tree != nil && slices.ContainsFunc(names, func(name string) bool { return declares(tree, name) })
}

// declares reports whether a file declares a function or a type with the given name.
func declares(tree *ast.File, name string) bool {
	for _, spec := range gocode.Specs[*ast.TypeSpec](tree) {
		if spec.Name.Name == name {
			return true
		}
	}
	return DeclOf(tree, name) != nil
}

// SidecarPackage returns the package that the package line of a sidecar names, or nil.
func (prog *Code) SidecarPackage(path string) *Package {
	return findPackage(prog.Annotatable(), path)
}

// Declaring returns the package of p's test files if only they declare the named function or type, and otherwise p.
func (prog *Code) Declaring(p *Package, name string) *Package {
	for _, f := range slices.Concat(p.Files, FilesOf(prog.TestPkgs)) {
		isInPackageOrTests := f.Pkg == p || f.Pkg.ForTest == p.PkgPath
		if isInPackageOrTests && declares(f.AST, name) {
			return f.Pkg
		}
	}
	return p
}

// LoadedTestsOf reports whether the tests of p are a part of this build.
func (prog *Code) LoadedTestsOf(p *Package) bool {
	return slices.Contains(prog.Config.Checked.Selection.tested, p.PkgPath)
}

// LacksCluster reports whether p consists of test files, and no package in their test binary describes a cluster.
func (prog *Code) LacksCluster(p *Package) bool {
	var tests []*packages.Package // the internal and external tests, which share a binary
	for _, q := range prog.TestPkgs {
		if q.ForTest == p.ForTest {
			tests = append(tests, q.Package.Package)
		}
	}
	linked := slices.Collect(packages.Postorder(tests))
	return len(tests) > 0 && !slices.ContainsFunc(linked, IsHarness)
}
