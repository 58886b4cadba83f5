//go:build go1.27

package course

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file looks up the state of a trigger in the program.

// trigger returns the When step for a trigger, whose name has to mean exactly one full name of a topic.
func (r *reader) trigger(t *scenario.Trigger) Step {
	s := Step{Verb: nemesis.When, Nodes: AllOf(r.setup.Nodes), Trigger: Trigger{Value: t.Value, Becomes: t.Becomes, Nth: t.Nth}}
	if t.On.Kind != scenario.None {
		s.Nodes, s.NodesAre = r.target(t.On, scenario.Target{})
	}
	if t.Kind == scenario.Code { // only a run can show whether the program has the place
		if !r.setup.Goroutines && !strings.HasPrefix(t.Name, CallbackPrefix) {
			r.fail(t.Pos, "only nodes with goroutines stop at locks and channels (write c.Goroutines = true, or name an annotation or a callback)")
		}
		s.Trigger.Name = t.Name
		s.Trigger.InCode = true
		return s
	}
	topics := r.states.Named(t.Name)
	names, _ := namesOf(topics)
	switch len(names) {
	case 0:
		full, short := namesOf(r.states.Topics)
		hint := refusal.Hint(t.Name, append(short, full...))
		r.fail(t.Pos, "no annotation for %v (%s%s)", t.State, hint, refusal.Listed("the program has", full))
	case 1:
		s.Trigger.Name = names[0]
		r.checkValue(t, topics)
	default:
		r.fail(t.Pos, "%s is ambiguous (%s)", t.Name, refusal.Listed("write one of", names))
	}
	return s
}

// checkValue refuses a trigger whose value none of the topics can have. The values of a covergroup's item are its bins,
// and a Place or Check has no values.
func (r *reader) checkValue(t *scenario.Trigger, topics []*states.Topic) {
	var bins []string
	for _, topic := range topics {
		switch {
		case topic.Item != nil:
			for _, bin := range topic.Item.Bins {
				bins = append(bins, bin.Name)
			}
		case topic.Kind != states.Place && topic.Kind != states.Check:
			return // the values of this annotation are not known before a run
		}
	}
	if t.Value == "" || slices.Contains(bins, t.Value) {
		return
	}
	if bins == nil {
		r.fail(t.Pos, "%s has no values (write it alone, or name a point, set, state or max)", t.Name)
	} else {
		r.fail(t.Pos, "%s has no bin %q (%s)", t.Name, t.Value, refusal.Choices(t.Value, "it has", bins))
	}
}

// namesOf returns the distinct full names of the topics, and the names of items without their groups.
func namesOf(topics []*states.Topic) (full, short []string) {
	for _, topic := range topics {
		full = append(full, topic.Name)
		if topic.Short != "" {
			short = append(short, topic.Short)
		}
	}
	return ordered.Distinct(full), short
}
