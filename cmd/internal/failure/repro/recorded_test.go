package repro

import (
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestWithoutUntaken(t *testing.T) {
	s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\nat 1s: kill a for 1s\nwhen torn: kill it for 1s\nafter 1s: wait"))
	if err != nil {
		t.Fatal(err)
	}
	p := &wire.Played{Acted: []time.Duration{time.Second}, Digest: wire.Digest{Length: int64(3 * time.Second)}}
	if got := WithoutUntaken(s, p); len(got.Steps) != 2 || got.Steps[1].String() != "after 2.5s: wait" {
		t.Errorf("got\n%swant a wait until after the failure", got.Format())
	}
	p.Acted = append(p.Acted, 2*time.Second)
	if got := WithoutUntaken(s, p); got != nil {
		t.Errorf("all triggers have come, but got\n%s", got.Format())
	}
}
