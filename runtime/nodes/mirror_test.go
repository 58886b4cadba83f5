//go:build go1.27 && unix

package nodes

import (
	"bytes"
	"path/filepath"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/runner"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

var whispered = probe.Declare(probe.VerbCover, "whispered")

// When a drawn run ends its process, the campaign has only the draft in shared memory.
func TestSharedMemoryReplaysADrawnRun(t *testing.T) {
	must := func(err error) {
		if t.Helper(); err != nil {
			t.Fatal(err)
		}
	}
	probe.Enable()
	h, err := environment.NewHarness(describerOf(func(c *Cluster[*diarist, uint64]) {
		c.Start = startDiarist
		c.Nodes = c.ChooseInt("nodes", 2, 3)
		if c.ChooseBool("loud") { // it changes the index of the other operation
			c.Op("shout", func(d *diarist, r Request) { d.Broadcast(r.ID) })
		}
		c.Op("whisper", func(d *diarist, r Request) {
			probe.Cover(whispered)
			d.Send(0, r.ID)
		})
	}), nil)
	must(err)
	shared, err := wire.CreateShared(filepath.Join(t.TempDir(), "shared"))
	must(err)
	defer shared.Close()
	n := runner.New("FuzzDiary", environment.New(h))
	n.BeginSearch(wire.Config{Steer: wire.SteerOn, Length: 60}, shared)
	triggers := 0
	for range 300 {
		must(n.Draw(new(run.Outcome)))
		drawn := n.Hash()
		draft, err := shared.Input()
		must(err)
		_, played, err := n.Read(draft)
		must(err)
		text := []byte(played.Scenario)
		must(n.Run(text, new(run.Outcome)))
		if n.Hash() != drawn {
			t.Fatalf("another run for\n%s\nthan for\n%s", text, n.Drawn())
		}
		triggers += bytes.Count(text, []byte("\nwhen "))
	}
	if triggers == 0 {
		t.Error("no run has a trigger")
	}
}
