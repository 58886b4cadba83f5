package kernel

import (
	"math/bits"
	"syscall"
	"time"
	"unsafe"
)

// A notice is what a machine tells the harness, or a packet.
type notice struct {
	from uint64
	at   int64
	text []byte
}

// A message begins with a byte that says whose it is.
const (
	kindNet  = iota // of the simulated network
	kindTell        // for the harness
	kindEnd         // the run is over
	kindGone        // for the harness: a process has ended; the runtime sends it
)

// gone is set in the number of a machine whose process has ended.
const gone = 1 << 63

func (m *member) post(to int, at time.Duration, kind byte, message []byte) {
	m.packed = append(append(m.packed[:0], kind), message...)
	if !m.send(m.number, to, at, m.packed) {
		println("ijongo: more than 16 MB are on the way to machine", to)
		syscall.Exit(2)
	}
}

// send reports false if too much is on the way.
func (m *member) send(from, to int, at time.Duration, message []byte) bool {
	if m.run == nil {
		return simPost(int32(from), int32(to), int64(at), message)
	}
	m.run.mail[to].post(from, at, message)
	return true
}

// take waits for the next message.
func (m *member) take() (from int32, at int64, message []byte) {
	if m.run == nil {
		return simTake()
	}
	return m.run.mail[m.number].take()
}

// takeMail is a goroutine that takes what other machines have sent.
func (m *member) takeMail() {
	simKeeps()
	var copied []byte
	for {
		from, at, message := m.take()
		copied = append(copied[:0], message...) // others may run before the network is free
		switch kind, message := copied[0], copied[1:]; kind {
		case kindNet:
			m.remember(from, at, message)
			m.order(from, at, len(parsePacket(message).data))
			m.k.net.Deliver(int(from), time.Duration(at), message)
		case kindTell:
			m.keep(notice{uint64(from), at, append([]byte(nil), message...)})
		case kindGone:
			m.keep(notice{uint64(from) | gone, at, append([]byte(nil), message...)})
		case kindEnd:
			m.die("end", nil)
		}
	}
}

// An arrival is what tells packets apart without reading them, and when one arrives.
type arrival struct {
	from, magnitude uint64
	at              int64
}

// messageOrder is a kind of order, after those of the runtime.
const messageOrder = 4

// order notes whether a packet with data arrives before or after the latest one, if that is from
// another machine.
func (m *member) order(from int32, at int64, bytes int) {
	if bytes == 0 {
		return
	}
	a, b := m.latest, arrival{uint64(from), uint64(bits.Len(uint(bytes))), at}
	if m.latest = b; a.magnitude == 0 || a.from == b.from {
		return
	}
	if b.at < a.at {
		a, b = b, a
	}
	simOrder(messageOrder, a.from<<8|a.magnitude, b.from<<8|b.magnitude)
}

// remember keeps a packet that has not arrived yet: if the machine dies before, its next
// process gets it.
func (m *member) remember(from int32, at int64, packet []byte) {
	now, left := simNow(), m.early[:0]
	for _, p := range m.early {
		if p.at > now {
			left = append(left, p)
		}
	}
	if m.early = left; at > now {
		m.early = append(m.early, notice{uint64(from), at, append([]byte{kindNet}, packet...)})
	}
}

// leaveMail gives back what has not arrived.
func (m *member) leaveMail() {
	for _, p := range m.early {
		if p.at > simNow() {
			m.send(int(p.from), m.number, time.Duration(p.at), p.text)
		}
	}
}

// keep puts a notice among those that have not come yet.
func (m *member) keep(l notice) {
	i := len(m.notices)
	for i > 0 && m.notices[i-1].at > l.at {
		i--
	}
	m.notices = append(m.notices, notice{})
	copy(m.notices[i+1:], m.notices[i:])
	m.notices[i] = l
	select {
	case m.more <- struct{}{}:
	default:
	}
}

// hear waits for the next notice, and copies it to b after who has sent it, and when it came.
func (m *member) hear(b []byte) int {
	for len(m.notices) == 0 || m.notices[0].at > simNow() {
		if len(m.notices) == 0 {
			<-m.more
			continue
		}
		select {
		case <-m.more:
		case <-time.After(time.Duration(m.notices[0].at - simNow())):
		}
	}
	l := m.notices[0]
	m.notices = m.notices[1:]
	head := [2]uint64{l.from, uint64(l.at)}
	n := copy(b, (*[16]byte)(unsafe.Pointer(&head))[:])
	return n + copy(b[n:], l.text)
}
