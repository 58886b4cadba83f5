package campaign

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// chooseSteering decides how a target is searched. A simulated cluster has a search of its own, so no
// channel of the engine guides it.
func (c *Config) chooseSteering(d *wire.Description) {
	if d.Random == 0 || c.AFL != nil {
		if c.Without != "" {
			c.Logf("-x without has no effect: it names mutators of the search of a cluster, and this harness has no cluster")
		}
		c.Steer = wire.SteerOff
		return
	}
	c.Feedback, c.Steer = nil, cmp.Or(c.Steer, wire.SteerOn)
	if c.Steer == wire.SteerOff {
		c.Logf("the search is random")
	}
}

// injected returns the part of the progress line about injections at states.
func (p Progress) injected() string {
	if p.Steering == nil || p.Steering.Strikes == 0 {
		return ""
	}
	return fmt.Sprintf(", injected: %d/%d states", p.Steering.Struck, p.Steering.States)
}

// creditSteering tells of each annotation that was a place for injections what came of that. The
// channels of the engine know nothing of it: for them it only observes.
func (w *Why) creditSteering(s *wire.Steering) {
	if s == nil {
		return
	}
	for i := range w.Yields {
		y := &w.Yields[i]
		k := slices.IndexFunc(s.Topics, func(t wire.Topic) bool { return t.Name == y.Name })
		if k < 0 {
			continue
		}
		t := s.Topics[k]
		y.Observe, y.Admitted, y.Led, y.Runs = false, uint64(t.States), t.Led, t.Strikes
		switch y.Advice = Keep; {
		case t.Strikes > 0:
			y.Share = float64(t.Strikes) / float64(s.Strikes)
			y.Reason = fmt.Sprintf("%s at %d of its %s", plural.Of(t.Strikes, "fault"), t.Struck, plural.Of(t.States, "state"))
			if t.Retired {
				y.Reason += "; its until has been true"
			}
		case t.Retired:
			y.Reason = "its until has been true"
		case y.Reached():
			y.Reason = "it was visited, but no fault was injected there yet"
		default:
			y.Advice = unreached
			y.Reason = "it was never visited"
		}
	}
	slices.SortStableFunc(w.Yields, func(a, b Yield) int { return cmp.Compare(b.Share, a.Share) })
}
