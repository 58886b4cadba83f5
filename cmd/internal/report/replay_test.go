package report

import (
	"errors"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/command/stored"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestRelease(t *testing.T) {
	verdict := func(r rules.Result, tried int) *rules.Verdict {
		return &rules.Verdict{Result: r, Tried: tried, Outcome: wire.Outcome{Key: "lost"}, Why: "never", Idle: []wire.Idle{{Why: "no link"}}}
	}
	for want, r := range map[string]stored.Release{
		"does not build: x.go":                           {Err: errors.New("x.go:\nundefined")},
		"fails: lost":                                    {Verdict: verdict(rules.Fails, 9), Scenario: true},
		"fails in similar run 8: lost":                   {Verdict: verdict(rules.Fails, 9)},
		"fails in random run 3: lost":                    {Verdict: verdict(rules.Fails, 9), Random: 3},
		"fails in another way: lost":                     {Verdict: verdict(rules.FailsOtherwise, 1)},
		"passes with 9 seeds":                            {Verdict: verdict(rules.Fixed, 9), Scenario: true},
		"passes, as do 8 similar runs and 8 random runs": {Verdict: verdict(rules.Fixed, 9), Random: 8},
		"the scenario no longer applies: never":          {Verdict: verdict(rules.Inapplicable, 9), Scenario: true},
		"the scenario no longer applies: no link":        {Verdict: verdict(rules.Ineffective, 9), Scenario: true},
	} {
		if result, detail := Release(&r); result+detail != want {
			t.Errorf("got %q, want %q", result+detail, want)
		}
	}
}

func TestNeighborsAreNotCountedAsSeeds(t *testing.T) {
	s, err := scenario.Parse([]byte("ijongo scenario 3 for nodes\nwhen elected: kill it\nexpect lost\nfails 100 of 100\n"))
	if err != nil {
		t.Fatal(err)
	}
	got := Verdict(s, &rules.Verdict{Result: rules.Fixed, Tried: 201, Effective: 50, NeighborRuns: 150})
	const want = "passes with 51 seeds, of which 50 took all steps; before, it failed with 100 of 100\n" +
		"150 more runs with slightly changed steps did not show the failure either\n"
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
