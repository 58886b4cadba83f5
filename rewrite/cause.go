package rewrite

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/determine"
)

// A Cause is code by which two runs of one input may differ.
type Cause struct {
	Pos  string // file:line:col
	Func string // as a sidecar names it
	What string // such as time.Now, rand.Intn, "go statement"
	Kind CauseKind

	Remedy string `json:",omitempty"` // if it is empty, Advice derives one from Kind

	// In a package that is made deterministic:
	Certain bool `json:",omitempty"` // it is named if it runs, even if no runs are seen to differ

	// Crossing says that a node uses something of the whole process here, such as a package variable or a real file.
	Crossing bool `json:",omitempty"`
	Own      bool `json:",omitempty"` // the crossing is a variable of which each node has its own value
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

// These are the functions of package time whose results depend on when a run is.
var (
	clockReads = []string{"time.Now", "time.Since", "time.Until"}
	timers     = []string{"time.After", "time.AfterFunc", "time.NewTimer", "time.NewTicker", "time.Tick"}
)

// planCauses finds the causes in a package that is not made deterministic, and lets them report that they run.
func (prog *program) planCauses(p *pkg, d *determine.Package) {
	for _, f := range p.files {
		if f.skipped != "" || f.cgo != nil {
			continue
		}
		for _, fn := range gocode.Funcs(f.ast) {
			ast.PreorderStack(fn.Body, nil, func(n ast.Node, parents []ast.Node) bool {
				what, kind := f.causeAt(n)
				remedy := ""
				if sel, ok := n.(*ast.SelectorExpr); ok && what == "" && !slices.Contains(f.replaced, sel) {
					if h := determine.StdHazard(d.Reads, p.TypesInfo.Uses[sel.Sel]); h.What != "" && !h.Doubtful {
						what, kind, remedy = types.ExprString(sel), ByRandom, h.Remedy
					}
				}
				if what == "" {
					return true
				}
				p.part.Causes = append(p.part.Causes, Cause{Pos: d.At(n.Pos()), Func: annot.FuncName(fn), What: what, Kind: kind, Remedy: remedy})
				if len(prog.harness) == 0 { // in a cluster, the simulator makes them deterministic
					d.Mark(f.forDeterminism(), n, parents)
				}
				return true
			})
		}
	}
}

// causeAt describes a node if it is a cause that no sidecar has replaced.
func (f *file) causeAt(n ast.Node) (what string, kind CauseKind) {
	info := f.pkg.TypesInfo
	switch n := n.(type) {
	case *ast.GoStmt:
		return "go statement", ByThread
	case *ast.RangeStmt:
		if n.Key != nil && gocode.Is[*types.Map](info.TypeOf(n.X)) {
			return "range over the map " + types.ExprString(n.X), ByOrder
		}
	case *ast.SelectorExpr:
		switch from := packageOf(info, n); {
		case slices.Contains(f.replaced, n):
		case from == nil:
			if isDraw(info.Selections[n]) && !f.drawn[n.X] {
				return types.ExprString(n), ByRandom
			}
		case from.Path() == "time":
			if name := "time." + n.Sel.Name; slices.Contains(clockReads, name) || slices.Contains(timers, name) {
				return name, ByClock
			}
		case streams[from.Path()].name != "" && hasRandom(from, n.Sel.Name):
			return from.Name() + "." + n.Sel.Name, ByRandom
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
	g, ok := drawing(s)
	return ok && g.stream != "crypto/rand" && // any io.Reader would be one
		strings.Contains(strings.ToLower(types.TypeString(s.Recv(), nil)), "rand")
}

// Advice is what to do about a cause.
func (c *Cause) Advice() string {
	switch {
	case c.Remedy != "":
		return c.Remedy
	case c.Kind == ByRandom:
		return "write in a sidecar: deterministic on, or replace " + c.What + " in " + c.Func + " : rand"
	case c.Kind == ByOrder || slices.Contains(clockReads, c.What):
		return "write in a sidecar: deterministic on"
	case c.Kind == ByClock:
		return "let the harness pass the time in"
	}
	return "wait for it in order, or run it in a simulated cluster"
}
