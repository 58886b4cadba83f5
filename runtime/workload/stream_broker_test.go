//go:build go1.27

package workload

import (
	"context"
	"errors"
	"strings"
)

// A style is what a toy broker offers.
type style struct {
	delivery            Delivery
	traits              string // the functions, and traits such as "gaps"
	first               int64  // offset
	partitions, retains int
}

var styles = map[string]style{
	"kafka":           {ExactlyOnce, "poll commit trim gaps", 0, 2, 0},
	"kafka, retrying": {AtLeastOnce, "poll commit retries blind", 0, 2, 0},
	"kafka, blind":    {ExactlyOnce, "poll watch blind gaps", 0, 1, 0},
	"kafka group":     {AtLeastOnce, "consume acks cumulative fifo", 0, 2, 0},
	"jetstream":       {ExactlyOnce, "poll watch consume acks delete trim", 1, 1, 0},
	"limited":         {ExactlyOnce, "poll consume acks delete trim", 1, 1, 5},
	"limited, blind":  {ExactlyOnce, "poll blind", 1, 1, 5},
	"bounded":         {ExactlyOnce, "poll trim full", 1, 1, 0},
	"bounded queue":   {ExactlyOnce, "consume acks trim full", 1, 1, 0},
	"limited queue":   {ExactlyOnce, "consume acks", 1, 1, 20},
	"replicas":        {ExactlyOnce, "poll commit delete trim eventual", 1, 1, 0},
	"mqtt":            {AtLeastOnce, "consume retries offsetless fifo", 0, 1, 0},
	"mqtt, qos 2":     {ExactlyOnce, "consume offsetless fifo", 0, 1, 0},
	"redis":           {AtMostOnce, "consume offsetless fifo", 0, 2, 0},
	"lossy log":       {AtMostOnce, "poll", 0, 1, 0},
	"etcd":            {ExactlyOnce, "watch trim gaps notifies ahead", 2, 1, 0},
}

func (s style) is(trait string) bool { return strings.Contains(" "+s.traits+" ", " "+trait+" ") }

// A broker is correct unless its fake names a bug.
type broker struct {
	*fake
	style
	logs []toyLog
}

type toyLog struct {
	slots            []*slot
	end              int64
	committed, older int64
	held             string // until the next value
}

type slot struct {
	Message
	removed, acked bool
}

func newBroker(f *fake, s style) Stream {
	b := &broker{fake: f, style: s, logs: make([]toyLog, s.partitions)}
	for i := range b.logs {
		b.logs[i].end = s.first
	}
	w := Stream{Publish: b.publish, Delivery: s.delivery, Partitions: s.partitions, Retain: s.retains, FIFO: s.is("fifo"), Eventual: s.is("eventual"), Options: patient}
	for trait, set := range map[string]func(){
		"poll":    func() { w.Poll = b.poll },
		"watch":   func() { w.Watch = b.watch },
		"consume": func() { w.Consume = b.consume },
		"commit":  func() { w.Commit, w.Committed = b.commit, b.fetch },
		"delete":  func() { w.Delete = func(_ string, p int, at int64) error { return b.remove(p, at, at+1) } },
		"trim":    func() { w.Trim = func(_ string, p int, before int64) error { return b.remove(p, 0, before) } },
		"ahead":   func() { w.Ahead = 5 },
	} {
		if s.is(trait) {
			set()
		}
	}
	return w
}

func (b *broker) publish(_ string, p int, value string) (int64, error) {
	if b.is("full") && len(b.batch(p, 0, 9)) == 9 {
		return 0, Rejected(errors.New("full"))
	}
	var offset int64
	err := b.request(func() { offset = b.append(p, value) })
	if err == errTimeout && b.is("retries") && b.request(func() { offset = b.append(p, value) }) == nil {
		err = nil
	}
	if b.is("blind") || b.is("offsetless") {
		offset = NoOffset
	}
	return offset, err
}

func (b *broker) append(p int, value string) int64 {
	if b.has("misroutes") {
		p = (p + 1) % len(b.logs)
	}
	l := &b.logs[p]
	if b.is("gaps") {
		l.end += int64(b.Intn(3))
	}
	s, n := &slot{Offset: l.end, Value: value}, len(l.slots)
	l.slots, l.end = append(l.slots, s), l.end+1
	switch {
	case b.has("loses"), b.delivery.mayLose() && b.faulty && b.Intn(5) == 0:
		l.slots = l.slots[:n]
	case b.has("truncates"):
		l.slots, l.end = l.slots[:n], s.Offset
	case b.has("garbles"):
		s.Value = strings.ToUpper(value)
	case b.has("applies twice"):
		l.slots, l.end = append(l.slots, &slot{Offset: l.end, Value: value}), l.end+1
	case l.held != "":
		l.slots, l.end, l.held = append(l.slots, &slot{Offset: l.end, Value: l.held}), l.end+1, ""
	case b.has("delays"):
		l.slots, l.held = l.slots[:n], value
	case n > 1 && l.slots[n-2].Offset < l.slots[n-1].Offset-1 && b.has("fills a gap"):
		s.Offset, l.slots[n-1], l.slots[n] = l.slots[n-1].Offset-1, s, l.slots[n-1]
	}
	b.evict(l)
	return s.Offset
}

