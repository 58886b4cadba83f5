package stored

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// failure returns the input with what was recorded of it. Bytes are expected to fail with key.
func (in *Input) failure(key string) judge.Failure {
	if in.IsScenario() {
		return in.Scenario
	}
	return judge.Input{Input: in.Flat, Key: key, Rate: lab.Rate(in.Recorded.Near)}
}

// Confirm judges a fix by the input and up to n similar ones, or if n is 0, by [engines.ConfirmRule].
// A byte input passes only if its scenario does not fail as before either, as in Replay. It reports
// whether the verdict is that of a scenario.
func (in *Input) Confirm(ctx context.Context, n int) (v *rules.Verdict, ofScenario bool, err error) {
	switch near := in.Recorded.Near; {
	case in.IsScenario():
	case !in.InFailure && inCampaign(in.Path): // such as an entry of the corpus
		return nil, false, in.errorf("%s: not the input of a recorded failure (name one, such as .ijongo/FuzzXxx/failures/NAME)", in.Path)
	case near.Hits == 0 && near.Runs > 0:
		return nil, false, in.errorf("%s: none of %s like it failed before either, so that nothing can be learned from them (search again: ijongo fuzz)", in.Path, plural.Of(near.Runs, "input"))
	}
	if err := in.Redraw(ctx); err != nil {
		return nil, false, err
	}
	f := in.failure(in.Recorded.Key)
	if !in.IsScenario() && in.Recorded.Key == "" {
		f = judge.Input{Input: in.Flat, AnyKey: true}
	}
	v, err = in.judge(ctx, f, engines.ConfirmRule, n)
	if err != nil || in.IsScenario() || in.Scenario == nil || v.Result != rules.Fixed {
		return v, in.IsScenario(), err
	}
	in.Target.Logf("the inputs pass; trying %s", quote.ShortPath(in.Scenario.Path))
	if other, err := in.JudgeScenario(ctx, n); err != nil || other.Result == rules.Fails || other.Result == rules.Unrepeated {
		return other, true, err
	}
	return v, false, nil
}

// NoOtherSeeds is the number of seeds with which a scenario makes only its own run.
const NoOtherSeeds = -1

// JudgeScenario judges the scenario of the input with at most the given number of other seeds. If seeds is 0,
// [engines.ReplayRule] decides the number.
func (in *Input) JudgeScenario(ctx context.Context, seeds int) (*rules.Verdict, error) {
	return in.judge(ctx, in.Scenario, engines.ReplayRule, seeds)
}

func (in *Input) judge(ctx context.Context, f judge.Failure, rule engines.Rule, n int) (*rules.Verdict, error) {
	if n == 0 && (in.Kind != CampaignScenario || in.InFailure) { // an entry of the corpus stands for one run
		n = f.Runs(rule, in.Description)
	}
	return judge.Judge{Harness: in.Harness, Code: in.runner.Target().Checks}.Decide(ctx, f, max(n, 0))
}

// Account returns what decides the exit code of the runs behind a verdict.
func (in *Input) Account(v *rules.Verdict) verdict.Account {
	a := v.Account()
	if !v.Failed() && in.LacksValue() != nil {
		a.Untested++
	}
	return a
}

// LacksValue returns an error if a pass of saved bytes proves nothing, because the value of a variable is not
// recorded. For a scenario, its verdict says that.
func (in *Input) LacksValue() error {
	isFailure := in.Recorded.Key != "" || !args.NoteOf(in.text).IsZero()
	if why := rules.WhyUnrecorded(in.Target.Info.Env); why != "" && isFailure && !in.IsScenario() {
		return fmt.Errorf("%s: %s", in.Path, quote.Line(why))
	}
	return nil
}

// AccountOf is like Account, for a single run. If the target now skips the input of a failure, the failure
// does not count as fixed.
func (in *Input) AccountOf(o wire.Outcome) verdict.Account {
	a := in.Account(rules.OfRun(o, ""))
	if o.Skipped && in.InFailure {
		a.Silent = 1
	}
	return a
}

