package suggest

import (
	"go/ast"
	"go/types"
	"regexp"

	"golang.org/x/tools/go/packages"
	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A step is a kind of function that recovery, or the upkeep of a log, goes through.
type step struct {
	what  string
	name  *regexp.Regexp // matches the [words] of the function's name
	about *regexp.Regexp // if not nil, it has to match those of its signature, or of its name
}

var stateOrLog = regexp.MustCompile(`\b(snap|snapshot|checkpoint|state|log|logs|wal|journal|entry|entries|segment)\b`)

// steps are in the order of their rank.
var steps = []step{
	{"installs a snapshot", regexp.MustCompile(`^((do|handle|on) )?install\b|^(apply|handle|receive) snap(shot)?$`), stateOrLog},
	{"compacts", regexp.MustCompile(`^((do|run) )?compact(ion)?\b`), nil},
	{"truncates a log", regexp.MustCompile(`^(do )?(truncate|rollback|roll back)\b`), stateOrLog},
	{"restores a state", regexp.MustCompile(`^(do )?restore\b`), nil},
	{"replays a log", regexp.MustCompile(`^(do )?replay\b`), nil},
	{"recovers", regexp.MustCompile(`^(do )?(recover|repair|resync|catch ?up|reconnect|refute)\b`), nil},
	{"takes a snapshot", regexp.MustCompile(`^(take|create|save|write) (snap|snapshot|checkpoint)$|^(do )?checkpoint$`), nil},
	{"changes a role", regexp.MustCompile(`^(step ?down|fail ?over|take ?over|promote|demote)\b`), nil},
}

// leastStep is the fewest statements of a step. Smaller functions forward a call or read a field.
const leastStep = 4

// recovery suggests the largest function of each kind of step. One that calls another of its kind,
// as a handler or a wrapper with a lock does, leaves its place to that one.
func recovery(loaded []*packages.Package, f *facts) (all []Suggestion) {
	for rank, kind := range steps {
		var best *ast.FuncDecl
		for _, fn := range gocode.Funcs(f.Syntax...) {
			obj, ok := f.TypesInfo.Defs[fn.Name].(*types.Func)
			if ok && kind.matches(obj) && size(fn) >= leastStep && !f.forwards(loaded, fn, kind) && (best == nil || size(fn) > size(best)) {
				best = fn
			}
		}
		if best == nil {
			continue
		}
		s := f.suggestion(best.Pos())
		s.Place, s.Directives = "at "+annot.FuncName(best)+" entry", []string{"cover " + best.Name.Name + " ; rare"}
		s.Reason, s.class, s.score = "a step of recovery or upkeep: it "+kind.what, ofRecovery, len(steps)-rank
		all = append(all, *s)
	}
	return all
}

func (s step) matches(fn *types.Func) bool {
	unqualified := func(*types.Package) string { return "" }
	signature := types.ObjectString(fn, unqualified) // with its receiver and parameters
	return s.name.MatchString(words(fn.Name())) && (s.about == nil || s.about.MatchString(words(signature)))
}

// forwards reports whether fn calls another step of a kind that may be suggested in its place.
func (f *facts) forwards(loaded []*packages.Package, fn *ast.FuncDecl, kind step) bool {
	for call := range gocode.Nodes[*ast.CallExpr](fn.Body) {
		callee := typeutil.StaticCallee(f.TypesInfo, call)
		if callee == nil || callee == f.TypesInfo.Defs[fn.Name] || !kind.matches(callee) {
			continue
		}
		if d := declaration(loaded, callee); d != nil && size(d) >= leastStep {
			return true
		}
	}
	return false
}

// declaration returns that of a function in the loaded packages, or nil.
func declaration(loaded []*packages.Package, fn *types.Func) *ast.FuncDecl {
	p := ordered.Find(loaded, func(p *packages.Package) bool { return p.PkgPath == fn.Pkg().Path() })
	if p == nil {
		return nil
	}
	return gocode.Declaration(p.Syntax, p.TypesInfo, fn)
}

// size counts the statements of a function.
func size(fn *ast.FuncDecl) (n int) {
	for node := range ast.Preorder(fn.Body) {
		n += len(annot.Statements(node))
	}
	return n
}
