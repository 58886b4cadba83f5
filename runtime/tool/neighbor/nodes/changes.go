//go:build go1.27

package nodes

import (
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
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
	laterStarts := s.delaysInTimeouts(firstStep, 1, 2, 5)
	lists := [][]change{scales, laterStarts, s.swaps(), moreLinks(t)}
	// Go backwards from the last step. Each step needs at least one run, so take no more steps than there are runs.
	earliest := max(len(t.Steps)-s.runsLeft, 0)
	for i := len(t.Steps) - 1; i >= earliest; i-- {
		lists = append(lists, s.changesAt(t, i))
	}
	return ordered.InTurns(lists...)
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
		editStep(otherWaits, i, func(edited *scenario.Step) { scaleStep(edited, drawFactor) }),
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
		all = ordered.InTurns(otherVisits(original.When, i), s.otherPlaces(t, i))
	}
	if original.IsCrash() {
		all = append(all, otherCrashes(t, i)...)
	}
	if takesWaitingMessages(original) {
		all = append(all, takeOneMore(i, original.Action), deliverOneFirst(i, original.Action))
	}
	if original.Verb == scenario.Lose || original.Verb == scenario.Deliver {
		all = append(all, takeAll(i))
	}
	return append(all, s.delaysInTimeouts(i, latency, 2*latency)...)
}

func editStep(how string, i int, apply func(*scenario.Step)) change {
	return change{how: how, apply: func(t *trial) { apply(&t.Steps[i]) }}
}

// around returns n+1, n-1, n+2, n-2 and so on, up to a distance of course.MaxNth. It keeps only numbers from 1 to most.
func around(n, most int) (others []int) {
	for d := 1; d <= course.MaxNth; d++ {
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

// insertAction gives step i a new action, and moves its old action to a step that follows at once. For example,
// inserting "heal" turns "after 1s: kill a" into the two steps "after 1s: heal" and "kill a".
func (t *trial) insertAction(i int, a scenario.Action) {
	original := t.Steps[i]
	a.For = scenario.Open // no duration
	t.Steps[i].Action = a
	t.Steps[i].Achieved = 0 // the recorded effects move with the old action
	t.Steps = slices.Insert(t.Steps, i+1, scenario.Step{
		Pos:      original.Pos,
		Relative: true,
		AtOnce:   true,
		Action:   original.Action,
		Achieved: original.Achieved,
		Rejected: original.Rejected,
	})
}

// takesWaitingMessages reports whether a step acts once, on the messages that wait on its links. In contrast, a step
// such as "lose every MsgApp" goes on taking new messages.
func takesWaitingMessages(s *scenario.Step) bool { return s.Verb.TakesMessages() && s.Every == "" }

// takeAll lets step i take all messages that wait on its links, and not only the first of each link.
func takeAll(i int) change {
	return editStep("all messages of a link", i, func(s *scenario.Step) { s.Everything = takesWaitingMessages(s) })
}

// deliverOneFirst delivers a message on each link of step i, so that the step's action a takes the next message.
func deliverOneFirst(i int, a scenario.Action) change {
	deliver := scenario.Action{Verb: scenario.Deliver, Target: a.Target, Other: a.Other}
	return change{how: "a further delivery", apply: func(t *trial) { t.insertAction(i, deliver) }}
}

// takeOneMore repeats the action a of step i, so that it takes one more message.
func takeOneMore(i int, a scenario.Action) change {
	a.Met = "" // the further message may be of any kind
	return change{how: "a repeated step", apply: func(t *trial) { t.insertAction(i, a) }}
}
