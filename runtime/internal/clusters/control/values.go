//go:build go1.27

package control

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A ValueLog has the first values of the states that steps wait for, and the callers of system
// calls. It says what a step that has waited in vain could name instead. It has no pointers, and
// what machines call does not allocate.
type ValueLog struct {
	used    int
	entries [512]loggedValue
}

type loggedValue struct {
	state, key uint64
	step       int // whose cue the harness was waiting for at its latest visit
	text       monitor.Text
}

// Add notes a value of a state, if there is room.
func (l *ValueLog) Add(state uint64, value string, step int) {
	key := monitor.Key(value)
	for i := range l.entries[:l.used] {
		if e := &l.entries[i]; e.state == state && e.key == key {
			e.step = step
			return
		}
	}
	if l.used < len(l.entries) {
		l.entries[l.used] = loggedValue{state: state, key: key, step: step}
		l.entries[l.used].text.Set(value)
		l.used++
	}
}

// MatchedDuring reports whether a system call that a trigger with these callers counts may have
// come while the harness was waiting for a step.
func (l *ValueLog) MatchedDuring(step int, state uint64, callers string) bool {
	for i := range l.entries[:l.used] {
		if e := &l.entries[i]; e.state == state && e.step == step && scenario.MatchCallers(callers, e.text.View()) {
			return true
		}
	}
	return l.used == len(l.entries)
}

func (l *ValueLog) values(name string) (values []string) {
	for i := range l.entries[:l.used] {
		if e := &l.entries[i]; e.state == monitor.Key(name) {
			values = append(values, e.text.String())
		}
	}
	return values
}

// Instead says which values a state has had, unless the one that was awaited is among them.
func (l *ValueLog) Instead(s scenario.State) string {
	if s.Kind == scenario.Syscall && s.Value != "" {
		return otherCallers(s, l.values(monitor.CallersName(s.Name)))
	}
	values := l.values(s.Name)
	if len(values) == 0 || s.Value == "" || slices.Contains(values, s.Value) {
		return ""
	}
	return " (" + refusal.Choices(s.Value, s.Name+" had the values", values) + ")"
}

// otherCallers is Instead for a system call. It suggests a function for the first that no call has had.
func otherCallers(s scenario.State, seen []string) string {
	var functions []string
	for _, callers := range seen {
		if scenario.MatchCallers(s.Value, callers) {
			return ""
		}
		functions = append(functions, functionsOf(callers)...)
	}
	if len(seen) == 0 {
		return " (there was no " + s.Name + ")"
	}
	hint := ""
	for _, named := range functionsOf(s.Value) {
		if hint == "" && !scenario.MatchCallers(named, strings.Join(functions, scenario.CallersFrom)) {
			hint = refusal.Hint(named, functions)
		}
	}
	return " (" + hint + refusal.Listed(s.Name+" was called in", seen) + ")"
}

// functionsOf returns callers without their sites.
func functionsOf(callers string) []string {
	all := strings.Split(callers, scenario.CallersFrom)
	for i, caller := range all {
		all[i] = strings.SplitN(caller, " ", 2)[0]
	}
	return all
}
