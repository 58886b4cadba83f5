package suspicion

import (
	"fmt"
	"go/constant"
	"go/token"
	"go/types"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

func TestCompile(t *testing.T) {
	for _, test := range []struct {
		stages string
		want   []string
	}{
		{"p(term, _, first) on n ~> start on n ~> p(term, _, second) on n if second != first", []string{
			"keep node v0 v2",
			"on n: (node == k0); keep k0 k1 k2",
			"on n: (node == k0); u == term: (v0 == k1); second != first: (v2 != k2)",
		}},
		// A value is kept only until its last use, which may be in a forbidden stage.
		{"p(a, b) ~> p(a) ~> !p(_, b) on m ~> start ~> start", []string{
			"keep v0 v1",
			"u == a: (v0 == k0); keep k1",
			"unless [i == b: (v1 == k0)]",
			"",
		}},
		{`p on n ~> p on m ~> p on "a" ~> p on l`, []string{
			"keep node",
			"on a node other than n: (node != k0); keep k0 node",
			`on "a": (node == "a"); on a node other than n and m: ((node != k0) && (node != k1)); keep k0 k1`,
			`on a node other than n and m and "a": (((node != k0) && (node != k1)) && (node != "a"))`,
		}},
		{"p(_, _, to) ~> start on to", []string{"keep v2", "on to: (node == k0)"}},
		{`p(Limit, -1, "a") ~> p(lib.Limit<<1 + 7/2)`, []string{
			`u == Limit: (v0 == 3); i == -1: (v1 == -1); s == "a": (v2 == "a")`,
			"u == lib.Limit<<1 + 7/2: (v0 == 9)",
		}},
		{"p(u, i) if u > 1 && (i >= -u || !(u%2 == 0)) max u - i", []string{
			"u > 1: (1 < v0); (i >= -u || !(u%2 == 0)): (((0 - v0) <= v1) || !((v0 % 2) == 0)); score (v0 exact- v1) as 101",
		}},
		{"p(u) on n min u ~> start if inside(F) && !inside(F, n)", []string{
			"score v0 as 100; keep node",
			"inside(F): in5(node); !inside(F, n): !in5(k0)",
		}},
	} {
		var got []string
		for _, s := range compile(t, test.stages) {
			got = append(got, showStage(s))
		}
		if !slices.Equal(got, test.want) {
			t.Errorf("%s:\ngot  %q\nwant %q", test.stages, got, test.want)
		}
	}
}

// compile compiles stages whose places are start, and p with an unsigned, a signed and a string value.
func compile(t *testing.T, stages string) []probe.Stage {
	t.Helper()
	sidecar, errs := annot.ParseSidecar("s.ijon", []byte("ijon 1\nseq s: "+stages))
	if len(errs) > 0 {
		t.Fatal(errs)
	}
	lib := types.NewPackage("example.com/lib", "lib")
	lib.Scope().Insert(types.NewConst(token.NoPos, lib, "Limit", types.Typ[types.UntypedInt], constant.MakeInt64(3)))
	places := map[string]Place{
		"start": World[0],
		"p": {Name: "p", Package: lib, Values: []expr.Value{
			{Text: "u", Kind: expr.Uint, Number: types.Uint64}, {Text: "i", Kind: expr.Int, Number: types.Int64}, {Text: "s", Kind: expr.String},
		}},
	}
	in := Context{
		Function: func(string, token.Position) (int, annot.Errors) { return 5, nil },
		Record: func(_ *annot.Stage, number int, kind probe.NumKind) (probe.ID, annot.Errors) {
			return probe.ID(100*number + int(kind)), nil
		},
	}
	s := sidecar.Suspicions[0].Suspicion
	for _, stage := range s.Stages {
		in.Places = append(in.Places, places[stage.Name])
	}
	compiled, errs := Compile(s, in)
	if len(errs) > 0 {
		t.Fatal(errs)
	}
	return compiled
}

func showStage(s probe.Stage) string {
	var list []string
	for _, p := range slices.Concat(s.Where, s.Parts) {
		list = append(list, p.Text+": "+showTerm(p.Term))
	}
	for _, end := range s.Unless {
		list = append(list, "unless ["+showStage(end)+"]")
	}
	for _, score := range s.Score {
		list = append(list, fmt.Sprintf("score %s as %d", showTerm(score), s.Record))
	}
	if len(s.Keep) > 0 {
		kept := "keep"
		for _, t := range s.Keep {
			kept += " " + showTerm(t)
		}
		list = append(list, kept)
	}
	return strings.Join(list, "; ")
}

var operators = map[probe.TermOp]string{
	probe.TermAnd: "&&", probe.TermOr: "||", probe.TermSub: "-", probe.TermRem: "%",
	probe.TermEqual: "==", probe.TermDiffers: "!=", probe.TermLess: "<", probe.TermAtMost: "<=",
}

// showTerm writes v0 for a value of the passage, k0 for a kept one, and exact before an operator that does not wrap around.
func showTerm(t probe.Term) string {
	switch t.Op {
	case probe.TermConst:
		if t.N == probe.TextValue("a") {
			return `"a"`
		}
		return fmt.Sprint(int64(t.N))
	case probe.TermNode:
		return "node"
	case probe.TermValue:
		return fmt.Sprint("v", t.N)
	case probe.TermKept:
		return fmt.Sprint("k", t.N)
	case probe.TermInside:
		return fmt.Sprintf("in%d(%s)", t.N, showTerm(t.Args[0]))
	case probe.TermNot:
		return "!" + showTerm(t.Args[0])
	}
	op := operators[t.Op]
	if t.Type == probe.TypeExact {
		op = "exact" + op
	}
	return fmt.Sprintf("(%s %s %s)", showTerm(t.Args[0]), op, showTerm(t.Args[1]))
}
