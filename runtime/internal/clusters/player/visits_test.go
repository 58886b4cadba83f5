//go:build go1.27

package player

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

func TestRareVisits(t *testing.T) {
	v := lastVisits{}
	for _, visit := range []struct {
		place probe.ID
		at    time.Duration
		rare  bool
	}{
		{1, 0, true},
		{1, time.Second, false},
		{2, time.Second, true},
		{1, 2 * time.Second, false},
		{1, 4 * time.Second, true},
	} {
		if got := v.rare(visit.place, visit.at); got != visit.rare {
			t.Errorf("place %d at %v: rare is %t", visit.place, visit.at, got)
		}
	}
}
