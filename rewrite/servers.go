package rewrite

import (
	"go/ast"
	"maps"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// servers returns the packages of the code under test, each after its imports. Those are the packages that
// have sites or counters: of the Programs if a harness has some, and else all but its own.
//
// Without Programs, a cluster's code under test includes all linked packages of the harness's module and of the
// servers' modules. A module is a server's if the harness imports it in a test file or replaces it by a directory,
// and no other module imports it. A file that imports a package such as cluster or sim belongs to the harness.
func (prog *program) servers() []*pkg {
	all := slices.DeleteFunc(slices.Concat(prog.pkgs, prog.sited), func(p *pkg) bool {
		isOnlyHarness := !p.isRestored && len(prog.serverFiles(p)) == 0
		return !prog.links(p.PkgPath) || len(prog.cfg.Programs) > 0 && prog.order[p.ID] == 0 || isOnlyHarness
	})
	slices.SortStableFunc(all, prog.byImports)
	return all
}

// serverFiles returns the files of a package that are no part of a harness.
func (prog *program) serverFiles(p *pkg) []*file {
	return slices.DeleteFunc(slices.Clone(p.files), func(f *file) bool {
		return prog.order[p.ID] == 0 && slices.ContainsFunc(f.ast.Imports, isForHarnesses)
	})
}

// serverImports returns what those files import. No file of a restored package belongs to a harness.
func (prog *program) serverImports(p *pkg) (paths []string) {
	if p.isRestored {
		return slices.Collect(maps.Keys(p.Imports))
	}
	for _, f := range prog.serverFiles(p) {
		paths = append(paths, ordered.Map(f.ast.Imports, gocode.ImportPath)...)
	}
	return paths
}

// harnessImports are the packages of the runtime that only a harness needs.
var harnessImports = []string{"cluster", "workload", "calls", "history", "nodes", "sim"}

func isForHarnesses(spec *ast.ImportSpec) bool {
	name, ok := strings.CutPrefix(gocode.ImportPath(spec), module.Runtime+"/")
	return ok && slices.Contains(harnessImports, name)
}

func (prog *program) serverPaths() (paths []string) {
	for _, p := range prog.servers() {
		paths = append(paths, p.PkgPath)
	}
	return paths
}

// dependencies returns the packages that count as code under test only because the harness imports their module,
// although a server is built on that module. An example is gRPC, with which the harness connects.
func (prog *program) dependencies() (paths []string) {
	servers := prog.servers()
	builtOn := map[string]bool{} // by the path of a module
	for _, p := range servers {
		for _, path := range prog.serverImports(p) {
			if q := p.Imports[path]; q != nil && q.Module != nil && q.Module.Path != p.Module.Path {
				builtOn[q.Module.Path] = true
			}
		}
	}
	for _, p := range servers {
		isChosen := slices.Contains(prog.pkgs, p) || prog.serving[p.PkgPath] || isUsersOwn(p.Module)
		if !isChosen && builtOn[p.Module.Path] {
			paths = append(paths, p.PkgPath)
		}
	}
	return paths
}

// countServers gives counters to the servers that nobody has asked to instrument, so that a search can say
// how much of their code has run. It comes first, so these are the first counters.
func (prog *program) countServers() {
	for _, p := range prog.servers() {
		if !prog.cfg.Sites || !slices.Contains(prog.sited, p) {
			continue
		}
		prog.restoreCounters(p)
		for _, f := range p.files {
			if !ast.IsGenerated(f.ast) {
				prog.planCounters(f)
			}
		}
	}
	prog.unguiding = len(prog.counters)
}
