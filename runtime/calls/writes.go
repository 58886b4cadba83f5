//go:build go1.26

package calls

import (
	"errors"
	"reflect"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/spec"
	"github.com/ijongo/ijongo/runtime/internal/view"
)

// This file finds the calls that should succeed again after a restart. Many calls rightly succeed only once, and each
// that fails costs two further runs. So it takes only the calls that the run has already repeated with success.

// A streak is the latest successful calls about one object, which are all of one method.
type streak struct {
	object   string
	move     *move        // nil after a failure
	calls    []string     // as text
	repeated *combination // the latest call that has occurred before, or nil
}

func (s *session) streakOf(object string) *streak {
	for _, st := range s.streaks {
		if st.object == object {
			return st
		}
	}
	st := &streak{object: object}
	s.streaks = append(s.streaks, st)
	return st
}

// noteWrite takes a call that has ended.
func (s *session) noteWrite(m *move, c *call, err error) {
	if m.role == reads {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	st := s.streakOf(c.label)
	isSameMethod := st.move == m
	if err != nil {
		if isSameMethod || isSilence(err) {
			*st = streak{object: c.label}
		}
		return
	}
	if !isSameMethod {
		*st = streak{object: c.label, move: m}
	}
	var args combination
	for i, a := range m.args {
		if c.given[i] || !a.Optional {
			if strings.HasPrefix(c.texts[i], "@") { // a reference stands for another value each time
				return
			}
			args = append(args, combination{{name: a.Name, value: c.texts[i]}}...)
		}
	}
	text := args.describe(m)
	if slices.Contains(st.calls, text) {
		st.repeated = &args
	}
	st.calls = append(st.calls, text)
}

// Writes is part of [view.Client]. Any call may need what is Volatile, so a harness with that field has none.
func (s *session) Writes(o *view.Order) (all []view.Write) {
	if len(s.volatile.list) > 0 {
		return nil
	}
	for _, st := range s.streaks {
		if st.repeated == nil {
			continue
		}
		m := st.move
		isPlain := m.kind == nil && m.role != movesLeader && !m.lasting && !m.last().ends()
		if isPlain && !slices.Contains(o.Fields, m.name+"()") {
			all = append(all, view.Write{Method: m.name, Text: st.repeated.describe(m), Repeat: func() error { return s.repeat(st, o) }})
		}
	}
	return all
}

// repeat makes the repeated call of a streak through one machine after the other, until it succeeds.
func (s *session) repeat(st *streak, o *view.Order) (err error) {
	for _, machine := range s.machines {
		var conn *connection
		conn, err = s.connectionTo(machine)
		if err == nil {
			client := &handle{value: conn.client, connection: conn}
			err = s.newCrawl(machine, o).call(st.move, client, *st.repeated, func(*call, []reflect.Value) error { return nil })
		}
		if err == nil || errors.As(err, new(spec.NotCalled)) { // the handles among its arguments are gone
			return nil
		}
		s.HangUp(machine)
	}
	return err
}
