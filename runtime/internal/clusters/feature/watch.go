//go:build go1.27

package feature

import (
	"cmp"
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file chooses the features that may claim the open step of a run. Those with the fewest injections
// are wanted, so a state that comes a thousand times a second gets few more than one that comes once.

const (
	// A feature that is wanted in vain is charged one injection for asksPerInjection times. Otherwise
	// states that come only while a cluster starts would be wanted for ever, and keep the others out.
	asksPerInjection = 8

	// A state is rare if at most one run in rareOneIn reaches it.
	rareOneIn = 8

	// maxUnwritten bounds the unwritten states that are compared for one step. They are drawn at random.
	maxUnwritten = 128
)

// watchLoad orders the features that a step may want. The one with the least goes first.
func (f *Feature) watchLoad() float64 {
	return (f.tried() + f.asked/asksPerInjection + 1) / f.weight()
}

// frequency returns the share of the runs that reach a state.
func (t *Table) frequency(f *Feature) float64 {
	if f.Topic.RareCall != "" && f.Injections > 0 { // nothing counts its visits
		return 1
	}
	return f.runs / t.weights
}

// candidates returns the states that a step may want. In half of all cases those are the written ones.
func (t *Table) candidates(r *mutate.RNG) []*Feature {
	all := slices.DeleteFunc(slices.Clone(t.kinds[Written]), (*Feature).IsRecord)
	for _, topic := range t.topics {
		if topic.Ranked && topic.anyRecord.runs > 0 {
			all = append(all, topic.anyRecord)
		}
	}
	if len(all) > 0 && r.Intn(2) == 0 {
		return all
	}
	unwritten := t.kinds[Unwritten]
	for _, f := range unwritten {
		if !f.IsRecord() && r.Intn(len(unwritten)) < maxUnwritten {
			all = append(all, f)
		}
	}
	return all
}

// Watch lets the states with the fewest injections claim the next step. Together they make up an eighth to a half
// of the states that a usual run reaches. With fewer states a step mostly waits in vain, and with more it gets
// only the most frequent state.
func (t *Table) Watch(r *mutate.RNG, w *monitor.Wants) {
	all, expected := t.candidates(r), 0.0
	loads := make(map[*Feature]float64, len(all))
	for _, f := range all {
		expected += t.frequency(f)
		loads[f] = f.watchLoad()
	}
	slices.SortStableFunc(all, func(a, b *Feature) int { return cmp.Compare(loads[a], loads[b]) })
	quota := max(1, expected/float64(int(2)<<uint(r.Intn(3))))
	for i := 0; i < len(all) && quota > 0; i++ {
		quota -= t.frequency(all[i])
		all[i].asked += t.frequency(all[i])
		all[i].want(w)
	}
}

// WatchRare adds the rare states that the user has written to w, and any new state.
func (t *Table) WatchRare(w *monitor.Wants) {
	w.Novel = true
	for _, f := range t.kinds[Written] {
		if !f.IsRecord() && f.runs*rareOneIn <= t.weights {
			f.want(w)
		}
	}
}

// WatchRareCalls adds the rare system calls to w.
func (t *Table) WatchRareCalls(w *monitor.Wants) {
	for _, topic := range t.topics {
		if topic.RareCall != "" {
			topic.values[valueOn{}].want(w)
		}
	}
}

func (f *Feature) want(w *monitor.Wants) {
	switch {
	case f.isSite():
		w.Sites = append(w.Sites, int32(f.id))
	case f.Topic.RareCall != "":
		w.Calls |= 1 << uint(f.id)
	default:
		w.States = append(w.States, f.id)
	}
}

// WatchGaps adds the gaps with few delays to w, also those that no run has visited yet.
func (t *Table) WatchGaps(r *mutate.RNG, w *monitor.Wants) {
	most := 0.0
	if all := t.kinds[Gap]; len(all) > 0 {
		most = min(all[r.Intn(len(all))].delays(), all[r.Intn(len(all))].delays())
	}
	for _, site := range t.gaps {
		if f := t.bySite[site]; f == nil || f.isUrgent() || f.delays() <= most {
			w.Sites = append(w.Sites, site)
		}
	}
}

// WatchSites adds a few sites to w. They are of one pool, since statements would come before all
// others. Those that are delayed and reached least are preferred.
func (t *Table) WatchSites(r *mutate.RNG, w *monitor.Wants) {
	const drawn, compared = 12, 6
	from := Draw(r, t.pools[:], func(p pool) float64 { return p.share }).sites
	load := func(f *Feature) float64 { return f.watchLoad() * math.Log2(8+f.runs) }
	for n := 0; n < drawn && n*compared < len(from); n++ {
		best := from[r.Intn(len(from))]
		for i := 1; i < compared; i++ {
			if other := from[r.Intn(len(from))]; load(other) < load(best) {
				best = other
			}
		}
		best.asked++
		best.want(w)
	}
}

// WatchTrigger adds the state of a trigger to w.
func (t *Table) WatchTrigger(trigger *scenario.Trigger, w *monitor.Wants) {
	if f := t.featureOf(trigger); f != nil {
		f.want(w)
	}
}

// Unwatch removes the state of a trigger from w. The state of the step before must not claim the next
// one, because other machines may still be reporting it.
func (t *Table) Unwatch(trigger *scenario.Trigger, w *monitor.Wants) {
	switch f := t.featureOf(trigger); {
	case f == nil:
	case f.isSite():
		w.Sites = slices.DeleteFunc(slices.Clone(w.Sites), func(site int32) bool { return int(site) == f.id })
	case f.Topic.RareCall != "":
		w.Calls &^= 1 << uint(f.id)
	case !f.Topic.Ranked: // the next record is another state
		w.States = slices.DeleteFunc(slices.Clone(w.States), func(id int) bool { return id == f.id })
	}
}

// featureOf returns the feature that a trigger waits for, or nil if the table lacks it. A record stands for any record.
func (t *Table) featureOf(trigger *scenario.Trigger) *Feature {
	site, isSite := t.siteOf(trigger)
	switch topic := t.topicOf(trigger); {
	case isSite:
		return t.bySite[site]
	case topic == nil:
		return nil
	case topic.Ranked:
		return topic.anyRecord
	default:
		return topic.values[valueOn{trigger.Value, IsOnClients(trigger)}]
	}
}
