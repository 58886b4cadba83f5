package main

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/ijongo/ijongo/flake"
	"github.com/ijongo/ijongo/flake/format"
	"github.com/ijongo/ijongo/internal/baseline"
	"github.com/ijongo/ijongo/internal/fleet/shard"
)

// A seedShard is a search for flaky tests that has joined a store.
type seedShard struct {
	*member
	seeding *seeding
	began   time.Time      // of the search
	err     error          // of encoding a finding
	reruns  []*flake.Trial // of earlier failures, which have found something

	mu   sync.Mutex
	done map[string]int // seeds of each test, also of earlier starts
	runs uint64
}

// The files of tests in a store: that of the report, and that of a finding beside its text.
const (
	doneFile  = "seeds.json"
	flakeFile = "flake.json"
)

// openShard checks -shard and -store, and opens the store.
func (s *seeding) openShard(ctx context.Context) error {
	if s.shard.url != "" && (s.seed != "" || s.slack || s.gate.update) {
		return errors.New("ijongo test: -store is for a search, without -seed, -slack and -update-baseline")
	}
	if err := s.shard.open(ctx); err != nil {
		return fmt.Errorf("ijongo test: %w", err)
	}
	return nil
}

// inStore calls search, as a shard if there is a store.
func (s *seeding) inStore(ctx context.Context, search func() error) (err error) {
	if s.shard.bucket == nil {
		return search()
	}
	m := &seedShard{seeding: s, done: make(map[string]int)}
	c := shard.Config{Target: shard.Tests, Job: s.shard.job, Limited: true, Report: m.report, Restore: m.restore}
	if c.Build, err = s.source.TestSum(ctx, s.build, s.args.Packages); err != nil {
		return fmt.Errorf("ijongo test: %w", err)
	}
	if c.Job == "" {
		c.Job, c.Unnamed, c.Restart = codeName(c.Build, nil), true, true // the flags or the baseline may have changed
	}
	if m.member, err = s.shard.join(ctx, c, s.args.JSON, s.stdout, s.stderr); err != nil {
		return fmt.Errorf("ijongo test: %w", err)
	}
	s.member, s.time = m, remaining(s.time, m.Before().Elapsed)
	m.Start()
	err = m.run(ctx, search)
	trouble := m.err
	if exit, ok := errors.AsType[*exitError](err); !ok {
		trouble = errors.Join(err, trouble)
	} else if exit != errFound {
		trouble = errors.New(cmp.Or(exit.Msg, "some tests have no verdict"))
	}
	return m.verdict(err, errors.Join(m.err, m.Close(ctx, trouble)), ctx.Err() != nil)
}

// run runs the earlier failures, the search, and those that the store has delivered since.
func (m *seedShard) run(ctx context.Context, search func() error) error {
	if err := m.rerun(ctx); err != nil {
		return err
	}
	m.began = time.Now()
	if err := search(); err != nil {
		return err
	}
	m.Rejoin(ctx)
	return m.rerun(ctx)
}

// follow makes a search continue the earlier starts, and report to the store.
func (m *seedShard) follow(search *flake.Search) {
	id := func(t *flake.Test) string { return t.Binary.Package + " " + t.Name }
	search.Found = both(search.Found, m.send)
	search.Before = func(t *flake.Test) int {
		m.mu.Lock()
		defer m.mu.Unlock()
		return m.done[id(t)]
	}
	search.Ran = func(t *flake.Test, done int) {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.done[id(t)] = done
		m.runs++
		m.Progress(shard.Counts{Elapsed: time.Since(m.began), Runs: m.runs})
	}
}

func (m *seedShard) report() (shard.Files, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	text, err := json.Marshal(m.done)
	return shard.Files{doneFile: text}, err
}

func (m *seedShard) restore(report shard.Files) error {
	var done map[string]int
	if json.Unmarshal(report[doneFile], &done) == nil && done != nil { // or all seeds run again
		m.done = done
	}
	return nil
}

// nameOf names a finding. Shards agree on it as they would on its line in a baseline.
func (m *seedShard) nameOf(f *flake.Flake) string {
	return fmt.Sprintf("test-%.8x", sha256.Sum256([]byte(baseline.Of(f, m.seeding.gate.maxDelay).String())))
}

// send hands a finding to the shard.
func (m *seedShard) send(f *flake.Flake) {
	var text strings.Builder
	record, err := json.Marshal(f)
	m.err = errors.Join(m.err, err, (&format.Text{W: &text, Again: m.seeding.again}).Flakes([]*flake.Flake{f}))
	n := shard.Finding{
		Name: m.nameOf(f), Key: f.Test + " of " + f.Package,
		Size: len(f.Needed), Shrunk: !f.Rough, Note: f.Note,
	}
	if f.Inconclusive() {
		n.Note = cmp.Or(n.Note, "no verdict")
	}
	m.Found(n, shard.Files{textFile: []byte(text.String()), flakeFile: record})
}
