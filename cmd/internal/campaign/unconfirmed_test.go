package campaign

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A failure outlasts an interrupt before its confirmation, which the next campaign makes up for.
func TestUnconfirmedFailure(t *testing.T) {
	c, _ := config(t, "fails")
	ctx, cancel := context.WithCancel(context.Background())
	c.Suspected = func(f *folder.Failure) {
		if saved, err := folder.LoadFailure(f.Dir); err != nil || !saved.Unconfirmed {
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
	saved, err := folder.LoadFailures(c.Folder.Dir)
	if err != nil || len(saved) != 1 || saved[0].Rate() != "20 of 20" || string(saved[0].Original) != string(first.Input) {
		t.Errorf("saved %+v, %v; want the same failure, confirmed", saved, err)
	}
}

func TestFailureThatIsNotShrunk(t *testing.T) {
	c, _ := config(t, "fails")
	c.ConfirmOnce = true
	c.MayShrink = func(context.Context, *folder.Failure) bool { return false }
	r := mustRun(t, c)
	if len(r.Found) != 1 || r.Found[0].Rate() != "1 of 1" || r.Found[0].Size != 8 {
		t.Errorf("found %+v, want one failure as it was found, confirmed once", r.Found)
	}
}

// When the time is up, a failure still gets its timeline, and says that it is not small.
func TestShrinkingOutOfTime(t *testing.T) {
	c, _ := config(t, "fails")
	c.Shrink, c.Execs = time.Nanosecond, 1
	c.Suspects = []wire.Outcome{{Ending: wire.Violated, Key: "Leader completeness!", Input: []byte("AXB")}}
	r := mustRun(t, c)
	if len(r.Found) != 1 || !r.Found[0].Unfinished || string(r.Found[0].Input) != "AXB" || len(r.Found[0].Timeline) != 3 {
		t.Errorf("found %+v", r.Found)
	}
}

// A failure does not replace one with the same key and an unlike message.
func TestUnlikeFailureIsKept(t *testing.T) {
	c, _ := config(t, "fails")
	const key = "Leader completeness!"
	old := &folder.Failure{Name: folder.NameOf(key, key), Key: key, Ending: wire.Violated, Hits: 1, Runs: 1, Text: "connection refused"}
	if err := old.Save(c.Folder.FailuresDir(), &wire.Description{Args: []string{"[]byte"}}); err != nil {
		t.Fatal(err)
	}
	r := mustRun(t, c)
	text, err := os.ReadFile(filepath.Join(old.Dir, "text"))
	if len(r.Found) != 1 || r.Found[0].Dir == old.Dir || string(text) != "connection refused\n" {
		t.Errorf("found %+v; the earlier one says %q, %v", r.Found, text, err)
	}
}
