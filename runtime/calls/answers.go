package calls

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
)

const answersCheck = "every server answers"

// findProbe returns the move that the harness names, or else the client's plainest method that
// only reads, or nil.
func (c *catalog) findProbe() (best *move) {
	rank := func(m *move) (n int) {
		for _, a := range m.args {
			if !a.Optional {
				n += len(probing)
			}
		}
		return n + probing.index(probing.find(m.words))
	}
	for _, m := range c.moves {
		if m.kind != nil {
			continue
		}
		if c.probe.match(m.name) != nil {
			return m
		}
		reads := probing.in(m.words) && !m.changes()
		if reads && m.last().mayFail() && !m.lasting && (best == nil || rank(m) < rank(best)) {
			best = m
		}
	}
	return best
}

// everyServerAnswers is the final check. An error is an answer too: the calls may have made
// the probe's object vanish, or turned on authentication. But a Connect that never works is a
// mistake in the harness.
func (s *session) everyServerAnswers() error {
	for ; s.asked < len(s.machines); s.asked++ {
		machine := s.machines[s.asked]
		err := s.ask(machine)
		if err == nil || !isSilence(err) && s.hasConnected() {
			continue
		}
		if s.reshaped == "" {
			return fmt.Errorf("%s: %v", machine, err)
		}
		fmt.Printf("%s: not decided: %s does not answer, after %s\n", answersCheck, machine, s.reshaped)
	}
	return nil
}

func (s *session) noteConnected() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.connected = true
}

func (s *session) hasConnected() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.connected
}

// ask probes a machine, on a connection that no call has changed.
func (s *session) ask(machine string) error {
	fresh := newSession(s.catalog)
	fresh.mayLeave = s.mayLeave
	conn, err := fresh.connectionTo(machine)
	if err != nil {
		return err
	}
	s.noteConnected()
	if closer, ok := conn.client.Interface().(io.Closer); ok {
		defer within(s.timeout, closer.Close) // its error says nothing of the server
	}
	if s.prober == nil {
		return nil
	}
	if err := fresh.do(s.prober, machine, func(string) (string, bool) { return "", false }); err != nil {
		return fmt.Errorf("%s: %w", s.prober.name, err)
	}
	return nil
}

// removes reports whether the name of a move says that it takes a server out of the cluster.
func (m *move) removes() bool {
	return m.last().isRemote() && (members.in(m.words) && removing.in(m.words) || departing.in(m.words))
}

// allowLeaving lets the servers exit before such a call: one may do so before it has answered.
func (s *session) allowLeaving(m *move) {
	for i := 0; m.removes() && i < len(s.machines); i++ {
		s.mayLeave(s.machines[i])
	}
}

// noteReshaping notes a call that may have changed the members of the cluster. A correct server
// need not answer after it: it may have been removed, or wait for a member that does not exist.
func (s *session) noteReshaping(m *move, err error) {
	if (m.removes() || members.in(m.words) && reshaping.in(m.words)) && (err == nil || isSilence(err)) {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.reshaped = m.name
	}
}

// Clients wrap errors in many ways, and often keep only their text.
var (
	closedWords = []string{"closed", "closing", "draining", "shut down", "broken pipe", "connection reset", ": eof", "unexpected eof"}
	silentWords = []string{"timeout", "timed out", "deadline", "connection refused", "unreachable", "no route", "no servers"}

	// A client that connects lazily reports a wrong address only in its calls.
	addressWords = []string{"dial ", "no such host", "missing port", "unknown port", "too many colons", "protocol scheme", "name resolver"}
)

// isClosed reports whether an error says that a connection or a handle has ended.
func isClosed(err error) bool { return errors.Is(err, io.EOF) || mentions(err, closedWords) }

// isSilence reports whether an error says that no answer has come.
func isSilence(err error) bool {
	return errors.Is(err, errSilent) || errors.Is(err, context.DeadlineExceeded) || isClosed(err) || mentions(err, silentWords) || mentions(err, addressWords)
}

func mentions(err error, words []string) bool {
	if err == nil {
		return false
	}
	text := ": " + strings.ToLower(err.Error())
	for _, w := range words {
		if strings.Contains(text, w) {
			return true
		}
	}
	return false
}
