package load

import (
	"cmp"
	"go/parser"
	"go/token"
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// selectSited returns the packages that get sites and nothing else: those in the module of each
// Program, those that the harness imports and that start goroutines, and those of Config.Places. Without a Program it
// adds the other packages of the servers, which only get counters.
func (ld *loader) selectSited(sel *selection, roots, programs []*packages.Package) (sited []string) {
	add := func(p *packages.Package) {
		if IsInstrumentable(p) && !IsTestOnly(p) && !sel.Has(p.PkgPath) {
			sited = ordered.Add(sited, p.PkgPath)
		}
	}
	var sequential []string // the libraries without goroutines, which need no sites
	for p := range packages.Postorder(roots) {
		if IsHarness(p) {
			ld.Harness = append(ld.Harness, strings.TrimSuffix(Qualified(p.PkgPath, ""), "."))
			for _, library := range ld.libraries(p) {
				if AnyMatches(library.GoFiles, goStatement) {
					add(library)
				} else if !sel.Has(library.PkgPath) {
					sequential = append(sequential, library.PkgPath)
				}
			}
		}
		if ld.hasPlace(p) {
			add(p)
		}
	}
	for _, main := range programs {
		for p := range packages.Postorder([]*packages.Package{main}) {
			ld.Order[p.ID] = cmp.Or(ld.Order[p.ID], 1+len(ld.Order))
			serves := ld.Config.Sites && p.Module != nil && p.Module.Path == main.Module.Path
			if ld.Serving[p.PkgPath] = ld.Serving[p.PkgPath] || serves; serves || ld.hasPlace(p) {
				add(p)
				add(main) // it reports to the harness
			}
		}
	}
	if len(programs) == 0 && ld.Config.Sites {
		for _, p := range serverPackages(roots, slices.Concat(sited, sequential)) {
			before := len(sited)
			add(p)
			ld.Counted[p.PkgPath] = ld.Counted[p.PkgPath] || len(sited) > before
		}
	}
	ld.Harness = ordered.Distinct(ld.Harness)
	slices.Sort(sited)
	return sited
}

// serverPackages returns the linked packages of the modules that may have the server of a harness without Programs.
// Those are the harness's own module, and those of its libraries and of what it imports from a directory. A module
// that another one of these imports, as a server does a logger, is only a dependency.
func serverPackages(roots []*packages.Package, libraries []string) (list []*packages.Package) {
	candidates, imported := map[string]bool{}, map[string]bool{}
	for p := range packages.Postorder(roots) {
		for _, q := range p.Imports {
			switch m := q.Module; {
			case m == nil || p.Module == nil || m.Path == p.Module.Path:
			case !p.Module.Main:
				imported[m.Path] = true
			case IsHarness(p) && (slices.Contains(libraries, q.PkgPath) || IsUsersOwn(m)):
				candidates[m.Path] = true
			}
		}
	}
	for p := range packages.Postorder(roots) {
		if m := p.Module; m != nil && !isTest(p) && (m.Main || candidates[m.Path] && !imported[m.Path] && !isTool(m)) {
			list = append(list, p)
		}
	}
	return list
}

// IsUsersOwn reports whether a module is in a directory of the user's, and not in the module cache.
func IsUsersOwn(m *packages.Module) bool {
	return m.Main || isLocal(m) && !isTool(m)
}

// isTool reports whether a module is a part of ijongo with which harnesses are written.
func isTool(m *packages.Module) bool { return path.Dir(m.Path) == path.Dir(module.Runtime) }

// IsHarness reports whether a package may have code that describes a cluster, or its clients.
func IsHarness(p *packages.Package) bool {
	return IsInstrumentable(p) && (p.Imports[module.Runtime+"/cluster"] != nil || p.Imports[module.Runtime+"/workload"] != nil)
}

func (ld *loader) hasPlace(p *packages.Package) bool {
	for _, s := range ld.Config.Places {
		if path, _, _ := annot.SplitFunc(s.Name); path == p.PkgPath {
			return true
		}
	}
	return false
}

// libraries returns the packages that a harness imports. Of a package under
// test only the test files count: the others may be a server, with many imports.
func (ld *loader) libraries(harness *packages.Package) (list []*packages.Package) {
	if !ld.Config.Sites {
		return nil
	}
	seen := map[*packages.Package]bool{nil: true}
	for _, name := range harness.GoFiles {
		if harness.ForTest != "" && !gocode.IsTestFile(name) {
			continue
		}
		f, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ImportsOnly)
		if err != nil {
			continue // loading it reports the error
		}
		for _, spec := range f.Imports {
			if p := harness.Imports[gocode.ImportPath(spec)]; !seen[p] && IsInstrumentable(p) {
				seen[p], list = true, append(list, p)
			}
		}
	}
	return list
}

var goStatement = regexp.MustCompile(`(?m)^\t+(go \w|[\w.]+\.Go\(func\()`)
