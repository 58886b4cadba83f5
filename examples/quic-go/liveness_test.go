package quicgo

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// A call is work that has to end once the faults have.
type call struct {
	name    string
	session *session
}

// begin records a call until end is called.
func (s *session) begin(format string, args ...any) (end func()) {
	c := &call{fmt.Sprintf(format, args...), s}
	s.waiting = append(s.waiting, c)
	return func() { s.waiting = slices.DeleteFunc(s.waiting, func(other *call) bool { return other == c }) }
}

// noneWaits returns a check of the calls whose name has the prefix. A call may wait for a peer that is gone.
func noneWaits(prefix string) func([]*node) error {
	return func(up []*node) error {
		for _, n := range up {
			for _, c := range n.waiting {
				if strings.HasPrefix(c.name, prefix) && (c.session.over || c.session.peerIsOpen()) {
					return fmt.Errorf("%s waits in %s", n.env.Name(), c.name)
				}
			}
		}
		return nil
	}
}

// orphan returns the client's connection if that is open, while the server has forgotten it.
func (n *node) orphan() *session {
	s := n.current
	isOpen := s != nil && s.confirmed && !s.over
	if isOpen && s.peer() != nil && s.peer().node != n.latest[server] {
		return s
	}
	return nil
}

// nudge sends a packet when the server cannot reach the client without one: after a restart, or a change of port.
func (n *node) nudge() {
	s := n.current
	hasMoved := s != nil && s.rebound && !s.over
	if hasMoved || n.orphan() != nil {
		_ = s.conn.SendDatagram(make([]byte, 100)) // fails once the connection has ended
	}
}

func isReset(up []*node) error {
	if up[client].orphan() != nil {
		return errors.New("a keeps a connection that b has lost")
	}
	return nil
}
