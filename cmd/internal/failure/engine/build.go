package engine

import (
	"context"

	"github.com/ijongo/ijongo/cmd/internal/failure/place"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/visit"
	"github.com/ijongo/ijongo/internal/base/outline"
	"github.com/ijongo/ijongo/runtime/tool/neighbor/clusters"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A build tells the search for neighbors what has become of the places in the code.
type build struct {
	repro.Harness
	ctx     context.Context
	program outline.Program // nil until it is read
}

func (b *build) Request(r wire.Request) (wire.Outcome, error) { return repro.AskOne(b.ctx, b, r) }

func (b *build) ReadOutline() (found bool, err error) {
	if b.program == nil {
		b.program, err = outline.Read(b.Executable)
	}
	return b.program != nil, err
}

func (b *build) Survey(s *scenario.Scenario, step int, census wire.Outcome) clusters.Survey {
	return place.NewSurvey(s, step, census, b.Description, b.program)
}

func (*build) Around(s *scenario.Scenario, step int, census wire.Outcome, n int) []*scenario.Trigger {
	return visit.CueOf(s, step, census.Played).Around(n)
}

func (*build) Departure(s *scenario.Scenario, o wire.Outcome) string { return repro.Departure(s, o) }

// isRemoved reports whether a fix explains that the trigger of a step of nodes no longer comes. That is so if its
// annotation marks a bad state, or its lock or channel is gone, in a function that still runs.
func (b *build) isRemoved(s *scenario.Scenario, step int) (bool, error) {
	if _, err := b.ReadOutline(); err != nil {
		return false, err
	}
	o, err := b.Request(wire.Request{Input: s.Format(), Touch: true})
	return err == nil && o.Played != nil && b.Survey(s, step, o).Follow().Needless, err
}
