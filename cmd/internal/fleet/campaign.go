package fleet

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"sync"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/fleet/mirror"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

// A Campaign is the search of a fuzz function that has joined a store.
type Campaign struct {
	*Member
	mu       sync.Mutex
	declined map[string]bool   // names of failures that another shard shrinks
	dirs     map[string]string // of the failures that were sent, by name
}

// JoinCampaign joins the store with a campaign of t. It sets the seed and the limits of search
// to those of this start of the shard.
func (c *Config) JoinCampaign(ctx context.Context, t *target.Target, search *campaign.Config) (*Campaign, error) {
	build, err := t.Sum(ctx)
	if err != nil {
		return nil, err
	}
	queues, err := shard.OpenQueues(t.Dir)
	if err != nil {
		return nil, err
	}
	m, err := c.join(ctx, shard.Config{
		Target: shard.Target{Package: t.Info.Package, Target: t.Info.Target}, Build: build,
		Limited: search.Time > 0 || search.Execs > 0, Workers: search.Workers, Corpus: queues,
		Report: func() (shard.Files, error) { return mirror.Report(t.Dir, t.Info) },
		Restore: func(report shard.Files, sameBuild bool) error {
			return mirror.Restore(t.Dir, t.Info, report, sameBuild)
		},
	}, search.Edges)
	if err != nil {
		return nil, err
	}
	done := m.shard.Before()
	search.Seed, search.Time, search.Execs = m.shard.OwnSeed(search.Seed), remaining(search.Time, done.Elapsed), remaining(search.Execs, done.Runs)
	return &Campaign{Member: m, declined: make(map[string]bool), dirs: make(map[string]string)}, nil
}

// Run is like [campaign.Run], but also runs the earlier failures, keeps the store up to date, and
// leaves it.
func (m *Campaign) Run(ctx context.Context, c campaign.Config) (r *campaign.Result, err error) {
	ctx = judge.Remember(ctx)
	c.MayShrink = m.mayShrink
	c.Progress = both(c.Progress, m.progress)
	c.Suspected = both(c.Suspected, func(f *folder.Failure) { m.send(f, shard.Finding{Note: "not confirmed"}) })
	c.Failed = both(c.Failed, func(f *folder.Failure) { m.send(f, shard.Finding{}) })
	c.Minimized = both(c.Minimized, m.minimized)
	c.Updated = both(c.Updated, m.minimized)
	m.shard.Start()
	defer func() { m.leave(ctx, err) }()
	if c.Suspects, c.Stored, err = m.rerunBefore(ctx, c); err != nil {
		return nil, err
	}
	if r, err = campaign.Run(ctx, c); err != nil || r.Interrupted || len(r.Found) > 0 {
		return r, err
	}
	m.addEarlierStarts(r)
	return r, m.rerunAfter(ctx, c)
}

// addEarlierStarts makes the verdict of a search without a failure that on all starts of the shard.
func (m *Campaign) addEarlierStarts(r *campaign.Result) {
	before := m.shard.Before()
	if before.Runs == 0 {
		return
	}
	v := before.Plus(countsOf(r.Progress)).Account().Verdict()
	if r.Verdict = string(v); v == verdict.Passed {
		r.Doubts = nil
	} else if len(r.Doubts) == 0 {
		r.Doubts = []string{"an earlier start of this shard in the job was inconclusive (see its log)"}
	}
}

// LogUnstored says where the failures are that the store lacks. It logs their inputs too, as the
// log may be all that is left of a container.
func (m *Campaign) LogUnstored() {
	const longest = 64 << 10
	for _, name := range m.shard.Unstored() {
		dir, ok := m.dirs[name]
		if !ok {
			continue
		}
		m.logf("failure %s is not in the store, only in %s", name, quote.ShortPath(dir))
		if text, err := os.ReadFile(filepath.Join(dir, mirror.GoFile)); err == nil && len(text) <= longest {
			m.logf("its input, for testdata/fuzz/%s:\n%s", m.shard.Target.Target, bytes.TrimSpace(text))
		}
	}
}

func (m *Campaign) progress(p progress.Progress) { m.shard.Progress(countsOf(p)) }

func countsOf(p progress.Progress) shard.Counts {
	counts := shard.Counts{Elapsed: p.Elapsed, Runs: p.Runs, Undecided: p.Undecided(), Gaps: p.Gaps, Unaccounted: p.Unaccounted, Untested: p.Untested}
	counts.Goals = answer.Goals(p.Answers)
	if p.Steering != nil {
		counts.Adopted = p.Steering.Adopted
	}
	return counts
}

func (m *Campaign) mayShrink(ctx context.Context, f *folder.Failure) bool {
	if !f.Shrinks() {
		return true
	}
	holder, err := m.shard.Claim(ctx, f.Name)
	own := holder == m.shard.Index
	switch {
	case err != nil && ctx.Err() == nil:
		m.logf("cannot tell whether another shard shrinks %s: %v", quote.Line(f.Key), err)
	case !own:
		m.logf("shard %d shrinks %s", holder, quote.Line(f.Key))
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.declined[f.Name] = !own
	return own
}

func (m *Campaign) minimized(f *folder.Failure) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.send(f, shard.Finding{Shrunk: f.Shrinks() && !m.declined[f.Name] && !f.Unfinished && !f.Unconfirmed})
}

// send hands the files of a failure to the shard.
func (m *Campaign) send(f *folder.Failure, n shard.Finding) {
	files, err := mirror.Failure(f.Dir)
	if err != nil {
		m.err = errors.Join(m.err, err)
		return
	}
	n.Name, n.Key, n.Size, n.Suspect = f.Name, f.Key, f.Size, f.Unconfirmed
	m.dirs[f.Name] = f.Dir
	m.shard.Found(n, files)
}
