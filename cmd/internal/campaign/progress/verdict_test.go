package progress

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestJudge(t *testing.T) {
	inVain := &wire.Workloads{Kinds: []wire.OpKind{{Workload: "Set", Name: "add", Rejected: enoughOperations}}}
	for name, test := range map[string]struct {
		p    Progress
		want string // the verdict, and a part of its reason
	}{
		"a pass":         {Progress{Runs: 9, Silent: 8}, "passed"},
		"a failure":      {Progress{Runs: 9, Failures: 1, Unexamined: 1}, "failed"},
		"accepted runs":  {Progress{Runs: 9, Aside: []Aside{{Class: wire.Known, Runs: 1}, {Class: wire.Unsought, Runs: 1}, {Class: wire.Dismissed, Runs: 1}}}, "passed"},
		"not examined":   {Progress{Runs: 9, Unexamined: 1}, "inconclusive: another cause"},
		"an outage":      {Progress{Runs: 9, Aside: []Aside{{Class: wire.AfterOutage, Runs: 1}}}, "inconclusive: LongestOutage"},
		"all skipped":    {Progress{Runs: 9, Silent: 9}, "inconclusive: skipped"},
		"all undecided":  {Progress{Runs: 9, Silent: 9, Workloads: &wire.Workloads{Undecided: 9, Why: "no holder"}}, "inconclusive: no holder"},
		"no run":         {Progress{}, "inconclusive: no run"},
		"never succeeds": {Progress{Runs: 9, Workloads: inVain}, "inconclusive: calls of add"},
	} {
		p := test.p
		AddVerdict(&p, Facts{Ended: true})
		want, reason, doubtful := strings.Cut(test.want, ": ")
		if doubts := strings.Join(p.Doubts, "\n"); p.Verdict != want || doubtful != (doubts != "") || !strings.Contains(doubts, reason) {
			t.Errorf("%s: %s %q, want %s", name, p.Verdict, p.Doubts, test.want)
		}
	}
}

