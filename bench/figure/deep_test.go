package figure

import (
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/bench/runner"
)

func TestRealTakesHalfAnHour(t *testing.T) {
	t.Chdir(root)
	f := Figures[slices.IndexFunc(Figures, func(f Figure) bool { return f.Name == "real" })]
	subjects, err := f.list()
	if err != nil {
		t.Fatal(err)
	}
	var seconds float64
	for _, s := range subjects {
		for _, arm := range f.Arms {
			if slices.Contains(f.Sets, s.Set) {
				seconds += float64(f.Seeds) * f.LimitOf(arm).CPU
			}
		}
	}
	if f.Seeds < 10 || seconds == 0 || seconds > 30*60 {
		t.Errorf("%d seeds take up to %.0f CPU seconds, want ten in at most 30 minutes", f.Seeds, seconds)
	}
}

func TestBaseIsTheBestRandomSearch(t *testing.T) {
	subjects := []runner.Subject{{Name: "mux", Set: Reported, Bugs: []runner.Bug{{Name: "lost"}}}}
	column := func(arm string, cpu float64) Column {
		return Column{Name: arm, Records: campaigns("mux", firsts{"lost": cpu})}
	}
	for want, columns := range map[string][]Column{
		"over swarm, reported | 0.50 without interval of 1 | 1 | 4.00 ":  {column("random", 8), column("swarm", 4), column("default", 1)},
		"over random, reported | 1 | 0.25 without interval of 1 | 2.00 ": {column("random", 2), column("swarm", 8), column("default", 1)},
		"over default, reported | 1 | 2.00 ":                             {column("default", 2), column("swarm", 1)},
	} {
		if got := reportOf(t, "real", subjects, columns...); !strings.Contains(got, want) {
			t.Errorf("want %q in:\n%s", want, got)
		}
	}
}
