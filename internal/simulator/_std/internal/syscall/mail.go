package kernel

import (
	abi "internal/runtime"
	"syscall"
	"time"
)

// A notice is what a machine tells the harness, or a packet.
type notice struct {
	abi.Notice
	text []byte
}

func noticeOf(kind byte, from int32, at int64, text []byte) notice {
	return notice{abi.Notice{Kind: uint32(kind), From: uint32(from), At: at}, append([]byte(nil), text...)}
}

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
	var copied []byte
	for {
		from, at, message := m.take()
		copied = append(copied[:0], message...) // others may run before the network is free
		switch kind, message := copied[0], copied[1:]; kind {
		case abi.MailPacket:
			m.remember(from, at, message)
			m.k.net.Deliver(int(from), time.Duration(at), message)
		case abi.MailPublish:
			m.refresh()
		case abi.MailResume:
			m.answer(message)
		case abi.MailTell, abi.MailGone, abi.MailVisit, abi.MailLine, abi.MailExamined:
			m.keep(noticeOf(kind, from, at, message))
		case abi.MailExamine:
			if message[0] == 1 {
				simFindLeaked()
			}
			m.examine(abi.ExaminedAsAsked)
		case abi.MailEnd:
			m.die("end", nil)
		}
	}
}

// remember keeps a packet that has not arrived yet: if the machine dies before, its next
// process gets it.
func (m *member) remember(from int32, at int64, packet []byte) {
	now, left := simNow(), m.early[:0]
	for _, p := range m.early {
		if p.At > now {
			left = append(left, p)
		}
	}
	if m.early = left; at > now {
		m.early = append(m.early, notice{abi.Notice{From: uint32(from), At: at}, append([]byte{abi.MailPacket}, packet...)})
	}
}

// leaveMail gives back what has not arrived.
func (m *member) leaveMail() {
	for _, p := range m.early {
		if p.At > simNow() {
			m.send(int(p.From), m.number, time.Duration(p.At), p.text)
		}
	}
}

// keep puts a notice among those that have not come yet.
func (m *member) keep(l notice) {
	i := len(m.notices)
	for i > 0 && m.notices[i-1].At > l.At {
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
	for len(m.notices) == 0 || m.notices[0].At > simNow() {
		if len(m.notices) == 0 {
			<-m.more
			continue
		}
		select {
		case <-m.more:
		case <-time.After(time.Duration(m.notices[0].At - simNow())):
		}
	}
	l := m.notices[0]
	m.notices = m.notices[1:]
	n := copy(b, bytesOf(&l.Notice))
	return n + copy(b[n:], l.text)
}
