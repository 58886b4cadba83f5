package visit

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// ByCallers reports whether the trigger of a step names a system call by its callers.
func ByCallers(s scenario.Step) bool {
	return s.When != nil && s.When.Kind == scenario.Syscall && s.When.Value != ""
}

// matchesCall reports whether a record is a call that a trigger with a name and callers counts.
func matchesCall(name, callers string, r wire.Record) bool {
	return r.Kind == wire.Called && r.Name == name && r.Text != "" && scenario.MatchCallers(callers, r.Text)
}

// SyncsAround finds the write that triggered step i. It returns the visits of the next and the previous fsync
// on the same machine.
func (l *Log) SyncsAround(i int, t scenario.Trigger) (syncs []int) {
	write := -1
	for v, r := range l.Visits {
		if r.At > l.Armed(i) && r.At < l.Acted[i] && matchesCall(t.Name, t.Value, r) {
			write = v
		}
	}
	for _, direction := range []int{1, -1} {
		for v := write; v >= 0 && v < len(l.Visits) && l.Visits[v].At > l.Armed(i); v += direction {
			if r := l.Visits[v]; r.Machine == l.Visits[write].Machine && matchesCall("fsync", "", r) {
				syncs = append(syncs, v)
				break
			}
		}
	}
	return syncs
}

// WithFunction returns the trigger of step i with callers, if the run shows them.
func (l *Log) WithFunction(s scenario.Step, i int) *scenario.Trigger {
	came := l.Acted[i] - s.Delay
	for _, r := range l.Visits {
		if matchesCall(s.When.Name, "", r) && r.At > l.Armed(i) && (came-Reaction-r.At).Abs() <= Reaction/2 {
			return l.triggerAtCall(r, i, s.When.On)
		}
	}
	return s.When
}

// triggerAtCall returns the shortest trigger with which step i acts at a disk call.
func (l *Log) triggerAtCall(call wire.Record, i int, on scenario.Target) *scenario.Trigger {
	t := l.TriggerFor(call, l.Armed(i), on.Kind == scenario.None)
	t.Value = l.FewerCallers(t.Name, t.Value)
	t.On = on
	return t
}

// FewerCallers returns callers that match the same calls of the run. The innermost function stays in any case, so
// that a reader can find the call.
func (l *Log) FewerCallers(name, callers string) string {
	calls := firstVisits(l.Visits, hasCallers)
	kept := strings.Split(callers, scenario.CallersFrom)
	try := func(i int, instead ...string) {
		fewer := slices.Concat(kept[:i], instead, kept[i+1:])
		text := strings.Join(fewer, scenario.CallersFrom)
		if !slices.ContainsFunc(calls, func(r wire.Record) bool { return matchesCall(name, text, r) != matchesCall(name, callers, r) }) {
			kept = fewer
		}
	}
	if !slices.ContainsFunc(calls, func(r wire.Record) bool { return matchesCall(name, callers, r) }) {
		return callers // recording has changed the run
	}
	// Lines and the numbers of calls and literals change most often, so they go first.
	for i, caller := range slices.Backward(kept) {
		function, _, _ := strings.Cut(caller, " ")
		try(i, function)
		if i > 0 && strings.Contains(function, ".func") || IsLiteralOfNext(kept[i:]) {
			try(i)
		}
	}
	for i := len(kept) - 1; i > 0; i-- {
		try(i)
	}
	return strings.Join(kept, scenario.CallersFrom)
}

// IsLiteralOfNext reports whether the first of some callers is a literal in the second. The compiler also names the
// literals of an inlined function in that way, as in kv.save.Truncate.func1.
func IsLiteralOfNext(callers []string) bool {
	if len(callers) < 2 {
		return false
	}
	outer, _, _ := strings.Cut(callers[1], " ")
	return strings.HasPrefix(callers[0], outer+".")
}
