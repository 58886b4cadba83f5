package rewrite

import (
	"go/ast"
	"go/token"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
)

// statement makes the Go statement of a directive and registers its annotation.
// Level is that of a ctx. It is empty when there are errors, or the directive needs none.
func (prog *program) statement(f *file, at expr.Spot, d *annot.Directive, level int, exit bool) (string, annot.Errors) {
	from := origin{annotations: prog.annotations, pkg: f.pkg, fn: at.Func, pos: prog.At(d.Pos)}
	if isInSidecar := d.Pos.Filename != f.name; isInSidecar && at.In != nil && (d.Goal != "" || from.IsStage(d)) {
		from.code = []string{prog.At(prog.Fset.PositionFor(at.Pos, f.cgo != nil))}
	}
	if d.Verb == annot.Buggify && d.Unusual.Variable == nil {
		return "", prog.planDecision(f, at, from, d)
	}
	if d.Verb == annot.Eventually && (prog.lacksCluster(f.pkg) || prog.onlyEventsReach(d)) {
		prog.faults = append(prog.faults, annot.ErrorAt(d.Pos, "write an always at the end of the run",
			"an eventually can fail only in a cluster, and these tests have none"))
	}
	return expr.Statement(prog.Program, at, from, d, level, exit)
}

// spotOf is where the statement of an inline directive will run.
func (f *file) spotOf(d, typed *annot.Placed) expr.Spot {
	return f.spot(enclosingName(f, d.Offset), typed.Func, lookupPos(typed))
}

// spot is a position in a function, which go/types knows by pos.
func (f *file) spot(fn string, in ast.Node, pos token.Pos) expr.Spot {
	return expr.Spot{Package: f.pkg.Package, File: f.name, Source: f.ast, Typed: f.typed(), Func: fn, In: in, Pos: pos}
}

// enclosingName is the declared function around an offset.
func enclosingName(f *file, offset int) string {
	if fn := annot.DeclAround(f.ast, f.tok.Pos(offset)); fn != nil {
		return annot.FuncName(fn)
	}
	return "init"
}

// lookupPos is a position at which go/types sees the names that a statement
// in d's place would see.
func lookupPos(d *annot.Placed) token.Pos {
	if d.After == nil {
		switch d.Block.(type) {
		case *ast.CaseClause, *ast.CommClause:
			return annot.Opening(d.Block) - 1 // the colon
		}
		return d.Block.Pos() + 1
	}
	if d.After.End() == d.Block.End() {
		// A clause ends with its last statement. What that statement
		// declares nobody could use, so that its start will do.
		return d.After.Pos()
	}
	return d.After.End()
}
