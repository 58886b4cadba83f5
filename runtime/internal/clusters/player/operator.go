//go:build go1.27

package player

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// An Operator does what clients and checks can do to the machines. Package cluster documents it.
type Operator struct {
	*runContext
	hangs    *hangs
	health   *health
	machines *machines
	outages  *outages
	plan     *plan
	stepper  *stepper
}

// Operate takes an action, and returns when it has effect.
func (op *Operator) Operate(a scenario.Action) {
	a.For = scenario.Open
	s, at := op.stepOf(a), soonest()
	op.stepper.act(s, at, s.Target.Machines, s.Other.Machines)
	record(abi.Record{Kind: abi.RecordLifecycle, At: int64(at)}, "", "the harness: "+a.String())
	sleepUntil(at)
}

func (op *Operator) stepOf(a scenario.Action) *compiled.Step {
	s, err := compiled.CompileAction(op.Spec, &a)
	if err != nil {
		panic("cluster: " + a.Verb.String() + ": " + err.Msg)
	}
	return s
}

// TakeDown kills or stops some machines at once, and returns when they are down.
func (op *Operator) TakeDown(verb scenario.Verb, machines ...string) {
	if op.withholds() {
		if op.block.Status.Healed {
			op.hangs.endWithheld()
		}
		return
	}
	a := scenario.Action{Verb: verb, Target: scenario.Machines(machines...)}
	if scope.Hurries(&a, op.Grace) {
		a.By = op.Grace
	}
	op.Operate(a)
	asked := Now()
	for _, machine := range machines {
		for l := &op.machines.lives[op.names.Number(machine)]; l.up && l.began <= asked; {
			op.awaitChange(compiled.Forever)
		}
	}
}

// Start starts some machines that are down, and waits until they are ready.
func (op *Operator) Start(machines ...string) {
	op.Operate(scenario.Action{Verb: scenario.Start, Target: scenario.Machines(machines...)})
	for _, machine := range machines {
		m := op.names.Number(machine)
		l := &op.machines.lives[m]
		for !l.up && max(l.back, op.plan.downUntil(m, Now())) <= Now() {
			op.awaitChange(soonest())
		}
		if l.starting() {
			for until := Now() + op.outages.recovery(); l.starting() && Now() < until; {
				op.awaitChange(until)
			}
		}
	}
}

// Use makes a machine run another version from its next start on.
func (op *Operator) Use(machine, version string) {
	s := op.stepOf(scenario.Action{Verb: scenario.Upgrade, Target: scenario.Machines(machine), Name: version})
	effects[s.Verb](op.stepper, s, Now(), s.Target.Machines)
	lifecycle("the harness: " + machine + " will run " + version)
}

// Crashed returns the machines that are down.
func (op *Operator) Crashed() []string {
	return op.names.Of(op.names.Servers() &^ op.health.upServers())
}
