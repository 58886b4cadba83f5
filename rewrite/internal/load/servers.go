package load

import (
	"go/ast"
	"maps"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Servers returns the packages of the code under test, each after its imports. Those are the packages that
// have sites or counters: of the Programs if a harness has some, and else all but its own.
//
// Without Programs, a cluster's code under test includes all linked packages of the harness's module and of the
// servers' modules. A module is a server's if the harness imports it in a test file or replaces it by a directory,
// and no other module imports it. A file that imports a package such as cluster or sim belongs to the harness.
func (prog *Code) Servers() []*Package {
	all := slices.DeleteFunc(slices.Concat(prog.Pkgs, prog.Sited), func(p *Package) bool {
		isOnlyHarness := !p.IsRestored && len(prog.ServerFiles(p)) == 0
		return !prog.Links(p.PkgPath) || len(prog.Config.Programs) > 0 && prog.Order[p.ID] == 0 || isOnlyHarness
	})
	slices.SortStableFunc(all, prog.ByImports)
	return all
}

// ServerFiles returns the files of a package that are no part of a harness.
func (prog *Code) ServerFiles(p *Package) []*File {
	return slices.DeleteFunc(slices.Clone(p.Files), func(f *File) bool {
		return prog.Order[p.ID] == 0 && slices.ContainsFunc(f.AST.Imports, IsForHarnesses)
	})
}

// serverImports returns what those files import. No file of a restored package belongs to a harness.
func (prog *Code) serverImports(p *Package) (paths []string) {
	if p.IsRestored {
		return slices.Collect(maps.Keys(p.Imports))
	}
	for _, f := range prog.ServerFiles(p) {
		paths = append(paths, ordered.Map(f.AST.Imports, gocode.ImportPath)...)
	}
	return paths
}

// harnessImports are the packages of the runtime that only a harness needs.
var harnessImports = []string{"cluster", "workload", "calls", "history", "nodes", "sim"}

func IsForHarnesses(spec *ast.ImportSpec) bool {
	name, ok := strings.CutPrefix(gocode.ImportPath(spec), module.Runtime+"/")
	return ok && slices.Contains(harnessImports, name)
}

func (prog *Code) ServerPaths() (paths []string) {
	for _, p := range prog.Servers() {
		paths = append(paths, p.PkgPath)
	}
	return paths
}

// Dependencies returns the packages that count as code under test only because the harness imports their module,
// although a server is built on that module. An example is gRPC, with which the harness connects.
func (prog *Code) Dependencies() (paths []string) {
	servers := prog.Servers()
	builtOn := map[string]bool{} // by the path of a module
	for _, p := range servers {
		for _, path := range prog.serverImports(p) {
			if q := p.Imports[path]; q != nil && q.Module != nil && q.Module.Path != p.Module.Path {
				builtOn[q.Module.Path] = true
			}
		}
	}
	for _, p := range servers {
		isChosen := slices.Contains(prog.Pkgs, p) || prog.Serving[p.PkgPath] || IsUsersOwn(p.Module)
		if !isChosen && builtOn[p.Module.Path] {
			paths = append(paths, p.PkgPath)
		}
	}
	return paths
}

// Suggestible returns the packages of a cluster in which states are guessed.
func (prog *Code) Suggestible() []*Package {
	instrumented := ordered.Filter(prog.Pkgs, func(p *Package) bool { return prog.Links(p.PkgPath) })
	own := ordered.Filter(prog.Servers(), func(p *Package) bool { return slices.Contains(prog.Sited, p) && IsUsersOwn(p.Module) })
	return append(instrumented, own...)
}

// Annotatable returns the packages in which the lines of a sidecar take effect.
func (prog *Code) Annotatable() []*Package {
	all := slices.Concat(prog.Pkgs, prog.TestPkgs)
	for _, p := range prog.Sited {
		if slices.Contains(prog.Config.GuessedIn, p.PkgPath) {
			all = append(all, p)
		}
	}
	return all
}

// Library returns the packages that a harness of nodes may be testing, including dependencies that are not instrumented
// yet.
func (prog *Code) Library() []*Package {
	return slices.Concat(prog.Servers(), prog.testedDependencies())
}
