//go:build go1.26

package neighbor

import (
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/step"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A change is an edit that turns a scenario into one of its neighbors.
type change struct {
	how   string // describes the change in a report, as in "fails with other waits"
	apply func(*trial)

	// speculative is set if the neighbor may test something else than the scenario did. Its failure counts, but its
	// pass proves nothing.
	speculative bool
}

// asSpeculative marks the changes as speculative, and returns them.
func asSpeculative(changes []change) []change {
	for i := range changes {
		changes[i].speculative = true
	}
	return changes
}

// These values of change.how are shared by several changes.
const (
	otherWaits = "other waits"
	otherCall  = "a crash at another call"
	otherVisit = "another visit of a trigger"
)

// roundFactors are likely changes of a timeout. Some scenarios fail only if their waits follow such a change exactly.
var roundFactors = []float64{2, 0.5, 1.5, 1.1, 1.2, 1.25, 0.9, 0.8, 0.75, 3, 4, 5, 10, 0.25, 0.2, 0.1}

// latency is the time that a message takes, as a multiple of the protocol's timeout.
const latency = 0.05

// nearest returns the changes that may make up for a single edit of the code, the likeliest first.
func (s *search) nearest(t *trial) []change {
	var scales []change
	for _, factor := range roundFactors {
		scales = append(scales, scale(func() float64 { return factor }))
	}
	const firstStep = 0
	laterStarts := s.delays(firstStep, 1, 2, 5)
	lists := [][]change{scales, laterStarts, s.swaps(), moreLinks(t)}
	earliest := max(len(t.Steps)-s.runsLeft, 0) // no run would be left for the steps before it
	for i := len(t.Steps) - 1; i >= earliest; i-- {
		lists = append(lists, s.changesAt(t, i))
	}
	return interleave(lists)
}

// interleave returns the first change of each list, then the second change of each list, and so on.
func interleave(lists [][]change) (all []change) {
	for turn := 0; len(lists) > 0; turn++ {
		lists = slices.DeleteFunc(lists, func(list []change) bool { return len(list) == turn })
		for _, list := range lists {
			all = append(all, list[turn])
		}
	}
	return all
}

// randomChange returns either one of the changes of a random step, or a random change of the waits.
func (s *search) randomChange(t *trial) change {
	// A factor lies between 1/4 and 4, and mostly near 1.
	drawFactor := func() float64 { return math.Pow(4, s.random.Float64()-s.random.Float64()) }
	factor := drawFactor()
	i := s.random.IntN(len(t.Steps))
	if s.random.IntN(2) == 0 {
		return s.oneOf(s.changesAt(t, i)...)
	}
	return s.oneOf(
		scale(func() float64 { return factor }), // one factor for all waits
		scale(drawFactor),                       // a new factor for each wait
		editStep(otherWaits, i, func(s *scenario.Step) { scaleStep(s, drawFactor) }),
		delay(i, s.timeouts(factor*s.random.Float64())),
	)
}

func (s *search) oneOf(changes ...change) change { return changes[s.random.IntN(len(changes))] }

func (s *search) otherSeed() change {
	seed := uint64(s.random.Uint32())
	return change{apply: func(t *trial) { t.Seed = seed }}
}

// changesAt returns the changes of step i.
func (s *search) changesAt(t *trial, i int) (all []change) {
	original := &t.Steps[i]
	if original.When != nil {
		all = otherVisits(original.When, i)
	}
	switch {
	case original.Verb == scenario.Kill || original.Verb == scenario.PowerCut:
		all = append(all, otherCrashes(t, i)...)
	case original.Verb.TakesMessages() && original.Every == "":
		deliver := scenario.Action{Verb: scenario.Deliver, Target: original.Target, Other: original.Other}
		all = append(all, repeat(i, original.Action), insert("a further delivery", i, deliver))
	}
	if original.Verb == scenario.Lose || original.Verb == scenario.Deliver {
		all = append(all, editStep("all messages of a link", i, func(s *scenario.Step) { s.Everything = s.Every == "" }))
	}
	return append(all, s.delays(i, latency, 2*latency)...)
}

func editStep(how string, i int, edit func(*scenario.Step)) change {
	return change{how: how, apply: func(t *trial) { edit(&t.Steps[i]) }}
}

// around returns n+1, n-1, n+2, n-2 and so on, up to a distance of step.MaxNth. It keeps only numbers from 1 to most.
func around(n, most int) (others []int) {
	for d := 1; d <= step.MaxNth; d++ {
		for _, other := range []int{n + d, n - d} {
			if 1 <= other && other <= most {
				others = append(others, other)
			}
		}
	}
	return others
}

// otherVisits lets the trigger of step i wait for a nearby visit, for twice as many visits, for the first visit, or for
// a visit on any node.
func otherVisits(original *scenario.Trigger, i int) (all []change) {
	const further = 5
	nths := around(original.Nth, original.Nth+further)
	nths = append(nths, 2*original.Nth, 1)
	for _, nth := range nths {
		all = append(all, editStep(otherVisit, i, func(s *scenario.Step) { s.When.Nth = nth }))
	}
	return append(all, editStep(otherVisit, i, func(s *scenario.Step) { s.When.On = scenario.Target{} }))
}

// otherCrashes moves the crash of step i to nearby calls of the same kind, and to the first calls of every kind.
func otherCrashes(t *trial, i int) (all []change) {
	const firstCalls = 4
	original := &t.Steps[i]
	var calls []scenario.Call
	if original.Before.Nth > 0 {
		for _, nth := range around(original.Before.Nth, step.MaxNth) {
			calls = append(calls, scenario.Call{Name: original.Before.Name, Nth: nth})
		}
	}
	for nth := 1; nth <= firstCalls; nth++ {
		for _, call := range []step.Call{step.Sync, step.Send, step.Write} {
			calls = append(calls, scenario.Call{Name: call.String(), Nth: nth})
		}
	}
	for _, call := range calls {
		all = append(all, change{
			how:         otherCall,
			speculative: call.Name != original.Before.Name,
			apply:       func(t *trial) { t.crashBefore(i, call) },
		})
	}
	if isAtVisit(original) {
		all = append(all, change{how: otherCall, speculative: true, apply: func(t *trial) { t.crashAfterTask(i) }})
	}
	if original.Losing != "" { // if the code has gained a write, the record that matters is no longer the last
		all = slices.Insert(all, 0, editStep("a power cut that loses more", i, func(s *scenario.Step) { s.Losing = "" }))
	}
	return all
}

// isAtVisit reports whether a crash has the form "when ...: kill it", which interrupts the node at the visit.
func isAtVisit(crash *scenario.Step) bool {
	return crash.When != nil && crash.Target.Kind == scenario.It
}

// crashBefore lets the crash of step i wait for a call. A crash that came right after an action changes places with
// that action, so that it can interrupt the calls that the action causes.
func (t *trial) crashBefore(i int, call scenario.Call) {
	crash := &t.Steps[i]
	followsAction := crash.Before.Nth == 0 && crash.AtOnce && i > 0
	crash.Before = call
	if !isAtVisit(crash) {
		// A crash that waits for a call cannot have a duration. This keeps scenario.Open, which is negative.
		crash.For = min(crash.For, 0)
	}
	if followsAction {
		previous := t.Steps[i-1]
		t.Steps[i-1].Action = crash.Action
		t.Steps[i-1].Achieved = 0
		crash.Action = previous.Action
		crash.Achieved = 0
	}
}

// crashAfterTask separates the crash of step i from its trigger, so that the node finishes its work first.
func (t *trial) crashAfterTask(i int) {
	t.Steps[i].Before = scenario.Call{}
	t.insert(i, scenario.Action{Verb: scenario.Wait})
}

// insert puts an action between the cue and the action of step i.
func (t *trial) insert(i int, a scenario.Action) {
	original := t.Steps[i]
	a.For = scenario.Open
	t.Steps[i].Action = a
	t.Steps[i].Achieved = 0
	t.Steps = slices.Insert(t.Steps, i+1, scenario.Step{
		Pos:      original.Pos,
		Relative: true,
		AtOnce:   true,
		Action:   original.Action,
		Achieved: original.Achieved,
	})
}

func insert(how string, i int, a scenario.Action) change {
	return change{how: how, apply: func(t *trial) { t.insert(i, a) }}
}

// repeat lets step i take one more message.
func repeat(i int, a scenario.Action) change {
	a.Met = ""
	return insert("a repeated step", i, a)
}

// swaps returns a change for each pair of nodes that exchanges their names, because another node may lead now. Unless
// the scenario records the effects of its steps, nothing can confirm that a swap is right.
func (s *search) swaps() (all []change) {
	names := s.best.played.Machines
	for i, a := range names {
		for _, b := range names[:i] {
			all = append(all, change{how: "other nodes", speculative: !recordsEffects(s.Scenario), apply: func(t *trial) { t.swap(a, b) }})
		}
	}
	return all
}

func (t *trial) swap(a, b string) {
	targets := []*scenario.Target{&t.Without}
	for i := range t.Steps {
		s := &t.Steps[i]
		targets = append(targets, &s.Target, &s.Other)
		if s.When != nil {
			targets = append(targets, &s.When.On)
		}
		s.Args = slices.Clone(s.Args)
		for j := range s.Args {
			exchange(&s.Args[j].Value, a, b)
		}
	}
	for _, target := range targets {
		target.Names = slices.Clone(target.Names)
		for j := range target.Names {
			exchange(&target.Names[j], a, b)
		}
	}
}

func exchange(name *string, a, b string) {
	switch *name {
	case a:
		*name = b
	case b:
		*name = a
	}
}

// moreLinks returns two changes for a harness that has gained nodes, which may carry messages around a fault. With a
// new node c, "block b to a" becomes "block b to a c" or "block b c to a".
func moreLinks(t *trial) []change {
	newNodes := slices.DeleteFunc(slices.Clone(t.played.Machines), t.namesLinkOf)
	receivers := func(s *scenario.Step) *scenario.Target { return &s.Other }
	senders := func(s *scenario.Step) *scenario.Target { return &s.Target }
	return []change{addToLinks(newNodes, receivers), addToLinks(newNodes, senders)}
}

func namesLinks(s *scenario.Step) bool { return s.Other.Kind == scenario.Named }

// namesLinkOf reports whether any step names a link from or to a node.
func (t *trial) namesLinkOf(node string) bool {
	return slices.ContainsFunc(t.Steps, func(s scenario.Step) bool {
		return namesLinks(&s) && slices.Contains(slices.Concat(s.Target.Names, s.Other.Names), node)
	})
}

// addToLinks adds nodes to one end of every step that names links.
func addToLinks(nodes []string, endOf func(*scenario.Step) *scenario.Target) change {
	return change{how: "more links", speculative: true, apply: func(t *trial) {
		for i := range t.Steps {
			s := &t.Steps[i]
			end := endOf(s)
			if namesLinks(s) && end.Kind == scenario.Named {
				end.Names = slices.Concat(end.Names, nodes)
			}
		}
	}}
}

// scale multiplies every duration in a scenario. It calls factor once for each duration.
func scale(factor func() float64) change {
	return change{how: otherWaits, apply: func(t *trial) {
		for i := range t.Steps {
			scaleStep(&t.Steps[i], factor)
		}
	}}
}

func scaleStep(s *scenario.Step, factor func() float64) {
	for _, d := range []*time.Duration{&s.At, &s.For, &s.By} {
		if *d > 0 {
			*d = scaled(*d, factor())
		}
	}
}

func scaled(d time.Duration, factor float64) time.Duration {
	return max(time.Duration(float64(d)*factor).Round(time.Millisecond), time.Millisecond)
}

// delays returns a delay of step i for each number of timeouts.
func (s *search) delays(i int, timeouts ...float64) (all []change) {
	for _, n := range timeouts {
		all = append(all, delay(i, s.timeouts(n)))
	}
	return all
}

// delay moves step i and all later steps by a time, which may be negative.
func delay(i int, d time.Duration) change {
	return change{how: otherWaits, apply: func(t *trial) {
		if t.Steps[i].When != nil {
			wait := scenario.Step{Pos: t.Steps[i].Pos, Relative: true, Action: scenario.Action{Verb: scenario.Wait, For: scenario.Open}}
			t.Steps = slices.Insert(t.Steps, i, wait)
		}
		s := &t.Steps[i]
		s.At = (max(s.At+d, 0) + time.Millisecond - 1).Truncate(time.Millisecond) // rounds up
		s.AtOnce = false
	}}
}

// delayAction is like delay, but a trigger stays where it is.
func delayAction(i int, d time.Duration) change {
	return change{how: otherWaits, apply: func(t *trial) {
		action := i
		if t.Steps[i].When != nil {
			t.insert(i, scenario.Action{Verb: scenario.Wait})
			action++
		}
		delay(action, d).apply(t)
	}}
}
