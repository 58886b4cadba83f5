package fleet

import (
	"context"
	"errors"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// rerunBefore runs the earlier failures again, and returns the runs that fail. These include
// the failures in the campaign directory, which a full store may never have received. It also
// returns the failures of the store, whose names are taken.
func (m *Campaign) rerunBefore(ctx context.Context, c campaign.Config) (failing []wire.Outcome, earlier []*folder.Failure, err error) {
	local, err := folder.LoadFailures(c.Folder.Dir)
	if err != nil {
		return nil, nil, err
	}
	r := newRerunner(c)
	defer r.runner.Fresh()
	list, stored := m.earlier(ctx), make(map[string]bool)
	err = m.rerun(list, r.records(ctx, func(_ *shard.Earlier, _ shard.Files, o wire.Outcome) { failing = append(failing, o) }))
	if err != nil {
		return nil, nil, err
	}
	for _, e := range list {
		for _, record := range e.Records {
			stored[string(record[shard.InputFile])] = true
			if f := new(folder.Failure); f.Decode(record) == nil && f.Name == e.Name { // the rerun has reported one that cannot be read
				earlier = append(earlier, f)
			}
		}
	}
	for _, f := range local {
		// The campaign confirms or reports the first two.
		if f.Unconfirmed || len(f.Damaged) > 0 || stored[string(f.Input)] || slices.Contains(m.shard.Failures(), f.Name) {
			continue
		}
		v, err := r.decide(ctx, judge.Judge{}, f) // the campaign sets a known one aside
		if err != nil {
			return nil, nil, err
		}
		if v.Failed() {
			failing = append(failing, v.Outcome)
		}
	}
	return failing, earlier, nil
}

// rerunAfter runs the earlier failures that the store has delivered during the search. No
// campaign is left to record one that fails, so it is stored again as it is.
func (m *Campaign) rerunAfter(ctx context.Context, c campaign.Config) error {
	m.shard.Rejoin(ctx)
	r := newRerunner(c)
	defer r.runner.Fresh()
	return m.rerun(m.earlier(ctx), r.records(ctx, func(e *shard.Earlier, record shard.Files, _ wire.Outcome) {
		m.shard.Found(shard.Finding{Name: e.Name, Key: e.Key, Size: e.Size, Shrunk: e.Shrunk}, record)
	}))
}

// A rerunner runs stored failures in the target of a campaign. It starts no process before the first.
type rerunner struct {
	campaign.Config
	desc   *wire.Description
	runner *process.Runner
}

func newRerunner(c campaign.Config) *rerunner {
	return &rerunner{Config: c, runner: process.NewRunner(c.Target, 2*c.Timeout)}
}

// records returns a function that runs each input of a failure once, and calls fails with a run
// that fails the campaign.
func (r *rerunner) records(ctx context.Context, fails func(*shard.Earlier, shard.Files, wire.Outcome)) rerunFunc {
	done := make(map[[2]string]bool)
	return func(e *shard.Earlier, record shard.Files) (shard.Outcome, error) {
		f := new(folder.Failure)
		if err := f.Decode(record); err != nil {
			return "", notRun{err}
		}
		key := [2]string{e.Name, string(f.Input)}
		counts, err := r.Which.Selects()
		if err != nil || done[key] {
			return shard.Passed, err
		}
		done[key] = true
		switch v, err := r.decide(ctx, judge.Judge{Selects: counts, IsKnown: r.isKnown}, f); {
		case err != nil:
			return "", err
		case v.Doubt() != "":
			return "", notRun{errors.New(v.Doubt())}
		case v.Failed():
			fails(e, record, v.Outcome)
			return stillFails, nil
		case v.Result == rules.Known:
			return shard.Ignored, nil
		case v.Outcome.Skipped:
			return shard.Untested, nil
		}
		return shard.Passed, nil
	}
}

func (r *rerunner) isKnown(ctx context.Context, o wire.Outcome) (bool, error) {
	return r.IsKnown(ctx, r.runner, r.desc, o)
}

// decide gives a judge the target, and returns its verdict on a failure.
func (r *rerunner) decide(ctx context.Context, j judge.Judge, f *folder.Failure) (_ *rules.Verdict, err error) {
	if r.desc == nil {
		r.desc, err = process.Describe(ctx, r.Target, r.Timeout)
	}
	if err != nil {
		return nil, err
	}
	r.runner.Fresh()
	j.Harness = repro.Harness{Runner: r.runner, Description: r.desc, Executable: r.runner.Target().Binary}
	j.Code = r.Target.Checks
	stored := f.Record()
	return j.Decide(ctx, stored, stored.Runs(engines.ReplayRule, r.desc))
}
