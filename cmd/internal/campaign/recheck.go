package campaign

import (
	"context"
	"maps"
	"reflect"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/triage"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A search must not pass by missing what is already known to fail. So it also runs the failures of earlier
// searches (this file), the runs that those searches could not account for (resume.go), and the scenarios in
// testdata (committed.go).

// recheck runs the failures of earlier searches that this search has not come across. A failure that still fails is
// reported only if the search has found no failure of its own.
func (s *search) recheck(ctx context.Context) error {
	mayPass := len(s.found) == 0
	defer s.triage.Runner.Fresh()
	for _, key := range slices.Sorted(maps.Keys(s.triage.Earlier)) {
		for _, f := range s.triage.Earlier[key] {
			if isBack := !f.Fixed.IsZero() && s.sameTarget(f) && s.Known.HasScenario(f.Parsed); isBack {
				if err := f.Settle(rules.Fails); err != nil { // this search has seen its scenario fail, as a known bug
					return err
				}
			}
			if !s.needsRecheck(f, mayPass) {
				continue
			}
			err := ctx.Err()
			if err == nil {
				err = s.recheckFailure(ctx, f, mayPass)
			}
			if err != nil && ctx.Err() == nil {
				return err
			}
			if err != nil && f.Fixed.IsZero() {
				s.notRechecked++
			}
		}
	}
	return nil
}

// needsRecheck reports whether an earlier failure is worth running again.
func (s *search) needsRecheck(f *folder.Failure, mayPass bool) bool {
	isReplayable := f.Hits > 0 && len(f.Damaged) == 0 && s.sameTarget(f)
	isFoundAgain := slices.ContainsFunc(s.found, func(found *folder.Failure) bool { return found.Name == f.Name })
	if !isReplayable || isFoundAgain {
		return false
	}
	// A failure that is now known, or not sought, would pass without being fixed.
	if !s.triage.Counts(f)(f.Text) || s.Known.HasScenario(f.Parsed) {
		return false
	}
	if mayPass {
		return true
	}
	// The search has failed already, so it skips fixed failures, and hangs, which each cost the timeout.
	return f.Fixed.IsZero() && f.Ending != wire.Hang
}

// sameTarget reports whether a failure was found with the build flags and the settings of this campaign.
func (s *search) sameTarget(f *folder.Failure) bool {
	now := &s.Folder.Info
	sameAims := f.Changed == now.Changed && slices.Equal(f.Aims, now.Aims)
	sameSettings := s.Target.HasValues(f.Env) && slices.Equal(f.Set, now.Set)
	sameFlags := f.Build == nil || reflect.DeepEqual(f.Build, now.BuildFlags(s.Target.Dir))
	return sameAims && sameSettings && sameFlags
}

// judge returns the judge of the campaign's stored failures.
func (s *search) judge() judge.Judge {
	r := s.triage.Runner
	return judge.Judge{
		Harness: r.Harness(s.desc), Code: s.Target.Checks, Selects: s.triage.Selects,
		IsKnown: func(ctx context.Context, o wire.Outcome) (bool, error) { return s.Known.Explain(ctx, r, s.desc, o) },
	}
}

// noteDoubt says why the verdict on a stored failure is neither a failure nor a pass.
func (s *search) noteDoubt(name string, v *rules.Verdict) {
	s.unrepeated = s.unrepeated || v.Result == rules.Unrepeated
	s.Logf("cannot tell whether %s is fixed: %s", quote.Line(name), quote.Line(v.Doubt()))
}

// recheckFailure records whether an earlier failure is fixed. If it still fails and report is set, the search
// reports it again.
func (s *search) recheckFailure(ctx context.Context, f *folder.Failure, report bool) error {
	defer s.triage.Runner.Withhold(f.Unset)()
	stored := f.Record()
	wasFixed := stored.Result == rules.Fixed
	runs := 0 // the judge always makes one run, which is enough to notice that a fix has been reverted
	if !wasFixed {
		runs = stored.Runs(engines.ReplayRule, s.desc)
	}
	s.triage.Runner.Fresh()
	v, err := s.judge().Decide(ctx, stored, runs)
	if err != nil {
		return err
	}
	isNewlyFixed := v.Result == rules.Fixed && !wasFixed && !v.Outcome.Skipped
	switch why := rules.WhyUnrecorded(f.Env); {
	case why != "" && !v.Failed():
		s.Logf("cannot tell whether %s is fixed: %s", f.Name, quote.Line(why))
	case v.Doubt() != "":
		s.noteDoubt(f.Name, v)
		return f.Settle(v.Result)
	case isNewlyFixed:
		s.Logf("%s is fixed, unless its check was changed or removed: it passes now", f.Name)
		return f.Settle(rules.Fixed)
	case v.Failed() && report:
		return s.reportEarlier(f, v.Outcome)
	case v.Failed():
		return f.Settle(rules.Fails)
	}
	return nil
}

// reportEarlier reports an earlier failure whose input has failed again. If the run has failed with another key,
// it is set aside instead.
func (s *search) reportEarlier(f *folder.Failure, run wire.Outcome) error {
	if !run.FailsWith(f.Key) {
		s.setAside(triage.AsideOf(wire.Unexamined, "with the input of the earlier failure "+f.Name, run))
		return nil
	}
	err := f.Settle(rules.Fails)
	s.reportAgain(f)
	return err
}

// reportScenario reports the failing run of the scenario in a file, which stays as it is.
func (s *search) reportScenario(ctx context.Context, name, file string, o wire.Outcome) error {
	f, err := s.triage.Establish(ctx, s.triage.Runner, triage.Suspect{Outcome: o, Parsed: engines.Parse(o.Input, s.desc)})
	if f == nil {
		s.setAside(triage.AsideOf(wire.Unexamined, "with the scenario "+quote.Line(name)+", but not again", o))
		return err
	}
	f.Name = folder.NameOf(f.Key+"\x00"+name, f.Key)
	f.ScenarioFile = file
	f.Committed = true
	if s.triage.Engine.Style().Shows(engine.Events) && f.Shrinks() {
		traced, err := s.triage.Runner.Failure(f.ParsedInput(), s.desc).Trace(ctx)
		if err != nil {
			return err
		}
		f.Timeline = traced.Timeline
		f.Records = traced.Records()
	}
	if err := s.triage.Write(f); err != nil {
		return err
	}
	s.reportAgain(f)
	return nil
}

// reportAgain adds a failure that is already stored to the result of the search.
func (s *search) reportAgain(f *folder.Failure) {
	f.Shrunk = true
	s.addFailure(f)
	s.write(folder.Line{Type: "failure", Failure: f})
	s.Minimized(f)
}
