package annotate

import (
	"go/ast"
	"go/token"
	"go/types"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/load"
)

// A generator is a type of values that draw random numbers.
type generator struct {
	Stream, name string
	calls        bool // only its methods are replaced: the run has no value of this type
}

// generators are those that there are. Their stream has a function for each, which takes one
// and returns that of the run.
var generators = map[string]generator{
	"*math/rand.Rand":       {"math/rand", "Rand", false},
	"math/rand.Rand":        {"math/rand", "Rand", false}, // its address
	"math/rand.Source":      {"math/rand", "Source", false},
	"math/rand.Source64":    {"math/rand", "Source64", false},
	"*math/rand/v2.Rand":    {"math/rand/v2", "Rand", false},
	"math/rand/v2.Rand":     {"math/rand/v2", "Rand", false},
	"math/rand/v2.Source":   {"math/rand/v2", "Source", false},
	"*math/rand/v2.PCG":     {"math/rand/v2", "PCG", true},
	"*math/rand/v2.ChaCha8": {"math/rand/v2", "ChaCha8", true},
	"io.Reader":             {"crypto/rand", "Source", false},
}

// draws are methods of math/rand.Rand and math/rand/v2.Rand, with what they take and return. A
// type of the user's own that has one of them mostly keeps a Rand and a lock.
var draws = map[string]struct{ stream, signature string }{
	"Uint64": {"math/rand", "() (uint64)"}, "Uint32": {"math/rand", "() (uint32)"},
	"Int": {"math/rand", "() (int)"}, "Int63": {"math/rand", "() (int64)"}, "Int31": {"math/rand", "() (int32)"},
	"Intn": {"math/rand", "(int) (int)"}, "Int63n": {"math/rand", "(int64) (int64)"}, "Int31n": {"math/rand", "(int32) (int32)"},
	"IntN": {"math/rand/v2", "(int) (int)"}, "Int64N": {"math/rand/v2", "(int64) (int64)"}, "Uint64N": {"math/rand/v2", "(uint64) (uint64)"},
	"Float64": {"math/rand", "() (float64)"}, "Float32": {"math/rand", "() (float32)"}, "Perm": {"math/rand", "(int) ([]int)"},
}

// Drawing returns what takes the place of a value when a method of it is called.
func Drawing(method *types.Selection) (generator, bool) {
	if g, ok := generators[types.TypeString(method.Recv(), nil)]; ok {
		return g, true
	}
	d := draws[method.Obj().Name()]
	s, ok := method.Type().(*types.Signature)
	if !ok || d.signature != tuple(s.Params())+" "+tuple(s.Results()) {
		return generator{}, false
	}
	return generator{d.stream, "Any", true}, true
}

// tuple is the types of parameters or results.
func tuple(t *types.Tuple) string {
	var list []string
	for v := range t.Variables() {
		list = append(list, v.Type().String())
	}
	return "(" + strings.Join(list, ", ") + ")"
}

// planGenerator lets an expression of a function be the generator of the run: a variable or a
// field, a method of one, or a call that makes one. What was there is still evaluated, so that
// nothing is unused:
//
//	n := r.source.Uint64()
//	n := ijongo_mathrand2Source(r.source).Uint64()
func (rp *Replacer) planGenerator(f *load.File, fn *ast.FuncDecl, r *annot.Replace) (n int) {
	p := f.Pkg
	written := map[ast.Expr]bool{} // or declared, or its address is taken
	wrap := func(e ast.Expr, g generator, ok bool) {
		if !ok || written[e] {
			return
		}
		t := p.TypesInfo.TypeOf(e)
		s := load.Streams[g.Stream]
		before := p.Prefix + s.Name + g.name + "("
		if _, pointer := t.(*types.Pointer); !pointer && g.name == "Rand" {
			before += "&"
		}
		f.Surround(e, before, ")")
		p.Texts[p.Added(s.Name+".go")] = strings.TrimPrefix(s.Text, "\n")
		rp.Drawn[e] = true
		n++
	}
	whole := func(e ast.Expr) {
		g, ok := generators[types.TypeString(p.TypesInfo.TypeOf(e), nil)]
		wrap(e, g, ok && !g.calls)
	}
	ast.Inspect(fn.Body, func(node ast.Node) bool {
		switch x := node.(type) {
		case *ast.AssignStmt:
			for _, to := range x.Lhs {
				written[to] = true
			}
		case *ast.UnaryExpr:
			if x.Op == token.AND {
				written[x.X] = true
			}
		case *ast.CallExpr:
			if types.ExprString(x.Fun) == r.Callee {
				if s, ok := x.Fun.(*ast.SelectorExpr); ok && p.TypesInfo.Selections[s] != nil {
					g, ok := Drawing(p.TypesInfo.Selections[s])
					wrap(s.X, g, ok)
				} else {
					whole(x)
				}
				return false
			}
		case ast.Expr:
			if types.ExprString(x) == r.Callee {
				whole(x)
				return false
			}
		}
		return true
	})
	return n
}
