package campaign

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/internal/plural"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// chooseSteering decides how a simulated cluster is searched. Protocol states steer it, beside
// random schedules, unless it is aimed at some code or is to mutate schedules by feedback.
func (c *Config) chooseSteering(d *wire.Description) {
	mutates := c.Goal == ijon.ChangeGoal || c.AtOnce && c.Goal == "" || c.Steer == wire.SteerOff && c.Goal != ""
	if d.Random == 0 || c.AFL != nil || mutates {
		c.Steer = wire.SteerOff
		return
	}
	c.Feedback, c.Steer = nil, cmp.Or(c.Steer, wire.SteerOn)
	if c.Steer == wire.SteerOff {
		c.Logf("the search is random")
	}
}

// addSteering adds the report of a process to a sum. Workers share their states, so counts of
// those are the largest and not the sum.
func addSteering(sum, s *wire.Steering) *wire.Steering {
	if s == nil {
		return sum
	}
	all := *s
	all.Topics = slices.Clone(s.Topics)
	if sum == nil {
		return &all
	}
	all.States, all.Struck, all.Note = max(s.States, sum.States), max(s.Struck, sum.Struck), cmp.Or(s.Note, sum.Note)
	all.Strikes += sum.Strikes
	all.Branches += sum.Branches
	all.Replays += sum.Replays
	all.Adopted += sum.Adopted
	all.Runs += sum.Runs
	all.Compared += sum.Compared
	all.Differed += sum.Differed
	all.Differs = cmp.Or(sum.Differs, s.Differs)
	for _, other := range sum.Topics {
		i := slices.IndexFunc(all.Topics, func(t wire.Topic) bool { return t.Name == other.Name })
		if i < 0 {
			all.Topics = append(all.Topics, other)
			continue
		}
		t := &all.Topics[i]
		t.States, t.Struck, t.Strikes = max(t.States, other.States), max(t.Struck, other.Struck), t.Strikes+other.Strikes
		t.Led, t.Retired = t.Led+other.Led, t.Retired || other.Retired
		if other.Rank > t.Rank || other.Rank == t.Rank && t.Steps == 0 {
			t.Best, t.Rank, t.Steps = other.Best, other.Rank, other.Steps
		}
	}
	return &all
}

// injected returns the part of the progress line about the sweep of states.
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
			y.Reason = fmt.Sprintf("%s at %d of its %s", plural.Of(t.Strikes, "injection"), t.Struck, plural.Of(t.States, "state"))
			if t.Retired {
				y.Reason += "; its until has been true"
			}
		case t.Retired:
			y.Reason = "its until has been true"
		case y.Reached():
			y.Reason = "it was visited, and has had no injection yet"
		default:
			y.Reason = "it was never visited"
		}
	}
	slices.SortStableFunc(w.Yields, func(a, b Yield) int { return cmp.Compare(b.Share, a.Share) })
}
