//go:build go1.27

package search

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/testcluster"
	"github.com/ijongo/ijongo/runtime/internal/common/testslow"
)

// tagged gives the goal "g" to the topic "seldom", and if it is open, to one that no run reaches.
func tagged(chosen, open bool) func(*Config) {
	return func(c *Config) {
		for i := range c.Features.Topics {
			if t := &c.Features.Topics[i]; t.Name == "seldom" {
				t.Goal = "g"
			} else if chosen {
				t.Written, t.Minor = false, true
			}
		}
		if c.Goal = chosen; open {
			c.Features.Topics = append(c.Features.Topics, feature.Topic{Name: "never", Weight: 1, Written: true, Goal: "g"})
		}
	}
}

// The model checks each step against the limits of its shape, and replays each run.
func TestEpisodesKeepToTheLimits_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	for name, shape := range shapes {
		if c := start(t, shaped(shape), 1, tagged(true, true)).run(40); c.arm("episodes").Execs < 3 {
			t.Errorf("%s: %d runs of episodes", name, c.arm("episodes").Execs)
		}
	}
}

func TestEpisodesYieldWhenTheyCloseNoHoles_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	c := start(t, testcluster.Store(), 1, tagged(true, true))
	early, late := c.run(20).arm("episodes").Share, c.run(1000).arm("episodes").Share
	closed := start(t, testcluster.Store(), 1, tagged(true, false)).run(100).arm("episodes").Share
	if early < 0.6 || late > 0.45 || closed > 0.35 {
		t.Errorf("episodes have %.2f of the cost at first, %.2f after many runs in vain, and %.2f without a hole", early, late, closed)
	}
	if c.topic("often").Strikes == 0 {
		t.Error("a state outside the goal has had no injection")
	}
}

func TestGoalsGetTurnsAfterTheOpening(t *testing.T) {
	c := start(t, testcluster.Lock(0), 1, tagged(false, true))
	if early, late := c.run(3).arm("episodes").Execs, c.run(300).arm("episodes").Share; early > 0 || late < 0.1 {
		t.Errorf("episodes have %d of the first runs, and later %.2f of the cost", early, late)
	}
	if runs := start(t, testcluster.Lock(0), 1, tagged(false, false)).run(100).arm("episodes").Execs; runs > 0 {
		t.Errorf("a goal without holes has %d runs", runs)
	}
}