// Inconclusive returns an error at the steps of the scenario if a verdict is neither a failure nor a pass.
func (in *Input) Inconclusive(v *rules.Verdict) error {
	isUnchecked := v.Pos == in.Scenario.PosOf("expect", in.Scenario.Expect)
	switch lacking := v.LacksValue(); {
	case lacking != nil:
		return in.Scenario.Errorf(lacking.Pos, "%s", quote.Line(lacking.Msg))
	case v.Result == rules.Inapplicable && (v.Tried == 1 || v.Effective > 0 || v.StageIsGone || isUnchecked), v.Result == rules.Unrepeated:
		return in.Scenario.Errorf(v.Pos, "%s", v.Doubt())
	case v.Result == rules.Inapplicable:
		words := engines.For(in.Scenario.Scenario).Words()
		advice := words.TriggerGone
		if rules.RecordsFailure(in.Scenario.Scenario) {
			advice = words.PlaceGone
		}
		return errors.Join(in.Scenario.Errorf(v.Pos, "%s (no run of %d took all steps)", v.Doubt(), v.Tried), errors.New("ijongo: "+advice))
	case v.Result == rules.Ineffective:
		return errors.Join(append(in.IdleSteps(v), fmt.Errorf("ijongo: no run of %d fails, but that is no pass: the steps above did not act as written in any of them", v.Tried))...)
	}
	return nil
}

// IdleSteps says which steps of the scenario have had no effect, and why.
func (in *Input) IdleSteps(v *rules.Verdict) (errs []error) {
	const mostListed = 10 // a drawn run has thousands of steps
	for i, idle := range v.Idle {
		if i == mostListed && len(v.Idle) > 2*mostListed {
			return append(errs, in.Scenario.Errorf(in.Scenario.Steps[idle.Step].Pos, "from here on, %s had no effect", plural.Of(len(v.Idle)-i, "more step")))
		}
		errs = append(errs, in.Scenario.Errorf(in.Scenario.Steps[idle.Step].Pos, "%s", idle.Why))
	}
	return errs
}

// Reseed gives the scenario a seed with which it fails as it expects, and fills in the values that it has
// left out. It returns the outcome of that run.
func (in *Input) Reseed(ctx context.Context) (wire.Outcome, error) {
	v, err := in.JudgeScenario(ctx, in.failure(in.Recorded.Key).Runs(engines.ReplayRule, in.Description))
	if err != nil {
		return wire.Outcome{}, err
	}
	if v.Result == rules.FailsOtherwise {
		return v.Outcome, in.errorf("%s fails with %q, and never as it expects (correct its line expect)", in.Path, v.Outcome.Key)
	}
	if v.Result != rules.Fails {
		return v.Outcome, cmp.Or(in.Inconclusive(v), in.errorf("%s does not fail as it expects, with %s (ijongo replay -seeds N tries more)", in.Path, plural.Of(v.Seeds(), "seed")))
	}
	if v.Variant != nil {
		in.Target.Logf("the scenario does not fail as written, but fails %s", v.Variant.How)
	}
	s, o, err := judge.Judge{Harness: in.Harness}.Editable(ctx, in.Scenario.Scenario, v)
	if err != nil {
		return o, err
	}
	if !rules.Expected(s, o) { // its check fails with other words
		engines.Expect(s, o)
	}
	repro.Complete(s, o.Played)
	in.Scenario.Scenario = s
	in.Flat = repro.InputOf(s)
	return o, nil
}

// Redraw gives the saved bytes of a failure another seed if only that makes it fail; see [judge.Judge.Redraw].
// The file stays as it is.
func (in *Input) Redraw(ctx context.Context) error {
	saved := folder.Failure{Name: filepath.Base(in.Path), Key: in.Recorded.Key}
	isFailure := saved.Key != "" || judge.FailureName.MatchString(saved.Name)
	isHang := strings.HasPrefix(cmp.Or(saved.Key, saved.Name), string(wire.Hang)) // a further run would cost the timeout
	if !in.Draws || in.IsScenario() || !isFailure || isHang {
		return nil
	}
	defer in.runner.Fresh() // the caller's run must not depend on these
	if own, err := in.Run(ctx, in.Flat.Data, false); err != nil || own.Ending != wire.OK {
		return err
	}
	o, err := judge.Judge{Harness: in.Harness}.Redraw(ctx, in.Flat, saved.Matches)
	if o != nil {
		in.Target.Logf("the input has passed, but its events fail with another seed (ijongo minimize -o FILE saves that run)")
		in.Flat = engines.Parse(o.Input, in.Description)
	}
	return err
}

// SeedRate runs the scenario with the given number of other seeds, and returns how often it fails as it
// expects. It takes the seeds of a verdict, so that the two cannot contradict each other.
func (in *Input) SeedRate(ctx context.Context, seeds int) (lab.Rate, error) {
	s := in.Scenario.Scenario
	l := lab.New(ctx, in.Runner, func(o wire.Outcome) bool { return rules.FailsCheck(s, o) })
	nth := func(i int) lab.Variant { return lab.Variant{Scenario: lab.Verdict.Of(s, i)} }
	return l.Rate(lab.Series(cmp.Or(seeds, in.Engine.Budget().Similar), nth)...), l.Err()
}
