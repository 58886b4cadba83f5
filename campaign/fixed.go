package campaign

import (
	"context"
	"errors"
	"maps"
	"reflect"
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/internal/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// recheck runs the failures of earlier campaigns that this one has not come across. One that passes is
// recorded as fixed. One that still fails keeps a search from passing, although that has missed it.
func (s *search) recheck(ctx context.Context) error {
	passing := len(s.found) == 0
	defer s.triage.runner.Fresh()
	for _, key := range slices.Sorted(maps.Keys(s.triage.known)) {
		for _, f := range s.triage.known[key] {
			if !s.dueAgain(f) || !passing && f.Fault == wire.Hang { // a hang costs the timeout
				continue
			}
			s.triage.runner.Fresh()
			o, err := repro.Again(ctx, s.triage.runner.harness(s.desc), f.Input, f.Scenario, f.Flaky())
			switch {
			case errors.As(err, new(*repro.NotJudged)), errors.Is(err, errBusy):
				s.Logf("cannot tell whether %s is fixed: %s", f.Name, quote.Line(err.Error()))
				continue
			case err != nil:
			case o.Fault == wire.OK && !o.Skipped:
				s.Logf("%s is fixed: it no longer fails", f.Name)
				err = f.markFixed()
			case o.Fault != wire.OK && passing:
				err = s.stillFails(ctx, f, o)
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// dueAgain reports whether a run of an earlier failure would tell anything new. That it passes in another
// build or setting, or because it is known now, does not make it fixed.
func (s *search) dueAgain(f *Failure) bool {
	info := &s.Folder.info
	then, now := f.Setting, info.Setting
	return f.Fixed.IsZero() && f.Hits > 0 && len(f.Damaged) == 0 &&
		!slices.ContainsFunc(s.found, func(found *Failure) bool { return found.Name == f.Name }) &&
		s.triage.counts(f)(f.Text) && then.Changed == now.Changed && slices.Equal(then.Aims, now.Aims) &&
		slices.Equal(then.Env, now.Env) && slices.Equal(then.Set, now.Set) &&
		(f.Build == nil || reflect.DeepEqual(f.Build, info.buildFlags(s.Target.Dir)))
}

// stillFails reports an earlier failure whose run o has failed, unless that is known.
func (s *search) stillFails(ctx context.Context, f *Failure, o wire.Outcome) error {
	known, err := s.IsKnown(ctx, s.triage.runner, s.desc, o)
	switch {
	case err != nil || known || !s.triage.selects(&o):
	case o.FailsWith(f.Key):
		s.addFailure(f)
		s.write(line{Type: "failure", Failure: f})
		s.Minimized(f)
	default:
		s.setAside(aside(wire.Unexamined, "with the input of the earlier failure "+f.Name, o))
	}
	return err
}

// markFixed records that a stored failure passes now. Its other files stay as they are.
func (f *Failure) markFixed() error {
	r, _, err := readRecord(f.Dir)
	if err != nil {
		return ignoreMissing(err) // the user has removed it meanwhile
	}
	r.Fixed = time.Now().UTC().Truncate(time.Second)
	return replaceFailure(f.Dir, func() error { return r.write(f.Dir) })
}
