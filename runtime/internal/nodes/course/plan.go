//go:build go1.27

package course

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// MaxEvents bounds the events of a byte input, so that every input can be written as a scenario.
const MaxEvents = scenario.MaxNodeSteps

// A Plan maps the steps of a scenario to the steps of its course, so that reports can use the scenario's words.
type Plan struct {
	Steps []scenario.Step
	Parts []Part // in order
}

// A Part is one half of a scenario's step. For example, "after 1s: kill a" has the cue "after 1s" and the action "kill
// a". In a course they are separate steps.
type Part struct {
	Step  int // an index into Plan.Steps
	Event int // the index in Course.Steps at which the part begins
	IsCue bool

	Waits time.Duration // how long a cue without a trigger waits
}

// Words returns a part as a scenario writes it.
func (p *Plan) Words(part Part) string {
	s := &p.Steps[part.Step]
	switch {
	case !part.IsCue:
		return s.Action.String()
	case s.When != nil:
		return "when " + s.When.String() + ":"
	}
	return "after " + part.Waits.String() + ":"
}

// lossWords has what follows "losing" in a scenario. A power cut that loses all of every file needs no such clause.
var lossWords = [...]string{LosesAll: "writes", LosesTail: "tail", LosesSome: "some"}

// lacksLink reports whether a step acts on links, but selects no link that it could act on. Only Deliver can act on the
// link from a node to itself, because that link has no faults.
func (s Step) lacksLink() bool {
	if !s.Verb.Is(nemesis.OnLinks) {
		return false
	}
	hasNoSender := s.NodesAre == Named && s.Nodes == 0
	hasNoReceiver := s.ToAre == Named && s.To == 0
	if hasNoSender || hasNoReceiver {
		return true
	}
	return s.isLoop() && s.Verb != nemesis.Deliver
}

// isLoop reports whether the step selects only the link from one node to itself.
func (s Step) isLoop() bool {
	if s.NodesAre == Named && s.ToAre == Named {
		return s.Nodes.Len() == 1 && s.Nodes == s.To
	}
	return s.NodesAre == It && s.ToAre == It
}
