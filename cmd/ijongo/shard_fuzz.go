package main

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/cover"
	"github.com/ijongo/ijongo/internal/fleet/mirror"
	"github.com/ijongo/ijongo/internal/fleet/shard"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/internal/search"
)

// openShard applies -shard and -store, as far as they do not depend on the target.
func (f *fuzzFlags) openShard(ctx context.Context) error {
	s := &f.shard
	switch {
	case s.url != "" && f.Spec.Campaign != "":
		return errors.New("ijongo fuzz: -name shares a directory, and -store does not (give each shard a -dir, or none)")
	case s.url != "" && f.ui:
		return errors.New("ijongo fuzz: -ui cannot show a shard (watch ijongo status URL)")
	}
	if err := s.open(ctx); err != nil {
		return fmt.Errorf("ijongo fuzz: %w", err)
	}
	f.Config.Shard, f.Config.Shards = s.id.Index, s.id.Count
	if s.bucket != nil { // shards may share a file system
		f.Spec.Suffix = fmt.Sprint("+shard-", s.id.Index)
	} else if s.id.Count > 0 {
		f.Config.Seed = s.id.Seed(f.Config.Seed, 0)
		if f.Spec.Campaign == "" {
			f.Spec.Campaign = fmt.Sprint("shard-", s.id.Index)
		}
	}
	return nil
}

// A fuzzShard is a campaign that has joined a store.
type fuzzShard struct {
	*member
	mu       sync.Mutex
	declined map[string]bool              // names of failures that another shard shrinks
	sent     map[string]*campaign.Failure // by name
	err      error                        // of reading a failure
}

// joinStore joins the store, and sets the seed and the limits of this start. It returns nil
// if there is no store.
func (f *fuzzFlags) joinStore(ctx context.Context, opened *search.Campaign, stdout, stderr io.Writer) (*fuzzShard, error) {
	if f.shard.bucket == nil {
		return nil, nil
	}
	t, config := opened.Target, &opened.Config
	queues, err := shard.OpenQueues(t.Dir)
	if err != nil {
		return nil, err
	}
	info := t.Info
	c := shard.Config{
		Target: shard.Target{Package: info.Package, Target: info.Target}, Job: f.shard.job, Unnamed: f.shard.job == "",
		Limited: f.Limited(), Workers: config.Workers, Corpus: queues,
		Report:  func() (shard.Files, error) { return mirror.Report(t.Dir, info) },
		Restore: func(report shard.Files) error { return mirror.Restore(t.Dir, report) },
	}
	if c.Build, err = t.Sum(ctx); err != nil {
		return nil, err
	}
	c.Job = cmp.Or(c.Job, codeName(c.Build, config.Edges))
	m, err := f.shard.join(ctx, c, f.json, stdout, stderr)
	if err != nil {
		return nil, fmt.Errorf("ijongo fuzz: %w", err)
	}
	config.Seed = m.OwnSeed(config.Seed)
	config.Time, config.Execs = remaining(config.Time, m.Before().Elapsed), remaining(config.Execs, m.Before().Runs)
	return &fuzzShard{member: m, declined: make(map[string]bool), sent: make(map[string]*campaign.Failure)}, nil
}

// codeName is the name of a job that has none: that of its build, with these counters.
func codeName(build string, counters []*cover.Edge) string {
	h := sha256.New()
	fmt.Fprintln(h, build)
	for _, e := range counters {
		fmt.Fprintln(h, e.Pos)
	}
	return fmt.Sprintf("code-%.4x", h.Sum(nil))
}

// search runs and reports the campaign, and keeps the store up to date.
func (s *fuzzShard) search(ctx context.Context, c campaign.Config, out *reporter) (*campaign.Result, error) {
	c.MayShrink = s.mayShrink
	c.Progress = both(c.Progress, func(p campaign.Progress) {
		counts := shard.Counts{Elapsed: p.Elapsed, Runs: p.Runs}
		if p.Steering != nil {
			counts.Adopted = p.Steering.Adopted
		}
		s.Progress(counts)
	})
	c.Suspected = both(c.Suspected, func(f *campaign.Failure) { s.send(f, shard.Finding{Note: "not confirmed"}) })
	c.Failed = both(c.Failed, func(f *campaign.Failure) { s.send(f, shard.Finding{}) })
	c.Minimized = both(c.Minimized, s.minimized)
	s.Start()
	r, err := s.run(ctx, c)
	left := errors.Join(s.err, s.Close(ctx, errors.Join(err, s.err)))
	if err == nil {
		err = out.end(r)
	}
	err = s.verdict(err, left, ctx.Err() != nil)
	s.printUnstored()
	return r, err
}

// run runs the earlier failures, and then the campaign.
func (s *fuzzShard) run(ctx context.Context, c campaign.Config) (*campaign.Result, error) {
	var err error
	if c.Suspects, err = s.rerunFirst(ctx, c); err != nil {
		return nil, err
	}
	r, err := campaign.Run(ctx, c)
	if err != nil || r.Interrupted || len(r.Found) > 0 {
		return r, err
	}
	return r, s.rerunLate(ctx, c)
}

// printUnstored says where the failures are that the store lacks. It prints their inputs too,
// as the log may be all that is left of a container.
func (s *fuzzShard) printUnstored() {
	const longest = 64 << 10
	for _, name := range s.Unstored() {
		f := s.sent[name]
		if f == nil {
			continue
		}
		s.logf("failure %s is not in the store, only in %s", name, near(f.Dir))
		if text, err := os.ReadFile(filepath.Join(f.Dir, mirror.GoFile)); err == nil && len(text) <= longest {
			s.logf("its input, for testdata/fuzz/%s:\n%s", s.Target.Target, bytes.TrimSpace(text))
		}
	}
}

func both[T any](first, second func(T)) func(T) {
	return func(v T) {
		first(v)
		second(v)
	}
}

func (s *fuzzShard) mayShrink(ctx context.Context, f *campaign.Failure) bool {
	if !f.Shrinks() {
		return true
	}
	holder, err := s.Claim(ctx, f.Name)
	switch {
	case err != nil && ctx.Err() == nil:
		s.logf("cannot tell whether another shard shrinks %s: %v", quote.Line(f.Key), err)
	case holder != s.Index:
		s.logf("shard %d shrinks %s", holder, quote.Line(f.Key))
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.declined[f.Name] = holder != s.Index
	return holder == s.Index
}

func (s *fuzzShard) minimized(f *campaign.Failure) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.send(f, shard.Finding{Shrunk: f.Shrinks() && !s.declined[f.Name] && !f.Unfinished && !f.Unconfirmed})
}

// send hands the files of a failure to the shard.
func (s *fuzzShard) send(f *campaign.Failure, n shard.Finding) {
	files, err := mirror.Failure(f.Dir)
	if err != nil {
		s.err = errors.Join(s.err, err)
		return
	}
	n.Name, n.Key, n.Size, n.Suspect = f.Name, f.Key, f.Size, f.Unconfirmed
	s.sent[f.Name] = f
	s.Found(n, files)
}
