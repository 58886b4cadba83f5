//go:build go1.26

package step

import (
	"slices"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/refusal"
	"github.com/ijongo/ijongo/runtime/internal/states"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// This file looks up the state of a trigger in the program.

func (r *reader) trigger(t *scenario.Trigger) Step {
	s := Step{Verb: When, Nodes: AllOf(r.setup.Nodes), Trigger: Trigger{Value: t.Value, Becomes: t.Becomes, Nth: t.Nth}}
	if t.On.Kind != scenario.None {
		s.Nodes, s.NodesAre = r.target(t.On, scenario.Target{})
	}
	switch topics := r.states.Named(t.Name); len(topics) {
	case 0:
		full, short := namesOf(r.states.Topics)
		r.fail(t.Pos, "no annotation for %v (%s%s)", t.State, refusal.Hint(t.Name, append(short, full...)), refusal.Listed("the program has", full))
	case 1:
		s.Trigger.Name = topics[0].Name
		r.checkValue(t, topics[0])
	default:
		full, _ := namesOf(topics)
		r.fail(t.Pos, "%s is ambiguous (%s)", t.Name, refusal.Listed("write one of", full))
	}
	return s
}

// checkValue refuses a value that a topic cannot have. Only the values of an item are known before a run.
func (r *reader) checkValue(t *scenario.Trigger, topic *states.Topic) {
	switch {
	case t.Value == "":
	case topic.Kind == states.Place || topic.Kind == states.Check:
		r.fail(t.Pos, "%s has no values (write it alone, or name a point, set, state or max)", t.Name)
	case topic.Item != nil && !slices.ContainsFunc(topic.Item.Bins, func(b ijon.Bin) bool { return b.Name == t.Value }):
		var bins []string
		for _, bin := range topic.Item.Bins {
			if bin.Kind != ijon.Info {
				bins = append(bins, bin.Name)
			}
		}
		r.fail(t.Pos, "%s has no bin %q (%s)", t.Name, t.Value, refusal.Choices(t.Value, "it has", bins))
	}
}

func namesOf(topics []*states.Topic) (full, short []string) {
	for _, topic := range topics {
		full = append(full, topic.Name)
		if topic.Short != "" {
			short = append(short, topic.Short)
		}
	}
	slices.Sort(full)
	return full, short
}
