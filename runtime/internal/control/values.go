package control

import (
	"github.com/ijongo/ijongo/runtime/internal/script"
	"github.com/ijongo/ijongo/runtime/internal/spec"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A ValueLog has the first values of the states that steps wait for, to say what a step that has
// waited in vain could name instead. It has no pointers, and does not allocate.
type ValueLog struct {
	used    int
	entries [64]loggedValue
}

type loggedValue struct {
	state, key uint64
	text       [script.MaxText]byte
}

// Add notes a value of a state, if there is room.
func (l *ValueLog) Add(state uint64, value string) {
	key := script.Key(value)
	for i := range l.entries[:l.used] {
		if e := &l.entries[i]; e.state == state && e.key == key {
			return
		}
	}
	if l.used < len(l.entries) {
		l.entries[l.used] = loggedValue{state: state, key: key}
		copy(l.entries[l.used].text[:], value)
		l.used++
	}
}

// Instead says which values a state has had, unless the one that was awaited is among them.
func (l *ValueLog) Instead(s scenario.State) string {
	var values []string
	for i := range l.entries[:l.used] {
		if e := &l.entries[i]; e.state == script.Key(s.Name) {
			values = append(values, script.TextOf(e.text[:]))
		}
	}
	if len(values) == 0 || s.Value == "" || spec.Index(values, s.Value) >= 0 {
		return ""
	}
	return " (" + script.Choices(s.Value, s.Name+" had the values", values) + ")"
}
