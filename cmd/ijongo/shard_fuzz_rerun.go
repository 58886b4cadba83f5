package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/fleet/mirror"
	"github.com/ijongo/ijongo/internal/fleet/shard"
	"github.com/ijongo/ijongo/internal/replay"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// flakyReruns is how often an input has to pass that did not fail in every run.
const flakyReruns = 100

// rerunFirst runs the earlier failures again, and returns the runs that fail. These include
// the failures in the campaign directory, which a full store may never have received.
func (s *fuzzShard) rerunFirst(ctx context.Context, c campaign.Config) (failing []wire.Outcome, err error) {
	local, err := campaign.LoadFailures(c.Folder.Dir)
	if err != nil {
		return nil, err
	}
	local = slices.DeleteFunc(local, func(f *campaign.Failure) bool {
		return f.Unconfirmed || len(f.Damaged) > 0 || // the campaign confirms or reports these
			slices.Contains(s.Failures(), f.Name)
	})
	r := &rerunner{Config: c}
	defer r.close()
	for _, e := range s.earlier(ctx) {
		o, err := s.rerun(ctx, r, e)
		if err != nil {
			return nil, err
		}
		if o != nil {
			failing = append(failing, *o)
		}
		local = slices.DeleteFunc(local, func(f *campaign.Failure) bool {
			return slices.ContainsFunc(e.Records, func(files shard.Files) bool { return bytes.Equal(files[shard.InputFile], f.Input) })
		})
	}
	for _, f := range local {
		switch o, err := r.run(ctx, f); {
		case errors.Is(err, errInapplicable): // no job has to settle it
		case err != nil:
			return nil, err
		case o.Fault != wire.OK:
			failing = append(failing, o)
		}
	}
	return failing, nil
}

// rerunLate runs the earlier failures that the store has delivered during the search. No
// campaign is left to record one that fails, so it is stored again as it is.
func (s *fuzzShard) rerunLate(ctx context.Context, c campaign.Config) error {
	s.Rejoin(ctx)
	r := &rerunner{Config: c}
	defer r.close()
	for _, e := range s.earlier(ctx) {
		o, err := s.rerun(ctx, r, e)
		if err != nil {
			return err
		}
		if o != nil {
			i := slices.IndexFunc(e.Records, func(files shard.Files) bool { return bytes.Equal(files[shard.InputFile], o.Input) })
			s.Found(shard.Finding{Name: e.Name, Key: e.Key, Size: e.Size, Shrunk: e.Shrunk}, e.Records[max(i, 0)])
		}
	}
	return nil
}

// rerun runs the records of an earlier failure. It returns a run that fails, or else settles
// the failure if all of them could run.
func (s *fuzzShard) rerun(ctx context.Context, r *rerunner, e *shard.Earlier) (*wire.Outcome, error) {
	counts, err := r.Which.Counts()
	if err != nil {
		return nil, err
	}
	var unrun error
	outcome, done := shard.Passed, make(map[string]bool)
	for _, files := range e.Records {
		f, err := mirror.ParseFailure(files)
		if unrun = cmp.Or(unrun, err); err != nil || done[string(f.Input)] {
			continue
		}
		done[string(f.Input)] = true
		switch o, err := r.run(ctx, f); {
		case errors.Is(err, errInapplicable):
			unrun = err
		case err != nil:
			return nil, fmt.Errorf("ijongo: earlier failure %s: %w", e.Name, err)
		case o.Fault != wire.OK && counts(o.Text):
			s.logf("earlier failure %s: still fails", e.Name)
			return &o, nil
		case o.Fault != wire.OK:
			outcome = shard.Ignored
		case o.Skipped && outcome == shard.Passed:
			outcome = shard.Untested
		}
	}
	if unrun != nil {
		s.cannotRun(e, unrun)
	} else {
		s.settle(e, outcome)
	}
	return nil, nil
}

var errInapplicable = errors.New(inapplicable)

// A rerunner runs stored failures in the target of a campaign. It starts no process before the first.
type rerunner struct {
	campaign.Config
	desc   *wire.Description
	runner *campaign.Runner
}

func (r *rerunner) close() {
	if r.runner != nil {
		r.runner.Fresh()
	}
}

// run returns a run of the failure, one that fails if there is any.
func (r *rerunner) run(ctx context.Context, f *campaign.Failure) (o wire.Outcome, err error) {
	if r.runner == nil {
		if r.desc, err = campaign.Describe(ctx, r.Target, r.Timeout); err != nil {
			return o, err
		}
		r.runner = campaign.NewRunner(r.Target, 2*r.Timeout)
	}
	r.runner.Fresh()
	o, err = r.runner.Run(ctx, f.Input, false)
	if err == nil && o.Fault == wire.OK && r.desc.Scenarios {
		return r.otherSeeds(ctx, f)
	}
	for n := 1; n < flakyReruns && (f.Flaky() || f.Unconfirmed) && err == nil && o.Fault == wire.OK; n++ {
		o, err = r.runner.Run(ctx, f.Input, false)
	}
	return o, err
}

// otherSeeds judges the failure of a cluster as ijongo replay does: with changed code, its own
// seed is another run.
func (r *rerunner) otherSeeds(ctx context.Context, f *campaign.Failure) (o wire.Outcome, err error) {
	var s *scenario.Scenario
	if f.Scenario == "" {
		s, o, err = replay.Convert(ctx, r.runner, f.Input)
	} else if s, err = scenario.Parse([]byte(f.Scenario)); err != nil {
		err = fmt.Errorf("%w: %w", errInapplicable, err)
	}
	if err != nil {
		return o, err
	}
	v, err := replay.Judge(ctx, r.runner, s, replay.Enough(s))
	if err != nil {
		return o, err
	}
	if v.Result == replay.Inapplicable {
		return o, fmt.Errorf("%w: %s", errInapplicable, v.Why)
	}
	return v.Outcome, nil
}
