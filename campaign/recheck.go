package campaign

import (
	"context"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/failure/judge"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A search must not pass by missing what is already known to fail. So it also runs the failures of earlier
// campaigns, the runs that those could not account for, and the scenarios in testdata.

// resumeKept takes up the runs that have made an earlier search inconclusive, if they still fail.
func (s *search) resumeKept(ctx context.Context) error {
	defer s.triage.runner.Fresh()
	entries, err := os.ReadDir(s.Folder.kept())
	for _, e := range entries {
		f, err := LoadFailure(filepath.Join(s.Folder.kept(), e.Name()))
		if err != nil || !f.Steps || len(f.Damaged) > 0 || !s.sameTarget(f) { // it is only an example
			continue
		}
		excused, cut := f.Name == s.keptName(wire.Excused, f.Key), f.Name == s.keptName(wire.Cut, f.Key)
		if !excused && !cut && (f.Name != s.keptName(wire.Unexamined, f.Key) || len(s.knownCauses(f.Key)) == 0) {
			continue
		}
		o, err := s.triage.runner.Run(ctx, f.Input, false)
		if err == nil {
			err = os.RemoveAll(f.Dir) // it is kept again if the doubt remains
		}
		switch {
		case err != nil:
			return err
		case cut:
			s.resumeCut(f, o)
		case !o.FailsWith(f.Key) || o.Played == nil || !s.triage.selects(&o):
		case !excused:
			s.addRepeat(suspect{Outcome: o})
		case o.Played.LongestOutage == 0:
			s.addAside(aside(wire.Excused, "after a long outage, as in an earlier search (set Cluster.LongestOutage to the longest that the harness tolerates)", o))
		case longestOutage(repro.ScenarioOf(f.Input, s.desc)) <= o.Played.LongestOutage:
			s.addSuspect(suspect{Outcome: o}, true)
		}
	}
	return ignoreMissing(err)
}

// resumeCut takes up a run that was cut, which has now been played to its end. That says nothing of the
// others that were cut with it, so the doubt lasts until the source changes, as it does with a higher limit.
func (s *search) resumeCut(f *Failure, o wire.Outcome) {
	if o.Fault != wire.OK {
		s.addSuspect(suspect{Outcome: o}, true)
	}
	if f.CutCode != "" && f.CutCode == s.Code {
		s.setAside(aside(wire.Cut, "in an earlier search", wire.Outcome{Key: f.Key, Text: f.Text, Input: f.Input}))
	}
}

// longestOutage returns how long the outage of a scenario lasts. One until the recovery counts as the shortest
// limit with which a search makes those.
func longestOutage(s *scenario.Scenario) time.Duration {
	for _, step := range s.Steps {
		if step.Outage && step.For > 0 {
			return step.For
		}
	}
	return time.Minute
}

// recheck runs the failures of earlier campaigns that this one has not come across. Only a search without a
// failure of its own reports those that fail.
func (s *search) recheck(ctx context.Context) error {
	passing := len(s.found) == 0
	defer s.triage.runner.Fresh()
	for _, key := range slices.Sorted(maps.Keys(s.triage.known)) {
		for _, f := range s.triage.known[key] {
			if !s.dueAgain(f) || !passing && (f.Fault == wire.Hang || !f.Fixed.IsZero()) { // a hang costs the timeout
				continue
			}
			if err := s.recheckFailure(ctx, f, passing); err != nil {
				return err
			}
		}
	}
	return nil
}

// dueAgain reports whether a run of an earlier failure would tell anything new. That it passes because it is
// known now does not make it fixed.
func (s *search) dueAgain(f *Failure) bool {
	return f.Hits > 0 && len(f.Damaged) == 0 && s.sameTarget(f) && s.triage.counts(f)(f.Text) && !s.isKnownScenario(f.Scenario) &&
		!slices.ContainsFunc(s.found, func(found *Failure) bool { return found.Name == f.Name })
}

// sameTarget reports whether a failure was found with the build flags and the settings of this campaign.
func (s *search) sameTarget(f *Failure) bool {
	now := &s.Folder.info
	return f.Changed == now.Changed && slices.Equal(f.Aims, now.Aims) && slices.Equal(f.Env, now.Env) && slices.Equal(f.Set, now.Set) &&
		(f.Build == nil || reflect.DeepEqual(f.Build, now.buildFlags(s.Target.Dir)))
}

// judge returns the judge of the campaign's stored failures.
func (s *search) judge() judge.Judge {
	r := s.triage.runner
	return judge.Judge{
		Harness: r.harness(s.desc), Code: s.Target.Checks, Selects: s.triage.selects,
		IsKnown: func(ctx context.Context, o wire.Outcome) (bool, error) { return s.IsKnown(ctx, r, s.desc, o) },
	}
}

// noteDoubt says why the verdict on a stored failure is neither a failure nor a pass.
func (s *search) noteDoubt(name string, v *judge.Verdict) {
	s.unrepeated = s.unrepeated || v.Result == judge.Unrepeated
	s.Logf("cannot tell whether %s is fixed: %s", quote.Line(name), quote.Line(v.Doubt()))
}

// recheckFailure records whether an earlier failure is fixed. One that was gets a single run, which notices
// that the fix has been reverted.
func (s *search) recheckFailure(ctx context.Context, f *Failure, report bool) error {
	stored, runs := f.Record(), 0
	wasFixed := stored.Result == judge.Fixed
	if !wasFixed {
		runs = stored.Runs(repro.ReplayRule, s.desc)
	}
	s.triage.runner.Fresh()
	v, err := s.judge().Decide(ctx, stored, runs)
	switch {
	case err != nil:
		return err
	case v.Doubt() != "":
		s.noteDoubt(f.Name, v)
		return f.settle(v.Result)
	case v.Result == judge.Fixed && !wasFixed && !v.Outcome.Skipped:
		s.Logf("%s is fixed, unless its check was changed or removed: it passes now", f.Name)
		return f.settle(judge.Fixed)
	case !v.Failed():
		return nil
	case !report:
		return f.settle(judge.Fails)
	}
	if o := v.Outcome; !o.FailsWith(f.Key) {
		s.setAside(aside(wire.Unexamined, "with the input of the earlier failure "+f.Name, o))
		return nil
	}
	err = f.settle(judge.Fails)
	s.reportAgain(f)
	return err
}

// reportScenario reports the failing run of the scenario in a file, which stays as it is.
func (s *search) reportScenario(ctx context.Context, name, file string, o wire.Outcome) error {
	f, err := s.triage.establish(ctx, s.triage.runner, o)
	if f == nil {
		s.setAside(aside(wire.Unexamined, "with the scenario "+quote.Line(name)+", but not again", o))
		return err
	}
	f.Name, f.ScenarioFile, f.committed = nameOf(f.Key+"\x00"+name, f.Key), file, true
	if s.desc.IsNodes() && f.Shrinks() { // their report is a diagram
		traced, err := s.judge().Trace(ctx, f.Input)
		if err != nil {
			return err
		}
		f.Timeline = traced.Timeline
	}
	if err := s.triage.write(f); err != nil {
		return err
	}
	s.reportAgain(f)
	return nil
}

// reportAgain adds a failure to the result that is recorded already.
func (s *search) reportAgain(f *Failure) {
	f.shrunk = true
	s.addFailure(f)
	s.write(line{Type: "failure", Failure: f})
	s.Minimized(f)
}

func unlessCanceled(err error) error {
	if errors.Is(err, context.Canceled) {
		return nil
	}
	return err
}

// settle saves the result of a stored failure, if that has changed. Its other files stay as they are.
func (f *Failure) settle(result judge.Result) error {
	if result == f.Record().Result {
		return nil
	}
	f.Fixed, f.Inapplicable = time.Time{}, result == judge.Inapplicable || result == judge.Ineffective
	if result == judge.Fixed {
		f.Fixed = time.Now().UTC().Truncate(time.Second)
	}
	r, _, err := readRecord(f.Dir)
	if err != nil {
		return ignoreMissing(err) // the user has removed it meanwhile
	}
	r.Fixed, r.Inapplicable = f.Fixed, f.Inapplicable
	return replaceFailure(f.Dir, func() error { return r.write(f.Dir) })
}
