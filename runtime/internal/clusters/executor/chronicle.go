//go:build go1.27

package executor

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// firsts has when a run has first come to its bins, and to the annotations of goals that have none.
type firsts struct {
	bins   []wire.FirstHit
	visits []wire.FirstVisit
}

// add takes a touch of some process. The times of the feedback are cut to microseconds, so it may have come that much
// later.
func (f *firsts) add(m probe.Map, t probe.Touch, at time.Duration) {
	moment := momentAt(at + time.Microsecond)
	annotations := probe.Annotations()
	switch {
	case m == probe.Bins:
		f.bins = append(f.bins, wire.FirstHit{Bin: uint32(t.Element), At: moment})
	case (m == probe.Values || m == probe.Slots) && int(t.ID) < len(annotations) && annotations[t.ID].Goal != "":
		f.visits = append(f.visits, wire.FirstVisit{ID: t.ID, At: moment})
	}
}

// momentAt returns a moment of a cluster. Runs with one seed that get somewhere at the same instant have had the same way.
func momentAt(at time.Duration) wire.Moment {
	return wire.Moment{Order: int64(at), Time: at, Way: uint64(at)}
}

// chronicle returns that of the latest run, or nil if the program has no goals.
func (e *Executor) chronicle() *wire.Chronicle {
	if !funnel.HasGoals() {
		return nil
	}
	block := e.sharedBlock()
	return &wire.Chronicle{
		Kinds: generate.FaultKinds(e.Scope()), Bins: e.firsts.bins, Visits: e.firsts.visits, Cost: e.head.Summary.Turns,
		Faults: pastFaults(block, e.injected(), time.Duration(e.head.Summary.Now)),
		Checks: pastChecks(e.Spec, block),
		IsCut:  block.Script.EndsAtPause,
	}
}

// pastFaults returns the faults of the steps that have acted, in a run that has ended at some time. A fault in a window may
// never come, and is left out.
func pastFaults(block *control.Block, injected []abi.Fault, end time.Duration) (all []wire.PastFault) {
	times := block.Status.Times()
	until := slices.Clone(times)
	for _, f := range injected {
		if f.Step >= 0 && int(f.Step) < len(until) && f.Kind != abi.Reseed {
			until[f.Step] = max(until[f.Step], min(time.Duration(f.Until), end))
		}
	}
	for i, at := range times {
		step := &block.Script.Steps[i]
		if !step.Action().IsFault() || step.Cue >= compiled.RareWindow {
			continue
		}
		f := wire.PastFault{Kind: int(step.Verb), Began: momentAt(at), Until: at}
		f.Began.Step = i
		switch {
		case step.Action().Has(fault.OnGoroutine):
			f.Until += time.Duration(step.Amount)
		case step.Action().Lasts != "":
			f.Until = until[i]
		}
		all = append(all, f)
	}
	return all
}

// The names of the checks that a harness does not name itself.
const (
	viewsCheck   = "the views agree"
	clientsCheck = "what the clients check"
)

// pastChecks returns the checks of a run. A final check may read its data at any time of an attempt, so it sees only
// what has happened before the attempt that has passed.
func pastChecks(c *spec.Spec, block *control.Block) (all []wire.PastCheck) {
	status := &block.Status
	for _, check := range c.Finally {
		began := int64(status.Readings.Began(check.Name))
		all = append(all, wire.PastCheck{Name: check.Name, Role: wire.Final, Made: began, Closed: began})
	}
	for _, check := range c.WithoutOne {
		all = append(all, wire.PastCheck{Name: check.Name, Role: wire.Occasional, Made: int64(status.Readings.Began(check.Name))})
	}
	// Without a final check, the run is judged until the last of these has been made.
	first := len(all)
	add := func(name string, at time.Duration) { all = append(all, wire.PastCheck{Name: name, Made: int64(at)}) }
	if len(c.Clients) > 0 {
		add(clientsCheck, status.FaultsEnd)
	}
	for _, check := range c.Always {
		add(check.Name, status.AlwaysAt)
	}
	if len(c.Views) > 0 && block.Script.Views != 0 {
		add(viewsCheck, status.ViewedAt)
	}
	if last := len(all) - 1; last >= first && len(c.Finally) == 0 {
		all[last].Closed = all[last].Made
	}
	return all
}
