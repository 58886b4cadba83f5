//go:build go1.27

package worker

import (
	"fmt"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func oneRow(bins ...wire.CrossBin) []wire.Cross {
	return []wire.Cross{{Name: "c", Rows: []wire.CrossRow{{Name: "r", Bins: bins}}}}
}

func TestOnlyChangesOfCrossesAreSent(t *testing.T) {
	type bin = wire.CrossBin
	var log crossLog
	for _, step := range []struct {
		now  []wire.Cross
		want string
	}{
		{oneRow(bin{Column: "a", Hits: 2, Tries: 3}, bin{Column: "b"}), "[{c [ ] [{r [{a 2 3 false} {b 0 0 false}]}]}]"},
		{oneRow(bin{Column: "a", Hits: 2, Tries: 3}, bin{Column: "b"}), "[]"},
		{oneRow(bin{Column: "new"}, bin{Column: "a", Hits: 3, Tries: 7}, bin{Column: "b"}), "[{c [ ] [{r [{new 0 0 false} {a 1 4 false}]}]}]"},
		{oneRow(bin{Column: "new"}, bin{Column: "a", Hits: 3, Tries: 7}, bin{Column: "b", GivenUp: true}), "[{c [ ] [{r [{b 0 0 true}]}]}]"},
	} {
		if got := fmt.Sprint(log.takeChanges(step.now)); got != step.want {
			t.Errorf("got %s, want %s", got, step.want)
		}
	}
}

func TestLargeCrossesAreSentLessOften(t *testing.T) {
	for bins, want := range map[int]time.Duration{0: time.Second, 100000: 4 * time.Second} {
		var log crossLog
		now := time.Unix(1, 0)
		log.takeChanges(oneRow(make([]wire.CrossBin, bins)...))
		log.pause(now)
		if log.due(now.Add(want-1)) || !log.due(now.Add(want)) {
			t.Errorf("the pause after %d bins is %v, want %v", bins, log.next.Sub(now), want)
		}
	}
}
