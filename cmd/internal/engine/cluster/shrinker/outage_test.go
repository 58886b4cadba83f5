package shrinker

import (
	"fmt"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

func TestShortenOutages(t *testing.T) {
	for needed, want := range map[time.Duration]string{
		time.Second:     "[at 1s: kill a for 4s after 4s: kill b at 7s: kill c] until 9s",
		time.Minute:     "[at 1s: kill a for 1m0s, outage after 1m0s: kill b at 1m3s: kill c] until 1m5s",
		3 * time.Minute: "[at 1s: kill a for 4m0s, outage after 4m0s: kill b at 4m3s: kill c] until 4m5s",
	} {
		s, err := scenario.Parse([]byte("ijongo scenario 3 for a cluster\nuntil 245s\nat 1s: kill a for 4m, outage\nafter 4m: kill b\nat 243s: kill c"))
		if err != nil {
			t.Fatal(err)
		}
		k := &shrinker{Loop: &shrink.Loop[witness]{Best: witness{Scenario: s, acted: []time.Duration{time.Second}}}}
		k.shortenOutages(func(c *scenario.Scenario) bool {
			if c.Steps[0].For < needed {
				return false
			}
			k.Best.Scenario = c
			return true
		})
		if got := fmt.Sprint(k.Best.Steps, " until ", k.Best.Until); got != want {
			t.Errorf("if the failure needs %v:\ngot  %s\nwant %s", needed, got, want)
		}
	}
}
