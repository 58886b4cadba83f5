//go:build go1.27

package calls

import (
	"reflect"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/view"
)

// This file finds the calls that should succeed again after a restart. Many calls rightly succeed only once, such as
// creating a table, and each false alarm costs two further runs. So a call qualifies only if it has already succeeded
// twice with the same arguments.

// A streak is the latest successful calls about one object, which are all of one method.
type streak struct {
	object   string
	op       *op          // the method, or nil after a failure
	calls    []string     // as text
	repeated *combination // the arguments of the latest call that has repeated an earlier call, or nil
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

// noteWrite updates the streak of a call's object when the call has ended with err.
func (s *session) noteWrite(m *op, c *call, err error) {
	if m.role == reads {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	st := s.streakOf(c.label)
	isSameMethod := st.op == m
	if err != nil {
		if isSameMethod || isSilence(err) { // a call without an answer may have changed the object
			*st = streak{object: c.label}
		}
		return
	}
	if !isSameMethod {
		*st = streak{object: c.label, op: m}
	}
	var args combination
	for i, a := range m.args {
		if c.given[i] || !a.Optional {
			if strings.HasPrefix(c.texts[i], "@") { // a reference stands for another value each time
				return
			}
			args = append(args, namedValue{name: a.Name, value: c.texts[i]})
		}
	}
	text := args.describe(m)
	if slices.Contains(st.calls, text) {
		st.repeated = &args
	}
	st.calls = append(st.calls, text)
}

// Writes returns the calls to repeat after a restart, for [view.Client]. If the harness lists anything as Volatile, it
// returns no call, because any call may depend on state that a restart is allowed to lose.
func (s *session) Writes(o *view.Order) (all []view.Write) {
	if len(s.volatile.list) > 0 {
		return nil
	}
	for _, st := range s.streaks {
		if st.repeated == nil {
			continue
		}
		m := st.op
		isOfClient := m.kind == nil // and not of a handle that another call has returned
		isRepeatable := isOfClient && m.role != movesLeader && !m.lasting && !m.last().ends()
		if isRepeatable && !slices.Contains(o.Fields, m.name+"()") { // the method is not masked
			all = append(all, view.Write{
				Method: m.name,
				Text:   st.repeated.describe(m),
				Repeat: func() error { return s.repeat(st, o) },
			})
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
			client := conn.handle()
			err = s.newCrawl(machine, o).call(st.op, client, *st.repeated, func(*call, []reflect.Value) error { return nil })
		}
		// NotCalled means that a handle among the arguments is gone, which is not the server's failure.
		if err == nil || isNotCalled(err) {
			return nil
		}
		s.HangUp(machine)
	}
	return err
}
