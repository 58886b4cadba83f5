//go:build go1.27

package workload

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A gap is a range of offsets that a reader has passed without a message. Offsets need not be
// dense, so it is a fault only if a message turns out to be there, which may be much later.
type gap struct {
	read     *op
	from, to int64 // to is beyond it
	notified bool  // a progress notification has passed it, and not a message
	moment
}

// A moment says which operations on a partition have begun.
type moment struct {
	clock            int64
	trims, published int
}

func (s *stream) moment(p *partition) moment { return moment{s.clock, len(p.trims), len(p.published)} }

// pass notes that a reader has gone from one offset to another.
func (s *stream) pass(c *cursor, from, to int64, notified bool) {
	if from >= to || s.Delivery.mayLose() {
		return
	}
	g := gap{c.op, from, to, notified, s.moment(c.partition)}
	if c.gaps = append(c.gaps, g); s.Retain == 0 { // or it takes a later offset to tell
		s.reportSkipped(g, s.kept(c.partition, g, 0))
	}
}

// kept returns the records in a gap that cannot have been removed at its moment. end is at or
// beyond the end that the partition had then.
func (s *stream) kept(p *partition, g gap, end int64) (kept []*record) {
	from := max(s.retained(p, g.moment, end), g.from)
	for _, r := range p.records[p.search(from):] {
		if r.offset >= g.to {
			break
		}
		if !r.mayBeDeleted(g.moment) {
			kept = append(kept, r)
		}
	}
	return kept
}

// retained returns the offset below which trims or the limit may have removed everything.
func (s *stream) retained(p *partition, at moment, end int64) int64 {
	from := p.reach(at.trims)
	if s.Retain > 0 {
		return max(from, end-int64(s.Retain))
	}
	return from
}

func (r *record) mayBeDeleted(at moment) bool {
	return slices.ContainsFunc(r.deletes, func(o *op) bool { return o.call <= at.clock && !o.rejected() })
}

func (s *stream) reportSkipped(g gap, skipped []*record) {
	if len(skipped) == 0 {
		return
	}
	check, how := checkSkipped, fmt.Sprintf("goes on to offset %d", g.to)
	if g.notified {
		check, how = checkNotified, fmt.Sprintf("is notified of offset %d", g.to-1)
	}
	s.violated(check, s.lost(g.read, how+" without", skipped))
}

// lost returns the evidence that a read lacks some records.
func (s *stream) lost(read *op, lacks string, records []*record) error {
	entries, first := make([]*entry, len(records)), records[0]
	for i, r := range records {
		entries[i] = r.entry
	}
	summary := fmt.Sprintf("#%d %s %v%s", read.number, lacks, first, andMore(len(records)-1))
	return s.about(conflictOf(summary, first.write, first.by, read), wire.Lost, read, entries...)
}

// checkGaps compares all gaps with all records.
func (s *stream) checkGaps(p *partition) {
	// The end of the partition before a Publish is at most the offset of that, and of any later one.
	ends := make([]int64, len(p.published)+1)
	ends[len(p.published)] = never
	for i, m := range slices.Backward(p.published) {
		ends[i] = ends[i+1]
		if m.lowest != nil {
			ends[i] = min(ends[i], m.lowest.offset)
		}
	}
	for _, g := range p.gaps {
		if end := ends[g.published]; s.Retain == 0 || end != never {
			s.reportSkipped(g, s.kept(p, g, end))
		} else if skipped := s.kept(p, g, p.end()); len(skipped) > 0 {
			s.cannotDecide(fmt.Sprintf("#%d skips %v, and no later offset tells whether Retain allows that (end each read within the timeout)", g.read.number, skipped[0]))
		}
	}
}

// mayBeRemoved reports whether a value may be gone by now. If its offset is unknown, it has the
// lowest that is possible.
func (s *stream) mayBeRemoved(m *publication) bool {
	p, now := m.partition, s.moment(m.partition)
	if r := m.lowest; r != nil {
		return r.offset < s.retained(p, now, p.end()) || r.mayBeDeleted(now)
	}
	return m.floor.next() < s.retained(p, now, p.end()) || s.Retain > 0 && len(p.records) == 0
}

// unseen returns the acknowledged values that have yet to be received, as has tells. It leaves
// out those that may be removed, and returns one of these as doubtful if it has no offset.
func (s *stream) unseen(p *partition, has func(*publication) bool) (missing []*entry, doubtful *entry) {
	for _, m := range p.published {
		switch {
		case !m.write.ok() || has(m) || s.Delivery.mayLose():
		case !s.mayBeRemoved(m):
			missing = append(missing, m.entry)
		case m.lowest == nil:
			doubtful = m.entry
		}
	}
	return missing, doubtful
}

func (s *stream) doubt(e *entry) {
	if e != nil {
		s.cannotDecide(e.value + " was never received, but Trim or Retain may have removed it (return its offset from Publish)")
	}
}