func TestDoubts(t *testing.T) {
	passing := Progress{Runs: 9}
	noWholeEdit := Progress{Runs: 9, Steering: &wire.Steering{Near: &wire.Near{}}}
	wholeEdit := Progress{Runs: 9, Steering: &wire.Steering{Near: &wire.Near{Whole: 1}}}
	withViews := func(views wire.Views) Progress {
		p := Progress{Runs: 9, Account: new(wire.Account), Workloads: &wire.Workloads{Views: &views}}
		p.Account.OnlyViews = true
		return p
	}
	withAccount := func(a wire.Account) Progress { return Progress{Runs: 9, Account: &a} }
	withRequests := func(c wire.RequestCount) Progress {
		return withAccount(wire.Account{Nodes: &wire.NodesAccount{Requests: []wire.RequestCount{c}}})
	}
	unfinished := verdict.Gaps{Silent: 4, Unfinished: 4, Idle: 2}
	excused := withAccount(wire.Account{Nodes: new(wire.NodesAccount)})
	excused.Gaps, excused.Workloads = unfinished, &wire.Workloads{Allowed: []wire.Note{
		{Key: "the recovery, because a had closed", Runs: 4},
		{Key: wire.ExcusedRecovery + wire.GaveUp, Runs: 5}, // these have done no work, so they are not the reason
	}}
	for _, test := range []struct {
		name     string
		p        Progress
		facts    Facts
		doubt    string // a part of the only doubt, or "" if the search passes
		untested int
	}{
		{"unrepeated failure", passing, Facts{Unrepeated: true}, "did not repeat", 1},
		{"unreadable scenarios", passing, Facts{Unreadable: 2}, "2 scenarios in testdata cannot be read", 1},
		{"stale scenario", passing, Facts{Stale: []string{"a.scenario: gone"}}, "a.scenario: gone", 1},
		{"interrupt before an earlier failure", passing, Facts{NotRechecked: 1}, "1 earlier failure", 1},
		{"stalled run without a timeout", passing, Facts{Stalled: true}, "set -timeout", 0},
		{"unevaluated annotation", passing, Facts{Evaluations: Evaluations{"m.go:3: always a": true, "m.go:4: always b": false}}, "always b was never evaluated", 1},
		{"final check that never ran", withAccount(wire.Account{Checks: []wire.Check{{Name: "all is read", Final: true}}}), Facts{}, `"all is read" had nothing`, 1},
		{"check of nodes that never ran", withAccount(wire.Account{Nodes: new(wire.NodesAccount), Checks: []wire.Check{{Name: "in order"}}}), Facts{}, `"in order" had nothing`, 1},
		{"no race could be seen", withAccount(wire.Account{Nodes: new(wire.NodesAccount)}), Facts{SeeksRaces: true}, "nothing to watch", 1},
		{"races could be seen", withAccount(wire.Account{Nodes: &wire.NodesAccount{Watched: true}}), Facts{SeeksRaces: true}, "", 0},
		{"rejected requests", withRequests(wire.RequestCount{Name: "put", Called: 5, Rejected: 4}), Facts{}, "none of 5 calls of put", 1},
		{"a request without a response", withRequests(wire.RequestCount{Name: "put", Called: 5, Rejected: 4, Taken: 1}), Facts{}, "", 0},
		{"refused lies", withAccount(wire.Account{Nodes: &wire.NodesAccount{Fields: []wire.FieldCount{{Refused: enoughOperations}}}}), Facts{}, "no lie is tested", 1},
		{"failing move", withAccount(wire.Account{Calls: []wire.Operation{{Name: "put", Calls: enoughOperations}}}), Facts{}, "calls of put", 1},
		{"failing method of a client", withAccount(wire.Account{Calls: []wire.Operation{{Name: "Put", Calls: enoughOperations, OfClient: true}}}), Facts{}, "", 0},
		{"mostly known", Progress{Runs: 9, Gaps: unfinished}, Facts{}, "4 of the 7 runs that did some work have not got through their checks: they ended with a failure", 0},
		{"mostly excused", excused, Facts{}, "because a had closed", 0},
		{"no whole edit", noWholeEdit, Facts{Near: true}, "no edit has passed", 1},
		{"no whole edit, without -near", noWholeEdit, Facts{}, "", 0},
		{"a whole edit", wholeEdit, Facts{Near: true}, "", 0},
		{"no view", withViews(wire.Views{}), Facts{}, "no run has got as far as a view", 0},
		{"no view, with assertions", withViews(wire.Views{}), Facts{HasAssertions: true}, "", 0},
		{"no view, with -near", withViews(wire.Views{}), Facts{Near: true}, "", 0},
		{"empty views", withViews(wire.Views{Runs: 1}), Facts{}, "no view has had data", 0},
		{"views with data", withViews(wire.Views{Runs: 1, Fields: []string{"Get"}}), Facts{}, "", 0},
		{"cut runs", Progress{Runs: 9, Aside: []Aside{{Class: wire.Cut, Runs: 2}}}, Facts{}, "cut 2 runs short", 0},
	} {
		t.Run(test.name, func(t *testing.T) {
			p := test.p
			facts := test.facts
			facts.Ended = true
			AddVerdict(&p, facts)
			if p.Untested != test.untested {
				t.Errorf("Untested = %d, want %d", p.Untested, test.untested)
			}
			if test.doubt == "" {
				if p.Verdict != "passed" || len(p.Doubts) > 0 {
					t.Errorf("%s %q, want a pass", p.Verdict, p.Doubts)
				}
				return
			}
			if p.Verdict != "inconclusive" || len(p.Doubts) != 1 {
				t.Fatalf("%s %q, want inconclusive with one doubt", p.Verdict, p.Doubts)
			}
			if !strings.Contains(p.Doubts[0], test.doubt) {
				t.Errorf("the doubt %q lacks %q", p.Doubts[0], test.doubt)
			}
		})
	}
}
