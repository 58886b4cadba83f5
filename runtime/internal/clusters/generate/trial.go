//go:build go1.27

package generate

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/trial"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file plays trials: runs that repeat an earlier run with the faults that a goal has not had yet. Package trial
// says what they are for, and plans them.

// FaultKinds returns the kinds of fault of a cluster, by their verbs. A search has to try each that it can inject at any
// time, and for the longest time one kind of crash, a pause and a partition.
func FaultKinds(c *scope.Spec) []wire.FaultKind {
	idle := faulter{runState: &runState{variant: &variant{Spec: c, ways: waysOf(c)}, dice: dice{RNG: mutate.NewRNG(0, 0, 0)}}}
	kinds := make([]wire.FaultKind, len(fault.Actions))
	for verb := range kinds {
		m := &fault.Actions[verb]
		_, isPossible := idle.faultWith(scenario.Verb(verb), 0)
		kinds[verb] = wire.FaultKind{Name: m.Verb, Needed: isPossible, IsAbsence: m.Has(fault.Lasting)}
	}
	longest := longestOrdinary
	if c.LongestOutage > 0 {
		longest = c.LongestOutage
	}
	for _, alike := range [][]scenario.Verb{{scenario.Kill, scenario.Stop, scenario.PowerCut}, {scenario.Pause}, {scenario.Partition}} {
		if i := slices.IndexFunc(alike, func(v scenario.Verb) bool { return kinds[v].Needed }); i >= 0 {
			kinds[alike[i]].Limit = longest
		}
	}
	return kinds
}

// faultWith returns a fault with a verb that the cluster's limits allow now, and reports whether there is one. It
// prefers to take the server with an index away from all others.
func (fr *faulter) faultWith(verb scenario.Verb, preferred int) (scenario.Action, bool) {
	for _, w := range fr.ways { // the first of each verb have the target "it", and its peers as their far end
		if w.verb != verb || !w.isTimedFault() {
			continue
		}
		for i := range fr.Machines {
			it := (preferred + i) % len(fr.Machines)
			if a, ok := fr.Permit(fr.action(w, it, 0), it, fr.at.State); ok {
				return a, true
			}
		}
	}
	return nothing, false
}

// A Base is a run that trials can repeat.
type Base struct {
	scenario *scenario.Scenario
	times    []time.Duration // of the steps that can be repeated
}

// Base returns the run as one, and reports whether it can be. A run has at most one outage, so that is left to the trial.
func (o *Outcome) Base() (Base, bool) {
	hasOutage := slices.ContainsFunc(o.Scenario.Steps, func(s scenario.Step) bool { return s.Outage || s.For == scenario.Ever })
	n := min(o.Usable, len(o.Times), feature.MaxSteps)
	return Base{o.Scenario, o.Times[:n]}, n > 0 && !hasOutage
}

// A retrial takes the steps of a trial after its prefix.
type retrial struct {
	*run
	Base
	order  trial.Order
	taken  int // the steps of the base that the prefix has
	victim int
}

// Trial returns the plan of a trial.
func (b Base) Trial(order trial.Order, c *scope.Spec) *Plan {
	if order.Direct != "" {
		return directPlan(order)
	}
	const longestWait = time.Minute // for a moment in a long recovery
	at := order.At.Time + time.Millisecond
	taken, _ := slices.BinarySearch(b.times, at)
	taken = max(taken, 1) // the first step waits until the servers work
	prefix := *b.scenario
	cue := min(max(at-b.times[taken-1], time.Millisecond), longestWait).Round(time.Millisecond)
	prefix.Steps = append(slices.Clone(prefix.Steps[:taken]), waitStep(cue))
	if f := order.Prolonged; f != nil && f.Began.Step < taken {
		prefix.Steps[f.Began.Step].For, prefix.Steps[f.Began.Step].Outage = order.Lasts, c.LongestOutage > 0
	} else {
		order.Prolonged = nil
	}
	play := func(r *run) {
		(&retrial{run: r, Base: b, order: order, taken: taken, victim: r.RNG.Intn(len(r.Machines))}).play()
	}
	return &Plan{Prefix: &prefix, Scenes: []Scene{play}, Related: true, Faultless: true, IsTrial: true}
}

func (t *retrial) play() {
	if len(t.ops) > 0 {
		t.caller.newSwarm()
	}
	if t.order.IsAfterStages {
		t.waitUntil(t.faults.disturbed)
	}
	t.outlast()
	for _, kind := range t.order.Brief {
		if a, ok := t.awaitFault(kind); ok {
			t.act(a, harnessActs)
			t.callSome(1, 0)
			t.waitUntil(t.faults.end + longestPause)
		}
	}
	if !t.order.IsAfterStages {
		t.goOn()
	}
	t.waitUntil(t.faults.disturbed + 2*time.Second) // clients see what comes of the last fault
}

// outlast waits for the end of the long fault, which it injects unless the prefix has done so.
func (t *retrial) outlast() {
	var step int
	var began time.Duration
	if f := t.order.Prolonged; f != nil {
		step, began = f.Began.Step, t.times[f.Began.Step]
	} else {
		a, ok := t.awaitFault(t.order.Long)
		if !ok || t.order.Lasts == 0 {
			return
		}
		step, began = len(t.s.Steps)-1, t.at.Now
		a.For, t.last().Outage = t.order.Lasts, t.LongestOutage > 0
		t.act(a, harnessActs)
	}
	if t.s.Steps[step].Outage {
		t.faults.beginOutage(step, began)
	}
	back := began + t.order.Lasts
	if t.order.Prolonged == nil { // early, so that their effects have time to expire
		t.callSome(t.oneOf(2, 4, 8), back)
	}
	t.waitUntil(back)
}

func (t *retrial) callSome(n int, until time.Duration) {
	if len(t.ops) > 0 {
		t.caller.callMany(n, until)
	}
}

// awaitFault returns a fault of a kind, and waits if earlier faults rule it out for now.
func (t *retrial) awaitFault(kind string) (scenario.Action, bool) {
	verb := slices.IndexFunc(fault.Actions[:], func(m fault.Action) bool { return m.Verb == kind })
	for pause := longestFault; verb >= 0 && t.going() && pause <= 2*longestOrdinary; pause *= 2 {
		mayKeepLock := fault.Actions[verb].Has(fault.Crashes) && t.faults.crashMayKeepLock()
		if a, ok := t.faults.faultWith(scenario.Verb(verb), t.victim); ok && !mayKeepLock {
			return a, true
		}
		t.waitUntil(t.at.Now + pause)
	}
	return nothing, false
}

// goOn takes the remaining steps of the base, with the same times between them.
func (t *retrial) goOn() {
	previous := t.order.At.Time
	for i := t.taken; i < len(t.times) && t.going(); i++ {
		t.waitUntil(t.at.Now + t.times[i] - previous)
		previous = t.times[i]
		if step := &t.scenario.Steps[i]; step.Verb != scenario.Wait && !step.When.Window() {
			t.act(t.faults.repeated(step.Action), harnessActs)
		}
	}
}

// Settings returns those of the base.
func (b Base) Settings() scenario.Choices { return b.scenario.Set }
