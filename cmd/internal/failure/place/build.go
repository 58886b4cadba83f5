package place

import (
	"context"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/visit"
	"github.com/ijongo/ijongo/internal/base/outline"
	"github.com/ijongo/ijongo/runtime/tool/neighbor/clusters"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Build tells the search for neighbors what has become of the places in the code.
type Build struct {
	repro.Harness
	ctx     context.Context
	program outline.Program // nil until it is read
}

// NewBuild returns the build of a harness. Its runs end with ctx.
func NewBuild(ctx context.Context, h repro.Harness) *Build { return &Build{Harness: h, ctx: ctx} }

func (b *Build) Request(r wire.Request) (wire.Outcome, error) { return repro.AskOne(b.ctx, b, r) }

func (b *Build) ReadOutline() (found bool, err error) {
	if b.program == nil {
		b.program, err = outline.Read(b.Executable)
	}
	return b.program != nil, err
}

func (b *Build) Survey(s *scenario.Scenario, step int, census wire.Outcome) clusters.Survey {
	return NewSurvey(s, step, census, b.Description, b.program)
}

func (*Build) Around(s *scenario.Scenario, step int, census wire.Outcome, n int) []*scenario.Trigger {
	return visit.CueOf(s, step, census.Played).Around(n)
}

func (*Build) Departure(s *scenario.Scenario, o wire.Outcome) string { return repro.Departure(s, o) }

// IsRemoved reports whether a fix explains that the trigger of a step of nodes no longer comes. That is so if its
// annotation marks a bad state, or its lock or channel is gone, in a function that still runs.
func (b *Build) IsRemoved(s *scenario.Scenario, step int) (bool, error) {
	if _, err := b.ReadOutline(); err != nil {
		return false, err
	}
	o, err := b.Request(wire.Request{Input: s.Format(), Touch: true})
	return err == nil && o.Played != nil && b.Survey(s, step, o).Follow().Needless, err
}
