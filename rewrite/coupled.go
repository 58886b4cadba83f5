package rewrite

import (
	"context"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// The part of most packages follows from their own source and that of their imports. A package is coupled if its part
// depends on more: it has annotations, which are numbered and resolved through the whole program, or a pass has to
// look at it together with others. The coupled packages are restored all together or not at all.
//
// Each such pass calls [program.couple]. If it has missed a package because that was restored, the plan is made again.

// couple notes that the parts of some packages depend on the rest of the program.
func (prog *program) couple(pkgs ...*pkg) {
	if prog.cfg.coupled == nil {
		prog.cfg.coupled = map[string]bool{}
	}
	for _, p := range pkgs {
		prog.cfg.coupled[p.ID] = true
	}
}

// coupleUsers couples those of some packages that can name what p declares.
func (prog *program) coupleUsers(p *pkg, among []*pkg) {
	users := dependents(loadedOf(among), func(q *packages.Package) bool { return q.PkgPath == p.PkgPath })
	prog.couple(ordered.Filter(among, func(q *pkg) bool { return users[q.PkgPath] })...)
}

// coupleFaulty couples the packages with a fault in one of their files, because faults are in no part.
func (prog *program) coupleFaulty() {
	isFaulty := map[string]bool{} // by directory
	for _, e := range prog.faults {
		if strings.HasSuffix(e.Pos.Filename, ".go") {
			isFaulty[filepath.Dir(e.Pos.Filename)] = true
		}
	}
	prog.couple(ordered.Filter(prog.all(), func(p *pkg) bool { return isFaulty[p.Folder] })...)
}

// hasRestoredTooMuch reports whether the plan has to be made again, because of what is coupled.
func (prog *program) hasRestoredTooMuch() bool {
	if prog.restored.coupled != nil {
		return len(prog.cfg.coupled) > 0
	}
	return slices.ContainsFunc(prog.all(), func(p *pkg) bool { return p.isRestored && prog.cfg.coupled[p.ID] })
}

// withSyntax returns p, or the same plan made again, in which the packages that pick selects have their syntax.
func (p *Plan) withSyntax(ctx context.Context, pick func(*program) []*pkg) (*Plan, error) {
	if p.prog.couple(pick(p.prog)...); p.prog.hasRestoredTooMuch() {
		return p.prog.cfg.plan(ctx)
	}
	return p, nil
}

// dependents returns the paths of the packages that match, and of those that import one, directly or through others.
func dependents(roots []*packages.Package, matches func(*packages.Package) bool) map[string]bool {
	paths := map[string]bool{}
	for p := range packages.Postorder(roots) { // a package comes after its imports
		is := matches(p)
		for _, q := range p.Imports {
			is = is || paths[q.PkgPath]
		}
		if is {
			paths[p.PkgPath] = true
		}
	}
	return paths
}
