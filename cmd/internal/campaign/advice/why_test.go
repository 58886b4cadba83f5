package advice

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// TestAdvice has an annotation for each thing that can be said of one.
func TestAdvice(t *testing.T) {
	w := &wire.Why{Cost: 100000, Finds: 1000, Sampled: 10, Yields: []wire.Yield{
		{Verb: "edges", Admitted: 9, Runs: 5000, Cost: 20000},
		{Verb: "max", Name: "dead end", Admitted: 3, Runs: 2000, Cost: 6000},
		{Verb: "set", Name: "poor", Admitted: 30, Led: 5, Runs: 2000, Cost: 12000},
		{Verb: "set", Name: "role", Admitted: 3, Led: 80, Gained: 2, Runs: 2000, Cost: 11000, Visits: 25},
		{Verb: "max", Name: "deep", Admitted: 3, Failures: 1, Runs: 2000, Cost: 10000},
		{Verb: "set", Name: "f(term, 1)", Admitted: 256, Values: 257, Muted: true},
		{Verb: "set", Name: "term, index", Admitted: 256, Values: 257, Muted: true},
		{Verb: "set", Name: "place", Expr: "term, index", Admitted: 256, Values: 257, Muted: true},
		{Verb: "max", Name: "loud", Admitted: 9000, Muted: true},
		{Verb: "set", Name: "luck", Unstable: 40, Admitted: 20},
		{Verb: "cross", Name: "g.a", Observe: true},
		{Verb: "max", Name: "term", Admitted: 70, Led: 70},
		{Verb: "set", Name: "same", Visits: 10},
		{Verb: "cover", Name: "cold"},
		{Verb: "always", Name: "x < y", Visits: 10},
	}}
	want := map[string]struct {
		advice Advice
		reason string
	}{
		"edges":           {Delete, "20 % of the cost led to nothing (leave edges out of -x feedback)"},
		"max dead end":    {Delete, "6 % of the cost led to nothing"},
		"set poor":        {Coarsen, "12 % of the cost led to 0.5 % of the finds"},
		"set role":        {unproven, "it led to 2 runs with a new edge or bin, but to no failure"},
		"max term":        {unproven, "it led to 70 finds, but to no new edge, bin or failure"},
		"set same":        {Delete, "it was visited, but was never new"},
		"max deep":        {Keep, "it led to 1 kind of failure"},
		"set f(term, 1)":  {ToMax, "257 values of one expression: a counter is new in every run, its maximum guides"},
		"set term, index": {Coarsen, "257 values: it is muted, and no longer guides"},
		"set place":       {Coarsen, "257 values: it is muted, and no longer guides"},
		"max loud":        {Coarsen, "it was new in over a quarter of the runs, and is muted"},
		"set luck":        {Coarsen, "it differed in 40 second runs: it depends on more than the input"},
		"cross g.a":       {unused, "it only observes"},
		"cover cold":      {unreached, "it was never visited"},
		"always x < y":    {Keep, "it is a check"},
	}
	got := newWhy(w)
	for _, y := range got.Yields {
		if e := want[y.Title()]; y.Advice != e.advice || y.Reason != e.reason {
			t.Errorf("%s: %s: %s\nwant %s: %s", y.Title(), y.Advice, y.Reason, e.advice, e.reason)
		}
		if y.Title() == "set role" && (y.PerRun != 2.5 || y.Share != 0.11) {
			t.Errorf("%+v", y)
		}
	}
	if len(got.Yields) != len(want) || got.Yields[0].Title() != "edges" {
		t.Errorf("%d rows, the first is %s", len(got.Yields), got.Yields[0].Title())
	}
}
