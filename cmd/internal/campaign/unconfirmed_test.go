package campaign

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A failure outlasts an interrupt before its confirmation, which the next campaign makes up for.
func TestUnconfirmedFailure(t *testing.T) {
	c, _ := config(t, "fails")
	ctx, cancel := context.WithCancel(context.Background())
	c.Suspected = func(f *Failure) {
		if saved, err := LoadFailure(f.Dir); err != nil || !saved.Unconfirmed {
			t.Errorf("saved at once: %+v, %v", saved, err)
		}
		cancel()
	}
	r, err := Run(ctx, c)
	if err != nil || len(r.Found) != 1 || !r.Found[0].Unconfirmed || r.Failures != 1 {
		t.Fatalf("found %+v, %v; want an unconfirmed failure", r.Found, err)
	}
	first := r.Found[0]
	c.Folder.Close()
	c.Folder, c.Suspected, c.Execs = open(t, c.Folder.Dir), nil, 1
	mustRun(t, c)
	saved, err := LoadFailures(c.Folder.Dir)
	if err != nil || len(saved) != 1 || saved[0].Rate() != "20 of 20" || string(saved[0].Original) != string(first.Input) {
		t.Errorf("saved %+v, %v; want the same failure, confirmed", saved, err)
	}
}

func TestFailureThatIsNotShrunk(t *testing.T) {
	c, _ := config(t, "fails")
	c.ConfirmOnce = true
	c.MayShrink = func(context.Context, *Failure) bool { return false }
	r := mustRun(t, c)
	if len(r.Found) != 1 || r.Found[0].Rate() != "1 of 1" || r.Found[0].Size != 8 {
		t.Errorf("found %+v, want one failure as it was found, confirmed once", r.Found)
	}
}

// When the time is up, a failure still gets its timeline, and says that it is not small.
func TestShrinkingOutOfTime(t *testing.T) {
	c, _ := config(t, "fails")
	c.fill()
	triage, err := newTriage(c, new(wire.Description))
	if err != nil {
		t.Fatal(err)
	}
	defer triage.runner.Fresh()
	v := suspect{Outcome: wire.Outcome{Input: []byte("AXB")}}
	if err := triage.confirm(context.Background(), &v); err != nil {
		t.Fatal(err)
	}
	f := v.failure
	over, cancel := context.WithCancel(context.Background())
	cancel()
	refiner := newRefiner(triage, nil)
	defer refiner.runner.Fresh()
	if _, err := refiner.refine(context.Background(), over, refiner.begin(over, f)); err != nil || !f.Unfinished || string(f.Input) != "AXB" || len(f.Timeline) != 3 {
		t.Errorf("failure %+v, %v", f, err)
	}
}

// A failure does not replace one with the same key and an unlike message.
func TestUnlikeFailureIsKept(t *testing.T) {
	c, _ := config(t, "fails")
	const key = "Leader completeness!"
	old := &Failure{Name: nameOf(key, key), Key: key, Fault: wire.Violated, Hits: 1, Runs: 1, Text: "connection refused"}
	if err := old.save(c.Folder.failures(), &wire.Description{Args: []string{"[]byte"}}); err != nil {
		t.Fatal(err)
	}
	r := mustRun(t, c)
	text, err := os.ReadFile(filepath.Join(old.Dir, textFile))
	if len(r.Found) != 1 || r.Found[0].Dir == old.Dir || string(text) != "connection refused\n" {
		t.Errorf("found %+v; the earlier one says %q, %v", r.Found, text, err)
	}
}
