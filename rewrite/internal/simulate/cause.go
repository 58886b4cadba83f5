package simulate

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/annotate"
	"github.com/ijongo/ijongo/rewrite/internal/determine"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/manifest"
)

// planCauses finds the causes in a package that is not made deterministic, and lets them report that they run.
func (dt *Determiner) planCauses(p *load.Package, d *determine.Package) {
	for _, f := range p.Files {
		if f.Skipped != "" || f.Cgo != nil {
			continue
		}
		for _, fn := range gocode.Funcs(f.AST) {
			ast.PreorderStack(fn.Body, nil, func(n ast.Node, parents []ast.Node) bool {
				what, kind := dt.causeAt(f, n)
				remedy := ""
				if sel, ok := n.(*ast.SelectorExpr); ok && what == "" && !slices.Contains(dt.Replacer.Replaced[f], sel) {
					if h := determine.StdHazard(d.Reads, p.TypesInfo.Uses[sel.Sel]); h.What != "" && !h.Doubtful {
						what, kind, remedy = types.ExprString(sel), manifest.ByRandom, h.Remedy
					}
				}
				if what == "" {
					return true
				}
				p.Part.Causes = append(p.Part.Causes, manifest.Cause{Pos: d.At(n.Pos()), Func: annot.FuncName(fn), What: what, Kind: kind, Remedy: remedy})
				if len(dt.Harness) == 0 { // in a cluster, the simulator makes them deterministic
					d.Mark(dt.forDeterminism(f), n, parents)
				}
				return true
			})
		}
	}
}

// causeAt describes a node if it is a cause that no sidecar has replaced.
func (dt *Determiner) causeAt(f *load.File, n ast.Node) (what string, kind manifest.CauseKind) {
	info := f.Pkg.TypesInfo
	switch n := n.(type) {
	case *ast.GoStmt:
		return "go statement", manifest.ByThread
	case *ast.RangeStmt:
		if n.Key != nil && gocode.Is[*types.Map](info.TypeOf(n.X)) {
			return "range over the map " + types.ExprString(n.X), manifest.ByOrder
		}
	case *ast.SelectorExpr:
		switch from := annotate.PackageOf(info, n); {
		case slices.Contains(dt.Replacer.Replaced[f], n):
		case from == nil:
			if isDraw(info.Selections[n]) && !dt.Replacer.Drawn[n.X] {
				return types.ExprString(n), manifest.ByRandom
			}
		case from.Path() == "time":
			if name := "time." + n.Sel.Name; slices.Contains(manifest.ClockReads, name) || slices.Contains(manifest.Timers, name) {
				return name, manifest.ByClock
			}
		case load.Streams[from.Path()].Name != "" && annotate.HasRandom(from, n.Sel.Name):
			return from.Name() + "." + n.Sel.Name, manifest.ByRandom
		}
	}
	return "", ""
}

// isDraw reports whether a method of a generator is called, or of something that is named like
// one: a big.Int has a method Uint64 too.
func isDraw(s *types.Selection) bool {
	if s == nil || s.Kind() != types.MethodVal {
		return false
	}
	g, ok := annotate.Drawing(s)
	return ok && g.Stream != "crypto/rand" && // any io.Reader would be one
		strings.Contains(strings.ToLower(types.TypeString(s.Recv(), nil)), "rand")
}
