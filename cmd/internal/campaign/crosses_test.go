package campaign

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// crosses reports a cross in two messages. Every worker gives up the bins "closed" and "hard", but
// the first worker hits "closed". A third bin is named after the behaviour of the target.
func (t *target) crosses() {
	closed := wire.CrossBin{Column: "closed", Tries: 5, GivenUp: true}
	if t.config.Worker == 0 {
		closed = wire.CrossBin{Column: "closed", Hits: 1, Tries: 5}
	}
	for _, bins := range [][]wire.CrossBin{
		{closed, {Column: "hard", Tries: 4}},
		{{Column: "hard", Tries: 6, GivenUp: true}, {Column: t.how}},
	} {
		t.say(wire.Message{Crosses: &[]wire.Cross{{Name: "situations", Rows: []wire.CrossRow{{Name: "Put", Bins: bins}}}}})
	}
}

func TestCrossesAddUp(t *testing.T) {
	c, _ := config(t, "has crosses")
	for _, step := range []struct{ how, want string }{
		{"has crosses", "[{closed 1 10 false} {hard 0 20 true} {has crosses 0 0 false}]"},
		{"has crosses", "[{closed 2 20 false} {hard 0 40 true} {has crosses 0 0 false}]"},
		{"has crosses of other code", "[{closed 3 30 false} {hard 0 60 true} {has crosses of other code 0 0 false}]"},
	} {
		next, _ := config(t, step.how)
		next.Folder, next.Workers, next.Execs = c.Folder, 2, 10
		r := mustRun(t, next)
		if got := fmt.Sprint(profile(t, c).Crosses[0].Rows[0].Bins); got != step.want {
			t.Errorf("got %s, want %s", got, step.want)
		}
		if want := []cover.CrossTotal{{Name: "situations", Bins: 3, Hit: 1, GivenUp: 1}}; !slices.Equal(r.Crosses, want) || r.Wanted != 27 {
			t.Errorf("the progress has the crosses %v and %d wanted bins", r.Crosses, r.Wanted)
		}
	}
	log, err := os.ReadFile(c.Folder.StatsFile())
	if err != nil || !strings.Contains(string(log), `"GivenUp":1`) || strings.Contains(string(log), `"hard"`) {
		t.Errorf("want totals and no bins, got %v and\n%s", err, log)
	}
}
