package load

import (
	"path/filepath"
	"slices"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/determine"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// This file tells apart the dependencies of a harness of nodes: the library under test, those that only have to be
// deterministic, and those that stay as they are.

// addDistant turns determinism on for the dependencies, at any depth, that may need it. The others are not copied and
// compiled again.
func (d *determinism) addDistant(roots []*packages.Package) {
	d.Distant = map[string]bool{}
	isC := func(name string) bool { return !slices.Contains([]string{".s", ".h"}, filepath.Ext(name)) }
	packages.Visit(roots, func(p *packages.Package) bool {
		// Module x/sys is large, and counts as a part of the standard library: its callers are marked.
		if p.Module == nil || p.Module.Path == "golang.org/x/sys" || slices.Contains(testTools, p.Module.Path) {
			return false
		}
		isCandidate := d.imported[p.PkgPath] != nil && !d.On[p.PkgPath] && !slices.ContainsFunc(p.OtherFiles, isC)
		if isCandidate && (d.drawsRandom(p) || usesProcess(p)) {
			d.On[p.PkgPath] = true
			d.Distant[p.PkgPath] = true
		}
		return true
	}, nil)
}

// usesProcess reports whether a package may use the clock, files or sockets. Unless it is a utility,
// a lock or a go statement is enough, as a sign of variables and goroutines that nodes would share.
func usesProcess(p *packages.Package) bool {
	var words []string
	for path := range p.Imports {
		words = append(words, determine.Uses(path)...)
	}
	if !gocode.IsUtility(p.PkgPath) {
		words = append(words, `"sync`, "\tgo ")
	}
	return AnyMentions(p.GoFiles, words)
}

// IsUtility reports whether a package is a logger or the like, whose variables and goroutines are no state of a node.
func (d *determinism) IsUtility(path string) bool {
	is, known := d.utilities[path]
	if !known { // it is asked at every node of every syntax tree
		p := d.imported[path]
		is = d.OfNodes && p != nil && !isLocal(p.Module) && gocode.IsUtility(path)
		d.utilities[path] = is
	}
	return is
}

// testedDependencies returns those of the packages without instrumentation that may be the library under test: the
// modules that the harness itself imports. A utility counts only if there is nothing else to test.
func (prog *Code) testedDependencies() []*Package {
	if !prog.Determinism.OfNodes {
		return prog.Seeded
	}
	imported := map[string]bool{} // by the path of a module
	for _, p := range slices.Concat(prog.Pkgs, prog.Seeded, prog.TestPkgs) {
		isHarness := slices.ContainsFunc(p.Files, func(f *File) bool { return slices.ContainsFunc(f.AST.Imports, IsForHarnesses) })
		if p.ForTest == "" && !isHarness {
			continue
		}
		for _, f := range p.Files {
			for _, spec := range f.AST.Imports {
				if q := prog.Determinism.imported[gocode.ImportPath(spec)]; q != nil {
					imported[q.Module.Path] = true
				}
			}
		}
	}
	all := ordered.Filter(prog.Seeded, func(p *Package) bool { return imported[p.Module.Path] })
	likely := slices.DeleteFunc(slices.Clone(all), func(p *Package) bool { return !isLocal(p.Module) && gocode.IsUtility(p.Module.Path) })
	if len(likely) == 0 && len(prog.Servers()) == 0 {
		return all
	}
	return likely
}
