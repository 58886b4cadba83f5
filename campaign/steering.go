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

// addSteering adds the report of a process to a sum. Workers share their states, so counts of
// those are the largest and not the sum.
func addSteering(sum, s *wire.Steering) *wire.Steering {
	if s == nil {
		return sum
	}
	all := *s
	all.Topics, all.Operations, all.Settings = slices.Clone(s.Topics), slices.Clone(s.Operations), slices.Clone(s.Settings)
	if sum == nil {
		return &all
	}
	all.States, all.Struck, all.Note = max(s.States, sum.States), max(s.Struck, sum.Struck), cmp.Or(s.Note, sum.Note)
	all.Sites, all.Preempted = max(s.Sites, sum.Sites), max(s.Preempted, sum.Preempted)
	all.Strikes += sum.Strikes
	all.Preemptions += sum.Preemptions
	all.Branches += sum.Branches
	all.Replays += sum.Replays
	all.Adopted += sum.Adopted
	all.Wrote += sum.Wrote
	all.WritesUnseen = s.WritesUnseen || sum.WritesUnseen
	all.Near = s.Near.Plus(sum.Near)
	all.Runs += sum.Runs
	all.Compared += sum.Compared
	all.Differed += sum.Differed
	all.Differs = cmp.Or(sum.Differs, s.Differs)
	all.Topics = merge(all.Topics, sum.Topics, func(t wire.Topic) string { return t.Name }, addTopic)
	all.Operations = merge(all.Operations, sum.Operations, func(o wire.Operation) string { return o.Name }, addOperation)
	all.Settings = merge(all.Settings, sum.Settings, func(s wire.Setting) string { return s.Name + "=" + s.Value },
		func(s *wire.Setting, other wire.Setting) { s.Runs += other.Runs })
	return &all
}

// merge adds each of some entries to the one with the same key, or else to the list.
func merge[T any](list, others []T, key func(T) string, add func(*T, T)) []T {
	index := make(map[string]int, len(list))
	for i, entry := range list {
		index[key(entry)] = i
	}
	for _, other := range others {
		if i, ok := index[key(other)]; ok {
			add(&list[i], other)
		} else {
			list = append(list, other)
		}
	}
	return list
}

func addTopic(t *wire.Topic, other wire.Topic) {
	t.States, t.Struck, t.Strikes = max(t.States, other.States), max(t.Struck, other.Struck), t.Strikes+other.Strikes
	t.Led, t.Retired = t.Led+other.Led, t.Retired || other.Retired
	if other.Rank > t.Rank || other.Rank == t.Rank && t.Steps == 0 {
		t.Best, t.Rank, t.Steps = other.Best, other.Rank, other.Steps
	}
}

func addOperation(o *wire.Operation, other wire.Operation) {
	o.Calls, o.Succeeded = o.Calls+other.Calls, o.Succeeded+other.Succeeded
	if o.Error = cmp.Or(o.Error, other.Error); o.Succeeded > 0 {
		o.Error = ""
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
			y.Reason = "it was never visited"
		}
	}
	slices.SortStableFunc(w.Yields, func(a, b Yield) int { return cmp.Compare(b.Share, a.Share) })
}
