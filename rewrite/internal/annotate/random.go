package annotate

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/determine"
	"github.com/ijongo/ijongo/rewrite/internal/load"
)

// A Replacer carries out the lines replace and quiet of sidecars.
type Replacer struct {
	*load.Code

	Replaced map[*load.File][]*ast.SelectorExpr // the uses of random functions
	Drawn    map[ast.Expr]bool                  // the generators that are replaced
	Quiet    map[*load.File][]ast.Stmt          // the statements that run only for a timeline
}

// cryptoNames is what the stream of crypto/rand has.
var cryptoNames = []string{"Int", "Read", "Reader", "Text"}

// planReplace lets the uses of a random function, or of a generator, inside a function
// draw from the run:
//
//	n, err := rand.Int(rand.Reader, max)
//	n, err := ijongo_cryptorand.Int(rand.Reader, max)
func (rp *Replacer) planReplace(p *load.Package, r *annot.Replace) *annot.Error {
	f, fn := p.Function(r.Func)
	if fn == nil {
		return p.Stale(r.Pos, r.Func)
	}
	if f.Skipped != "" {
		return f.LeftOut(r.Pos)
	}
	if f.Cgo != nil {
		return annot.ErrorAt(r.Pos, "", "replace does not reach into a file with cgo")
	}
	where, name, ok := strings.CutLast(r.Callee, ".")
	if !ok {
		where, name = "", r.Callee
	}
	n := 0
	var fault *annot.Error // unless it makes a generator
	for sel := range gocode.Nodes[*ast.SelectorExpr](fn.Body) {
		imported := PackageOf(p.TypesInfo, sel)
		if sel.Sel.Name != name || imported == nil || imported.Path() != where && imported.Name() != where {
			continue
		}
		s, ok := load.Streams[imported.Path()]
		if !ok || !HasRandom(imported, name) {
			fault = annot.ErrorAt(r.Pos, "there are those of crypto/rand (Int, Read, Reader, Text), what math/rand and math/rand/v2 have as methods of Rand, and what makes a Rand or a Source",
				"%s.%s has no replacement", imported.Path(), name)
			continue
		}
		f.Replace(f.Tok.Offset(sel.X.Pos()), f.Tok.Offset(sel.X.End()), p.Prefix+s.Name)
		p.Texts[p.Added(s.Name+".go")] = strings.TrimPrefix(s.Text, "\n")
		rp.Replaced[f] = append(rp.Replaced[f], sel)
		n++
	}
	switch {
	case n > 0 || rp.planGenerator(f, fn, r) > 0:
		return nil
	case fault == nil:
		fault = annot.ErrorAt(r.Pos, "write what stands there: a function of a random package, a Rand or Source of one, such as r.rng, or a method like theirs",
			"%s has no random %s", r.Func, r.Callee)
	}
	return fault
}

// PackageOf is the package that sel selects from, if it does.
func PackageOf(info *types.Info, sel *ast.SelectorExpr) *types.Package {
	if id, ok := sel.X.(*ast.Ident); ok {
		if name, ok := info.Uses[id].(*types.PkgName); ok {
			return name.Imported()
		}
	}
	return nil
}

// HasRandom reports whether the stream of a package has the name.
func HasRandom(imported *types.Package, name string) bool {
	if imported.Path() == "crypto/rand" {
		return slices.Contains(cryptoNames, name)
	}
	return determine.IsMethodOfRand(imported, name)
}

// KeepImports uses an import of f again if every use of it was replaced.
// The use goes after the last declaration, on its line.
func (rp *Replacer) KeepImports(f *load.File) {
	p := f.Pkg
	if len(rp.Replaced[f]) == 0 {
		return
	}
	gone := map[*ast.Ident]bool{}
	for _, sel := range rp.Replaced[f] {
		gone[sel.X.(*ast.Ident)] = true
	}
	used := map[types.Object]bool{}
	for id := range gocode.Nodes[*ast.Ident](f.AST) {
		if !gone[id] {
			used[p.TypesInfo.Uses[id]] = true
		}
	}
	end := f.Tok.Offset(f.AST.Decls[len(f.AST.Decls)-1].End())
	for _, sel := range rp.Replaced[f] {
		if obj := p.TypesInfo.Uses[sel.X.(*ast.Ident)]; !used[obj] {
			used[obj] = true
			f.Insert(end, "; var _ = "+obj.Name()+"."+sel.Sel.Name)
		}
	}
}

func NewReplacer(prog *load.Code) *Replacer {
	return &Replacer{prog, map[*load.File][]*ast.SelectorExpr{}, map[ast.Expr]bool{}, map[*load.File][]ast.Stmt{}}
}
