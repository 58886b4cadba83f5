//go:build go1.26

package target

import (
	"bytes"
	"errors"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/refusal"
	"github.com/ijongo/ijongo/runtime/internal/step"
	"github.com/ijongo/ijongo/runtime/internal/world"
	"github.com/ijongo/ijongo/runtime/scenario"
	"github.com/ijongo/ijongo/runtime/sim"
)

// A translation is an input in both forms.
type translation struct {
	input    []byte
	scenario *scenario.Scenario // nil if the text is malformed
	refused  *scenario.Error    // if set, the following fields are not

	bytes []byte
	spec  *world.Spec
	plan  *step.Plan
}

// translate converts an input. The error is a mistake of the harness. The latest result is kept, so that a run
// after [Target.Read] does not count the conversion's call of the user's function as its own coverage.
func (t *Target) translate(input []byte) (*translation, error) {
	if t.latest != nil && bytes.Equal(t.latest.input, input) {
		return t.latest, nil
	}
	x := &translation{input: bytes.Clone(input)}
	convert := t.fromBytes
	if t.IsText(input) {
		convert = t.fromText
	}
	if err := convert(x); err != nil && !errors.As(err, &x.refused) {
		return nil, err
	}
	t.latest = x
	return x, nil
}

func (t *Target) fromBytes(x *translation) (err error) {
	h := t.world.Harness
	x.bytes = t.bounded(x.input)
	header := make(step.Header, h.Format.Config)
	h.Format.Configuration(x.bytes, header)
	if x.spec, err = h.SpecOf(header); err != nil {
		return err
	}
	setup := &x.spec.Setup
	events := make([]sim.Event, h.Format.Events(x.bytes))
	for i := range events {
		events[i] = h.Format.Event(x.bytes, i)
	}
	x.plan = h.Write(events, setup)
	x.scenario = &scenario.Scenario{
		OfNodes: true,
		Test:    t.name,
		Seed:    h.Format.Seed(x.bytes),
		Without: header.Away(setup).Target(0, setup.Nodes),
		Steps:   x.plan.Steps,
	}
	for _, s := range setup.Settings {
		x.scenario.Set = append(x.scenario.Set, scenario.Choice{Name: s.Name, Value: s.Values[s.Chosen]})
	}
	return nil
}

// fromText returns a *scenario.Error for a mistake in the text.
func (t *Target) fromText(x *translation) error {
	h := t.world.Harness
	s, err := scenario.Parse(x.input)
	if err != nil {
		return err
	}
	x.scenario = s
	if !s.OfNodes {
		return s.PosOf("scenario", "").Errorf("version %d is for clusters of servers, and this is a harness of nodes (write: ijongo scenario %d)",
			scenario.Version, scenario.NodesVersion)
	}
	spec, err := h.SpecWith(s.Set)
	if err != nil {
		return err
	}
	for _, c := range s.Set {
		if err := t.checkSetting(c, spec.Settings); err != nil {
			return err
		}
	}
	plan, away, mistake := h.Read(s, &spec.Setup)
	if mistake != nil {
		return mistake
	}
	x.spec = spec
	x.plan = plan
	x.bytes = h.Format.Header(s.Seed, h.NewHeader(&spec.Setup, away)...)
	for _, e := range plan.Events {
		x.bytes = h.Format.Append(x.bytes, e)
	}
	return nil
}

// checkSetting returns a *scenario.Error unless the harness has taken a line set.
func (t *Target) checkSetting(c scenario.Choice, declared []step.Setting) error {
	i := slices.IndexFunc(declared, func(s step.Setting) bool { return s.Name == c.Name })
	if i >= 0 && slices.Contains(declared[i].Values, c.Value) {
		return nil
	}
	if err := t.world.Knows(c); err != nil {
		return c.Pos.Errorf("%v", err)
	}
	if i < 0 {
		return c.Pos.Errorf("the harness has %s only with other settings (set those too, or delete the line)", c.Name)
	}
	return c.Pos.Errorf("%s has the value %q only with other settings (%s)", c.Name, c.Value, refusal.Listed("write one of", declared[i].Values))
}
