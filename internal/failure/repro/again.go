package repro

import (
	"context"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// flakyRuns is how many runs a flaky input has to pass before its failure counts as gone.
const flakyRuns = 100

// A NotJudged is the error for a stored failure whose runs neither fail nor show that it is fixed.
type NotJudged struct {
	Why        string
	Unrepeated bool // see [Unrepeated]; or else the scenario no longer applies
}

func (e *NotJudged) Error() string { return e.Why }

func inapplicable(why string) error { return &NotJudged{Why: "the scenario no longer applies: " + why} }

// Again runs the input of a stored failure, and returns a run that fails if there is any. The input of a
// cluster is judged as ijongo replay judges it, with other seeds and by the text of its scenario if it has
// one. Its own seed is not enough, because that seed makes another run once the code has changed.
func Again(ctx context.Context, h Harness, input []byte, text string, flaky bool) (o wire.Outcome, err error) {
	o, err = h.Run(ctx, input, false)
	if err == nil && o.Fault == wire.OK && h.IsCluster() {
		return withOtherSeeds(ctx, h, input, text)
	}
	for n := 1; n < flakyRuns && flaky && err == nil && o.Fault == wire.OK; n++ {
		o, err = h.Run(ctx, input, false)
	}
	return o, err
}

func withOtherSeeds(ctx context.Context, h Harness, input []byte, text string) (o wire.Outcome, err error) {
	var s *scenario.Scenario
	if text == "" {
		s, o, err = Convert(ctx, h, input)
	} else if s, err = scenario.Parse([]byte(text)); err != nil {
		err = inapplicable(err.Error())
	}
	if err != nil {
		return o, err
	}
	stored := Failure{Scenario: s}
	switch v, err := Judge(ctx, h, stored, stored.Runs(ReplayRule, h.Description)); {
	case err != nil:
		return o, err
	case v.Result == Inapplicable:
		return o, inapplicable(v.Why)
	case v.Result == Ineffective:
		return o, inapplicable(v.Idle[0].Why)
	case v.Result == Unrepeated:
		return o, &NotJudged{Why: v.Departure, Unrepeated: true}
	default:
		return v.Outcome, nil
	}
}
