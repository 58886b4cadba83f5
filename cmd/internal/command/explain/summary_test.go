package explain

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestSummaryDoubtsWhatPassingRunsHave(t *testing.T) {
	for passing, want := range map[int]bool{0: false, 2: false, 5: true} {
		shared := trait.Shared{Failing: 8, OfFailing: 8, Passing: passing, OfPassing: 13, Likeliest: true}
		r := &Report{Failing: 8, Passing: 13, Shared: []trait.Shared{shared}}
		if got := strings.Join(r.difference(), "\n"); strings.Contains(got, "at most part of the cause") != want {
			t.Errorf("in %d passing runs: got\n%s", passing, got)
		}
	}
}

func TestRestartOfViewsIsAFault(t *testing.T) {
	r := &Report{Key: "violated: a restart changes no answer, Get()", Scenario: new(scenario.Scenario), Study: new(cause.Study)}
	if got, want := r.withoutFaults(), "It needs no other fault than the restart between the views."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestFaultsThatAreNoSteps(t *testing.T) {
	for text, want := range map[string]string{
		"the harness: kill a": "It needs no step that is a fault, but may need what happens at 0.000000 (the harness: kill a).",
		"a is down":           "It needs no step that is a fault, but may need what happens at 0.000000 (a is down).",
		"a has ended: exit 1": "No fault is needed: the run has none.",
	} {
		r := &Report{Scenario: new(scenario.Scenario), Study: new(cause.Study), Records: []wire.Record{{Kind: wire.Lifecycle, Name: "a", Text: text}}}
		if got := r.withoutFaults(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestSummary(t *testing.T) {
	rate := func(hits int) lab.Rate { return lab.Rate{Hits: hits, Runs: 10} }
	const kill = "after 1s: kill a\n"
	for _, c := range []struct {
		name, steps string
		study       cause.Study
		want        string
	}{
		{"one seed", kill, cause.Study{Rate: rate(0), Faultless: rate(0), Needs: []cause.Need{{With: rate(0), Without: rate(0)}}},
			"It fails with its own seed, and with 0 of 10 others.\n" +
				"It may need step 0 (after 1s: kill a), but the runs are too few to tell: without it, 0 of 10 runs fail."},
		{"rare", kill, cause.Study{Rate: rate(1), Others: map[string]int{"x": 2}, Needs: []cause.Need{{With: rate(9), Without: rate(0), Near: true, Needed: true}}},
			"It fails with 1 of 10 other seeds, and in another way with 2.\n" +
				"It needs step 0 (after 1s: kill a): 9 of 10 runs fail with it, and 0 of 10 without.\n" +
				"The runs with and without a step keep the failing seed until then."},
		{"a setting", "set sync = off\n" + kill, cause.Study{Rate: rate(9), Faultless: rate(8), Needs: []cause.Need{
			{Without: rate(8)}, {Step: -1, Setting: scenario.Choice{Name: "sync", Value: "off"}, Without: rate(1), Needed: true}}},
			"It fails with 9 of 10 other seeds.\nNo fault is needed: without any, 8 of 10 runs fail.\n" +
				"It is much likelier with the setting sync=off: without it, 1 of 10 runs fail.\n" +
				"It does not need step 0 (after 1s: kill a): without it, 8 of 10 runs fail."},
		{"helps", kill, cause.Study{Rate: rate(10), Faultless: rate(4), Needs: []cause.Need{{With: rate(10), Without: rate(4)}}},
			"It fails with 10 of 10 other seeds.\nNo fault is needed: without any, 4 of 10 runs fail.\n" +
				"It may be likelier with step 0 (after 1s: kill a): without it, 4 of 10 runs fail."},
		{"an unclear state", kill, cause.Study{Rate: rate(5), Needs: []cause.Need{{With: rate(5), Without: rate(0), Elsewhere: rate(1), Needed: true}}},
			"It fails with 5 of 10 other seeds.\nIt needs step 0 (after 1s: kill a): without it, 0 of 10 runs fail. " +
				"The state may matter: if the step acts up to 2s later, 1 of 10 fail."},
		{"repeated", kill + kill + kill, cause.Study{Rate: rate(9), Faultless: rate(0), Needs: []cause.Need{{Repeats: []int{1, 2}, Without: rate(0), Needed: true}}},
			"It fails with 9 of 10 other seeds.\nIt needs step 0 (after 1s: kill a) or its 2 repetitions: without any, 0 of 10 runs fail."},
		{"not shrunk", strings.Repeat(kill, 7), cause.Study{Rate: rate(9), Faultless: rate(0), Skipped: 3, Needs: []cause.Need{
			{Step: 3, Without: rate(8)}, {Step: 4, Without: rate(9)}, {Step: 5, Without: rate(7)}, {Step: 6, Without: rate(9)}}},
			"It fails with 9 of 10 other seeds.\nIt needs a fault, but none of those that were removed in turn: without any, 0 of 10 runs fail.\n" +
				"It also fails without any one of the steps 3, 4, 5, 6.\n" +
				"Of its 7 steps that act, only the 4 around the largest rise of its chances were removed in turn; ijongo minimize finds a shorter scenario."},
	} {
		s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\n" + c.steps))
		if err != nil {
			t.Fatal(err)
		}
		r := &Report{Scenario: s, Study: &c.study, Failing: 1}
		want := c.want + "\nNo variation passes, so there is no run to compare it with."
		if got := strings.Join(r.summarize(), "\n"); got != want {
			t.Errorf("%s: got\n%s\nwant\n%s", c.name, got, want)
		}
	}
}

func TestClustersHaveStepsAndBytesEvents(t *testing.T) {
	for e, want := range map[engine.Engine]string{
		engines.Cluster: "After step 0 all of them fail.\nIt takes 1 step: without it this scenario passes.",
		engines.Bytes:   "After event 0 all of them fail.\nIt takes 1 event: without it this schedule passes.",
	} {
		r := Report{Engine: e, Chances: []int{1, 5}, Runs: 5, Events: 1}
		if got := strings.Join(r.Odds(), "\n"); !strings.HasSuffix(got, want) {
			t.Errorf("got %q, want it to end with %q", got, want)
		}
	}
}
