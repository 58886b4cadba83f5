package origin

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/known"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An Answer says where a failure comes from. Its values are printed as JSON.
type Answer string

// The answers.
const (
	New     Answer = "new"
	Old     Answer = "already in the base"
	Unknown Answer = "not known to be new"
)

// An Origin is an answer with its evidence.
type Origin struct {
	Answer Answer
	Why    string
	NoTime bool `json:"-"` // it is Unknown because the context has ended
}

func unknown(format string, args ...any) Origin {
	return Origin{Answer: Unknown, Why: fmt.Sprintf(format, args...)}
}

// A Trial is a failure with the search that has found it.
type Trial struct {
	Target  *target.Target
	Config  campaign.Config
	Failure *folder.Failure
	Runs    uint64        // that the search has made
	Time    time.Duration // for the search of the base; 0 is no limit

	change *change.Set
}

// Judge tries a failure on the base. The nil Base is that of a bundle. An error is part of the answer, since the failure
// stands in any case.
func (b *Base) Judge(ctx context.Context, t Trial) Origin {
	if b == nil {
		return unknown("a bundle has no base")
	}
	if t.Failure.Hits == 0 && !t.Failure.Unconfirmed {
		return unknown("it does not fail again, so a pass of the base would prove nothing")
	}
	t.change = b.Change
	o, err := b.judge(ctx, t, true)
	if o != nil && o.Answer == Old && b.hasOtherHarness(t.Target) { // it may be a mistake of that
		o.Why += ", with today's tests and sidecars"
	}
	if o == nil && ctx.Err() == nil && b.hasOtherHarness(t.Target) {
		o, err = b.judge(ctx, t, false)
	}
	switch {
	case o != nil && err == nil:
		return *o
	case ctx.Err() != nil:
		return Origin{Answer: Unknown, Why: "there was no time to try it on the base", NoTime: true}
	}
	return unknown("it cannot be tried on the base: %s", quote.Cut(strings.Join(strings.Fields(b.unmirrored(err.Error())), " "), 400))
}

// judge returns nil if the base does not build.
func (b *Base) judge(ctx context.Context, t Trial, withHarness bool) (o *Origin, err error) {
	base, err := b.target(ctx, t.Target, withHarness)
	if err != nil {
		return nil, err
	}
	if f := t.Failure; f.Parsed != nil {
		base.Scenario = &judge.Scenario{Scenario: f.Parsed, Path: f.ScenarioPath()}
	}
	err = base.Borrow(ctx, func(binary *build.Binary) (err error) {
		o = new(Origin)
		*o, err = t.on(ctx, t.configOf(base, binary))
		return err
	})
	return o, err
}

// configOf returns a search of the base that is like that of the trial, and looks only for its failure.
func (t Trial) configOf(base *target.Target, binary *build.Binary) campaign.Config {
	own := &t.Config
	c := campaign.Config{
		Target: base.Process(binary), Time: t.Time, Seed: own.Seed, Workers: own.Workers, Timeout: own.Timeout, Shrink: own.Shrink,
		Feedback: own.Feedback, Steer: own.Steer, AsBytes: own.AsBytes, AtOnce: own.AtOnce, Length: own.Length,
		Which:       wire.Which{Known: own.Which.Known, Sought: "^" + regexp.QuoteMeta(t.Failure.Key) + "$"},
		Known:       ordered.Map(own.Known, func(b *known.Bug) *known.Bug { return &known.Bug{Scenario: b.Scenario} }),
		Unminimized: len(own.Known) == 0, ConfirmOnce: true,
	}
	if positionInKey.MatchString(t.Failure.Key) { // the base may have it under another key, beside others
		c.Which.Sought, c.KeepGoing = ".*"+positionInKey.String(), true
	}
	for _, a := range binary.Manifest.Annotations {
		if a.Goal == own.Goal { // the base may have none of the changed functions
			c.Goal = own.Goal
		}
	}
	return c
}

// positionInKey matches the end of the key of a panic or a Fatal.
var positionInKey = regexp.MustCompile(` \([^()]+\.go:\d+\)$`)

