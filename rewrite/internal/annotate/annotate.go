package annotate

import (
	"go/ast"
	"go/token"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/covergroup"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/rewrite/internal/load"
)

// A Registry numbers the annotations, and makes the statement of each.
type Registry struct {
	*load.Code

	Annotations    *annotations
	Groups         *covergroup.Set
	restoredGroups []covergroup.Info
	parsed         []parsed
	Guessed        bool // all groups are suggestions
}

// statement makes the Go statement of a directive and registers its annotation.
// Level is that of a ctx. It is empty when there are errors, or the directive needs none.
func (rg *Registry) statement(f *load.File, at expr.Spot, d *annot.Directive, level int, exit bool) (string, annot.Errors) {
	from := origin{annotations: rg.Annotations, pkg: f.Pkg, fn: at.Func, pos: rg.At(d.Pos)}
	if isInSidecar := d.Pos.Filename != f.Name; isInSidecar && at.In != nil && (d.Goal != "" || from.IsStage(d)) {
		from.code = []string{rg.At(rg.Fset.PositionFor(at.Pos, f.Cgo != nil))}
	}
	if d.Verb == annot.Buggify && d.Unusual.Variable == nil {
		return "", rg.planDecision(f, at, from, d)
	}
	if d.Verb == annot.Eventually && (rg.LacksCluster(f.Pkg) || rg.onlyEventsReach(d)) {
		rg.Faults = append(rg.Faults, annot.ErrorAt(d.Pos, "write an always at the end of the run",
			"an eventually can fail only in a cluster, and these tests have none"))
	}
	return expr.Statement(rg.Program, at, from, d, level, exit)
}

// spotOf is where the statement of an inline directive will run.
func spotOf(f *load.File, d, typed *annot.Placed) expr.Spot {
	return f.Spot(load.EnclosingName(f, d.Offset), typed.Func, lookupPos(typed))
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

func NewRegistry(prog *load.Code) *Registry {
	return &Registry{Code: prog, Annotations: newAnnotations(), Groups: covergroup.NewSet()}
}

// Resolve connects the members of covergroups to their points and places, and the actions to their states.
func (rg *Registry) Resolve() annot.Errors {
	return slices.Concat(rg.Groups.Resolve(rg.Program, rg.Annotations.placeNames()), rg.Annotations.checkActions())
}

// parsed is a file that was searched for directives.
type parsed struct {
	ast *ast.File
	src []byte
}

func (rg *Registry) GroupInfos() []covergroup.Info {
	infos := append([]covergroup.Info{}, rg.restoredGroups...)
	for _, g := range rg.Groups.Sampled {
		infos = append(infos, g.Info(rg.Program))
	}
	return infos
}
