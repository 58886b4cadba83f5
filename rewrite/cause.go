package rewrite

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
)

// A Cause is code by which two runs of one input may differ.
type Cause struct {
	Pos  string // file:line:col
	Func string // as a sidecar names it
	What string // such as time.Now, rand.Intn, "go statement"
	Kind CauseKind
}

// CauseKind says what helps against a cause.
type CauseKind string

// The kinds of cause.
const (
	ByClock  CauseKind = "clock"
	ByRandom CauseKind = "random" // a sidecar can replace it
	ByOrder  CauseKind = "order"  // of a map
	ByThread CauseKind = "thread" // who is first
)

// clock are the functions of package time whose results depend on when a run is.
var clock = []string{"Now", "Since", "Until", "After", "AfterFunc", "NewTimer", "NewTicker", "Tick"}

// causes finds them in the instrumented code, except for what sidecars have replaced.
func (prog *program) causes() (list []Cause) {
	for _, f := range filesOf(prog.pkgs) {
		if f.skipped != "" || f.cgo != nil {
			continue
		}
		for _, fn := range gocode.Funcs(f.ast) {
			list = append(list, prog.causesIn(f, fn)...)
		}
	}
	return list
}

func (prog *program) causesIn(f *file, fn *ast.FuncDecl) (list []Cause) {
	info := f.pkg.TypesInfo
	add := func(n ast.Node, what string, kind CauseKind) {
		list = append(list, Cause{prog.At(f.tok.PositionFor(n.Pos(), false)), annot.FuncName(fn), what, kind})
	}
	ast.Inspect(fn.Body, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.GoStmt:
			add(n, "go statement", ByThread)
		case *ast.RangeStmt:
			if n.Key != nil && gocode.Is[*types.Map](info.TypeOf(n.X)) {
				add(n, "range over the map "+types.ExprString(n.X), ByOrder)
			}
		case *ast.SelectorExpr:
			if slices.Contains(f.replaced, n) {
				return false
			}
			switch from := packageOf(info, n); {
			case from == nil:
				if isDraw(info.Selections[n]) && !f.drawn[n.X] {
					add(n, types.ExprString(n), ByRandom)
				}
			case from.Path() == "time" && slices.Contains(clock, n.Sel.Name):
				add(n, "time."+n.Sel.Name, ByClock)
			case streams[from.Path()].name != "" && hasRandom(from, n.Sel.Name):
				add(n, from.Name()+"."+n.Sel.Name, ByRandom)
			}
		}
		return true
	})
	return list
}

// isDraw reports whether a method of a generator is called, or of something that is named like
// one: a big.Int has a method Uint64 too.
func isDraw(s *types.Selection) bool {
	if s == nil || s.Kind() != types.MethodVal {
		return false
	}
	g, ok := drawing(s)
	return ok && g.stream != "crypto/rand" && // any io.Reader would be one
		strings.Contains(strings.ToLower(types.TypeString(s.Recv(), nil)), "rand")
}

// Advice is what to do about a cause.
func (c *Cause) Advice() string {
	switch c.Kind {
	case ByRandom:
		return "write in a sidecar: replace " + c.What + " in " + c.Func + " : rand"
	case ByClock:
		return "let the harness pass the time in"
	case ByOrder:
		return "sort the keys"
	}
	return "wait for it in order, or run it in a simulated cluster"
}
