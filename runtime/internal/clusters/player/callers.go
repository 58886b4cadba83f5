//go:build go1.27

package player

import (
	"runtime"
	"strconv"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A call that changes or syncs a disk is a state by its callers. They come from the stack, so the
// code need not be instrumented. A process names each stack once, and then knows it by its hash.
// The costly part is to read the machine code, and all runs of a worker share that (abi.CallSites).

// maxStacks bounds those that a process remembers. Only recursion makes more.
const maxStacks = 4096

// diskCall is visit for one of abi.DiskCalls.
func (r *reporter) diskCall(call int, stack uint64) {
	callers := r.callersOf(stack)
	if callers == "" {
		return
	}
	state := probe.NamedVisit{Name: monitor.CallersName(abi.DiskCalls[call]), Value: callers}
	visit := abi.Visit{Name: monitor.Key(state.Name), Value: monitor.Key(callers)}
	machine, visits := r.log()
	if r.plan.Watch.Census {
		visits.count(&visit, state, stack)
		r.noteCall(machine, call, callers, stack)
	}
	now := r.moment(machine)
	r.offerToSearch(&visit, &state, now)
	r.block.Values.Add(visit.Name, callers, now.Step)

	trigger := &r.plan.Trigger // the search may just have made this visit the trigger
	if trigger.Name == visit.Name && scenario.MatchCallers(r.block.Script.Steps[now.Step].Callers.View(), callers) {
		r.tell(machine, visitReport{Visit: visit, named: trigger.Value})
	}
}

// offerToSearch shows a disk call to the search. If that wants to act there, and the waiting step is still open, the
// call becomes the trigger of that step.
func (r *reporter) offerToSearch(visit *abi.Visit, state *probe.NamedVisit, now monitor.Moment) {
	if isWanted := r.block.Monitor.See(visit, state, now); !isWanted || !r.open() {
		return
	}
	// A trigger also matches calls with further callers. If one has come during this step, the replay would stop there.
	if r.block.Values.MatchedDuring(now.Step, visit.Name, state.Value) {
		return
	}
	r.block.Monitor.Claim(&r.plan.Trigger, visit, state, now)
	r.block.Script.Steps[now.Step].Callers.Set(state.Value)
}

// callersOf returns the callers of the current system call, whose stack has a hash.
func (r *reporter) callersOf(stack uint64) string {
	callers, known := r.stacks[stack]
	if known {
		return callers
	}
	aside(func() {
		var pcs [abi.StackDepth]uintptr
		callers = nameCallers(pcs[:runtime.Callers(1, pcs[:])])
		if r.plan.Watch.Census && callers != "" && len(r.stacks) < maxStacks {
			recordStack(stack)
		}
		if r.stacks == nil {
			r.stacks = map[uint64]string{}
		}
		if stack != 0 && len(r.stacks) < maxStacks {
			r.stacks[stack] = callers
		}
	})
	return callers
}

// nameCallers returns the functions of a stack as a scenario has them: those outside the standard
// library, up to the main of the machine, and as many as fit.
func nameCallers(pcs []uintptr) (callers string) {
	for i := 1; i < len(pcs); i++ {
		f := crash.Frame{Func: runtime.FuncForPC(pcs[i] - 1).Name()}
		if f.Own() && callers != "" {
			break
		}
		if f.Own() || f.Standard() || f.Func == "" {
			continue
		}
		site := abi.CallSite{PC: pcs[i], Callee: pcs[i-1]}
		locate(&site)
		next := f.Short() + siteText(site)
		if callers != "" {
			next = callers + scenario.CallersFrom + next
		}
		if len(next) > monitor.MaxText {
			break
		}
		callers = next
	}
	return callers
}

// siteText tells a call from the others of its function. Its number lasts longer than its line.
func siteText(site abi.CallSite) string {
	switch {
	case site.Of == 1, site.Of == 0 && site.Line < 0: // a line directive may put it anywhere
		return ""
	case site.Of == 0:
		return " line +" + strconv.Itoa(site.Line)
	}
	return " call " + strconv.Itoa(site.Nth)
}
