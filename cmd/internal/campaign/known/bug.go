package known

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Bug is the scenario of a known bug of a cluster or of nodes. A search goes past the runs that have its
// cause, and reports other causes of the same check. A Known belongs to one target.
type Bug struct {
	*judge.Scenario

	studied bool
	Cause   *cause.Cause // nil if it no longer fails
}

// Bugs are the known bugs of a target. Until they have been studied, they explain nothing.
type Bugs []*Bug

// Options say how known bugs are studied.
type Options struct {
	Target      process.Target
	Timeout     time.Duration // of one run; 0 is none
	Shrink      time.Duration // for shrinking a scenario whose cause is vague; 0 is no limit
	Unminimized bool          // no scenario is shrunk
	Logf        func(string, ...any)
}

// Study finds the causes of the known scenarios, unless it has done so.
func (bugs Bugs) Study(ctx context.Context, d *wire.Description, c Options) error {
	r := process.NewRunner(c.Target, 2*c.Timeout)
	defer r.Fresh()
	for _, k := range bugs {
		if k.studied {
			continue
		}
		if err := engines.Of(d).Refuse(engine.KnowScenario, c.Target.Name); err != nil {
			return k.Errorf(scenario.Pos{}, "%v", err)
		}
		if err := c.study(ctx, r, d, k); err != nil {
			return err
		}
		k.studied = true
	}
	return nil
}

func (c *Options) study(ctx context.Context, r *process.Runner, d *wire.Description, k *Bug) error {
	s, h := k.Clone(), r.Harness(d)
	recorded := &judge.Scenario{Scenario: s}
	v, err := judge.Judge{Harness: h}.Decide(ctx, recorded, recorded.Runs(engines.ReplayRule, h.Description))
	switch {
	case err != nil:
		return err
	case v.Result == rules.Inapplicable, v.Result == rules.Unrepeated:
		return k.Errorf(v.Pos, "%s", v.Doubt())
	case v.Variant != nil: // it may be another bug, which nobody has accepted
		c.Logf("known %s fails only %s; it hides nothing (if that is the same bug, save it with ijongo minimize -o FILE)", k.Path, v.Variant.How)
		return nil
	case !rules.Expected(s, v.Outcome), v.Result != rules.Fails:
		c.Logf("known %s no longer fails as it expects, in %s; it hides nothing", k.Path, plural.Of(v.Tried, "run"))
		return nil
	case repro.Fatal(v.Outcome.Ending):
		return k.Errorf(scenario.Pos{}, "its run does not end in order: %s (give -known a regular expression)", v.Outcome.Key)
	}
	s, v.Outcome, err = judge.Judge{Harness: h}.Editable(ctx, s, v)
	if err != nil {
		return err
	}
	c.Logf("measuring what the known %s needs, which takes dozens of runs (a regular expression for -known takes none)", k.Path)
	l := lab.New(ctx, r, (&folder.Failure{Key: v.Outcome.Key, Text: v.Outcome.Text, Facts: v.Outcome.Facts}).Same())
	effort := cause.IfShort
	if c.Unminimized {
		effort = cause.Thoroughly
	}
	found, err := engines.For(s).Of(l, s, v.Outcome.Key, effort)
	if err == nil && !found.Known() && !c.Unminimized {
		found, err = c.studyShrunk(ctx, r, h, found, l)
	}
	if err == nil {
		err = found.Detail(l)
	}
	if err != nil {
		return err
	}
	// A scenario without a line "cause" may have needless steps. In the binary that has recorded it, no bug is new.
	asRecorded := s.Cause == "" && s.Digest != 0 && s.Digest == repro.Digest(k.Scenario.Scenario, v.Outcome.Played)
	if stated := engines.For(s).Stated(k.Scenario.Scenario); !asRecorded && found.NeedsLessThan(stated) {
		return k.Errorf(k.PosOf("cause", stated), "its failure needs less now than it states: %q, and not %q (if another bug is the reason, fix that; to accept this too, write the line: cause %[1]q)",
			found.String(), stated)
	}
	found.Accept()
	k.Cause = found
	c.Logf("known %s: %s; cause: %s", k.Path, quote.Line(found.Key), quote.Line(found.String()))
	return nil
}

// studyShrunk returns the cause of a scenario after shrinking it.
func (c *Options) studyShrunk(ctx context.Context, r *process.Runner, h repro.Harness, vague *cause.Cause, l *lab.Lab) (*cause.Cause, error) {
	limited, stop := r.Limit(ctx, c.Shrink)
	defer stop()
	smaller, err := engines.FailureOf(h, repro.InputOf(vague.Scenario)).Shrink(limited, l, shrink.Goal{})
	if err != nil && !errors.Is(err, context.Canceled) {
		return nil, err
	}
	l.SetBudget(ctx)
	return engines.For(smaller.Scenario).Of(l, smaller.Scenario, vague.Key, cause.Thoroughly)
}

// Causes returns those of the known scenarios that fail with a key.
func (bugs Bugs) Causes(key string) (all []*cause.Cause) {
	for _, k := range bugs {
		if k.Cause != nil && k.Cause.Concerns(key) {
			all = append(all, k.Cause)
		}
	}
	return all
}

// HasScenario reports whether s, which may be nil, has the steps and settings of a known scenario that still fails. Its
// cause may be too vague to recognize its own runs by.
func (bugs Bugs) HasScenario(s *scenario.Scenario) bool {
	moves := func(s *scenario.Scenario) string {
		s = s.Clone()
		s.Forget()
		return string((&scenario.Scenario{Set: s.Set, Steps: s.Steps}).Format())
	}
	return s != nil && slices.ContainsFunc(bugs, func(k *Bug) bool {
		return k.Cause != nil && k.Expect == s.Expect && moves(k.Scenario.Scenario) == moves(s)
	})
}

// StillFail reports whether some known scenario still fails, so that a search has to go past its runs.
func (bugs Bugs) StillFail() bool {
	return slices.ContainsFunc(bugs, func(k *Bug) bool { return k.Cause != nil })
}

// Explain reports whether a failing run of the target, which d describes, has the cause of one of the bugs. It makes a
// few runs with r.
func (bugs Bugs) Explain(ctx context.Context, r *process.Runner, d *wire.Description, o wire.Outcome) (bool, error) {
	causes := bugs.Causes(o.Key)
	if len(causes) == 0 || repro.Fatal(o.Ending) {
		return false, nil
	}
	a, err := r.Failure(engines.Parse(o.Input, d), d).Ascribe(ctx, ctx, causes, o.Key)
	return a.Cause != nil, err
}
