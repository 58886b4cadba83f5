//go:build go1.27

package workload

import (
	"context"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A consumption is what the consumer has done with a value.
type consumption struct {
	delivery *op   // the last call of Consume that has delivered it
	handled  bool  // it needs no acknowledgment, or Ack was called
	settled  *op   // the delivery that needs none, or the first Ack that has succeeded
	since    int64 // the clock at that time
	passed   bool  // the next message was delivered first, while this one could not be removed

	overtaken   *publication // by this later one
	overtakenIn *op
}

// A subscription is a call of Consume.
type subscription struct {
	*op
	*partition
	ctx      context.Context
	cancel   context.CancelFunc
	final    bool
	acker    client // acknowledges while the operation is running
	order    succession
	messages int
}

// perPartition adds a consumer for each partition, and returns the action of any of them, which is a step too.
func (s *stream) perPartition(step string, do func(route, *partition) *op) (*team, action) {
	own := map[*client]*partition{}
	act := func(at route) *op {
		if own[at.client] == nil {
			own[at.client] = s.partitions[len(own)]
		}
		return do(at, own[at.client])
	}
	t := s.newTeam("consumer", len(s.partitions), func(c *client) { s.anywhere(c, act) })
	t.offer(s.stepOf(step, act))
	return t, act
}

func (s *stream) addConsumers() {
	if s.Consume == nil || s.NoReaders {
		return
	}
	consumers, turn := s.perPartition("consume", func(at route, p *partition) *op {
		sub := s.consume(at, p, s.anyTerm(), nil)
		if sub.messages == 0 && at.demand != nil && at.demand.hurry > 0 {
			missing, _ := s.unseen(p, isHandled)
			sub.vain = len(missing) > 0
		}
		return sub.op
	})
	consumers.demanding("no message has been consumed", turn)
}

func isHandled(m *publication) bool { return m.handled }

// consume calls Consume. If enough is not nil, it is asked after each message whether to stop.
func (s *stream) consume(at route, p *partition, t term, enough func() bool) *subscription {
	sub := &subscription{op: s.beginIn(p, at, "consume"), partition: p, final: t.final}
	sub.ctx, sub.cancel = s.subscribe(sub.op, t)
	defer sub.cancel()
	deliver := func(m Message) {
		if s.deliver(sub, m); enough != nil && enough() {
			sub.cancel()
		}
	}
	s.perform(sub.op, func() (string, error) {
		err := s.Consume(sub.ctx, at.machine, p.number, deliver)
		return count(sub.messages, "message"), unlessDone(sub.ctx, err)
	})
	return sub
}

func (s *stream) deliver(sub *subscription, message Message) {
	if message.Value == "" {
		return
	}
	m := s.received(sub.op, sub.partition, message)
	if m == nil {
		return
	}
	sub.messages++
	sub.delivered = true
	if s.FIFO && m.delivery == nil {
		if later := sub.order.add(m); later != nil {
			m.overtaken, m.overtakenIn = later, sub.op
		}
	} else if m.overtaken != nil && sub.call < m.overtakenIn.call {
		m.overtaken = nil // that was a repetition, of what a closed subscription had yet to deliver
	}
	if m.delivery == nil {
		s.notePassed(m)
	} else if !s.Delivery.mayRepeat() {
		s.checkRepetition(sub, m, message)
	}
	m.delivery = sub.op
	switch {
	case message.Ack == nil:
		s.settle(m, sub.op)
	case sub.ctx.Err() != nil:
	case !sub.final && intn(20) == 0: // the consumer crashes
		sub.cancel()
	default:
		m.handled = true
		o := s.begin(route{&sub.acker, sub.machine}, "ack "+m.value)
		if s.attempt(o, func() error { return message.Ack() }) {
			s.settle(m, o)
		}
	}
}

// checkRepetition is called when a value is delivered again. A subscription that was open when it was
// settled may have had it on its way.
func (s *stream) checkRepetition(sub *subscription, m *publication, message Message) {
	switch {
	case m.settled != nil && m.since < sub.call, message.Ack == nil && m.delivery == sub.op:
		s.violated(checkOnce, s.about(conflictOf(m.value+" is delivered twice", m.write, m.delivery, m.settled, sub.op), wire.Duplicated, sub.op, m.entry))
	case m.settled != nil && message.Ack != nil && message.Offset < 0:
		s.cannotDecide(m.value + " is delivered again after its acknowledgment, but may have been on its way (give each message its offset, which tells a redelivery from a duplicate)")
	}
}

// notePassed is called at the first delivery of a value.
func (s *stream) notePassed(m *publication) {
	if m.lowest == nil {
		return
	}
	if i := m.partition.search(m.lowest.offset); i > 0 {
		before := m.partition.records[i-1]
		before.passed = before.passed || before.delivery == nil && !s.mayBeRemoved(before.publication)
	}
}

func (s *stream) settle(m *publication, by *op) {
	if m.handled = true; m.settled == nil {
		m.settled, m.since = by, s.clock
	}
}

// overtaking reports a value that was first delivered after a later one.
func (p *partition) overtaking() error {
	for _, m := range p.published {
		if later := m.overtaken; later != nil {
			return conflictOf(later.value+" is delivered before "+m.value, m.write, later.write, m.overtakenIn)
		}
	}
	return nil
}

// drain consumes until nothing is missing or nothing more comes, and reports what is missing.
func (s *stream) drain(p *partition) error {
	done := 0
	enough := func() bool {
		for ; done < len(p.published); done++ {
			if m := p.published[done]; m.write.ok() && !m.handled && !s.mayBeRemoved(m) {
				return false
			}
		}
		return true
	}
	var last []*op
	for _, machine := range s.machines() {
		at := route{s.checker, machine}
		sub := s.consume(at, p, s.finalTerm(!enough() && !s.Delivery.mayLose()), enough)
		for n := 0; sub.messages > 0 && !enough() && n < len(p.published); n++ { // a broker may redeliver without end
			sub = s.consume(at, p, s.finalTerm(!s.Delivery.mayLose()), enough)
		}
		if last = append(last, sub.op); enough() {
			break
		}
	}
	missing, doubtful := s.unseen(p, isHandled)
	if len(missing) > 0 {
		summary := "no consumer has got " + missing[0].value
		if d := s.publications[missing[0]].delivery; d != nil {
			summary, last = summary+" again after it was left unacknowledged", append(last, d)
		}
		return s.about(conflictOf(summary+andMore(len(missing)-1), append(last, missing[0].write)...), wire.Lost, nil, missing...)
	}
	for _, m := range p.published {
		if m.passed && m.first == nil && !s.Delivery.mayLose() {
			s.cannotDecide(m.value + " was skipped by the consumer, and may have been removed before its redelivery (set Poll or Watch, or raise Retain)")
		}
	}
	if s.doubt(doubtful); !p.delivered {
		s.cannotDecide("Consume has delivered nothing, which AtMostOnce allows (check that it subscribes, and leave out NoReaders)")
	}
	return nil
}
