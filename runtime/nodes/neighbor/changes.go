//go:build go1.26

package neighbor

import (
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/step"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A change makes a neighbor.
type change struct {
	how   string // completes "with"
	apply func(*trial)

	// guesses is set if the neighbor may test something else. Its failure counts, but its pass proves nothing.
	guesses bool
}

const (
	otherWaits = "other waits"
	otherCall  = "a crash at another call"
	otherVisit = "another visit of a trigger"
)

// roundFactors are likely changes of a timeout. Some scenarios fail only if their waits follow such a change exactly.
var roundFactors = []float64{2, 0.5, 1.5, 1.1, 1.2, 1.25, 0.9, 0.8, 0.75, 3, 4, 5, 10, 0.25, 0.2, 0.1}

// latency is the time of a message, in timeouts.
const latency = 0.05

// nearest returns the changes that follow a single edit. The steps take turns, each with its likeliest change first.
func (s *search) nearest(t *trial) (all []change) {
	var scales []change
	for _, factor := range roundFactors {
		scales = append(scales, scale(func() float64 { return factor }))
	}
	lists := [][]change{scales, s.delays(0, 1, 2, 5), s.swaps(), moreLinks(t)}
	for i := len(t.Steps) - 1; i >= max(len(t.Steps)-s.left, 0); i-- {
		lists = append(lists, s.changesAt(t, i))
	}
	for turn := 0; len(lists) > 0; turn++ {
		lists = slices.DeleteFunc(lists, func(list []change) bool { return len(list) == turn })
		for _, list := range lists {
			all = append(all, list[turn])
		}
	}
	return all
}

func (s *search) anyChange(t *trial) change {
	draw := func() float64 { return math.Pow(4, s.random.Float64()-s.random.Float64()) } // from 1/4 to 4, mostly near 1
	factor := draw()
	i := s.random.IntN(len(t.Steps))
	if s.random.IntN(2) == 0 {
		return s.oneOf(s.changesAt(t, i)...)
	}
	return s.oneOf(
		scale(func() float64 { return factor }),
		scale(draw),
		ofStep(otherWaits, i, func(s *scenario.Step) { scaleStep(s, draw) }),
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
	own := &t.Steps[i]
	if own.When != nil {
		all = visits(own.When, i)
	}
	switch {
	case own.Verb == scenario.Kill || own.Verb == scenario.PowerCut:
		all = append(all, crashes(t, i)...)
	case own.Verb.TakesMessages() && own.Every == "":
		all = append(all, repeat(i, own.Action))
		all = append(all, insert("a further delivery", i, scenario.Action{Verb: scenario.Deliver, Target: own.Target, Other: own.Other}))
	}
	if own.Verb == scenario.Lose || own.Verb == scenario.Deliver {
		all = append(all, ofStep("all messages of a link", i, func(s *scenario.Step) { s.Everything = s.Every == "" }))
	}
	return append(all, s.delays(i, latency, 2*latency)...)
}

func ofStep(how string, i int, edit func(*scenario.Step)) change {
	return change{how: how, apply: func(t *trial) { edit(&t.Steps[i]) }}
}

// around returns the numbers from 1 to a limit, the nearest to n first. It leaves out n.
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

func visits(own *scenario.Trigger, i int) (all []change) {
	const further = 5
	for _, nth := range append(around(own.Nth, own.Nth+further), 2*own.Nth, 1) {
		all = append(all, ofStep(otherVisit, i, func(s *scenario.Step) { s.When.Nth = nth }))
	}
	return append(all, ofStep(otherVisit, i, func(s *scenario.Step) { s.When.On = scenario.Target{} }))
}

// crashes moves the crash of step i to other calls.
func crashes(t *trial, i int) (all []change) {
	const firstCalls = 4
	own := &t.Steps[i]
	var calls []scenario.Call
	if own.Before.Nth > 0 {
		for _, nth := range around(own.Before.Nth, step.MaxNth) {
			calls = append(calls, scenario.Call{Name: own.Before.Name, Nth: nth})
		}
	}
	for nth := 1; nth <= firstCalls; nth++ {
		for _, call := range []step.Call{step.Sync, step.Send, step.Write} {
			calls = append(calls, scenario.Call{Name: call.String(), Nth: nth})
		}
	}
	for _, call := range calls {
		all = append(all, change{how: otherCall, guesses: call.Name != own.Before.Name, apply: func(t *trial) { t.crashBefore(i, call) }})
	}
	if isAtVisit(own) {
		all = append(all, change{how: otherCall, guesses: true, apply: func(t *trial) { t.crashAfterTask(i) }})
	}
	if own.Losing != "" { // a further write is the tail now
		all = slices.Insert(all, 0, ofStep("a power cut that loses more", i, func(s *scenario.Step) { s.Losing = "" }))
	}
	return all
}

func isAtVisit(crash *scenario.Step) bool {
	return crash.When != nil && crash.Target.Kind == scenario.It
}

// crashBefore lets the crash of step i wait for a call. A crash that came right after an action now interrupts it.
func (t *trial) crashBefore(i int, call scenario.Call) {
	crash := &t.Steps[i]
	followsAction := crash.Before.Nth == 0 && crash.AtOnce && i > 0
	crash.Before = call
	if !isAtVisit(crash) {
		crash.For = min(crash.For, 0) // it has no fixed time to count from
	}
	if followsAction {
		previous := t.Steps[i-1]
		t.Steps[i-1].Action = crash.Action
		t.Steps[i-1].Achieved = 0
		crash.Action = previous.Action
		crash.Achieved = 0
	}
}

func (t *trial) crashAfterTask(i int) {
	t.Steps[i].Before = scenario.Call{}
	t.insert(i, scenario.Action{Verb: scenario.Wait})
}

// insert puts an action between the cue and the action of step i.
func (t *trial) insert(i int, a scenario.Action) {
	own := t.Steps[i]
	a.For = scenario.Open
	t.Steps[i].Action = a
	t.Steps[i].Achieved = 0
	t.Steps = slices.Insert(t.Steps, i+1, scenario.Step{Pos: own.Pos, Relative: true, AtOnce: true, Action: own.Action, Achieved: own.Achieved})
}

func insert(how string, i int, a scenario.Action) change {
	return change{how: how, apply: func(t *trial) { t.insert(i, a) }}
}

// repeat lets step i take one more message.
func repeat(i int, a scenario.Action) change {
	a.Met = ""
	return insert("a repeated step", i, a)
}

// swaps exchanges the names of two nodes, because another node may lead now. Only records can show that it does.
func (s *search) swaps() (all []change) {
	names := s.best.played.Machines
	for i, a := range names {
		for _, b := range names[:i] {
			all = append(all, change{how: "other nodes", guesses: !hasRecords(s.Scenario), apply: func(t *trial) { t.swap(a, b) }})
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

// moreLinks lets the steps on links also act on the nodes that none of them names, at one end or at the other.
// A node that the harness has gained may carry messages around a fault.
func moreLinks(t *trial) (all []change) {
	namesLinks := func(s *scenario.Step) bool { return s.Other.Kind == scenario.Named }
	unnamed := slices.DeleteFunc(slices.Clone(t.played.Machines), func(node string) bool {
		return slices.ContainsFunc(t.Steps, func(s scenario.Step) bool {
			return namesLinks(&s) && slices.Contains(slices.Concat(s.Target.Names, s.Other.Names), node)
		})
	})
	for _, endOf := range []func(*scenario.Step) *scenario.Target{
		func(s *scenario.Step) *scenario.Target { return &s.Other },
		func(s *scenario.Step) *scenario.Target { return &s.Target },
	} {
		all = append(all, change{how: "more links", guesses: true, apply: func(t *trial) {
			for i := range t.Steps {
				if end := endOf(&t.Steps[i]); namesLinks(&t.Steps[i]) && end.Kind == scenario.Named {
					end.Names = slices.Concat(end.Names, unnamed)
				}
			}
		}})
	}
	return all
}

// scale multiplies each wait by the next factor.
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
		s.At = (max(s.At+d, 0) + time.Millisecond - 1).Truncate(time.Millisecond)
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
