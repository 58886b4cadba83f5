package campaign

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestJudge(t *testing.T) {
	inVain := &wire.Workloads{Kinds: []wire.OpKind{{Workload: "Set", Name: "add", Results: wire.Results{Rejected: enoughOperations}}}}
	for name, test := range map[string]struct {
		p    Progress
		want string // the verdict, and a part of its reason
	}{
		"a pass":         {Progress{Runs: 9, Gaps: verdict.Gaps{Silent: 8}}, "passed"},
		"a failure":      {Progress{Runs: 9, Failures: 1, Unexamined: 1}, "failed"},
		"accepted runs":  {Progress{Runs: 9, Aside: []Aside{{Class: wire.Known, Runs: 1}, {Class: wire.Unsought, Runs: 1}, {Class: wire.Dismissed, Runs: 1}}}, "passed"},
		"not examined":   {Progress{Runs: 9, Unexamined: 1}, "inconclusive: another cause"},
		"an outage":      {Progress{Runs: 9, Aside: []Aside{{Class: wire.Excused, Runs: 1}}}, "inconclusive: LongestOutage"},
		"all skipped":    {Progress{Runs: 9, Gaps: verdict.Gaps{Silent: 9}}, "inconclusive: skipped"},
		"all undecided":  {Progress{Runs: 9, Gaps: verdict.Gaps{Silent: 9}, Workloads: &wire.Workloads{Undecided: 9, Why: "no holder"}}, "inconclusive: no holder"},
		"no run":         {Progress{}, "inconclusive: no run"},
		"never succeeds": {Progress{Runs: 9, Workloads: inVain}, "inconclusive: calls of add"},
	} {
		p := test.p
		addVerdict(&p, searchFacts{ended: true})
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
	excused.Gaps, excused.Workloads = unfinished, &wire.Workloads{Excused: []wire.Note{{Key: "the recovery, because a had closed", Runs: 4}}}
	for _, test := range []struct {
		name     string
		p        Progress
		facts    searchFacts
		doubt    string // a part of the only doubt, or "" if the search passes
		untested int
	}{
		{"unrepeated failure", passing, searchFacts{unrepeated: true}, "did not repeat", 1},
		{"unreadable scenarios", passing, searchFacts{unreadable: 2}, "2 scenarios in testdata cannot be read", 1},
		{"stale scenario", passing, searchFacts{stale: []string{"a.scenario: gone"}}, "a.scenario: gone", 1},
		{"interrupt before an earlier failure", passing, searchFacts{notRechecked: 1}, "1 earlier failure", 1},
		{"stalled run without a timeout", passing, searchFacts{stalled: true}, "set -timeout", 0},
		{"unevaluated annotation", passing, searchFacts{evaluations: Evaluations{"m.go:3: always a": true, "m.go:4: always b": false}}, "always b was never evaluated", 1},
		{"final check that never ran", withAccount(wire.Account{Checks: []wire.Check{{Name: "all is read", Final: true}}}), searchFacts{}, `"all is read" had nothing`, 1},
		{"check of nodes that never ran", withAccount(wire.Account{Nodes: new(wire.NodesAccount), Checks: []wire.Check{{Name: "in order"}}}), searchFacts{}, `"in order" had nothing`, 1},
		{"no race could be seen", withAccount(wire.Account{Nodes: new(wire.NodesAccount)}), searchFacts{seeksRaces: true}, "nothing to watch", 1},
		{"races could be seen", withAccount(wire.Account{Nodes: &wire.NodesAccount{Watched: true}}), searchFacts{seeksRaces: true}, "", 0},
		{"rejected requests", withRequests(wire.RequestCount{Name: "put", Called: 5, Rejected: 4}), searchFacts{}, "none of 5 calls of put", 1},
		{"a request without a response", withRequests(wire.RequestCount{Name: "put", Called: 5, Rejected: 4, Taken: 1}), searchFacts{}, "", 0},
		{"refused lies", withAccount(wire.Account{Nodes: &wire.NodesAccount{Fields: []wire.FieldCount{{Refused: enoughOperations}}}}), searchFacts{}, "no lie is tested", 1},
		{"failing move", withAccount(wire.Account{Calls: []wire.Operation{{Name: "put", Calls: enoughOperations}}}), searchFacts{}, "calls of put", 1},
		{"failing method of a client", withAccount(wire.Account{Calls: []wire.Operation{{Name: "Put", Calls: enoughOperations, OfClient: true}}}), searchFacts{}, "", 0},
		{"mostly known", Progress{Runs: 9, Gaps: unfinished}, searchFacts{}, "4 of the 7 runs that did some work have not got through their checks: they ended with a failure", 0},
		{"mostly excused", excused, searchFacts{}, "because a had closed", 0},
		{"no whole edit", noWholeEdit, searchFacts{near: true}, "no edit has passed", 1},
		{"no whole edit, without -near", noWholeEdit, searchFacts{}, "", 0},
		{"a whole edit", wholeEdit, searchFacts{near: true}, "", 0},
		{"no view", withViews(wire.Views{}), searchFacts{}, "no run has got as far as a view", 0},
		{"no view, with assertions", withViews(wire.Views{}), searchFacts{hasAssertions: true}, "", 0},
		{"no view, with -near", withViews(wire.Views{}), searchFacts{near: true}, "", 0},
		{"empty views", withViews(wire.Views{Runs: 1}), searchFacts{}, "no view has had data", 0},
		{"views with data", withViews(wire.Views{Runs: 1, Fields: []string{"Get"}}), searchFacts{}, "", 0},
		{"cut runs", Progress{Runs: 9, Aside: []Aside{{Class: wire.Cut, Runs: 2}}}, searchFacts{}, "cut 2 runs short", 0},
	} {
		t.Run(test.name, func(t *testing.T) {
			p := test.p
			facts := test.facts
			facts.ended = true
			addVerdict(&p, facts)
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
			contains(t, "the doubt", p.Doubts[0], test.doubt)
		})
	}
}

// A search that has not got to its end has not passed, and a confirmed failure counts however the search has ended.
func TestVerdictOfAnUnfinishedSearch(t *testing.T) {
	prepare, start, end := line{Type: preparing}, line{Start: new(Start)}, line{Type: "end"}
	report := func(verdict string) line { return line{Progress: &Progress{Runs: 9, Verdict: verdict}} }
	for name, test := range map[string]struct {
		lines    []line
		failures []*Failure
		want     verdict.Verdict
	}{
		"passed":                         {[]line{prepare, start, report("passed"), end}, nil, verdict.Passed},
		"killed in the build":            {[]line{prepare}, nil, verdict.Inconclusive},
		"killed before a report":         {[]line{prepare, start}, nil, verdict.Inconclusive},
		"killed after a report":          {[]line{prepare, start, report(pendingVerdict)}, nil, verdict.Inconclusive},
		"ended by an error":              {[]line{prepare, start, report(pendingVerdict), end}, nil, verdict.Inconclusive},
		"killed in a build after a pass": {[]line{start, report("passed"), end, prepare}, nil, verdict.Inconclusive},
		"killed with a failure":          {[]line{prepare, start}, []*Failure{{Hits: 1, Runs: 1}}, verdict.Failed},
		"killed with a suspect":          {[]line{prepare, start}, []*Failure{{Unconfirmed: true}}, verdict.Inconclusive},
	} {
		s := &Status{Failures: test.failures}
		for _, l := range test.lines {
			s.add(l)
		}
		if got := s.Verdict(); got != test.want {
			t.Errorf("%s: %q, want %q", name, got, test.want)
		}
	}
}
