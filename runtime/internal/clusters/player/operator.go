//go:build go1.27

package player

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file is what clients and checks can do as an operator. Package cluster documents it.

// Operate takes an action, and returns when it has effect.
func (h *Harness) Operate(a scenario.Action) {
	a.For = scenario.Open
	s, at := h.stepOf(a), soonest()
	h.act(s, at, s.Target.Machines, s.Other.Machines)
	record(abi.Record{Kind: abi.RecordLifecycle, At: int64(at)}, "", "the harness: "+a.String())
	sleepUntil(at)
}

func (h *Harness) stepOf(a scenario.Action) *compiled.Step {
	s, err := compiled.CompileAction(h.Spec, &a)
	if err != nil {
		panic("cluster: " + a.Verb.String() + ": " + err.Msg)
	}
	return s
}

// TakeDown kills or stops some machines at once, and returns when they are down.
func (h *Harness) TakeDown(verb scenario.Verb, machines ...string) {
	if h.withholds() {
		if h.block.Status.Healed {
			h.endWithheld()
		}
		return
	}
	a := scenario.Action{Verb: verb, Target: scenario.Machines(machines...)}
	if scope.Hurries(&a, h.Grace) {
		a.By = h.Grace
	}
	h.Operate(a)
	asked := Now()
	for _, machine := range machines {
		for l := &h.lives[h.names.Number(machine)]; l.up && l.began <= asked; {
			h.awaitChange(compiled.Forever)
		}
	}
}

// Start starts some machines that are down, and waits until they are ready.
func (h *Harness) Start(machines ...string) {
	h.Operate(scenario.Action{Verb: scenario.Start, Target: scenario.Machines(machines...)})
	for _, machine := range machines {
		m := h.names.Number(machine)
		l := &h.lives[m]
		for !l.up && max(l.back, h.held(m, Now())) <= Now() {
			h.awaitChange(soonest())
		}
		if l.starting() {
			for until := Now() + h.recovery(); l.starting() && Now() < until; {
				h.awaitChange(until)
			}
		}
	}
}

// Use makes a machine run another version from its next start on.
func (h *Harness) Use(machine, version string) {
	s := h.stepOf(scenario.Action{Verb: scenario.Upgrade, Target: scenario.Machines(machine), Name: version})
	effects[s.Verb](h, s, Now(), s.Target.Machines)
	lifecycle("the harness: " + machine + " will run " + version)
}

// Crashed returns the machines that are down.
func (h *Harness) Crashed() []string { return h.names.Of(h.names.Servers() &^ h.upServers()) }
