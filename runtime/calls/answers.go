//go:build go1.27

package calls

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// findProbes returns the operation that the harness names, or else the client's methods that only read,
// the plainest first.
func (c *catalog) findProbes() (probes []*op) {
	rank := func(m *op) (n int) {
		if n = m.required(); !m.last().mayFail() { // it may return at once, with a future
			n += maxArgs
		}
		return n*len(probing) + probing.index(probing.find(m.words))
	}
	for _, m := range c.ops {
		switch {
		case m.kind != nil:
		case c.probe.match(m.name) != nil:
			return []*op{m}
		case probing.in(m.words) && !m.changes() && !m.lasting && !m.reshapes:
			probes = append(probes, m)
		}
	}
	slices.SortStableFunc(probes, func(a, b *op) int { return cmp.Compare(rank(a), rank(b)) })
	return probes
}

// required returns how many arguments every call of an operation has.
func (m *op) required() (n int) {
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
	var known error // it must not hide the silence of a later machine
	for _, machine := range s.machines[s.asked:] {
		switch err := s.demandAnswer(machine); {
		case err == nil && known == nil:
			s.asked++
		case err == nil:
		case s.cluster.IsKnown(spec.AnswersCheck + ": " + err.Error()):
			known = err
		default:
			return err
		}
	}
	return known
}

// demandAnswer returns an error if a machine is silent without a good reason.
func (s *session) demandAnswer(machine string) error {
	switch err := s.ask(machine); {
	case errors.Is(err, errLocal) && len(s.probe.list) == 0:
		fmt.Printf("%s: not decided: no method that reads waits for an answer of %s (name a Probe)\n", spec.AnswersCheck, machine)
		s.tolerate("no probe, since no method that reads waits for a server")
		s.doubtAddress(err)
	case err == nil, !isSilence(err) && !errors.Is(err, errLocal) && s.hasConnected():
	case s.cluster.Reshaped == "":
		return fmt.Errorf("%s: %v", machine, err)
	default:
		fmt.Printf("%s: not decided: %s does not answer, after %s\n", spec.AnswersCheck, machine, s.cluster.Reshaped)
		s.tolerate("a silent server after " + s.cluster.Reshaped)
	}
	return nil
}

// doubtAddress leaves the run undecided if a probe has failed without asking anybody, and no server has ever sent
// anything. A client that connects lazily reports a wrong address only in its calls.
func (s *session) doubtAddress(err error) {
	var own ownError
	if run := s.cluster.Run; run != nil && errors.As(err, &own) && s.traffic().answered == 0 {
		run.CannotDecide(fmt.Sprintf("calls.Client: no call has reached a server, and the probe fails with %q (check the address in Connect)", own.error))
	}
}

func (s *session) tolerate(what string) {
	if run := s.cluster.Run; run != nil {
		run.Tolerate(what)
	}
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
	began := s.traffic().now
	conn, err := fresh.connectionTo(machine)
	if err != nil {
		return s.judge(err, began)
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

// An ownError is an errLocal with the error that the client has returned.
type ownError struct{ error }

func (e ownError) Error() string { return errLocal.Error() + ": " + e.error.Error() }
func (e ownError) Unwrap() error { return errLocal }

// roundTrip is the least time in which a server can answer.
const roundTrip = 2 * abi.MinLatency * time.Nanosecond

// probeWith calls a method, and waits for the future that it returns, if it does.
func (s *session) probeWith(probe *op, machine string) error {
	none := func(string) (string, bool) { return "", false }
	began := time.Now()
	err := s.do(probe, machine, none)
	for _, m := range s.ops {
		if err == nil && time.Since(began) < roundTrip && m.kind != nil && slices.Contains(probe.makes, m.kind.name) && awaiting.in(m.words) && m.required() == 0 {
			err = s.do(m, machine, none)
		}
	}
	switch {
	case time.Since(began) >= roundTrip || isSilence(err):
		return err
	case err != nil:
		return ownError{err}
	}
	return errLocal
}
