package campaign

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/campaign/refine"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// TestEach: outcomes come in the order of the inputs, also when a later one is there first.
func TestEach(t *testing.T) {
	r := runner(t, "takes its time")
	letters := func(yield func([]byte) bool) {
		for _, c := range "akbzcydx" {
			if !yield([]byte{byte(c)}) {
				return
			}
		}
	}
	for _, want := range []string{"akbzcydx", "akb", ""} { // the last two end early
		got := ""
		for o, err := range r.Each(context.Background(), letters, false) {
			if err != nil {
				t.Fatal(err)
			}
			if len(got) == len(want) {
				break
			}
			got += o.Text
		}
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	for _, err := range r.Each(ctx, letters, false) {
		if err == nil {
			t.Error("there was a run after the end")
		}
	}
}

// The bytes of a cluster whose run tells no scenario shrink like any others.
func TestMinimizeBytes(t *testing.T) {
	r := runner(t, "fails")
	f := &folder.Failure{Key: "Leader completeness!", Ending: wire.Violated, Hits: 1, Runs: 1, Input: []byte(strings.Repeat("a", 30) + "X" + strings.Repeat("b", 50))}
	for _, cluster := range []bool{false, true} {
		var sizes []int
		d := &wire.Description{Record: 1, Scenarios: cluster}
		smaller, err := refine.Minimize(context.Background(), r, f, d, func(size int) { sizes = append(sizes, size) })
		if err != nil || string(smaller) != "X" {
			t.Errorf("cluster %v: %q, %v", cluster, smaller, err)
		}
		if !slices.IsSortedFunc(sizes, func(a, b int) int { return b - a }) || len(sizes) == 0 {
			t.Errorf("cluster %v: sizes %v", cluster, sizes)
		}
	}
}

func TestRunnerTimeline(t *testing.T) {
	r := runner(t, "fails")
	o, err := r.Run(context.Background(), []byte("AXB"), true)
	if err != nil || o.Key != "Leader completeness!" || strings.Join(o.Timeline, " ") != "A X B" {
		t.Errorf("outcome %+v, %v", o, err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if _, err := r.Run(ctx, nil, false); !errors.Is(err, context.Canceled) {
		t.Errorf("err = %v, want canceled", err)
	}
}

// A process that dies takes its timeline along; up to the event before, it is
// played again.
func TestTimelineOfDeath(t *testing.T) {
	r := runner(t, "exits")
	o, err := r.Failure(repro.Input{Data: []byte("ABCDXEF")}, &wire.Description{Record: 1}).Trace(t.Context())
	if err != nil || o.Ending != wire.Exit || strings.Join(o.Timeline, " ") != "A B C D" {
		t.Errorf("outcome %+v, %v", o, err)
	}
}

func TestRepeat(t *testing.T) {
	r := runner(t, "fails every other time")
	all, err := process.Repeat(context.Background(), r, []byte("X"), "", 10, false)
	if err != nil || all.Hits != 5 || all.First.Key != "coin" {
		t.Errorf("%+v, %v", all, err)
	}
}

func runner(t *testing.T, how string) *process.Runner {
	t.Helper()
	c, _ := config(t, how)
	r := process.NewRunner(c.Target, time.Minute)
	t.Cleanup(r.Fresh)
	return r
}
