package cluster

import "github.com/ijongo/ijongo/runtime/scenario"

// A valueLog has the first values of the states that steps wait for, to say what a step that has
// waited in vain could name instead. It has no pointers, and does not allocate.
type valueLog struct {
	used    int
	entries [64]loggedValue
}

type loggedValue struct {
	state, key uint64
	text       [maxText]byte
}

func (l *valueLog) add(state uint64, value string) {
	key := keyOf(value)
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

// instead says which values a state has had, unless the one that was awaited is among them.
func (l *valueLog) instead(s scenario.State) string {
	var values []string
	for i := range l.entries[:l.used] {
		if e := &l.entries[i]; e.state == keyOf(s.Name) {
			values = append(values, textOf(e.text[:]))
		}
	}
	if len(values) == 0 || s.Value == "" || index(values, s.Value) >= 0 {
		return ""
	}
	return " (" + choices(s.Value, s.Name+" had the values", values) + ")"
}
