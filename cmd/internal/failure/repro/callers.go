package repro

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file shrinks the triggers that name a system call by its callers.

func byCallers(s scenario.Step) bool {
	return s.When != nil && s.When.Kind == scenario.Syscall && s.When.Value != ""
}

// matchesCall reports whether a record is a call that a trigger with a name and callers counts.
func matchesCall(name, callers string, r wire.Record) bool {
	return r.Kind == wire.Called && r.Name == name && r.Text != "" && scenario.MatchCallers(callers, r.Text)
}

// preferSyncs moves each step at a write to the fsync after or before it, if the scenario fails as
// often then. A step stays at a write only if the failure needs data that is not synced.
func (k *shrinker) preferSyncs() {
	for i := 0; i < len(k.best.Steps) && k.lab.Err() == nil; i++ {
		if step := k.best.Steps[i]; !byCallers(step) || step.When.Name != "write" {
			continue
		}
		l := k.visitsWithout(k.best, i) // after a crash there would be no fsync
		for _, sync := range l.syncsAround(i, *k.best.Steps[i].When) {
			c := k.best.Clone()
			c.Steps[i].When = l.triggerFor(l.visits[sync], l.armed(i), c.Steps[i].When.On.Kind == scenario.None)
			if k.try(c, asLikely) {
				break
			}
		}
	}
}

// syncsAround finds the write that triggered step i. It returns the visits of the next and the previous fsync
// on the same machine.
func (l *visitLog) syncsAround(i int, t scenario.Trigger) (syncs []int) {
	write := -1
	for v, r := range l.visits {
		if r.At > l.armed(i) && r.At < l.acted[i] && matchesCall(t.Name, t.Value, r) {
			write = v
		}
	}
	for _, direction := range []int{1, -1} {
		for v := write; v >= 0 && v < len(l.visits) && l.visits[v].At > l.armed(i); v += direction {
			if r := l.visits[v]; r.Machine == l.visits[write].Machine && matchesCall("fsync", "", r) {
				syncs = append(syncs, v)
				break
			}
		}
	}
	return syncs
}

// withFewerCallers returns a change that shortens the callers in triggers. It leaves out a caller or a line
// number if the trigger still matches the same calls of the failing run. A trigger with fewer callers
// survives more edits of the code.
func (k *shrinker) withFewerCallers() change {
	return eachStep(func(s *scenario.Step) {
		if byCallers(*s) {
			s.When.Value = k.visits().fewerCallers(s.When.Name, s.When.Value)
		}
	})
}

// withFunctions returns a change that names the function of each system call without callers. Any new call of that
// kind would take the place of such a trigger, and nothing would say where the old one was.
func (k *shrinker) withFunctions() change {
	return func(c *scenario.Scenario) {
		for i, step := range c.Steps {
			if t := step.When; t != nil && t.Kind == scenario.Syscall && t.Value == "" {
				c.Steps[i].When = k.visits().withFunction(step, i)
			}
		}
	}
}

// withFunction returns the trigger of step i with callers, if the run shows them.
func (l *visitLog) withFunction(s scenario.Step, i int) *scenario.Trigger {
	came := l.acted[i] - s.Delay
	for _, r := range l.visits {
		if matchesCall(s.When.Name, "", r) && r.At > l.armed(i) && (came-reaction-r.At).Abs() <= reaction/2 {
			return l.triggerAtCall(r, i, s.When.On)
		}
	}
	return s.When
}

// triggerAtCall returns the shortest trigger with which step i acts at a disk call.
func (l *visitLog) triggerAtCall(call wire.Record, i int, on scenario.Target) *scenario.Trigger {
	t := l.triggerFor(call, l.armed(i), on.Kind == scenario.None)
	t.Value = l.fewerCallers(t.Name, t.Value)
	t.On = on
	return t
}

// fewerCallers returns callers that match the same calls of the run. The innermost function stays in any case, so
// that a reader can find the call.
func (l *visitLog) fewerCallers(name, callers string) string {
	calls := firstVisits(l.visits, hasCallers)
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
