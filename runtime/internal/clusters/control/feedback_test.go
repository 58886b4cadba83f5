//go:build go1.27

package control

import (
	"reflect"
	"testing"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
)

var (
	term    = ijon.Declare(ijon.VerbMax, "term")
	role    = ijon.Declare(ijon.VerbSet, "role")
	elected = ijon.Declare(ijon.VerbCover, "elected")
)

// process is a process that touches something at a time, and hands it over.
func process(t *testing.T, dir Dir, at time.Duration, leads uint64) {
	ijon.Begin(0)
	ijon.Clock(func() uint32 { return uint32(at / time.Microsecond) })
	defer ijon.Clock(nil)
	ijon.MaxUint(term, 0, leads)
	ijon.Set(role, ijon.HashUint(ijon.Hash, leads))
	ijon.Cover(elected)
	ijon.Violated("at " + at.String())
	ijon.End()
	if err := dir.WriteFeedback(EncodeFeedback(ijon.Counters())); err != nil {
		t.Fatal(err)
	}
}

// TestCollect adds up what two processes have touched. The second one to hand it over
// was the first to do it.
func TestCollect(t *testing.T) {
	ijon.Enable()
	dir := Dir(t.TempDir())
	process(t, dir, 7*time.Second, 3)
	process(t, dir, 5*time.Second, 2)

	ijon.Begin(0)
	violated, err := dir.CollectFeedback(func(_ ijon.Map, _ ijon.Touch, at time.Duration) int { return int(at / time.Second) })
	if violated != "at 7s" || err != nil {
		t.Fatalf("violated %q, error %v", violated, err)
	}
	type touch struct {
		event uint32
		value uint64
	}
	got := map[ijon.Map][]touch{}
	for m := range ijon.NumMaps {
		for _, x := range (ijon.Run{}).Touched(m, nil) {
			got[m] = append(got[m], touch{x.Event, x.Value})
		}
	}
	want := map[ijon.Map][]touch{
		ijon.Values: {{5, 1}, {7, 1}},
		ijon.Slots:  {{7, 4}}, // 3, and 0 means never
		ijon.Bins:   {{5, 2}},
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
