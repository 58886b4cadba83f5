//go:build go1.27

package executor

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/clusters/player"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// account returns that of the request's run, which has to be the latest, or nil if there was none.
func (e *Executor) account() *wire.Account {
	if !e.meter.ran || e.head == nil {
		return nil
	}
	block := e.sharedBlock()
	a := &wire.Account{Machines: e.Roster()[1:], Simulated: time.Duration(e.head.Summary.Now), LongestOutage: e.longestOutage()}
	if e.meter.from > 0 {
		a.Simulated -= block.Status.Acted[e.meter.from-1]
	}
	a.BuiltIn = e.builtIn()
	a.TurnedOff = e.turnedOff()
	a.OnlyViews = len(e.Views) > 0 && !e.HasOwnChecks()
	e.listMethods(a)
	e.listFaults(a)
	e.listTimers(a)
	e.countSteps(a, block)
	e.countChecks(a, &block.Status.Readings)
	block.Status.Tally.Errors.AddTo(a)
	return a
}

// traits returns the settings of the latest run, and the operations and faults of its steps, also of those before a
// snapshot.
func (e *Executor) traits() (all []wire.Trait) {
	for _, s := range e.Settings {
		all = append(all, wire.Trait{Kind: wire.TraitSetting, Name: s.Name, Value: s.Value})
	}
	add := func(t wire.Trait) {
		all = ordered.Add(all, t)
	}
	block := e.sharedBlock()
	for i := range block.Status.Times() {
		switch step := &block.Script.Steps[i]; {
		case step.Verb == scenario.Do:
			add(wire.Trait{Kind: wire.TraitOperation, Name: e.Operations[step.Amount].Name})
		case step.Action().IsFault():
			add(wire.Trait{Kind: wire.TraitFault, Name: step.Action().Verb})
		}
	}
	return all
}

// builtIn returns what fails a run although the harness has no check for it.
func (e *Executor) builtIn() (all []string) {
	mayEnd := *e.MayExit || e.IsKnown(control.ExitCheck)
	for _, c := range []struct {
		what string
		on   bool
	}{
		{"an exit", !mayEnd && e.Roster().Servers()&^e.Exiting != 0},
		{"a panic", !mayEnd},
		{"a deadlock", !e.MayLeaveOut(spec.DeadlockCheck)},
		{"a stuck request", !e.MayLeaveOut(spec.RequestCheck)},
	} {
		if c.on {
			all = append(all, c.what)
		}
	}
	return all
}

// turnedOff returns the checks that runs leave out because their names are known, also those that no harness declares.
func (e *Executor) turnedOff() []string {
	undeclared := slices.Concat([]string{spec.DeadlockCheck, spec.RequestCheck}, player.ViewChecks)
	return slices.Concat(e.TurnedOff, slices.DeleteFunc(undeclared, func(check string) bool { return !e.MayLeaveOut(check) }))
}

// listMethods adds the methods that no account has had yet, so that one is reported even if it is never called.
func (e *Executor) listMethods(a *wire.Account) {
	for i := range e.Operations {
		if o := &e.Operations[i]; o.Searched && !e.listed[o.Name] {
			e.listed[o.Name] = true
			m := a.Method(o.Name)
			m.OfWorkload, m.OfClient = o.OfWorkload, o.OfClient
		}
	}
}

// listFaults adds every kind of fault, and what the settings of the run allow.
func (e *Executor) listFaults(a *wire.Account) {
	limits := e.Scope()
	a.OutageLimit = limits.OutageLimit()
	for i := range fault.Actions {
		if m := &fault.Actions[i]; m.IsFault() {
			a.Fault(m.Verb).Allowed = limits.Allows(m)
		}
	}
}

// listTimers adds a timer of each class that no account has had yet.
func (e *Executor) listTimers(a *wire.Account) {
	for class := range e.head.LongTimers {
		if t, bit := &e.head.LongTimers[class], uint64(1)<<class; t.Lasts != 0 && e.timers&bit == 0 {
			e.timers |= bit
			a.AddTimer(wire.Timer{Lasts: time.Duration(t.Lasts).Round(time.Second), Func: compiled.TextOf(t.Func[:])})
		}
	}
}

// countSteps adds the calls and faults of the steps that the run has not taken from a snapshot. A fault in a
// window may never come, and is left out.
func (e *Executor) countSteps(a *wire.Account, block *control.Block) {
	e.observed = e.observed || len(e.Operations) > 0 || e.workloads != nil && len(e.workloads.Kinds) > 0
	live := false // a request has succeeded since the latest fault
	for i := e.meter.from; i < block.Script.Length && block.Status.Acted[i] != 0; i++ {
		step, result := &block.Script.Steps[i], &block.Status.Results[i]
		if result.Status != operation.Running {
			o := a.Method(e.Operations[step.Amount].Name)
			o.Calls, o.Succeeded, o.Error = o.Calls+1, o.Succeeded+oneIf(result.Status == operation.Succeeded), result.Message()
		}
		action := step.Action()
		live = live || block.Status.Worked[i]
		if !action.IsFault() || step.Cue >= compiled.RareWindow {
			continue
		}
		f := a.Fault(action.Verb)
		f.Injected++
		f.Live += oneIf(live)
		live = false
		if e.observed && (action.Has(fault.OnGoroutine) || action.Kind != 0 && action.Lasts != "") {
			f.Count, f.Quiet = f.Count+1, f.Quiet+oneIf(!block.Status.Served[i])
		}
	}
}

// countChecks adds the checks of the harness, and the servers that have answered during each.
func (e *Executor) countChecks(a *wire.Account, readings *control.Readings) {
	for _, c := range e.Always {
		a.Check(c.Name)
	}
	for _, c := range slices.Concat(e.Finally, e.WithoutOne) {
		answered, made := readings.Of(c.Name)
		check := a.Check(c.Name)
		check.Final, check.Runs = true, oneIf(made)
		for _, machine := range e.Roster().Of(answered) {
			check.Answered[machine] = 1
		}
	}
}

// longestOutage returns how long a machine has been down, paused or partitioned in the latest run.
func (e *Executor) longestOutage() (longest time.Duration) {
	steps := &e.sharedBlock().Script.Steps
	for _, f := range e.injected() {
		if f.Step < 0 || f.Kind == abi.Reseed || steps[f.Step].Cue >= compiled.RareWindow || !steps[f.Step].Action().Has(fault.Lasting) {
			continue
		}
		until := min(f.Until, e.head.Summary.Now)
		longest = max(longest, time.Duration(until-f.At))
	}
	return longest
}

func oneIf(condition bool) uint64 {
	if condition {
		return 1
	}
	return 0
}
