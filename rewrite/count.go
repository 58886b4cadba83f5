package rewrite

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/rewrite/internal/edge"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// counterSeries names the counters of a package in its tables. Their numbers are consecutive.
const counterSeries = "counters"

// planCounters plans the counters of a file, if it is to have some.
func (prog *program) planCounters(f *file) {
	switch {
	case f.skipped != "": // by a directive in it
		return
	case ast.IsGenerated(f.ast) && !prog.cfg.Generated:
		prog.skip(f.name, "generated code: no counters")
		return
	case prog.cfg.NoCounters:
		return
	}
	name := prog.Show(f.name)
	sites := edge.Sites(f.tok, f.ast, f.excluded)
	f.Grow(len(sites))
	for _, s := range sites {
		if s.Kind == "" {
			f.Insert(s.At, s.Before)
			continue
		}
		id := prog.count(f, name, s.Kind, s.Func, s.Pos)
		f.Insert(s.At, s.Before+prog.increment(f.pkg, id)+s.After)
	}
	if prog.cfg.Operands && f.cgo == nil && !f.pkg.isForeign(f) {
		for _, d := range edge.Declarations(f.ast) {
			prog.planOperands(f, name, d)
		}
	}
}

// planOperands plans counters on the right sides of && and ||, by a call that
// counts and is true:
//
//	x && y
//	x && (ijongo_right(7) && y)
//
// An expression whose type is not bool itself, or that is constant, gets none, and
// neither does a file without type information.
func (prog *program) planOperands(f *file, name string, d ast.Decl) {
	for x := range gocode.Nodes[*ast.BinaryExpr](d) {
		if x.Op != token.LAND && x.Op != token.LOR || f.excluded(x.Pos()) {
			continue
		}
		tv := f.pkg.TypesInfo.Types[x]
		if tv.Type == nil || tv.Value != nil || !types.Identical(tv.Type, types.Typ[types.Bool]) {
			continue
		}
		at := f.tok.Offset(x.Y.Pos())
		id := prog.count(f, name, edge.Right, enclosingName(f, at), x.Y.Pos())
		f.enclose(x.Y, "("+f.pkg.Use("right")+"("+strconv.Itoa(id)+") && ", ")")
	}
}

// count adds a counter for a place in f, which the manifest calls name.
func (prog *program) count(f *file, name string, kind edge.Kind, fn string, pos token.Pos) int {
	p := f.tok.PositionFor(pos, false)
	at := name + ":" + strconv.Itoa(p.Line) + ":" + strconv.Itoa(p.Column)
	e, own := &cover.Edge{Package: f.pkg.PkgPath, Func: fn, Kind: string(kind), Pos: at}, f.pkg.part
	if len(own.Counters) == 0 {
		own.FirstCounter = len(prog.counters)
	}
	own.Counters = append(own.Counters, e)
	prog.counters = append(prog.counters, e)
	return len(prog.counters) - 1
}

// increment is the statement that counts: at a constant address, or if the package has its numbers
// in tables, through a pointer to its own counters.
func (prog *program) increment(p *pkg, id int) string {
	if prog.cfg.knowsBinaries() && p.ForTest == "" {
		p.pointsAtCounters = true
		return p.Prefix + "cs[" + strconv.Itoa(id-p.part.FirstCounter) + "]++"
	}
	return p.Use("c") + "[" + strconv.Itoa(probe.CovBase) + "+" + strconv.Itoa(id) + "]++"
}

// declareCounters declares that pointer. The variables of the added file are initialized first.
func (p *pkg) declareCounters() {
	if p.pointsAtCounters {
		p.Declare(fmt.Sprintf("var ijongo_cs = (*[%d]ijongo_rt.Counter)(ijongo_unsafe.Pointer(&ijongo_rt.Cov[%d+%s]))",
			len(p.part.Counters), probe.CovBase, strings.Replace(p.Int(counterSeries, p.part.FirstCounter), p.Prefix, "ijongo_", 1)))
	}
}
