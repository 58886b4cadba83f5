package load

import (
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
// Each such pass calls [Code.Couple]. If it has missed a package because that was restored, the plan is made again.

// Couple notes that the parts of some packages depend on the rest of the program.
func (prog *Code) Couple(pkgs ...*Package) {
	if prog.Config.Coupled == nil {
		prog.Config.Coupled = map[string]bool{}
	}
	for _, p := range pkgs {
		prog.Config.Coupled[p.ID] = true
	}
}

// CoupleUsers couples those of some packages that can name what p declares.
func (prog *Code) CoupleUsers(p *Package, among []*Package) {
	users := Dependents(LoadedOf(among), func(q *packages.Package) bool { return q.PkgPath == p.PkgPath })
	prog.Couple(ordered.Filter(among, func(q *Package) bool { return users[q.PkgPath] })...)
}

// CoupleFaulty couples the packages with a fault in one of their files, because faults are in no part.
func (prog *Code) CoupleFaulty() {
	isFaulty := map[string]bool{} // by directory
	for _, e := range prog.Faults {
		if strings.HasSuffix(e.Pos.Filename, ".go") {
			isFaulty[filepath.Dir(e.Pos.Filename)] = true
		}
	}
	prog.Couple(ordered.Filter(prog.All(), func(p *Package) bool { return isFaulty[p.Folder] })...)
}

// HasRestoredTooMuch reports whether the plan has to be made again, because of what is coupled.
func (prog *Code) HasRestoredTooMuch() bool {
	if prog.Restored.Coupled != nil {
		return len(prog.Config.Coupled) > 0
	}
	return slices.ContainsFunc(prog.All(), func(p *Package) bool { return p.IsRestored && prog.Config.Coupled[p.ID] })
}

// Dependents returns the paths of the packages that match, and of those that import one, directly or through others.
func Dependents(roots []*packages.Package, matches func(*packages.Package) bool) map[string]bool {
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
