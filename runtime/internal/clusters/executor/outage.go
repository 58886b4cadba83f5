//go:build go1.27

package executor

import (
	"fmt"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// harmlessOutage is how long an outage may last before it explains a failure. Ordinary faults in a row
// keep a machine away for as long.
const harmlessOutage = 10 * time.Second

// review counts the steps of a run that the search has drawn, and withdraws a failure that its outage or a
// paused shutdown explains.
func (e *Executor) review(o *run.Outcome) error {
	if e.head == nil || !e.request.Drawn {
		return nil
	}
	status := &e.sharedBlock().Status
	o.Steps, o.Idle = uint64(status.Step), uint64(status.Idle)
	if o.Failure != nil && status.Hurried {
		withdraw(o, wire.Dismissed, "after a pause had shortened a shutdown (raise Cluster.Grace)")
	}
	if o.Failure == nil || !e.DefaultOutage {
		return nil
	}
	why, err := e.blameOutage(o.Failure, o.Input)
	if why != "" {
		withdraw(o, wire.AfterOutage, why+" (set Cluster.LongestOutage to the longest that the harness tolerates)")
	}
	return err
}

// withdraw takes back the failure of a run.
func withdraw(o *run.Outcome, class wire.Class, why string) {
	o.Failure, o.Withdrawn = nil, &run.Withdrawal{Failure: *o.Failure, Class: class, Why: why}
}

// outageOf returns the step of a script that is an outage, or nil. A search makes at most one.
func outageOf(s *compiled.Script) *compiled.Step {
	for i := range s.Steps[:s.Length] {
		if s.Steps[i].Outage {
			return &s.Steps[i]
		}
	}
	return nil
}

// blameOutage says why a correct system may fail as the run has that has just ended, or returns "".
// Cluster.LongestOutage documents the rule.
func (e *Executor) blameOutage(f *run.Failure, input []byte) (why string, err error) {
	block := e.sharedBlock()
	step, status := outageOf(&block.Script), &block.Status
	if step == nil || status.Acted[step.Number] == 0 {
		return "", nil
	}
	began, ended := status.Acted[step.Number], time.Duration(e.head.Summary.Now)
	for _, end := range []time.Duration{step.End(began), status.FaultsEnd} {
		if end != 0 && end < ended {
			ended = end
		}
	}
	lasted := (ended - began).Round(time.Second)
	switch byClient := f.Check == control.HarnessCheck || status.Accused == monitor.Key(f.Check); {
	case lasted <= harmlessOutage || f.Check == spec.ProgressCheck || !byClient && !e.Declares(f.Check):
		return "", nil
	case f.Check == spec.DeadlockCheck: // it has left out the time of the outage
		return "", nil
	case (byClient || partitionsClients(step)) && len(e.Clients)+len(e.Operations)+len(e.Setup) > 0:
		return fmt.Sprintf("after an outage of %v, which may have ended a lease or session of the clients", lasted), nil
	}
	if passes, err := e.passesWithout(step.Number, input); passes || err != nil {
		return "", err
	}
	return fmt.Sprintf("after an outage of %v, and so does a run that only waits as long", lasted), nil
}

// partitionsClients reports whether an outage keeps the clients from some server.
func partitionsClients(s *compiled.Step) bool {
	return s.Other.Kind == scenario.None || (s.Target.Machines|s.Other.Machines)&spec.Clients != 0
}

// passesWithout repeats a run with a step that takes its time and injects nothing, and reports
// whether that passes.
func (e *Executor) passesWithout(step int, input []byte) (bool, error) {
	j, mistake := compiled.Prepare(e.Variants, input)
	if mistake != nil {
		return false, mistake
	}
	j.Steps[step].Verb = scenario.Wait
	f, _, err := e.once(j)
	return f == nil, err
}