// isSame reports whether a run of the base has the failure. The change may have moved or renamed its code, and then the
// message has to be the same.
func (t Trial) isSame(o wire.Outcome) bool {
	f := t.Failure
	name := func(key string) string { return t.change.WithNewNames(positionInKey.ReplaceAllString(key, "")) }
	isMoved := o.Ending != wire.OK && name(o.Key) == name(f.Key)
	return o.FailsWith(f.Key) || isMoved && maps.Equal(symptom.WordsOf(f.Key, f.Text), symptom.WordsOf(o.Key, o.Text))
}

// on judges the failure in a build of the base.
func (t Trial) on(ctx context.Context, c campaign.Config) (Origin, error) {
	d, err := process.Describe(ctx, c.Target, c.Timeout)
	if err != nil {
		return Origin{}, err
	}
	v, err := t.replay(ctx, c, d)
	if err != nil {
		return Origin{}, err
	}
	switch {
	case v.Failed() && t.isSame(v.Outcome):
		return Origin{Answer: Old, Why: "the base fails in the same way"}, nil
	case v.Result == rules.Fails:
		return unknown("the base fails too, but with %s", v.Outcome.Key), nil
	case v.Failed() && (v.Tried == 1 || v.First.Ending != wire.OK):
		return unknown("on the base that run ends with another failure, %s", v.Outcome.Key), nil
	case v.CheckIsGone:
		return unknown("the harness of the base has no such check"), nil
	}
	const leastSearch = 5 // times the least runs of a regression test
	c.Execs = max(2*t.Runs, uint64(leastSearch*engines.ReplayRule.Runs(lab.Rate{}, d)))
	r, err := campaign.RunInTemp(ctx, c)
	if err != nil {
		return Origin{}, err
	}
	same := ordered.Find(r.Found, func(f *folder.Failure) bool { return t.isSame(f.Outcome()) })
	replays, searched := plural.Of(v.Tried, "run")+" like it", "a search of "+plural.Of(r.Runs, "run")
	switch {
	case same != nil:
		return unknown("the base does not fail so in %s, but a search of the base finds %s too", replays, same.Key), nil
	case v.Result == rules.Fixed || v.Result == rules.FailsOtherwise || v.Result == rules.Known:
		return Origin{Answer: New, Why: fmt.Sprintf("the base does not fail so in %s, nor in %s", replays, searched)}, nil
	case r.Runs < t.Runs:
		return Origin{Answer: Unknown, Why: "its steps do not apply to the base, and there was only time for " + searched, NoTime: true}, nil
	}
	return Origin{Answer: New, Why: "its steps do not apply to the base, which does not fail so in " + searched}, nil
}

// replay judges the failure as a regression test. If it waits for changed code, which the base may lack, it also tries
// the times at which that code has run.
func (t Trial) replay(ctx context.Context, c campaign.Config, d *wire.Description) (*rules.Verdict, error) {
	r := process.NewRunner(c.Target, 2*c.Timeout)
	defer r.Fresh()
	f, j := t.Failure, judge.Judge{Harness: r.Harness(d), Code: &judge.Code{Checks: c.Target.Checks.Checks}}
	j.IsKnown = func(ctx context.Context, o wire.Outcome) (bool, error) { return c.IsKnown(ctx, r, d, o) }
	decide := func(stored judge.Failure) (*rules.Verdict, error) {
		return j.Decide(ctx, stored, stored.Runs(engines.ReplayRule, d))
	}
	if f.Parsed == nil {
		return decide(judge.Input{Input: f.ParsedInput(), Key: f.Key, Rate: f.Near})
	}
	v, err := decide(&judge.Scenario{Scenario: f.Parsed})
	if err != nil || v.Result == rules.Fails {
		return v, err
	}
	own := process.NewRunner(t.Config.Target, 2*c.Timeout)
	defer own.Fresh()
	isInChange := func(t *scenario.Trigger) bool { return revision.NamedPlace(t.Name) != "" }
	timed, err := engines.For(f.Parsed).AtTimes(ctx, own, f.ParsedInput(), isInChange)
	if timed == nil {
		return v, err
	}
	other, err := decide(&judge.Scenario{Scenario: timed})
	if err != nil || other.Result == rules.Fails {
		return other, err
	}
	return v, nil
}
