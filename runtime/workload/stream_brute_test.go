//go:build go1.27

package workload

import (
	"context"
	"errors"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/testslow"
)

// A tape records the calls of a stream's functions, for checks that are written from the definitions
// and compare everything with everything.
type tape struct {
	Stream
	*fake
	tick  int
	calls []*taped
	seen  []*sighting
}

type taped struct {
	verb, value string
	partition   int
	from, to    int64 // offsets
	call, ack   int
	rejected    bool
	final       bool
}

// A sighting is a delivery, or the answer to a Publish.
type sighting struct {
	Message
	in   *taped
	tick int
}

const unacknowledged = 1 << 30

func (t *tape) record(c *taped, do func() error) error {
	t.tick++
	c.call, c.ack, c.final, t.calls = t.tick, unacknowledged, !t.faulty, append(t.calls, c)
	err := do()
	if t.tick++; err == nil {
		c.ack = t.tick
	}
	c.rejected = errors.Is(err, ErrRejected)
	return err
}

func (t *tape) see(in *taped, m Message) {
	t.tick++
	t.seen = append(t.seen, &sighting{m, in, t.tick})
}

// wrap returns the stream whose calls are recorded.
func (t *tape) wrap() Stream {
	w := t.Stream
	w.Publish = func(machine string, p int, value string) (offset int64, err error) {
		c := &taped{verb: "publish", partition: p, value: value}
		if t.record(c, func() error { offset, err = t.Publish(machine, p, value); return err }) == nil && offset >= 0 {
			t.see(c, Message{Offset: offset, Value: value})
		}
		return offset, err
	}
	if w.Poll != nil {
		w.Poll = func(machine string, p int, from int64) (messages []Message, err error) {
			c := &taped{verb: "read", partition: p, from: from}
			err = t.record(c, func() error { messages, err = t.Poll(machine, p, from); return err })
			for _, m := range messages {
				t.see(c, m)
			}
			return messages, err
		}
	}
	if w.Watch != nil {
		w.Watch = func(ctx context.Context, machine string, p int, from int64, deliver func(Message)) error {
			c := &taped{verb: "read", partition: p, from: from}
			return t.record(c, func() error { return t.Watch(ctx, machine, p, from, t.tap(c, deliver)) })
		}
	}
	if w.Consume != nil {
		w.Consume = func(ctx context.Context, machine string, p int, deliver func(Message)) error {
			c := &taped{verb: "consume", partition: p}
			return t.record(c, func() error { return t.Consume(ctx, machine, p, t.tap(c, deliver)) })
		}
	}
	if w.Delete != nil {
		w.Delete = func(machine string, p int, at int64) error {
			return t.record(&taped{verb: "remove", partition: p, from: at, to: at + 1}, func() error { return t.Delete(machine, p, at) })
		}
	}
	if w.Trim != nil {
		w.Trim = func(machine string, p int, before int64) error {
			return t.record(&taped{verb: "remove", partition: p, to: before}, func() error { return t.Trim(machine, p, before) })
		}
	}
	if w.Commit != nil {
		w.Commit = func(machine string, p int, next int64) error {
			return t.record(&taped{verb: "commit", partition: p, to: next}, func() error { return t.Commit(machine, p, next) })
		}
		w.Committed = func(machine string, p int) (_ int64, err error) {
			c := &taped{verb: "fetch", partition: p}
			err = t.record(c, func() error { c.to, err = t.Committed(machine, p); return err })
			return c.to, err
		}
	}
	return w
}

func (t *tape) tap(c *taped, deliver func(Message)) func(Message) {
	return func(m Message) {
		if t.see(c, m); m.Ack != nil {
			ack := m.Ack
			m.Ack = func() error { return t.record(&taped{verb: "ack", partition: c.partition, value: m.Value}, ack) }
		}
		deliver(m)
	}
}

// some reports whether a call on a partition has a property.
func (t *tape) some(verb string, p int, has func(*taped) bool) bool {
	for _, c := range t.calls {
		if c.verb == verb && c.partition == p && has(c) {
			return true
		}
	}
	return false
}

