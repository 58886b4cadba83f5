package covergroup

import (
	"fmt"
	"go/constant"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// classify is the declaration of the function that gives the bin of a value. It has a
// value of the kind that the runtime sees, so that no name of the program is in it.
// Single values come first, in a switch that the compiler makes a table of.
func (r *resolver) classify(p *point) string {
	var values, ranges strings.Builder
	for _, s := range p.stretches() {
		to, when := &ranges, p.domain.within(s.in)
		if s.in.one() && p.domain.kind != expr.Bool {
			to, when = &values, p.domain.literal(s.in.lo)
		}
		fmt.Fprintf(to, "\tcase %s:\n\t\treturn %d\n", when, s.result)
	}
	param := map[expr.Kind]string{expr.Uint: "Uint64", expr.Int: "Int64", expr.Float: "Float64", expr.Bool: "Bool", expr.String: "String"}[p.domain.kind]
	return fmt.Sprintf("func ijongo_%s(v ijongo_rt.%s) ijongo_rt.Int {\n\tswitch v {\n%s\t}\n\tswitch {\n%s\t}\n\treturn %d\n}", r.classifier(p), param, &values, &ranges, p.otherwise())
}

// A stretch is values that a sample says the same of.
type stretch struct {
	in     interval
	result int
}

// stretches are the values of all bins and those that are ignored. They are apart from
// each other where the values can be counted; else those that come first count, and
// single values before all.
func (p *point) stretches() (list []stretch) {
	var cuts []interval
	add := func(in interval, result int) {
		for _, rest := range p.domain.without(in, cuts) {
			list = append(list, stretch{rest, result})
		}
	}
	for _, in := range p.ignored {
		add(in, probe.NotSampled)
		cuts = append(cuts, in)
	}
	for _, b := range slices.Backward(p.bins) { // those of never are last, and count before the others
		if !b.other {
			add(b.in, b.index)
			if b.kind == probe.Never {
				cuts = append(cuts, b.in)
			}
		}
	}
	return list
}

// within is the condition that v is in an interval.
func (d domain) within(in interval) string {
	if d.kind == expr.Bool { // the program may call something else true
		if constant.Sign(in.lo) == 0 {
			return "!v"
		}
		return "v"
	}
	var conds []string
	if in.lo != nil {
		conds = append(conds, d.literal(in.lo)+" <= v")
	}
	if in.hi != nil {
		conds = append(conds, "v <= "+d.literal(in.hi))
	}
	return strings.Join(conds, " && ")
}
