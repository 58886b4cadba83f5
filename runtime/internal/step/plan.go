//go:build go1.26

package step

import (
	"time"

	"github.com/ijongo/ijongo/runtime/scenario"
	"github.com/ijongo/ijongo/runtime/sim"
)

// MaxEvents bounds the events of a run, so that each input has a scenario.
const MaxEvents = scenario.MaxNodeSteps

// A Plan has the steps of a run in both forms.
type Plan struct {
	Steps  []scenario.Step
	Events []sim.Event
	Parts  []Part // in order; an event that belongs to none does nothing
}

// A Part is the events of a cue, of an action, or of the end of a fault that has a duration.
type Part struct {
	Step     int // an index into Plan.Steps
	From, To int // a range of Plan.Events

	Waits  time.Duration   // of a cue
	Action scenario.Action // of the other parts
	Ends   bool            // the action ends a fault, and is not written in the step
}

// Acts reports whether the part is the action of its step.
func (p *Part) Acts() bool { return p.Waits == 0 && !p.Ends }

// String returns the part in the words of a scenario.
func (p *Part) String() string {
	if p.Waits > 0 {
		return "after " + p.Waits.String() + ":"
	}
	return p.Action.String()
}

// verbs has the word of a scenario for each verb. Kill also stands for a power cut.
var verbs = [...]scenario.Verb{
	Nothing: -1,
	When:    scenario.Wait,
	Wait:    scenario.Wait, Advance: scenario.Advance, Do: scenario.Do,
	Deliver: scenario.Deliver, Lose: scenario.Lose, Duplicate: scenario.Duplicate, Reorder: scenario.Reorder, Postpone: scenario.Postpone,
	Hold: scenario.Hold, Block: scenario.Block, Partition: scenario.Partition, Release: scenario.Release, Heal: scenario.Heal,
	Pause: scenario.Pause, Resume: scenario.Resume, Kill: scenario.Kill, Start: scenario.Start,
}

// Verbs is the number of verbs.
const Verbs = Verb(len(verbs))

// Word returns the verb as a scenario writes it. Nothing has no word.
func (v Verb) Word() string { return verbs[v].String() }

// losingTail is the word for LosesTail.
const losingTail = "tail"

// isLoop reports whether the step is about a fault of the link from a node to itself, which has no faults.
func (s Step) isLoop() bool { return s.Verb != Deliver && s.Nodes.Len() == 1 && s.Nodes == s.To }
