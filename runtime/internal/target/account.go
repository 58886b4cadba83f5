//go:build go1.26

package target

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/step"
)

// doubts returns what the latest run has left unchecked, or nil.
func (t *Target) doubts() *wire.Workloads {
	tally := &t.world.Tally
	why := t.world.Unjudged()
	if why == "" {
		return nil
	}
	w := &wire.Workloads{Undecided: 1, Why: why}
	if tally.Excused != "" {
		w.Excused = []wire.Note{{Key: "the recovery, because " + tally.Excused, Runs: 1}}
	}
	return w
}

// count adds the latest run to the account.
func (t *Target) count() {
	spec := t.world.Spec()
	tally := &t.world.Tally
	a := &t.account
	if a.Nodes == nil {
		a.Nodes = new(wire.NodesAccount)
		for _, name := range t.world.Ops {
			a.Nodes.Requests = append(a.Nodes.Requests, wire.RequestCount{Name: name})
		}
	}
	a.Nodes.Decisions += uint64(tally.Decisions)
	a.Nodes.Messages += uint64(tally.Messages)
	if tally.Away {
		a.Nodes.Away++
	}
	for i, op := range tally.Ops {
		sum := &a.Nodes.Requests[slices.Index(t.world.Ops, spec.Ops[i].Name)]
		sum.Called += uint64(op.Called)
		sum.Answered += uint64(op.Answered)
		sum.Rejected += uint64(op.Rejected)
	}
	for verb := range step.Verbs {
		fault := step.Step{Verb: verb}.Needs(spec.Nodes)
		if fault != 0 {
			sum := a.Fault(verb.Word())
			sum.Allowed = sum.Allowed || spec.Faults&fault != 0
			sum.Injected += uint64(tally.Faults[verb])
		}
	}
	var buffer [16]string // saves an allocation in each run
	checks := append(buffer[:0], tally.Checks...)
	checks = spec.AppendChecks(checks)
	for _, name := range checks {
		a.Check(name)
	}
}

// TakeAccount returns what the runs since its last call have tested.
func (t *Target) TakeAccount() *wire.Account {
	a := t.account
	t.account = wire.Account{}
	return &a
}
