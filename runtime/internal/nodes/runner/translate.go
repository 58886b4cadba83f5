//go:build go1.27

package runner

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A translation has an input in two forms: as a scenario, which people read, and as a course, which the world plays.
type translation struct {
	input    []byte
	scenario *scenario.Scenario // nil if the text is malformed
	refused  *scenario.Error    // a mistake in the scenario; if it is set, the following fields are nil

	course *course.Course
	spec   *environment.Spec // the harness with the settings of the input
	plan   *course.Plan      // maps the steps of the scenario to the steps of the course
}

// translate converts an input. A mistake in the input is stored in the result, and a mistake of the harness is
// returned as the error.
//
// It caches the latest result. Converting calls the user's function, and doing so again in the run that follows
// [Runner.Read] would add to the coverage of that run.
func (r *Runner) translate(input []byte) (*translation, error) {
	if r.latest != nil && bytes.Equal(r.latest.input, input) {
		return r.latest, nil
	}
	x := &translation{input: bytes.Clone(input)}
	convert := r.fromBytes
	if r.IsText(input) {
		convert = r.fromText
	} else if wire.IsDraft(input) {
		convert = r.fromDraft
	}
	err := convert(x)
	isRefused := errors.As(err, &x.refused)
	if err != nil && !isRefused {
		return nil, err
	}
	r.latest = x
	return x, nil
}

// translateValid is like translate, but also returns an error for a mistake in the input. Such an input can only come
// from a seed, because all other scenarios are checked before their run.
func (r *Runner) translateValid(input []byte) (*translation, error) {
	x, err := r.translate(input)
	if err != nil {
		return nil, err
	}
	if x.refused != nil {
		return nil, fmt.Errorf("a seed of the search is a scenario, or a mutation of one (move it to testdata/scenarios/%s): %w", r.name, x.refused)
	}
	return x, nil
}

// fromBytes fills in x from a byte input. Its header gives the settings, and each of its events gives one step.
func (r *Runner) fromBytes(x *translation) (err error) {
	x.course = new(course.Course)
	if x.spec, err = r.world.Harness.FromBytes(x.course, x.input); err != nil {
		return err
	}
	x.scenario, x.plan = x.course.Write(&x.spec.Setup)
	x.scenario.Test = r.name
	return nil
}

// textOf returns the scenario of the latest run's course. The scenario has no "test" line, so that a replay takes the
// build from its campaign. The hash marks it as drawn by a search, so its steps need not all have an effect.
func (r *Runner) textOf(c *course.Course) []byte {
	s, _ := c.Write(&r.world.Spec().Setup)
	s.Run = r.Hash()
	s.Stages = scenario.Stages(stagesOf(r.goal))
	return s.Format()
}

// fromText fills in x from the text of a scenario. It returns a *scenario.Error for a mistake in the text.
func (r *Runner) fromText(x *translation) error {
	h := r.world.Harness
	s, err := scenario.Parse(x.input)
	if err != nil {
		return err
	}
	x.scenario = s
	if !s.IsForNodes() {
		return s.PosOf("scenario", "").Errorf("the scenario is for a cluster of servers, and this is a harness of nodes (write: %s)",
			scenario.ForNodes.FirstLine())
	}
	spec, err := h.SpecWith(s.Set)
	if err != nil {
		return err
	}
	for _, c := range s.Set {
		if err := r.checkSetting(c, spec.Settings); err != nil {
			return err
		}
	}
	course, plan, mistake := h.Read(s, &spec.Setup, r.world.Learned.States)
	if mistake != nil {
		return mistake
	}
	x.spec = spec
	x.plan = plan
	x.course = course
	return nil
}

// checkSetting returns a *scenario.Error unless the harness has declared the setting and the value of a "set" line.
func (r *Runner) checkSetting(c scenario.Choice, declared []course.Setting) error {
	i := slices.IndexFunc(declared, func(s course.Setting) bool { return s.Name == c.Name })
	if i >= 0 && slices.Contains(declared[i].Values, c.Value) {
		return nil
	}
	// Without the setting, the harness has no requests left that could hide anything.
	if c.Name == course.FirstPhaseSetting && i < 0 {
		return nil
	}
	if err := r.world.Harness.CheckChoice(c); err != nil {
		return c.Pos.Errorf("%v", err)
	}
	if i < 0 {
		return c.Pos.Errorf("the harness has %s only with other settings (set those too, or delete the line)", c.Name)
	}
	return c.Pos.Errorf("%s has the value %q only with other settings (%s)", c.Name, c.Value, refusal.Listed("write one of", declared[i].Values))
}
