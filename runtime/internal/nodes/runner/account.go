//go:build go1.27

package runner

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file keeps the account: the sums of what the runs have tested, which a campaign shows in its report.

// countRun adds the latest run to the account. The violation is nil if no check has failed.
func (r *Runner) countRun(v *run.Failure) {
	if r.account.Nodes == nil {
		r.account.Nodes = newNodesAccount(r.world.Harness.Ops)
	}
	sum := r.account.Nodes
	tally := &r.world.Tally
	sum.Decisions += uint64(r.world.Evidence().Decisions)
	sum.Messages += uint64(tally.Messages - tally.Liars.ToTwins)
	if tally.Away {
		sum.Away++
	}
	if r.world.Spec().Nodes == 1 {
		sum.Alone++
	}
	if tally.NoVerdict == environment.MissedGoal {
		sum.Abandoned++
	}
	if tally.Full {
		sum.Full++
	}
	if r.world.Learned.AsksMild && r.world.WasMild() {
		sum.Mild++
	}
	sum.Streamed += uint64(r.world.Evidence().Streamed)
	if tally.Spared {
		sum.Spared++
	}
	sum.Watched = goroutines.HasWatched()
	sum.LongestTimer = max(sum.LongestTimer, tally.LongestTimer)
	r.account.LongestOutage = max(r.account.LongestOutage, tally.LongestFault)
	r.countLies()
	r.countRequests()
	r.eachFault(r.countFault)
	r.countChecks(v)
}

// newNodesAccount returns an account with an entry for each operation, so that it also shows operations without calls.
func newNodesAccount(operations []string) *wire.NodesAccount {
	a := new(wire.NodesAccount)
	for _, name := range operations {
		a.Requests = append(a.Requests, wire.RequestCount{Name: name})
	}
	return a
}

// countRequests adds the requests of the latest run. The account has all operations of the harness, but a run has only
// the operations that its settings declare, so they are matched by name.
func (r *Runner) countRequests() {
	sums := r.account.Nodes.Requests
	for i, inRun := range r.world.Tally.Ops {
		name := r.world.Spec().Ops[i].Name
		entry := slices.IndexFunc(sums, func(c wire.RequestCount) bool { return c.Name == name })
		sums[entry].Called += uint64(inRun.Called)
		sums[entry].Answered += uint64(inRun.Answered)
		sums[entry].Rejected += uint64(inRun.Rejected)
		if inRun.Called > inRun.Answered+inRun.Rejected && r.world.Tally.NoVerdict == "" {
			sums[entry].Taken += uint64(r.world.Taken(i))
		}
	}
}

// eachFault calls count with the faults of the latest run by their verbs, such as "kill".
func (r *Runner) eachFault(count func(verb string, injected int, allowed bool)) {
	spec := r.world.Spec()
	for verb := range nemesis.Verbs {
		// A harness allows faults with a bit mask. A verb that needs no bit of it, such as "wait", is not a fault.
		neededBit := course.Step{Verb: verb}.Needs(spec.Nodes)
		if neededBit == 0 || !r.world.Suits(verb) && r.world.Tally.Faults[verb] == 0 {
			continue
		}
		allowed := spec.Faults&neededBit != 0
		injected := r.world.Tally.Faults[verb]
		if verb == nemesis.Kill { // a scenario has two verbs for a crash
			count(scenario.PowerCut.String(), r.world.Tally.PowerCuts, allowed)
			injected -= r.world.Tally.PowerCuts
		}
		count(verb.Word(), injected, allowed)
	}
}

func (r *Runner) countFault(verb string, injected int, allowed bool) {
	sum := r.account.Fault(verb) // finds or adds the entry
	sum.Injected += uint64(injected)
	if allowed {
		sum.Allowed = true
	}
}

// listTraits returns the settings of the latest run, and its kinds of operation and fault. The next call reuses the list.
func (r *Runner) listTraits() []wire.Trait {
	spec, tally, list := r.world.Spec(), &r.world.Tally, r.traits[:0]
	if spec == nil || len(tally.Ops) != len(spec.Ops) { // the run has not begun
		return nil
	}
	for _, s := range spec.Settings {
		list = append(list, wire.Trait{Kind: wire.TraitSetting, Name: s.Name, Value: s.Values[s.Chosen]})
	}
	for i, op := range tally.Ops {
		if op.Called > 0 {
			list = append(list, wire.Trait{Kind: wire.TraitOperation, Name: spec.Ops[i].Name})
		}
	}
	r.eachFault(func(verb string, injected int, _ bool) {
		if injected > 0 {
			list = append(list, wire.Trait{Kind: wire.TraitFault, Name: verb})
		}
	})
	r.traits = list
	return list
}

// countChecks counts the checks that the latest run has made, and lists the other checks that the harness declares.
func (r *Runner) countChecks(v *run.Failure) {
	for _, name := range r.world.Evidence().Made {
		r.account.Check(name).Runs++
	}
	for _, name := range r.world.Evidence().InUse {
		r.account.Check(name)
	}
	for _, o := range r.world.Evidence().Occasions {
		sum := r.account.Check(probe.ViolationKey(o.Check, o.Op))
		sum.Occasional = true
		if o.Nearness == check.Applied || v != nil && v.Check == sum.Name {
			sum.Runs++
		}
	}
	leftOut := r.world.Unchecked(func(string) bool { return true })
	var buffer [16]string // saves an allocation in each run
	for _, name := range r.world.Spec().Checks.AppendNames(buffer[:0]) {
		sum := r.account.Check(name) // adds an entry unless there is one
		hasPassed := v == nil && !slices.Contains(leftOut, name) && r.world.HadSubject(name)
		if hasPassed || v != nil && v.Check == name {
			sum.Runs++
		}
	}
}

// TakeAccount returns what the runs since its last call have tested.
func (r *Runner) TakeAccount() *wire.Account {
	r.listFields()
	a := r.account
	r.account = wire.Account{}
	return &a
}
