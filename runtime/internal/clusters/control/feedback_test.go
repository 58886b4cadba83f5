//go:build go1.27

package control

import (
	"reflect"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

var (
	term    = probe.Declare(probe.VerbMax, "term")
	role    = probe.Declare(probe.VerbSet, "role")
	elected = probe.Declare(probe.VerbCover, "elected")
)

// process is a process that touches something at a time, and hands it over.
func process(t *testing.T, dir Dir, at time.Duration, leads uint64) {
	probe.Begin(0)
	probe.Clock(func() uint32 { return uint32(at / time.Microsecond) })
	defer probe.Clock(nil)
	probe.MaxUint(term, 0, leads)
	probe.Set(role, probe.HashUint(probe.Hash, leads))
	probe.Cover(elected)
	probe.Violated("at " + at.String())
	probe.End()
	if err := dir.WriteFeedback(EncodeFeedback(probe.Counters())); err != nil {
		t.Fatal(err)
	}
}

// TestCollect adds up what two processes have touched. The second one to hand it over
// was the first to do it.
func TestCollect(t *testing.T) {
	probe.Enable()
	dir := Dir(t.TempDir())
	process(t, dir, 7*time.Second, 3)
	process(t, dir, 5*time.Second, 2)

	probe.Begin(0)
	violated, err := dir.CollectFeedback(func(_ probe.Map, _ probe.Touch, at time.Duration) int { return int(at / time.Second) })
	if violated != "at 7s" || err != nil {
		t.Fatalf("violated %q, error %v", violated, err)
	}
	type touch struct {
		event uint32
		value uint64
	}
	got := map[probe.Map][]touch{}
	for m := range probe.NumMaps {
		for _, x := range (probe.Run{}).Touched(m, nil) {
			got[m] = append(got[m], touch{x.Event, x.Value})
		}
	}
	want := map[probe.Map][]touch{
		probe.Values: {{5, 1}, {7, 1}},
		probe.Slots:  {{7, 4}}, // 3, and 0 means never
		probe.Bins:   {{5, 2}},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestNothingToCollect(t *testing.T) {
	if _, err := Dir(t.TempDir()).CollectFeedback(nil); err != nil {
		t.Error(err)
	}
}
