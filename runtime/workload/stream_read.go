//go:build go1.27

package workload

import (
	"context"
	"fmt"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A source is Poll or Watch.
type source struct {
	verb string
	read func(ctx context.Context, machine string, partition int, from int64, deliver func(Message)) error
}

func (s *stream) addReaders() {
	if s.Poll != nil {
		s.sources = append(s.sources, source{"poll", s.poll})
	}
	if s.Watch != nil {
		s.sources = append(s.sources, source{"watch", s.watch})
	}
	if len(s.sources) == 0 {
		return
	}
	readers := s.readers(func(at route) *op { return s.sample(at, s.anySource()) })
	readers.probe = s.readLast
	for _, from := range s.sources {
		readers.offer(s.stepOf(from.verb, func(at route) *op { return s.sample(at, from) }))
	}
}

func (s *stream) anySource() source { return s.sources[intn(len(s.sources))] }

func (s *stream) poll(_ context.Context, machine string, partition int, from int64, deliver func(Message)) error {
	messages, err := s.Poll(machine, partition, from)
	for _, m := range messages {
		deliver(m)
	}
	return err
}

func (s *stream) watch(ctx context.Context, machine string, partition int, from int64, deliver func(Message)) error {
	return unlessDone(ctx, s.Watch(ctx, machine, partition, from, deliver))
}

func unlessDone(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return nil
	}
	return err
}

// A term is how long a subscription lasts at most.
type term struct {
	parent context.Context
	lasts  time.Duration
	final  bool // it is for a final check
}

// terms are short enough to resume often, and long enough to span a fault.
var terms = [...]time.Duration{200 * time.Millisecond, time.Second, 4 * time.Second}

func (s *stream) anyTerm() term { return term{s.faults, terms[intn(len(terms))], false} }

// finalTerm is long while messages are expected.
func (s *stream) finalTerm(expects bool) term {
	if expects {
		return term{context.Background(), terms[len(terms)-1], true}
	}
	return term{context.Background(), terms[0], true}
}

// subscribe returns the context of a subscription, which has time to end before its timeout.
// Its end is no progress, as it may never have reached a server.
func (s *stream) subscribe(o *op, t term) (context.Context, context.CancelFunc) {
	o.incidental = true
	t.lasts = min(t.lasts, o.demand.timeout(s.Timeout)/5*4)
	return context.WithTimeout(t.parent, t.lasts)
}

// A cursor is a poll or a watch.
type cursor struct {
	*op
	*partition
	from     int64
	next     int64 // after its last message
	notified int64 // after its last progress notification
	messages int
	gone     *trim // the highest that was acknowledged when it began
	stale    error // about the first removed message that it has
}

func (c *cursor) position() int64 {
	return max(c.notified, c.next)
}

// sample is the operation of a reader. It goes on where the readers are, or seeks.
func (s *stream) sample(at route, from source) *op {
	p := s.anyPartition()
	offset := p.read
	switch n, left := intn(8), p.untrimmed(); {
	case n == 0:
		offset = p.reach(len(p.trims))
	case n < 3 && len(left) > 0:
		offset = left[intn(len(left))].offset
	case n == 3:
		offset = p.end() + int64(intn(s.Ahead+1))
	}
	c := s.read(at, from, p, offset, s.anyTerm())
	if c.messages > 0 && c.next > p.read {
		p.read = c.next
	}
	return c.op
}

// readLast is the probe for progress. It asks for the last message of a partition.
func (s *stream) readLast(at route) *op {
	p, offset := s.anyPartition(), int64(0)
	if r := p.last(); r != nil {
		offset = r.offset
	}
	c := s.read(at, s.anySource(), p, offset, s.finalTerm(true))
	c.vain = c.messages == 0 && len(s.rest(c)) > 0
	return c.op
}

func (s *stream) read(at route, from source, p *partition, offset int64, t term) *cursor {
	c := &cursor{partition: p, from: offset, next: offset, gone: p.trimmed}
	c.op = s.beginIn(p, at, fmt.Sprint(from.verb, " from offset ", offset))
	ctx, cancel := s.subscribe(c.op, t)
	defer cancel()
	deliver := func(m Message) {
		if s.advance(c, m); t.final && p.endsAt(c.position()) {
			cancel()
		}
	}
	s.perform(c.op, func() (string, error) {
		err := from.read(ctx, at.machine, p.number, offset, deliver)
		if c.messages == 0 {
			return "no message", err
		}
		return fmt.Sprint(count(c.messages, "message"), " up to offset ", c.next-1), err
	})
	return c
}

// endsAt reports whether nothing is known to be at or above an offset.
func (p *partition) endsAt(offset int64) bool { return offset >= p.end() && p.unplaced == 0 }

// advance checks the next message of a cursor.
func (s *stream) advance(c *cursor, m Message) {
	if m.Value == "" {
		if from := c.position(); m.Offset >= from {
			c.notified = m.Offset + 1
			s.pass(c, from, c.notified, true)
		}
		return
	}
	s.received(c.op, c.partition, m)
	switch {
	case m.Offset < c.from:
		s.violated(checkAscending, c.has(m, "below its start"))
		return
	case m.Offset < c.next:
		s.violated(checkAscending, c.has(m, fmt.Sprint("after offset ", c.next-1)))
		return
	case m.Offset < c.notified:
		s.violated(checkNotified, c.has(m, fmt.Sprint("after it is notified of offset ", c.notified-1)))
	}
	s.pass(c, c.next, m.Offset, false)
	c.next = m.Offset + 1
	if c.messages++; c.stale == nil {
		if c.stale = s.revived(c, c.at(m.Offset)); !s.Eventual {
			s.violated(checkRemoved, c.stale)
		}
	}
}

func (c *cursor) has(m Message, where string) error {
	return conflictOf(fmt.Sprintf("#%d has %s at offset %d, %s", c.op.number, clip(m.Value), m.Offset, where), c.op)
}

// revived reports a record that was removed before a cursor began.
func (s *stream) revived(c *cursor, r *record) error {
	var removal *op
	switch {
	case r == nil:
		return nil
	case r.deleted != nil && r.deleted.precedes(c.op):
		removal = r.deleted
	case c.gone != nil && r.offset < c.gone.before:
		removal = c.gone.op
	default:
		return nil
	}
	summary := fmt.Sprintf("#%d has %v, which was removed", c.op.number, r)
	return s.about(conflictOf(summary, r.write, removal, c.op), wire.Unexpected, c.op, r.entry)
}
