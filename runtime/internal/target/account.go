//go:build go1.26

package target

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/step"
)

// nothingJudged is why a run is not conclusive.
const nothingJudged = "the checks had nothing to judge (let the nodes call env.Decide, env.Agree or env.Answer, or add c.Converge or c.Finally; " +
	"if the harness does that, check that the nodes send messages, that their timers fire, and that c.Timeout suits them)"

// doubts returns what the latest run has left unchecked, or nil.
func (t *Target) doubts() *wire.Workloads {
	tally := &t.world.Tally
	undecided := !tally.Conclusive()
	if !undecided && tally.Excused == "" {
		return nil
	}
	w := new(wire.Workloads)
	if undecided {
		w.Undecided = 1
		w.Why = nothingJudged
	}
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
		if fault := (step.Step{Verb: verb}).Needs(spec.Nodes); fault != 0 {
			sum := a.Fault(verb.Word())
			sum.Allowed = sum.Allowed || spec.Faults&fault != 0
			sum.Injected += uint64(tally.Faults[verb])
		}
	}
	var room [16]string
	for _, name := range spec.AppendChecks(append(room[:0], tally.Checks...)) {
		a.Check(name)
	}
}

// TakeAccount returns what the runs since its last call have tested.
func (t *Target) TakeAccount() *wire.Account {
	a := t.account
	t.account = wire.Account{}
	return &a
}
