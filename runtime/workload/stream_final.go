//go:build go1.27

package workload

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// mostRetries is how often a failed read is repeated at a machine that has answered.
const mostRetries = 3

// readToEnd reads from an offset on until it gets no further. Beginning again after each error would
// never get to the end of a long partition.
func (s *stream) readToEnd(at route, from source, p *partition, offset int64) *cursor {
	retries := 0
	for left := 4*len(p.published) + 16; ; left-- { // a partition may grow without end
		c := s.read(at, from, p, offset, s.finalTerm(!p.endsAt(offset)))
		switch {
		case c.stale != nil || left == 0:
			return c
		case c.position() > offset:
			offset, retries = c.position(), mostRetries
		case c.ok() || retries == 0:
			return c
		default:
			retries--
		}
	}
}

// finalReads reads all of a partition at every machine, in each way.
func (s *stream) finalReads(p *partition) error {
	for _, from := range s.sources {
		if err := s.everywhere(func(at route) (*op, error) {
			c := s.readToEnd(at, from, p, 0)
			if !c.ok() || c.stale != nil {
				return c.op, c.stale
			}
			return c.op, s.incomplete(c)
		}); err != nil {
			return err
		}
	}
	return nil
}

// rest returns the records that a cursor has yet to get.
func (s *stream) rest(c *cursor) []*record {
	if s.Delivery.mayLose() {
		return nil
	}
	return s.kept(c.partition, gap{from: c.position(), to: never, moment: s.moment(c.partition)}, c.end())
}

// incomplete reports what a cursor lacks that has got no further.
func (s *stream) incomplete(c *cursor) error {
	if rest := s.rest(c); len(rest) > 0 {
		return s.lost(c.op, "lacks", rest)
	}
	missing, doubtful := s.unseen(c.partition, func(m *publication) bool { return m.lowest != nil })
	if len(missing) == 0 {
		if s.doubt(doubtful); s.Delivery.mayLose() && !s.anyReceived() {
			s.cannotDecide("no read has returned a message, which AtMostOnce allows (check Poll and Watch)")
		}
		return nil
	}
	summary := fmt.Sprintf("#%d lacks %s%s", c.op.number, missing[0].value, andMore(len(missing)-1))
	return s.about(conflictOf(summary, missing[0].write, c.op), wire.Lost, c.op, missing...)
}

// finalTail learns the offset of the last write, if its producer has not and Retain needs it.
func (s *stream) finalTail(p *partition) error {
	if len(s.sources) == 0 || s.Retain == 0 || len(p.published) == 0 || p.published[len(p.published)-1].lowest != nil {
		return nil
	}
	return s.somewhere(func(at route) *op { return s.readToEnd(at, s.sources[0], p, p.end()).op })
}
