package count

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/rewrite/internal/edge"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Counter plans the counters of the edges of the control flow.
type Counter struct {
	*load.Code

	Counters  []*cover.Edge
	Unguiding int // how many of the first are in packages that get only sites
}

// PlanCounters plans the counters of a file, if it is to have some.
func (ct *Counter) PlanCounters(f *load.File) {
	switch {
	case f.Skipped != "": // by a directive in it
		return
	case ast.IsGenerated(f.AST) && !ct.Config.Generated:
		ct.Skip(f.Name, "generated code: no counters")
		return
	case ct.Config.NoCounters:
		return
	}
	name := ct.Show(f.Name)
	sites := edge.Sites(f.Tok, f.AST, f.Excluded)
	f.Grow(len(sites))
	for _, s := range sites {
		if s.Kind == "" {
			f.Insert(s.At, s.Before)
			continue
		}
		id := ct.count(f, name, s.Kind, s.Func, s.Pos)
		f.Insert(s.At, s.Before+ct.increment(f.Pkg, id)+s.After)
	}
	if ct.Config.Operands && f.Cgo == nil && !f.Pkg.IsForeign(f) {
		for _, d := range edge.Declarations(f.AST) {
			ct.planOperands(f, name, d)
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
func (ct *Counter) planOperands(f *load.File, name string, d ast.Decl) {
	for x := range gocode.Nodes[*ast.BinaryExpr](d) {
		if x.Op != token.LAND && x.Op != token.LOR || f.Excluded(x.Pos()) {
			continue
		}
		tv := f.Pkg.TypesInfo.Types[x]
		if tv.Type == nil || tv.Value != nil || !types.Identical(tv.Type, types.Typ[types.Bool]) {
			continue
		}
		at := f.Tok.Offset(x.Y.Pos())
		id := ct.count(f, name, edge.Right, load.EnclosingName(f, at), x.Y.Pos())
		f.Surround(x.Y, "("+f.Pkg.Use("right")+"("+strconv.Itoa(id)+") && ", ")")
	}
}

// count adds a counter for a place in f, which the manifest calls name.
func (ct *Counter) count(f *load.File, name string, kind edge.Kind, fn string, pos token.Pos) int {
	p := f.Tok.PositionFor(pos, false)
	at := name + ":" + strconv.Itoa(p.Line) + ":" + strconv.Itoa(p.Column)
	e, own := &cover.Edge{Package: f.Pkg.PkgPath, Func: fn, Kind: string(kind), Pos: at}, f.Pkg.Part
	if len(own.Counters) == 0 {
		own.FirstCounter = len(ct.Counters)
	}
	own.Counters = append(own.Counters, e)
	ct.Counters = append(ct.Counters, e)
	return len(ct.Counters) - 1
}

// increment is the statement that counts: at a constant address, or if the package has its numbers
// in tables, through a pointer to its own counters.
func (ct *Counter) increment(p *load.Package, id int) string {
	if ct.Config.KnowsBinaries() && p.ForTest == "" {
		p.PointsAtCounters = true
		return p.Prefix + "cs[" + strconv.Itoa(id-p.Part.FirstCounter) + "]++"
	}
	return p.Use("c") + "[" + strconv.Itoa(probe.CovBase) + "+" + strconv.Itoa(id) + "]++"
}

// DeclareCounters declares that pointer. The variables of the added file are initialized first.
func DeclareCounters(p *load.Package) {
	if p.PointsAtCounters {
		p.Declare(fmt.Sprintf("var ijongo_cs = (*[%d]ijongo_rt.Counter)(ijongo_unsafe.Pointer(&ijongo_rt.Cov[%d+%s]))",
			len(p.Part.Counters), probe.CovBase, strings.Replace(p.Int(load.CounterSeries, p.Part.FirstCounter), p.Prefix, "ijongo_", 1)))
	}
}

// CountServers gives counters to the servers that nobody has asked to instrument, so that a search can say
// how much of their code has run. It comes first, so these are the first counters.
func (ct *Counter) CountServers() {
	for _, p := range ct.Servers() {
		if !ct.Config.Sites || !slices.Contains(ct.Sited, p) {
			continue
		}
		ct.RestoreCounters(p)
		for _, f := range p.Files {
			if !ast.IsGenerated(f.AST) {
				ct.PlanCounters(f)
			}
		}
	}
	ct.Unguiding = len(ct.Counters)
}

// RestoreCounters gives the counters of a restored package the next numbers.
func (ct *Counter) RestoreCounters(p *load.Package) {
	if !p.IsRestored || len(p.Part.Counters) == 0 {
		return
	}
	first := len(ct.Counters)
	if !p.Renumber(load.CounterSeries, first) && first != p.Part.FirstCounter {
		ct.Couple(p) // its text has the old numbers
	}
	p.Part.FirstCounter = first
	ct.Counters = append(ct.Counters, p.Part.Counters...)
}
