//go:build go1.27

package calls

import (
	"context"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// This file ends what the calls of a run have begun, so that views find the cluster quiet.

// longestTTL bounds the durations in calls that views wait for. A twin tells what longer ones do.
const longestTTL = 12 * time.Second

// noteArguments keeps what a call of the run has sent: its texts, how long its durations last, and its names
// if it may have had an effect. Each further name makes all views longer.
func (s *session) noteArguments(m *op, a arguments, mayHaveActed bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i, arg := range m.args {
		text := a.texts[i]
		if arg.Optional && !a.given[i] || i == m.deadline || slices.Contains(s.machines, text) {
			continue
		}
		if d, err := time.ParseDuration(text); err == nil && d > 0 && d <= longestTTL && time.Until(s.expiry) < d {
			s.expiry = time.Now().Add(d)
		}
		if mayHaveActed && m.role != reads && !strings.Contains(text, ",") && text != previous && text != first {
			if slices.Contains(arg.Values, names[0]) {
				s.usedNames = union(s.usedNames, text)
			}
			if slices.Contains(m.given, arg.Name) {
				s.usedGiven[givenKey(arg)] = union(s.usedGiven[givenKey(arg)], text)
			}
		}
		if v := reflect.New(stringType).Elem(); parseText(v, text) == nil && isDistinctive(text) {
			s.sent[quoted(v.String())] = true
		}
	}
}

// givenKey is the same for the arguments to which the harness has given the same values.
func givenKey(a cluster.Arg) string { return strings.Join(a.Values, "\x00") }

// Quiet is part of [view.Client].
func (s *session) Quiet() time.Duration {
	for _, cancel := range s.cancels {
		cancel()
	}
	for _, conn := range s.opened {
		s.close(conn)
	}
	s.cancels, s.opened = nil, nil
	s.dropHandles(func(*handle) bool { return true })
	return time.Until(s.expiry)
}

// HangUp is part of [view.Client].
func (s *session) HangUp(machine string) {
	if conn := s.connections[machine]; conn != nil {
		s.close(conn)
	}
}

// close ends a connection, and with it its subscriptions and heartbeats. The method for that may be one of the
// client, of its fields, or of what its method Conn returns.
func (s *session) close(conn *connection) {
	if s.retire(conn); conn.closed || !conn.client.IsValid() {
		return
	}
	conn.closed = true
	closers := []reflect.Value{conn.client}
	if !conn.client.MethodByName("Close").IsValid() {
		for _, f := range fieldsOf(conn.client.Type()) {
			closers = append(closers, reflect.Indirect(conn.client).Field(f.Index[0]))
		}
	}
	for _, v := range closers {
		s.within("Close", false, s.timeout, func() error { closeValue(v); return nil }) // its error says nothing of the server
	}
}

func closeValue(v reflect.Value) {
	if isNil(v) {
		return
	}
	for _, f := range methodsOf(v.Type()) {
		switch {
		case f.name == "Close" && len(f.in) == 0:
			v.MethodByName(f.name).Call(nil)
			return
		case f.name == "Close" && f.ends():
			v.MethodByName(f.name).Call([]reflect.Value{reflect.ValueOf(context.Background())})
			return
		case f.name == "Conn" && f.isGetter() && f.out[0] != v.Type():
			closeValue(v.MethodByName(f.name).Call(nil)[0])
			return
		}
	}
}
