package repro

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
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

// leastCallers is how many callers a trigger keeps in any case, so that a reader can find the call.
const leastCallers = 3

// fewerCallers returns callers that match the same calls of the run.
func (l *visitLog) fewerCallers(name, callers string) string {
	same := func(fewer []string) bool {
		text := strings.Join(fewer, scenario.CallersFrom)
		return !slices.ContainsFunc(l.visits, func(r wire.Record) bool { return matchesCall(name, text, r) != matchesCall(name, callers, r) })
	}
	kept := strings.Split(callers, scenario.CallersFrom)
	for len(kept) > leastCallers && same(kept[:len(kept)-1]) {
		kept = kept[:len(kept)-1]
	}
	for i, caller := range kept {
		kept[i], _, _ = strings.Cut(caller, " line ")
		if !same(kept) {
			kept[i] = caller
		}
	}
	return strings.Join(kept, scenario.CallersFrom)
}
