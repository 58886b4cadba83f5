//go:build go1.27

package near

import (
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// brief is how long a short fault lasts.
const brief = 50 * time.Millisecond

var (
	it      = scenario.Target{Kind: scenario.It}
	peers   = scenario.Target{Kind: scenario.Peers}
	servers = scenario.Target{Kind: scenario.All}
)

// verbWeights has the faults that matter most often. The others have otherVerbWeight.
var verbWeights = map[scenario.Verb]float64{scenario.Kill: 1, scenario.Partition: 1, scenario.PowerCut: 0.6, scenario.Stop: 0.3, scenario.Pause: 0.25}

const otherVerbWeight = 0.15

// faultsOn calls a function with each kind of fault on a target that the harness allows, and its weight.
func (n *Neighborhood) faultsOn(target scenario.Target, lasts time.Duration, add func(weight float64, a scenario.Action)) {
	for v := range fault.Actions {
		m, a := &fault.Actions[v], scenario.Action{Verb: scenario.Verb(v), Target: target, For: scenario.Open}
		if m.Bare || m.Search.Skip != "" || m.Name == fault.Operation || m.Name == fault.Version || m.Has(fault.OnGoroutine) {
			continue
		}
		if m.Lasts != "" {
			a.For = lasts
		}
		if amount := m.Search.Amount; m.Unit == fault.Share {
			a.Loss = int(amount.Min+amount.Max) / 2
		} else {
			a.By = time.Duration(amount.Max / 4)
		}
		weight := max(verbWeights[a.Verb], otherVerbWeight)
		if m.Link != "" {
			a.Other = scenario.Machines(scenario.Clients)
			n.ifAllowed(otherVerbWeight/float64(len(n.cluster.Machines)), a, add)
			a.Other = peers
		}
		n.ifAllowed(weight, a, add)
	}
}

// ifAllowed calls a function with a fault as the harness's limits have it, unless those rule it out.
func (n *Neighborhood) ifAllowed(weight float64, a scenario.Action, add func(float64, scenario.Action)) {
	m := &fault.Actions[a.Verb]
	if m.Has(fault.Crashes) && n.mayKeepLock() {
		return
	}
	anyMachine := n.cluster.Servers() | scope.ClientsBit // an edit may give the servers other roles
	if n.survey.Usage != nil && !n.survey.Usage.Feels(m, anyMachine, anyMachine) {
		return
	}
	for machine := range n.cluster.Machines { // any of them may turn out to be "it"
		if fitted, ok := n.cluster.Permit(a, machine, scope.State{}); ok {
			add(weight, fitted)
			return
		}
	}
}

// mayKeepLock reports whether a crash might end a goroutine that a step has delayed inside a critical section.
func (n *Neighborhood) mayKeepLock() bool {
	atSite := func(s scenario.Step) bool { return s.When != nil && s.When.Kind == scenario.Func }
	return n.survey.KeepsLocks && slices.ContainsFunc(n.base.Steps, atSite)
}

// untilEnd returns how long a fault before step i has to last so that all later steps happen meanwhile.
func (n *Neighborhood) untilEnd(i int) time.Duration {
	lasts := 200 * time.Millisecond
	for k, step := range n.base.Steps[i:] {
		if step.When == nil && i+k > 0 {
			lasts += step.At
		}
	}
	return min(lasts, longest)
}

// addFaults lists the edits that add a fault before step i. It is short, or lasts as long as the later steps, or
// outlasts an election. It comes at once, or when the servers are done with the step before.
func (n *Neighborhood) addFaults(i int) {
	const settled = 300 * time.Millisecond
	timings := []struct {
		after, lasts   time.Duration
		crash, another float64 // the weights
	}{
		{settled, n.untilEnd(i), 0.4, 1},
		{gap, brief, 0.5, 0.1},
		{gap, n.untilEnd(i), 0.1, 0.3},
		{settled, 3 * time.Second, 0.15, 0.15},
		{2 * time.Second, brief, 0.1, 0.02},
	}
	crashWeight := 1.0
	if i == len(n.base.Steps) { // a restart at the end shows what any of the steps has left on the disks
		crashWeight = 2.5
	}
	for _, t := range timings {
		add := func(weight float64, a scenario.Action) {
			if fault.Actions[a.Verb].Has(fault.Crashes) {
				weight *= t.crash * crashWeight
			} else {
				weight *= t.another
			}
			n.insert(addedFault, weight/math.Sqrt(float64(len(n.cluster.Machines))), i, n.timed(i, t.after, a))
		}
		for _, name := range n.cluster.Machines {
			n.faultsOn(scenario.Machines(name), t.lasts, add)
		}
		n.ifAllowed(otherVerbWeight, scenario.Action{Verb: scenario.Jitter, Target: servers, Other: servers, By: t.lasts / 4, For: t.lasts}, add)
		for _, verb := range []scenario.Verb{scenario.Kill, scenario.PowerCut} {
			if len(n.cluster.Machines) > 1 {
				n.ifAllowed(verbWeights[verb]/2, scenario.Action{Verb: verb, Target: servers, For: t.lasts}, add)
			}
		}
	}
}

// stateWeights has the weight of all states of a kind that come between two steps.
var stateWeights = map[feature.Kind]float64{feature.Written: 2, feature.Gap: 1.5, feature.Unwritten: 1.5}

// addAtStates lists the edits that add a step at a state which has come before step i. States that also come
// between other steps have less weight.
func (n *Neighborhood) addAtStates(i int) {
	if i >= len(n.survey.Passed) {
		return
	}
	times, sums, first := n.times, map[feature.Kind]float64{}, map[string]string{}
	for _, f := range n.survey.Passed[i] {
		sums[f.Kind] += 1 / times[f]
	}
	for _, f := range n.survey.Passed[i] {
		weight := stateWeights[f.Kind] / times[f] / (1 + sums[f.Kind]/2)
		if weight == 0 {
			continue
		}
		if f.Kind == feature.Written { // the items of a covergroup are sampled at the same moment
			group, _, _ := strings.Cut(f.Trigger.Name, ".")
			if first[group] == "" {
				first[group] = f.Trigger.Name
			} else if first[group] != f.Trigger.Name {
				weight /= 8
			}
		}
		if i == 0 { // most of those are only the start
			weight /= 3
		}
		n.actionsAt(f, i, func(factor float64, a scenario.Action) {
			n.insert(atState, weight*factor, i, scenario.Step{When: f.Trigger, Action: a})
			if f.Kind == feature.Written && a.Verb != scenario.Delay { // when what follows the state is half done
				n.insert(atState, weight*factor/3, i, scenario.Step{When: f.Trigger, Delay: 5 * time.Millisecond, Action: a})
			}
		})
	}
}

// actionsAt calls a function with each action for a state before step i, and a factor for its weight.
func (n *Neighborhood) actionsAt(f *feature.Feature, i int, add func(factor float64, a scenario.Action)) {
	delays, faults := 0.3, 1.0
	if f.Kind == feature.Gap {
		delays, faults = 1, 0.1
	}
	if n.cluster.Faults&fault.Pause != 0 && len(n.cluster.Own) == 0 && f.Trigger.Kind != scenario.Syscall {
		add(delays, scenario.Action{Verb: scenario.Delay, Target: it, By: min(2*n.untilEnd(i), longest), For: scenario.Open})
		add(delays/3, scenario.Action{Verb: scenario.Delay, Target: it, By: 3 * time.Second, For: scenario.Open})
	}
	if feature.IsOnClients(f.Trigger) { // that machine has no faults
		return
	}
	scaled := func(factor float64) func(float64, scenario.Action) {
		return func(weight float64, a scenario.Action) { add(faults*factor*weight, a) }
	}
	n.faultsOn(it, brief, scaled(0.6))
	n.faultsOn(it, 2*time.Second, scaled(0.3))
	if f.Kind != feature.Written {
		return
	}
	for _, name := range n.cluster.Machines {
		if len(n.cluster.Machines) > 1 {
			n.faultsOn(scenario.Machines(name), brief, scaled(0.25))
			n.faultsOn(scenario.Machines(name), 2*time.Second, scaled(0.2))
		}
	}
	for _, o := range n.callable(i) {
		a := n.requestLike(o, i)
		if len(o.Machines) == 0 {
			a.Target = it
		}
		add(0.3*n.requestWeight(o, i), a)
	}
}