// sighted reports whether a sighting of a value in a partition has a property.
func (t *tape) sighted(p int, has func(*sighting) bool) bool {
	for _, s := range t.seen {
		if s.in.partition == p && s.Value != "" && has(s) {
			return true
		}
	}
	return false
}

func (t *tape) write(s *sighting) (write *taped) {
	t.some("publish", s.in.partition, func(c *taped) bool { write = c; return c.value == s.Value })
	if write == nil || write.value != s.Value || write.rejected {
		return nil
	}
	return write
}

func (t *tape) removable(s *sighting, tick int) bool {
	return t.some("remove", s.in.partition, func(c *taped) bool { return c.from <= s.Offset && s.Offset < c.to && c.call < tick && !c.rejected })
}

// definitions say what is wrong with one sighting, or with it and another in its partition.
var definitions = map[string]func(t *tape, a, b *sighting) bool{
	"two values": func(t *tape, a, b *sighting) bool { return a.Offset >= 0 && a.Offset == b.Offset && a.Value != b.Value },
	"two offsets": func(t *tape, a, b *sighting) bool {
		return t.Delivery != AtLeastOnce && a.Value == b.Value && a.Offset != b.Offset
	},
	"seen before a lower one": func(t *tape, a, b *sighting) bool { return a.Offset > b.Offset && a.tick < t.write(b).call },
	"acknowledged before a lower one": func(t *tape, a, b *sighting) bool {
		return b.Offset >= 0 && t.write(a).ack < t.write(b).call && (t.Delivery != AtLeastOnce || t.Poll != nil) &&
			!t.sighted(a.in.partition, func(copy *sighting) bool { return copy.Value == a.Value && copy.Offset < b.Offset })
	},
	"descends": func(t *tape, a, b *sighting) bool {
		return a.in.verb == "read" && (a.Offset < a.in.from || a.in == b.in && a.tick < b.tick && a.Offset >= b.Offset)
	},
	"is back": func(t *tape, a, _ *sighting) bool {
		return a.in.verb == "read" && t.some("remove", a.in.partition, func(c *taped) bool { return c.from <= a.Offset && a.Offset < c.to && c.ack < a.in.call })
	},
	"is not there in the end": func(t *tape, a, _ *sighting) bool {
		return t.reads() && !t.write(a).final && !t.removable(a, unacknowledged) && a.tick < t.lastRead(a.in.partition) &&
			!t.sighted(a.in.partition, func(s *sighting) bool { return s.in.final && s.in.verb == "read" && s.Offset == a.Offset })
	},
	"is consumed again": func(t *tape, a, b *sighting) bool {
		if t.Delivery == AtLeastOnce || a.in.verb != "consume" || b.in.verb != "consume" || a.Value != b.Value || a.tick >= b.tick {
			return false
		}
		return a.Ack == nil && (a.in == b.in || a.tick < b.in.call) ||
			t.some("ack", a.in.partition, func(c *taped) bool { return c.value == a.Value && c.ack < b.in.call })
	},
	"overtakes": func(t *tape, a, b *sighting) bool {
		return t.FIFO && a.in == b.in && a.tick < b.tick && t.write(b).ack < t.write(a).call && t.isFirst(a) && t.isFirst(b) &&
			!t.sighted(b.in.partition, func(s *sighting) bool { return s.in.verb == "consume" && s.Value == b.Value && s.in.call < b.in.call })
	},
}

func (t *tape) reads() bool { return (t.Poll != nil || t.Watch != nil) && t.Delivery != AtMostOnce }

func (t *tape) lastRead(p int) (tick int) {
	t.some("read", p, func(c *taped) bool { tick = c.call; return false })
	return tick
}

func (t *tape) isFirst(a *sighting) bool {
	return !t.sighted(a.in.partition, func(s *sighting) bool { return s.in.verb == "consume" && s.Value == a.Value && s.tick < a.tick })
}

