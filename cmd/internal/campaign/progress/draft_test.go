package progress

import "testing"

func TestDoubtDraft(t *testing.T) {
	unattached := Draft{Unattached: []string{"work"}}
	for _, c := range []struct {
		facts Facts
		want  string
	}{
		{Facts{Unchecked: true}, "passed"},
		{Facts{Unchecked: true, Draft: unattached}, "inconclusive"},
		{Facts{Draft: unattached}, "passed"}, // the harness has other clients or checks
		{Facts{Draft: Draft{EmptyOps: []string{`"request"`}}}, "inconclusive"},
	} {
		p := Progress{Runs: 9}
		c.facts.Ended = true
		if AddVerdict(&p, c.facts); p.Verdict != c.want {
			t.Errorf("%+v: %s %q, want %s", c.facts, p.Verdict, p.Doubts, c.want)
		}
	}
}
