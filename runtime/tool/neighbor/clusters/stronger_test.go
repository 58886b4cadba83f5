//go:build go1.27

package clusters

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestStronger(t *testing.T) {
	s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\nat 1s: do put on a\nwhen saved, 3rd time: kill it for 1s\n"))
	if err != nil {
		t.Fatal(err)
	}
	variants := stronger(s, new(wire.Played))
	for i, want := range []struct {
		step  string
		count int
	}{{"powercut it for 1s", 1}, {"when saved: kill it for 1s", 2}, {"do put on a", 4}} {
		text := variants[i].Format()
		if _, err := scenario.Parse(text); err != nil || strings.Count(string(text), want.step) != want.count {
			t.Errorf("%s: %v, want %q %d times in\n%s", variants[i].How, err, want.step, want.count, text)
		}
	}
	if got := stronger(s, &wire.Played{BeyondLimits: true}); got != nil {
		t.Errorf("a scenario beyond the limits has %d stronger variants", len(got))
	}
}