// skips reports whether a read has got to a, which may be a notification, without b.
func (t *tape) skips(a, b *sighting) bool {
	if a.in.verb != "read" || b.Offset < a.in.from || b.Offset > a.Offset {
		return false
	}
	had := t.sighted(a.in.partition, func(s *sighting) bool { return s.in == a.in && s.tick <= a.tick && s.Offset == b.Offset })
	passed := a.tick
	for _, s := range t.seen {
		if s.in == a.in && s.Offset >= b.Offset && s.tick < passed {
			passed = s.tick
		}
	}
	return !had && (t.reads() && !t.removable(b, passed) || b.in == a.in)
}

// loses reports whether an acknowledged value is never read, or never consumed.
func (t *tape) loses(c *taped) bool {
	p := c.partition
	is := func(has func(*sighting) bool) bool {
		return t.sighted(p, func(s *sighting) bool { return s.Value == c.value && has(s) })
	}
	if c.verb != "publish" || c.ack == unacknowledged || t.Delivery == AtMostOnce || is(func(s *sighting) bool { return t.removable(s, unacknowledged) }) {
		return false
	}
	consumed := is(func(s *sighting) bool { return s.in.verb == "consume" && s.Ack == nil }) || t.some("ack", p, func(a *taped) bool { return a.value == c.value })
	return t.Consume != nil && !consumed || t.reads() && !c.final && !is(func(*sighting) bool { return true })
}

// misreports reports whether Committed has an offset that was never committed, or is overwritten.
func (t *tape) misreports(f *taped) bool {
	if f.verb != "fetch" || f.ack == unacknowledged {
		return false
	}
	higher := func(c *taped) bool { return c.to > f.to && c.ack < f.call }
	outdated := t.some("commit", f.partition, higher) || t.some("fetch", f.partition, higher)
	return (f.to != 0 || outdated) && !t.some("commit", f.partition, func(c *taped) bool {
		return c.to == f.to && c.call < f.ack && !c.rejected && (!outdated || c.ack == unacknowledged)
	})
}

// anomaly returns the name of one that the history has, or "".
func (t *tape) anomaly() string {
	for _, s := range t.seen {
		if s.Value != "" && t.write(s) == nil {
			return "invented"
		}
	}
	for _, a := range t.seen {
		if t.sighted(a.in.partition, func(b *sighting) bool { return t.skips(a, b) }) {
			return "skips"
		}
		for name, holds := range definitions {
			if a.Value != "" && t.sighted(a.in.partition, func(b *sighting) bool { return holds(t, a, b) }) {
				return name
			}
		}
	}
	for _, c := range t.calls {
		if t.loses(c) || t.misreports(c) {
			return "wrong " + c.verb
		}
	}
	return ""
}

// TestStreamAgreesWithBruteForce_Slow has short histories of each style with each bug. It leaves out Retain
// and Eventual, which only allow more, and a bug that needs the name of a machine.
func TestStreamAgreesWithBruteForce_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	var verdicts [2]int
	seed := int64(0)
	for _, name := range []string{"kafka", "kafka, retrying", "kafka, blind", "kafka group", "jetstream", "mqtt", "mqtt, qos 2", "redis", "lossy log", "etcd"} {
		for _, c := range brokerBugs {
			for i := 0; i < 3 && c.bug != "c stays behind"; i++ {
				seed++
				f := newFake(t, seed, c.bug)
				tape := &tape{Stream: newBroker(f, styles[name]), fake: f}
				tape.wrap().Attach(f)
				failure, anomaly := f.run(2+f.Intn(5)), tape.anomaly()
				if (failure == "") != (anomaly == "") {
					t.Fatalf("%s that %s, seed %d: anomaly %q, failure %q\n%s", name, c.bug, seed, anomaly, failure, &f.log)
				}
				if failure == "" {
					verdicts[0]++
				} else {
					verdicts[1]++
				}
			}
		}
	}
	if t.Log(verdicts); verdicts[0] < int(seed)/5 || verdicts[1] < int(seed)/5 {
		t.Errorf("%d histories pass and %d fail, want a fifth of each", verdicts[0], verdicts[1])
	}
}
