package page

import (
	"fmt"
	"testing"

	"github.com/ijongo/ijongo/internal/web"
	"github.com/ijongo/ijongo/internal/web/browsertest"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

func TestContrast(t *testing.T) {
	style := web.Style + web.Concat(assets, "assets", "page.css")
	browsertest.CheckContrast(t, style, 4.5,
		"down bg", "paused bg", "partitioned bg", "network bg", "disk bg", "clock bg", "finding bg", "value bg", "finding l1", "value l1", "quiet l1", "accent l1",
		"ink state0", "on-dark state1", "ink state2", "ink state3", "ink state4", "ink state5")
	browsertest.CheckContrast(t, style, 3, "ok bg", "unknown bg", "failed bg")
}

// A value ends with its process, and where the census has stopped recording it.
func TestTracks(t *testing.T) {
	r := clusterReport(t, 0)
	r.Changes = []wire.Record{
		{At: 1000 * ms, Kind: wire.Changed, Machine: "b", Name: "busy", Text: "1"},
		{At: 1500 * ms, Kind: wire.Changed, Machine: "b", Name: "role", Text: "Leader"},
		{At: 2000 * ms, Kind: wire.Capped, Machine: "b", Name: "busy", Text: "0"},
		{At: 3000 * ms, Kind: wire.Changed, Machine: "b", Name: "busy", Text: "2"},
		{At: 7000 * ms, Kind: wire.Changed, Machine: "b", Name: "busy", Text: "1"},
	}
	got := ""
	for _, s := range runOf(r, nil).States {
		got += fmt.Sprintln(s.Name, s.Shown, s.Tracks[0].At, s.Tracks[0].Until)
	}
	if want := "role true [1500000] [4000000]\nbusy false [1000000 7000000] [2000000 10000000]\n"; got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}
