package life

import (
	"sort"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// traffic is the messages of a run.
type traffic struct {
	streams   []*stream // a datagram is one too
	byEnds    map[ends]*stream
	datagrams map[datagram][]int // the steps that receive each
}

// The ends of a stream tell one of its directions from all others.
type ends struct {
	from, to string
	id       uint64
}

type datagram struct{ from, to, data string }

// A stream is one direction of a connection.
type stream struct {
	data                      []byte
	sends, arrivals, receipts []part
	failures                  []int // steps that could not send
}

// A part is the bytes of a stream that a step is about.
type part struct{ step, from, to int }

func trafficOf(steps []step) traffic {
	t := traffic{byEnds: map[ends]*stream{}, datagrams: map[datagram][]int{}}
	for i, s := range steps {
		switch {
		case s.Kind == wire.EntrySend && s.Err != "":
			to := t.stream(ends{s.Machine, s.Peer, s.ID})
			to.failures = append(to.failures, i)
		case s.Kind == wire.EntrySend, s.Kind == wire.EntryDrop:
			to := t.stream(ends{s.Machine, s.Peer, s.ID})
			to.sends = extend(to.sends, i, s.Size)
			to.data = append(append(to.data, s.Data...), make([]byte, int(s.Size)-len(s.Data))...)
		case s.Kind == wire.EntryReceive && s.ID == 0:
			key := datagram{s.Peer, s.Machine, string(s.Data)}
			t.datagrams[key] = append(t.datagrams[key], i)
		case s.Kind == wire.EntryReceive:
			from := t.stream(ends{s.Peer, s.Machine, s.ID})
			from.receipts = extend(from.receipts, i, s.Size)
		case s.Kind == wire.EntryArrive:
			from := t.stream(ends{s.Peer, s.Machine, s.ID})
			from.arrivals = extend(from.arrivals, i, s.Size)
		}
	}
	return t
}

func (t *traffic) stream(e ends) *stream {
	if t.byEnds[e] == nil || e.id == 0 {
		t.byEnds[e] = new(stream)
		t.streams = append(t.streams, t.byEnds[e])
	}
	return t.byEnds[e]
}

func extend(parts []part, step int, size int64) []part {
	from := 0
	if len(parts) > 0 {
		from = parts[len(parts)-1].to
	}
	return append(parts, part{step, from, from + int(size)})
}

// partOf returns the part with the byte at an offset, and reports whether there is one.
func partOf(parts []part, at int) (part, bool) {
	if i := sort.Search(len(parts), func(i int) bool { return parts[i].to > at }); i < len(parts) {
		return parts[i], true
	}
	return part{}, false
}

func (t *stream) sendOf(at int) part {
	p, _ := partOf(t.sends, at)
	return p
}

// delivery returns the steps that receive the bytes of a send up to an offset of its stream, and
// whether they arrive at all. Only a datagram is received more than once.
func (t *traffic) delivery(send *step, i int, end int64) (receipts []int, arrives bool) {
	if send.ID == 0 {
		key := datagram{send.Machine, send.Peer, string(send.Data)}
		for _, r := range t.datagrams[key] {
			if r > i && send.Kind != wire.EntryDrop {
				receipts = append(receipts, r)
			}
		}
		return receipts, send.Kind != wire.EntryDrop
	}
	s := t.byEnds[ends{send.Machine, send.Peer, send.ID}]
	if p, ok := partOf(s.receipts, int(end)-1); ok {
		return []int{p.step}, true
	}
	_, arrives = partOf(s.arrivals, int(end)-1)
	return nil, arrives
}

// badAnswer returns the next write on the connection of a receipt if that fails or is never
// read, or else -1.
func (t *traffic) badAnswer(receipt *step, i int) int {
	s := t.byEnds[ends{receipt.Machine, receipt.Peer, receipt.ID}]
	if s == nil || receipt.ID == 0 {
		return -1
	}
	if n := sort.Search(len(s.sends), func(n int) bool { return s.sends[n].step > i }); n < len(s.sends) {
		if _, read := partOf(s.receipts, s.sends[n].from); read {
			return -1
		}
		return s.sends[n].step
	}
	if n := sort.SearchInts(s.failures, i); n < len(s.failures) {
		return s.failures[n]
	}
	return -1
}
