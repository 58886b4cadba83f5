//go:build linux

package kernel

import (
	"syscall"
	"testing"
)

func TestAbandonedRequests(t *testing.T) {
	const read, write = syscall.SYS_READ, syscall.SYS_WRITE
	for _, c := range []struct {
		name          string
		calls         []uintptr
		child, closed bool // a goroutine that the reader has started; the server has closed the connection
		oneWay        bool // the server has answered no other connection
		fin           instant
		want          bool
	}{
		{name: "the client waits", calls: []uintptr{read}},
		{name: "its FIN is on the way", calls: []uintptr{read}, fin: 20},
		{name: "the client has gone", calls: []uintptr{read}, fin: 5, want: true},
		{name: "a stream that goes on", calls: []uintptr{read, write}, fin: 5, want: true},
		{name: "work after the answer", calls: []uintptr{read, write}, closed: true},
		{name: "a child before the answer", calls: []uintptr{read}, child: true, fin: 5, want: true},
		{name: "a child of a message without an answer", calls: []uintptr{read}, child: true, oneWay: true, fin: 5},
		{name: "a child after the answer", calls: []uintptr{read, write}, child: true, fin: 5},
	} {
		s, g := &socket{in: &flow{fin: c.fin}, closed: c.closed, origin: new(socket)}, new(client)
		if !c.oneWay {
			s.origin.answers++
		}
		for _, trap := range c.calls {
			g.note(s, trap, true)
		}
		if g.reader = !c.child; g.isAbandoned(false, 10) != c.want {
			t.Errorf("%s: abandoned is %v", c.name, !c.want)
		}
	}
}
