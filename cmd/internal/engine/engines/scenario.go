package engines

import (
	"cmp"
	"context"
	"errors"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Parse returns an input of a target with its scenario, if it is the text of one. A harness refuses a malformed
// scenario without a run, so the input of a failure is never malformed.
func Parse(data []byte, d *wire.Description) repro.Input {
	in := repro.Input{Data: data}
	if Of(d).HasScenarios() && scenario.Is(data) {
		in.Scenario, _ = scenario.Parse(data) // nil if it is malformed
	}
	return in
}

// Lasting returns an input in the form in which its failure is confirmed; see [engine.Inputs].
func Lasting(ctx context.Context, h repro.Harness, in repro.Input) (repro.Input, error) {
	if Of(h.Description).KeepsBytes() {
		return in, nil
	}
	s, err := FailureOf(h, in).Steps(ctx)
	if s == nil {
		return in, err
	}
	return repro.InputOf(s), nil
}

// Convert returns the scenario of an input, and the outcome of its run. If the run fails, the scenario
// expects the same failure.
func Convert(ctx context.Context, r repro.Runner, input []byte) (s *scenario.Scenario, o wire.Outcome, err error) {
	s, _, err = repro.Read(ctx, r, input)
	if s == nil {
		return nil, o, cmp.Or(err, errors.New("the input has no scenario, since the harness does not work with it (ijongo replay says why)"))
	}
	o, err = r.Run(ctx, s.Format(), false)
	if o.Played != nil && (o.Ending != wire.OK || !OfScenario(s).KeepsBytes()) { // the hash marks it as drawn; see rules.Drawn
		s.Run = o.Played.Hash
	}
	if o.Played != nil && o.Ending != wire.OK {
		s.Expect = o.Key
	}
	return s, o, err
}

// Expect makes a scenario expect the failure of a run.
func Expect(s *scenario.Scenario, o wire.Outcome) {
	s.Expect = For(s).Expectation(o.Key)
	s.Check = rules.CheckOf(o)
}
