package campaign

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Known is the scenario of a known bug of a cluster or of nodes. A search goes past the runs that have its
// cause, and reports other causes of the same check. A Known belongs to one target.
type Known struct {
	Path     string // for messages
	Scenario *scenario.Scenario

	studied bool
	cause   *cause.Cause // nil if it no longer fails
}

// Errorf returns an error at a place in the file.
func (k *Known) Errorf(at scenario.Pos, format string, args ...any) error {
	return (&judge.Scenario{Path: k.Path}).Errorf(at, format, args...)
}

// studyKnown finds the causes of the known scenarios, unless it has done so.
func (c *Config) studyKnown(ctx context.Context, d *wire.Description) error {
	r := NewRunner(c.Target, 2*c.Timeout)
	defer r.Fresh()
	for _, k := range c.Known {
		if k.studied {
			continue
		}
		if !engine.Of(d).Causes {
			return k.Errorf(scenario.Pos{}, "%s is neither a simulated cluster nor a harness of nodes (give -known a regular expression)", c.Target.Name)
		}
		if err := c.study(ctx, r, d, k); err != nil {
			return err
		}
		k.studied = true
	}
	return nil
}

func (c *Config) study(ctx context.Context, r *Runner, d *wire.Description, k *Known) error {
	s, h := k.Scenario.Clone(), r.harness(d)
	recorded := &judge.Scenario{Scenario: s}
	v, err := judge.Judge{Harness: h}.Decide(ctx, recorded, recorded.Runs(engine.ReplayRule, h.Description))
	switch {
	case err != nil:
		return err
	case v.Result == rules.Inapplicable, v.Result == rules.Unrepeated:
		return k.Errorf(v.Pos, "%s", v.Doubt())
	case v.Variant != nil: // it may be another bug, which nobody has accepted
		c.logf("known %s fails only %s; it hides nothing (if that is the same bug, save it with ijongo minimize -o FILE)", k.Path, v.Variant.How)
		return nil
	case !rules.Expected(s, v.Outcome), v.Result != rules.Fails:
		c.logf("known %s no longer fails as it expects, in %s; it hides nothing", k.Path, plural.Of(v.Tried, "run"))
		return nil
	case repro.Fatal(v.Outcome.Fault):
		return k.Errorf(scenario.Pos{}, "its run does not end in order: %s (give -known a regular expression)", v.Outcome.Key)
	}
	s, v.Outcome, err = judge.Judge{Harness: h}.Editable(ctx, s, v)
	if err != nil {
		return err
	}
	c.logf("measuring what the known %s needs, which takes dozens of runs (a regular expression for -known takes none)", k.Path)
	l := lab.New(ctx, r, (&Failure{Key: v.Outcome.Key, Text: v.Outcome.Text, Facts: v.Outcome.Facts}).Same())
	found := &cause.Cause{Key: v.Outcome.Key, Scenario: s}
	if isLong := !engine.OfScenario(s).Servers && len(s.Steps) > cause.MostNodeSteps; !isLong || c.Unminimized {
		found, err = cause.Of(l, s, found.Key)
	}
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
	asRecorded := s.Cause == "" && s.Digest != 0 && s.Digest == repro.Digest(k.Scenario, v.Outcome.Played)
	if stated := cause.Stated(k.Scenario); !asRecorded && found.NeedsLessThan(stated) {
		return k.Errorf(k.Scenario.PosOf("cause", stated), "its failure needs less now than it states: %q, and not %q (if another bug is the reason, fix that; to accept this too, write the line: cause %[1]q)",
			found.String(), stated)
	}
	found.Accept()
	k.cause = found
	c.logf("known %s: %s; cause: %s", k.Path, quote.Line(found.Key), quote.Line(found.String()))
	return nil
}

// studyShrunk returns the cause of a scenario after shrinking it.
func (c *Config) studyShrunk(ctx context.Context, r *Runner, h repro.Harness, vague *cause.Cause, l *lab.Lab) (*cause.Cause, error) {
	limited, stop := (*pace)(nil).limit(ctx, c.Shrink, r)
	defer stop()
	smaller, err := engine.FailureOf(h, repro.InputOf(vague.Scenario)).Shrink(limited, l, shrink.Goal{})
	if err != nil && !errors.Is(err, context.Canceled) {
		return nil, err
	}
	l.SetBudget(ctx)
	return cause.Of(l, smaller.Scenario, vague.Key)
}