func (b *broker) evict(l *toyLog) {
	keep := b.retains
	if b.bug == "evicts early" {
		keep--
	}
	for i := len(l.slots) - 1; i >= 0 && b.retains > 0; i-- {
		if l.slots[i].removed {
			continue
		}
		if keep--; keep < 0 {
			l.slots[i].removed = true
		}
	}
}

func (b *broker) remove(p int, from, to int64) error {
	return b.request(func() {
		if b.has("removes more") {
			to++
		}
		for _, s := range b.logs[p].slots {
			if from <= s.Offset && s.Offset < to && b.bug != "keeps" {
				s.removed = true
			}
		}
	})
}

// batch returns up to n messages from an offset on.
func (b *broker) batch(p int, from int64, n int) (messages []Message) {
	stale := b.is("eventual") && b.faulty && b.Intn(3) == 0
	for _, s := range b.logs[p].slots {
		if s.Offset >= from && (!s.removed || stale) && len(messages) < n {
			messages = append(messages, s.Message)
		}
	}
	return messages
}

func (b *broker) poll(machine string, p int, from int64) ([]Message, error) {
	var messages []Message
	if err := b.request(func() {
		if b.has("rewinds") {
			from--
		}
		switch messages = b.batch(p, from, 1+b.Intn(8)); {
		case b.bug == "c stays behind" && machine == "c" && from > 5:
			messages = nil
		case len(messages) < 2:
		case b.has("skips"):
			messages = messages[1:]
		case b.has("repeats"):
			messages = append(messages, messages[0])
		}
	}); err != nil {
		return nil, err
	}
	return messages, nil
}

func (b *broker) watch(ctx context.Context, machine string, p int, from int64, deliver func(Message)) error {
	for i := 0; i < 3 && ctx.Err() == nil; i++ {
		messages, err := b.poll(machine, p, from)
		if err != nil {
			return err
		}
		if b.is("notifies") {
			if progress := (Message{Offset: b.logs[p].end - 1}); b.has("notifies early") {
				messages = append([]Message{progress}, messages...)
			} else if len(b.batch(p, from, 1)) == 0 {
				messages = append(messages, progress)
			}
		}
		if n := len(messages); n > 0 && messages[n-1].Offset >= from {
			from = messages[n-1].Offset + 1
		}
		if b.push(messages, deliver) {
			break
		}
	}
	return nil
}

// push delivers messages now, or else after the subscription is closed.
func (b *broker) push(messages []Message, deliver func(Message)) (late bool) {
	all := func() {
		for _, m := range messages {
			deliver(m)
		}
	}
	if late = b.faulty && b.Intn(10) == 0; late {
		b.late = append(b.late, all)
	} else {
		all()
	}
	return late
}

func (b *broker) consume(_ context.Context, _ string, p int, deliver func(Message)) error {
	var messages []Message
	request := b.request
	if b.delivery == ExactlyOnce && !b.is("acks") && b.bug != "unreachable" { // its client library sees to that
		request = b.reliable
	}
	var sent []*slot
	if err := request(func() { messages, sent = b.unacknowledged(p) }); err != nil {
		return err
	}
	if len(messages) > 1 && b.has("reorders") {
		messages[0], messages[1] = messages[1], messages[0]
	}
	if b.push(messages, deliver); !b.is("acks") && b.delivery == AtLeastOnce {
		return b.request(func() { acknowledge(sent...) })
	}
	return nil
}

func acknowledge(slots ...*slot) {
	for _, s := range slots {
		s.acked = true
	}
}

func (b *broker) unacknowledged(p int) (messages []Message, sent []*slot) {
	l := &b.logs[p]
	for i, s := range l.slots {
		if s.removed || len(sent) == 4 || s.acked && !(i == len(l.slots)-1 && b.has("redelivers")) {
			continue
		}
		m, i := s.Message, i
		if b.is("offsetless") {
			m.Offset = NoOffset
		}
		if b.is("acks") {
			m.Ack = func() error { return b.request(func() { b.acknowledged(l, i) }) }
		}
		if b.bug == "never redelivers" || !b.is("acks") && b.delivery != AtLeastOnce {
			s.acked = true
		}
		messages, sent = append(messages, m), append(sent, s)
	}
	return messages, sent
}

// acknowledged notes that of one slot. A cumulative one that comes late rewinds the consumer.
func (b *broker) acknowledged(l *toyLog, at int) {
	for i, s := range l.slots {
		if i == at || b.is("cumulative") {
			s.acked = i <= at
		}
	}
}

func (b *broker) commit(_ string, p int, next int64) error {
	return b.request(func() {
		if l := &b.logs[p]; b.has("miscounts") {
			l.committed = next + 100
		} else if !b.has("loses commits") {
			l.older, l.committed = l.committed, next
		}
	})
}

func (b *broker) fetch(_ string, p int) (next int64, err error) {
	err = b.request(func() {
		if next = b.logs[p].committed; b.is("eventual") && b.faulty && b.Intn(3) == 0 {
			next = b.logs[p].older
		}
	})
	return next, err
}
