package calls

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sort"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/spec"
)

// findProbes returns the move that the harness names, or else the client's methods that only read,
// the plainest first.
func (c *catalog) findProbes() (probes []*move) {
	rank := func(m *move) (n int) {
		if n = m.required(); !m.last().mayFail() { // it may return at once, with a future
			n += maxArgs
		}
		return n*len(probing) + probing.index(probing.find(m.words))
	}
	for _, m := range c.moves {
		switch {
		case m.kind != nil:
		case c.probe.match(m.name) != nil:
			return []*move{m}
		case probing.in(m.words) && !m.changes() && !m.lasting:
			probes = append(probes, m)
		}
	}
	sort.SliceStable(probes, func(i, j int) bool { return rank(probes[i]) < rank(probes[j]) })
	return probes
}

// required returns how many arguments every call of a move has.
func (m *move) required() (n int) {
	for _, a := range m.args {
		if !a.Optional {
			n++
		}
	}
	return n
}

// everyServerAnswers is the final check. An error is an answer too: the calls may have made
// the probe's object vanish, or turned on authentication. But a Connect that never works is a
// mistake in the harness.
func (s *session) everyServerAnswers() error {
	for ; s.asked < len(s.machines); s.asked++ {
		machine := s.machines[s.asked]
		err := s.ask(machine)
		if errors.Is(err, errLocal) && len(s.probe.list) == 0 {
			fmt.Printf("%s: not decided: no method that reads waits for an answer of %s (name a Probe)\n", spec.AnswersCheck, machine)
			continue
		}
		if err == nil || !isSilence(err) && !errors.Is(err, errLocal) && s.hasConnected() {
			continue
		}
		if s.cluster.Reshaped == "" {
			return fmt.Errorf("%s: %v", machine, err)
		}
		fmt.Printf("%s: not decided: %s does not answer, after %s\n", spec.AnswersCheck, machine, s.cluster.Reshaped)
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
	fresh := newSession(s.catalog, s.cluster, s.mayLeave)
	conn, err := fresh.connectionTo(machine)
	if err != nil {
		return err
	}
	s.noteConnected()
	if closer, ok := conn.client.Interface().(io.Closer); ok {
		defer s.within("Close", false, s.timeout, closer.Close) // its error says nothing of the server
	}
	err = errLocal
	for i := 0; i < len(s.probes) && errors.Is(err, errLocal); i++ {
		if err = fresh.probeWith(s.probes[i], machine); err != nil {
			err = fmt.Errorf("%s: %w", s.probes[i].name, err)
		}
	}
	return err
}

var errLocal = errors.New("it returns without an answer of the server (name another method as the Probe)")

// roundTrip is the least time in which a server can answer.
const roundTrip = 2 * abi.MinLatency * time.Nanosecond

// probeWith calls a method, and waits for the future that it returns, if it does.
func (s *session) probeWith(probe *move, machine string) error {
	none := func(string) (string, bool) { return "", false }
	began := time.Now()
	err := s.do(probe, machine, none)
	for _, m := range s.moves {
		if err == nil && time.Since(began) < roundTrip && m.kind != nil && contains(probe.makes, m.kind.name) && awaiting.in(m.words) && m.required() == 0 {
			err = s.do(m, machine, none)
		}
	}
	if time.Since(began) < roundTrip && (err == nil || !isSilence(err)) {
		return errLocal
	}
	return err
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
		s.cluster.Reshaped = m.name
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