func (c *Config) logf(format string, args ...any) {
	if c.Logf != nil {
		c.Logf(format, args...)
	}
}

// knownCauses returns those of the known scenarios that fail with a key.
func (c *Config) knownCauses(key string) (all []*cause.Cause) {
	for _, k := range c.Known {
		if k.cause != nil && k.cause.Concerns(key) {
			all = append(all, k.cause)
		}
	}
	return all
}

// isKnownScenario reports whether s, which may be nil, has the steps and settings of a known scenario that still fails. Its
// cause may be too vague to recognize its own runs by.
func (c *Config) isKnownScenario(s *scenario.Scenario) bool {
	moves := func(s *scenario.Scenario) string {
		s = s.Clone()
		s.Forget()
		return string((&scenario.Scenario{Set: s.Set, Steps: s.Steps}).Format())
	}
	return s != nil && slices.ContainsFunc(c.Known, func(k *Known) bool {
		return k.cause != nil && k.Scenario.Expect == s.Expect && moves(k.Scenario) == moves(s)
	})
}

// goesOn reports whether the workers search on after a failing run.
func (c *Config) goesOn() bool { return c.KeepGoing || c.pastKnown() }

func (c *Config) pastKnown() bool {
	return slices.ContainsFunc(c.Known, func(k *Known) bool { return k.cause != nil })
}

// runnerPastKnown returns a Runner whose runs go on past the checks of the known scenarios, as with patterns for them.
func (c *Config) runnerPastKnown() *Runner {
	var patterns []string
	if c.Folder.info.Passes != "" {
		patterns = append(patterns, c.Folder.info.Passes)
	}
	for _, k := range c.Known {
		if k.cause != nil {
			patterns = append(patterns, regexp.QuoteMeta(cause.CheckOf(k.cause.Key)))
		}
	}
	t := c.Target
	t.Env = append(slices.Clip(t.Env), wire.EnvKnown+"="+strings.Join(patterns, "|"))
	return NewRunner(t, 2*c.Timeout)
}

// recoveryChecks are those of package nodes that a system is expected to fail once a known bug has stalled or split it.
var recoveryChecks = []string{"every member makes progress", "requests are answered", "no decision is lost", "all replicas converge"}

// stallsOrSplits reports whether a failure leaves the nodes in a state from which they cannot be expected to recover.
func stallsOrSplits(o *wire.Outcome) bool {
	return o.Facts != nil && o.Facts.Stalled || o.Oracle == "all nodes decide the same"
}

// goPast makes the remaining checks of a run that has ended with the cause of a known scenario. A worker cannot, because
// it does not know the cause.
func (r *refiner) goPast(ctx context.Context, known suspect) error {
	o, err := r.past.Run(ctx, known.Input, false)
	switch {
	case err != nil:
		return err
	case o.Fault == wire.OK:
		isChecked := !o.Skipped && (o.Played == nil || len(o.Played.Excused) == 0)
		r.out <- runExamined{hasPassed: known.isCounted && isChecked}
	case slices.Contains(recoveryChecks, o.Oracle) && stallsOrSplits(&known.Outcome): // the run stays unfinished
	case len(r.knownCauses(o.Key)) == 0 && r.selects(&o):
		hidden := aside(wire.Unexamined, "after a known failure, as its effect or as another bug (give -known the message of that one to get a report, or of this one to accept it)", o)
		hidden.Example.Before = []string{known.Key}
		r.out <- runExamined{aside: &hidden}
	}
	return nil
}

// IsKnown reports whether a failing run of the target, which d describes, has the cause of one of
// the known scenarios. It makes a few runs with r.
func (c *Config) IsKnown(ctx context.Context, r *Runner, d *wire.Description, o wire.Outcome) (bool, error) {
	if err := c.studyKnown(ctx, d); err != nil {
		return false, err
	}
	causes := c.knownCauses(o.Key)
	if len(causes) == 0 || repro.Fatal(o.Fault) {
		return false, nil
	}
	a, err := cause.Ascribe(ctx, ctx, r.harness(d), causes, engine.Parse(o.Input, d), o.Key)
	return a.Cause != nil, err
}
