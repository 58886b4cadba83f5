//go:build go1.27

package feature

import (
	"math"
	"strconv"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// records is what a table knows of a topic whose values are records.
type records struct {
	levels    []*Feature // the best records, the best last
	anyRecord *Feature   // stands for each record of a run, whatever the search has reached before
	adopted   *Feature   // the best from the corpus on disk; its rank is not known until it has been played

	forgotten wire.Topic // the strikes at former levels

	best    string // of all runs and instances
	rank    uint64
	retired bool // the until of some instance has been true
}

const (
	// maxLevels keeps some lower records, because the entry of the best may be a dead end.
	maxLevels = 3

	// The best record weighs as much as topWeight covers, and each lower one levelRatio times less.
	topWeight  = 4
	levelRatio = 8

	// A new record inherits one part in inheritedOneIn of the effort of its topic. Otherwise a counter,
	// which sets a record in every run, would keep all other states waiting.
	inheritedOneIn = 16
)

func (r *records) levelWeight(f *Feature) float64 {
	below := 0
	for _, level := range r.levels {
		if level.rank > f.rank {
			below++
		}
	}
	return topWeight / math.Pow(levelRatio, float64(below))
}

// record returns the level of a visit, which is new if the visit is better than all. It returns nil
// for a lower rank that is no level.
func (t *Table) record(topic *Topic, n *monitor.News) *Feature {
	if n.Retired {
		topic.noteBest(n.Value.String(), n.Rank)
		t.retire(topic, n.By)
	}
	if !t.Known.Guides(topic.Name, n.By) {
		return nil
	}
	for _, f := range topic.levels {
		if f.rank == n.Rank {
			return f
		}
	}
	if n.Rank <= topic.Best {
		return nil
	}
	f := t.add(&Feature{
		Kind: topic.kind(), Topic: topic, Trigger: topic.trigger(n.Value.String(), n.Clients),
		rank: n.Rank, by: n.By, effort: topic.effort / inheritedOneIn,
	})
	topic.levels = append(topic.levels, f)
	topic.states++
	topic.noteBest(n.Value.String(), n.Rank) // a near miss has no slot from which NoteBest would get it
	t.keepLevels(topic, func(i int) bool { return i >= len(topic.levels)-maxLevels })
	return f
}

// keepLevels forgets the levels of a topic that are not to be kept, by their index.
func (t *Table) keepLevels(topic *Topic, keep func(i int) bool) {
	var kept []*Feature
	for i, f := range topic.levels {
		if keep(i) {
			kept = append(kept, f)
			continue
		}
		f.countStrikes(&topic.forgotten)
		t.remove(f)
	}
	topic.levels, topic.Least, topic.Best = kept, 0, 0
	if len(kept) > 0 {
		topic.Least, topic.Best = kept[0].rank, kept[len(kept)-1].rank
	}
	t.Known.SetTopic(topic.Name, topic.Topic)
}

// NoteBest takes the best value that an instance has had in a run that is over. If the condition of its
// until has been true, its records no longer guide. Those of other instances still do.
func (t *Table) NoteBest(v probe.NamedVisit) {
	topic := t.named[v.Name]
	if topic == nil || !topic.Ranked {
		return
	}
	topic.noteBest(v.Value, v.Rank)
	if v.Retired {
		t.retire(topic, v.By)
	}
}

// retire stops the records of an instance from guiding.
func (t *Table) retire(topic *Topic, by uint64) {
	if !t.Known.Guides(topic.Name, by) {
		return
	}
	t.Known.Retire(topic.Name, by)
	topic.retired = true
	t.keepLevels(topic, func(i int) bool { return t.Known.Guides(topic.Name, topic.levels[i].by) })
}

func (r *records) noteBest(value string, rank uint64) {
	if rank >= r.rank {
		r.best, r.rank = value, rank
	}
}

// adoptRecord keeps an entry from the corpus on disk if it promises the best record. When it is played,
// the records that it really reaches become levels.
func (t *Table) adoptRecord(topic *Topic, trigger *scenario.Trigger, e *Entry) {
	if n := len(topic.levels); n > 0 && !topic.better(trigger.Value, topic.levels[n-1].Trigger.Value) {
		return
	}
	if before := topic.adopted; before != nil && before.Entry != nil {
		if !topic.better(trigger.Value, before.Trigger.Value) {
			return
		}
		t.remove(before)
	}
	topic.adopted = t.add(&Feature{Kind: topic.kind(), Topic: topic, Trigger: trigger, Entry: e, rank: math.MaxUint64, once: true})
}

// better reports whether one value is a better record than another. The corpus on disk has no ranks.
func (t *Topic) better(a, b string) bool {
	x, errX := strconv.ParseFloat(a, 64)
	y, errY := strconv.ParseFloat(b, 64)
	if t.Falls {
		x, y = y, x
	}
	return errX == nil && errY == nil && x > y
}

func (r *records) describeRecords(d *wire.Topic) {
	d.Best, d.Rank, d.Retired = r.best, r.rank, r.retired
	d.Strikes += uint64(r.anyRecord.Injections)
	for _, f := range r.levels {
		f.countStrikes(d)
		if f.rank == r.rank && f.Entry != nil {
			d.Steps = f.Entry.Length + 1
		}
	}
	if d.Struck == 0 && d.Strikes > 0 {
		d.Struck = 1
	}
}
