//go:build go1.26

package step

import (
	"time"

	"github.com/ijongo/ijongo/runtime/scenario"
)

// MaxEvents bounds the events of a byte input, so that each has a scenario.
const MaxEvents = scenario.MaxNodeSteps

// A Plan relates the steps of a scenario to those of its course.
type Plan struct {
	Steps []scenario.Step
	Parts []Part // in order
}

// A Part is the cue or the action of a scenario's step.
type Part struct {
	Step  int // an index into Plan.Steps
	Event int // the index of its first step in the course
	IsCue bool

	Waits time.Duration // of a cue without a trigger
}

// Words returns a part as a scenario writes it.
func (p *Plan) Words(part Part) string {
	switch s := &p.Steps[part.Step]; {
	case !part.IsCue:
		return s.Action.String()
	case s.When != nil:
		return "when " + s.When.String() + ":"
	}
	return "after " + part.Waits.String() + ":"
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

// lacksLink reports whether a step on links names none that it could act on. The link from a node to itself has no faults.
func (s Step) lacksLink() bool {
	if s.Verb < Deliver || s.Verb > Release {
		return false
	}
	isEmpty := s.NodesAre == Named && s.Nodes == 0 || s.ToAre == Named && s.To == 0
	isLoop := s.NodesAre == s.ToAre && (s.NodesAre == It || s.NodesAre == Named && s.Nodes.Len() == 1 && s.Nodes == s.To)
	return isEmpty || isLoop && s.Verb != Deliver
}
