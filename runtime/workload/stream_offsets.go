//go:build go1.27

package workload

import (
	"fmt"
	"slices"
	"sort"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A partition is what the clients have learned of one log.
type partition struct {
	number    int
	published []*publication // in the order of their calls
	unplaced  int            // those that are acknowledged, and have no record
	records   []*record      // by offset
	trims     []*trim        // in the order of their calls
	trimmed   *trim          // the highest that is acknowledged
	gaps      []gap
	read      int64 // the highest offset that a reader has got to
	delivered bool  // Consume has delivered a value

	commits   map[int64]*op // by offset
	offered   int64         // the highest offset of those that are not rejected
	committed int64         // the highest that has taken effect
	witness   *op           // which has shown that
}

// A publication is a value that a client has tried to publish.
type publication struct {
	*entry
	partition *partition
	floor     *record // the highest when its Publish began
	lowest    *record // its own, of which it may have several
	consumption
}

// A record is a value at an offset.
type record struct {
	*publication
	offset  int64
	by      *op   // which has first said so
	deletes []*op // in the order of their calls
	deleted *op   // the first of them to be acknowledged
}

func (r *record) String() string { return fmt.Sprintf("%s at offset %d", r.value, r.offset) }

// search returns the index of the first record at or above an offset.
func (p *partition) search(offset int64) int {
	if offset >= p.end() {
		return len(p.records)
	}
	return sort.Search(len(p.records), func(i int) bool { return p.records[i].offset >= offset })
}

func (p *partition) at(offset int64) *record {
	if i := p.search(offset); i < len(p.records) && p.records[i].offset == offset {
		return p.records[i]
	}
	return nil
}

func (p *partition) last() *record {
	if len(p.records) == 0 {
		return nil
	}
	return p.records[len(p.records)-1]
}

// end returns the offset after the last record.
func (p *partition) end() int64 { return p.last().next() }

// next returns the offset after a record, which may be nil.
func (r *record) next() int64 {
	if r == nil {
		return 0
	}
	return r.offset + 1
}

func (p *partition) untrimmed() []*record { return p.records[p.search(p.reach(len(p.trims))):] }

// received notes that an operation has got a message. The result is nil if nobody published it there.
func (s *stream) received(o *op, p *partition, message Message) *publication {
	if o.demand != nil {
		o.demand.met = s.cluster.Now()
	}
	if e := s.byValue[message.Value]; e != nil {
		e.last = nil // whether it may come twice depends on its offsets, and on the guarantee
	}
	m := s.publications[s.saw(o, message.Value)]
	if m == nil {
		return nil
	}
	if m.partition != p {
		summary := fmt.Sprintf("#%d has %s, which was published to partition %d", o.number, m.value, m.partition.number)
		s.violated(checkWritten, s.about(conflictOf(summary, m.write, o), wire.Unexpected, o, m.entry))
		return nil
	}
	s.place(m, message.Offset, o)
	return m
}

// place notes that an operation has a value at an offset, if that is one.
func (s *stream) place(m *publication, offset int64, by *op) {
	if offset < 0 {
		return
	}
	p, r := m.partition, &record{publication: m, offset: offset, by: by}
	if known := p.at(offset); known != nil {
		if known.publication != m {
			s.violated(checkOffset, s.overwritten(known, r))
		}
		return
	}
	if other := m.lowest; other != nil && !s.Delivery.mayRepeat() {
		summary := fmt.Sprintf("%s has the offsets %d and %d", m.value, other.offset, offset)
		s.violated(checkOnce, s.about(conflictOf(summary, m.write, other.by, by), wire.Duplicated, by, m.entry))
	}
	if offset < m.floor.next() {
		s.violated(checkRealTime, inversion(m.floor, r))
	}
	if m.lowest == nil && m.write.ok() {
		p.unplaced--
	}
	if m.lowest == nil || offset < m.lowest.offset {
		m.lowest = r
	}
	p.records = slices.Insert(p.records, p.search(offset), r) // near the end, so that few records move
}

func (s *stream) overwritten(old, r *record) error {
	summary := fmt.Sprintf("at offset %d, #%d has %s and #%d has %s", r.offset, old.by.number, old.value, r.by.number, r.value)
	if r.offset == 0 {
		summary += " (if there are no offsets, give NoOffset)"
	}
	return s.about(conflictOf(summary, old.write, old.by, r.write, r.by), wire.Lost, r.by, old.entry)
}

func inversion(earlier, later *record) error {
	return conflictOf(fmt.Sprintf("%v was published after %v", later, earlier), earlier.write, earlier.by, later.write, later.by)
}

// A succession checks that values come in the order of their writes.
type succession struct{ latest *publication } // by the call of its Publish

// add returns a value that has come before m, though it was published after it.
func (q *succession) add(m *publication) *publication {
	if q.latest == nil || m.write.call > q.latest.write.call {
		q.latest = m
	} else if m.write.precedes(q.latest.write) {
		return q.latest
	}
	return nil
}

// misplaced reports offsets that contradict real time, where producers have not learned them.
func (s *stream) misplaced(p *partition) error {
	if s.Delivery.mayRepeat() && (len(s.sources) == 0 || s.Trim != nil || s.Retain > 0) {
		return nil // the first copy of a value may never have been seen
	}
	var order succession
	for _, r := range p.records {
		if r != r.lowest {
			continue
		}
		if later := order.add(r.publication); later != nil {
			return inversion(r, later.lowest)
		}
	}
	return nil
}
