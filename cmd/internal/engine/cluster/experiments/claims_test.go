package experiments

import (
	"context"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// diagnoseWithin diagnoses a violation with a budget of some runs. A budget of 0 has no end.
func diagnoseWithin(t *testing.T, m model, steps string, budget int) *experiment.Diagnosis {
	t.Helper()
	s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\n" + steps))
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	l := lab.New(ctx, m, func(o wire.Outcome) bool { return o.Ending == wire.Violated })
	l.Progress = func(_ string, runs int) {
		if runs == budget {
			stop()
		}
	}
	d, err := Diagnose(l, s, experiment.WithSuspects)
	if err != nil {
		t.Fatal(err)
	}
	return d
}

func isSubset[T any](part, whole []T) bool {
	for _, p := range part {
		if !slices.ContainsFunc(whole, func(w T) bool { return reflect.DeepEqual(p, w) }) {
			return false
		}
	}
	return true
}

// Whenever the budget ends, the diagnosis claims only what the finished one does, and names what is left.
func TestUnfinishedDiagnosis(t *testing.T) {
	const steps = "at 15ms: kill a for 1ms\nat 75ms: powercut a for 1ms\n"
	for _, m := range []model{{needed: 3}, {window: [2]int{5, 9}, cut: true}, {window: [2]int{5, modelWrites}, cut: true}} {
		whole := diagnoseWithin(t, m, steps, 0)
		if len(whole.Causes) == 0 || whole.Untried != nil {
			t.Fatalf("without a limit: %+v", whole)
		}
		for budget := 1; budget < whole.Runs; budget++ {
			d := diagnoseWithin(t, m, steps, budget)
			agrees := isSubset(d.Causes, whole.Causes) && isSubset(d.Controls, whole.Controls) &&
				isSubset(d.Needed, whole.Needed) && isSubset(d.Needless, whole.Needless)
			if !agrees || !d.Unfinished || len(d.Untried) == 0 {
				t.Errorf("after %d runs: %+v\nin the end: %+v", budget, d, whole)
			}
		}
	}
}

func TestAnotherFailureIsNotHarmless(t *testing.T) {
	d := diagnoseWithin(t, model{window: [2]int{5, 9}, cut: true, other: 7}, "at 75ms: powercut a for 1ms\n", 0)
	if len(d.Causes) != 1 || d.Causes[0].Control != "" {
		t.Errorf("a kill in place of the power cut panics, but got %+v", d.Causes)
	}
	d = diagnoseWithin(t, model{window: [2]int{5, modelWrites}, other: 4}, "at 75ms: kill a for 1ms\n", 0)
	if len(d.Causes) != 1 || !strings.HasSuffix(d.Causes[0].Sentence, "Before this call it fails in another way") {
		t.Errorf("an earlier kill panics, but got %+v", d.Causes)
	}
}

func TestWhyUnsynced(t *testing.T) {
	for _, test := range []struct {
		change string
		sync   wire.Point
		want   string
	}{
		{"write", wire.Point{At: 2, Name: "db/log", Err: "EIO"}, "which a failed fsync has left unsynced"},
		{"write", wire.Point{At: 4, Name: "db/log", Err: "EIO"}, "which nothing has synced"},
		{"write", wire.Point{At: 2, Name: "db/other", Err: "EIO"}, "which nothing has synced"},
		{"create", wire.Point{At: 2, Name: "db/log"}, "whose directory is not synced"},
		{"create", wire.Point{At: 2, Name: "db", Err: "EIO"}, "which a failed fsync has left unsynced"},
	} {
		test.sync.Kind = "fsync"
		got := whyUnsynced(wire.Point{At: 1, Kind: test.change, Name: "db/log"}, []wire.Point{test.sync}, 3)
		if got != test.want {
			t.Errorf("a %s before %+v: got %q, want %q", test.change, test.sync, got, test.want)
		}
	}
}
