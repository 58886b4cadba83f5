//go:build go1.27

package workload

import (
	"fmt"
	"strconv"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// A trim is a call of Trim.
type trim struct {
	*op
	before int64
	reach  int64 // the highest before of this trim and the earlier ones that are not rejected
}

const publishedMessage = "a message of a workload's stream"

const noMessage = "the offset of no message is known"

func (s *stream) addWriters() {
	writers := s.writers(s.change)
	writers.probe = s.publishOrTrim
	publishing := s.onPartition("publish", func(_ cluster.Call, p *partition) action {
		return func(at route) *op { return s.publish(at, p) }
	})
	publishing.needs, publishing.makes = "", publishedMessage
	writers.offer(publishing)
	if s.Delete != nil {
		writers.offer(s.onPartition("delete", s.deleteStep, cluster.OneOf("message", "newest", "oldest")))
	}
	if s.Trim != nil {
		writers.offer(s.onPartition("trim", s.trimStep, cluster.OneOf("keep", "1", "0", "10")))
	}
}

// onPartition returns a step on one partition. choose returns nil if that has no message for it.
func (s *stream) onPartition(name string, choose func(cluster.Call, *partition) action, args ...cluster.Arg) step {
	last := len(s.partitions) - 1
	if last > 0 {
		args = append(args, cluster.Between("partition", 0, last))
	}
	return step{name: name, args: args, needs: publishedMessage, lacking: noMessage, choose: func(request cluster.Call, _ *client) action {
		p := s.partitions[0]
		if last > 0 {
			p = s.partitions[request.Int("partition")]
		}
		return choose(request, p)
	}}
}

// deleteStep names its message by age, as offsets change when a scenario shrinks.
func (s *stream) deleteStep(request cluster.Call, p *partition) action {
	var chosen *record
	newest := request.Text("message") == "newest"
	for _, r := range p.untrimmed() {
		if r.deleted == nil && (chosen == nil || newest) {
			chosen = r
		}
	}
	if chosen == nil {
		return nil
	}
	return func(at route) *op { return s.delete(at, chosen) }
}

func (s *stream) trimStep(request cluster.Call, p *partition) action {
	if len(p.records) == 0 {
		return nil
	}
	before := p.records[0].offset
	if i := len(p.records) - request.Int("keep"); i == len(p.records) {
		before = p.end()
	} else if i > 0 {
		before = p.records[i].offset
	}
	return func(at route) *op { return s.trim(at, p, before) }
}

// change is the operation of a writer.
func (s *stream) change(at route) *op {
	p := s.anyPartition()
	switch left, n := p.untrimmed(), intn(40); {
	case len(left) == 0:
	case n == 0 && s.Trim != nil:
		return s.trim(at, p, left[intn(len(left))].offset+int64(intn(2)))
	case n >= 32 && s.Delete != nil:
		if r := left[intn(len(left))]; r.deleted == nil {
			return s.delete(at, r)
		}
	}
	return s.publish(at, p)
}

func (s *stream) publish(at route, p *partition) *op {
	e := &entry{value: s.newValue()}
	e.write = s.beginIn(p, at, "publish "+e.value)
	m := &publication{entry: e, partition: p, floor: p.last()}
	s.entries, s.byValue[e.value] = append(s.entries, e), e
	p.published, s.publications[e] = append(p.published, m), m
	var offset int64
	if s.perform(e.write, func() (_ string, err error) {
		if offset, err = s.Publish(at.machine, p.number, e.value); offset < 0 {
			return "", err
		}
		return fmt.Sprint("offset ", offset), err
	}) {
		if m.lowest == nil {
			p.unplaced++
		}
		s.place(m, offset, e.write)
	}
	s.violated(checkWritten, s.resurrected(e))
	s.writables.note(e.write, strconv.Itoa(p.number), func(at route) *op { return s.publish(at, p) })
	return e.write
}

// publishOrTrim is the probe for progress. It trims one message of a partition that may be full.
func (s *stream) publishOrTrim(at route) *op {
	p := s.anyPartition()
	o := s.publish(at, p)
	if o.rejected() && s.Trim != nil && len(p.records) > 0 {
		before := p.end()
		if left := p.untrimmed(); len(left) > 0 {
			before = left[0].next()
		}
		s.trim(at, p, before)
	}
	return o
}

// publishToAll publishes to each partition until that fails. It makes room in one that may be full.
func (s *stream) publishToAll(at route) (o *op) {
	for _, p := range s.partitions {
		if o = s.publish(at, p); o.rejected() {
			s.makeRoom(at, p)
		}
		if !o.ok() {
			break
		}
	}
	return o
}

// makeRoom consumes, and trims what no consumer has yet to get.
func (s *stream) makeRoom(at route, p *partition) {
	before := p.end()
	if s.Consume != nil {
		s.consume(at, p, s.finalTerm(false), nil)
		for _, r := range p.untrimmed() {
			if !r.handled && !s.Delivery.mayLose() && !s.mayBeRemoved(r.publication) {
				before = r.offset
				break
			}
		}
	}
	if s.Trim != nil && len(p.records) > 0 {
		s.trim(at, p, before)
	}
}

// finallyRemoves gives the removals a chance that have never succeeded.
func (s *stream) finallyRemoves() {
	atLast := func(remove func(route, *record) *op) action {
		return func(at route) *op {
			if r := s.partitions[0].last(); r != nil {
				return remove(at, r)
			}
			return nil
		}
	}
	s.finallyTries("trim", atLast(func(at route, r *record) *op { return s.trim(at, r.partition, r.offset) }))
	s.finallyTries("delete", atLast(s.delete))
}

func (s *stream) delete(at route, r *record) *op {
	o := s.beginIn(r.partition, at, fmt.Sprint("delete offset ", r.offset))
	r.deletes, o.incidental = append(r.deletes, o), true
	if s.attempt(o, func() error { return s.Delete(at.machine, r.partition.number, r.offset) }) && r.deleted == nil {
		r.deleted = o
	}
	return o
}

func (s *stream) trim(at route, p *partition, before int64) *op {
	t, i := &trim{op: s.beginIn(p, at, fmt.Sprint("trim below offset ", before)), before: before}, len(p.trims)
	p.trims, t.incidental = append(p.trims, t), true
	p.updateReach(i)
	if s.attempt(t.op, func() error { return s.Trim(at.machine, p.number, before) }) {
		if p.trimmed == nil || before > p.trimmed.before {
			p.trimmed = t
		}
	} else if t.rejected() {
		p.updateReach(i)
	}
	return t.op
}

// reach returns the offset below which the first n trims may have removed everything.
func (p *partition) reach(n int) int64 {
	if n == 0 {
		return 0
	}
	return p.trims[n-1].reach
}

func (p *partition) updateReach(from int) {
	for i := from; i < len(p.trims); i++ {
		t := p.trims[i]
		if t.reach = p.reach(i); t.before > t.reach && !t.rejected() {
			t.reach = t.before
		}
	}
}
