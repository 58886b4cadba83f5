package campaign

import (
	"cmp"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

func TestJudge(t *testing.T) {
	inVain := &wire.Workloads{Kinds: []wire.OpKind{{Workload: "Set", Name: "add", Results: wire.Results{Rejected: enoughOperations}}}}
	for name, test := range map[string]struct {
		p    Progress
		want string // the verdict, and a part of its reason
	}{
		"a pass":         {Progress{Runs: 9, Silent: 8}, "passed"},
		"a failure":      {Progress{Runs: 9, Failures: 1, Unexamined: 1}, "failed"},
		"accepted runs":  {Progress{Runs: 9, Aside: []Aside{{Class: wire.Known, Runs: 1}, {Class: wire.Unsought, Runs: 1}, {Class: wire.Dismissed, Runs: 1}}}, "passed"},
		"not examined":   {Progress{Runs: 9, Unexamined: 1}, "inconclusive: another cause"},
		"an outage":      {Progress{Runs: 9, Aside: []Aside{{Class: wire.Excused, Runs: 1}}}, "inconclusive: LongestOutage"},
		"all skipped":    {Progress{Runs: 9, Silent: 9}, "inconclusive: skipped"},
		"all undecided":  {Progress{Runs: 9, Silent: 9, Workloads: &wire.Workloads{Undecided: 9, Why: "no holder"}}, "inconclusive: no holder"},
		"no run":         {Progress{}, "inconclusive: no run"},
		"never succeeds": {Progress{Runs: 9, Workloads: inVain}, "inconclusive: calls of add"},
	} {
		p := test.p
		addVerdict(&p, searchFacts{harness: new(wire.Description), ended: true})
		verdict, reason, doubtful := strings.Cut(test.want, ": ")
		if doubts := strings.Join(p.Doubts, "\n"); p.Verdict != verdict || doubtful != (doubts != "") || !strings.Contains(doubts, reason) {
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
	panicked := []panickedCheck{{pos: "m.go:3", verb: "always", title: "small", visits: 2}}
	oldHarness := new(wire.Description)
	for _, test := range []struct {
		name     string
		p        Progress
		facts    searchFacts
		doubt    string // a part of the only doubt, or "" if the search passes
		untested int
	}{
		{"unrepeated failure", passing, searchFacts{unrepeated: true}, "did not repeat", 1},
		{"unreadable scenarios", passing, searchFacts{unreadable: 2}, "2 scenarios in testdata cannot be read", 1},
		{"unreadable scenarios, old harness", passing, searchFacts{unreadable: 2, harness: oldHarness}, "", 0},
		{"stale scenario", passing, searchFacts{stale: []string{"a.scenario: gone"}}, "a.scenario: gone", 1},
		{"panicked check", passing, searchFacts{panicked: panicked}, "m.go:3: always small has checked nothing", 1},
		{"panicked check, old harness", passing, searchFacts{panicked: panicked, harness: oldHarness}, "", 0},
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
			facts.harness = cmp.Or(facts.harness, new(wire.Description))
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

// A search that has not got to its end has not passed.
func TestVerdictOfAnUnfinishedSearch(t *testing.T) {
	p := &Progress{Runs: 9}
	addVerdict(p, searchFacts{harness: new(wire.Description)})
	if got := (&Status{Progress: p, Running: true}).Verdict(); got != "" {
		t.Errorf("while it runs: %q", got)
	}
	if got := (&Status{Progress: p}).Verdict(); got != "inconclusive" {
		t.Errorf("after a kill: %q", got)
	}
}
