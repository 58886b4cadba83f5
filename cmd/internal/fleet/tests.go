package fleet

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

	"github.com/ijongo/ijongo/cmd/internal/command/seeds"
	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/cmd/internal/flake/format"
	"github.com/ijongo/ijongo/cmd/internal/flake/suite"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
)

// The files of tests in a store: that of the report, and that of a finding beside its text.
const (
	doneFile  = "seeds.json"
	flakeFile = "flake.json"
)

// A Suite is the tests of a job.
type Suite struct {
	Build   string                    // names their code, alike on all machines
	Bundled bool                      // they are built already
	Again   func(*flake.Flake) string // returns the command that repeats a finding

	// Packages returns those of the search, and how they are built.
	Packages func(context.Context, *flake.Scratch) (*suite.Config, []suite.Package, error)
}

// Tests is a search for flaky tests that has joined a store.
type Tests struct {
	*Member
	Reruns []*flake.Trial // of earlier failures, which have found something

	suite  Suite
	search *seeds.Search
	began  time.Time // of the search

	mu   sync.Mutex
	done map[string]int // seeds of each test, also of earlier starts
	runs uint64
}

// JoinTests joins the store. It makes search continue the earlier starts of the shard, and report
// to the store.
func (c *Config) JoinTests(ctx context.Context, search *seeds.Search, s Suite) (m *Tests, err error) {
	m = &Tests{suite: s, search: search, done: make(map[string]int)}
	sc := shard.Config{Target: shard.Tests, Build: s.Build, Limited: true, Report: m.report, Restore: m.restore}
	sc.Restart = c.Job == "" // the flags or the baseline may have changed
	if m.Member, err = c.join(ctx, sc, nil); err != nil {
		return nil, err
	}
	search.For = remaining(search.For, m.shard.Before().Elapsed)
	search.Found, search.Before, search.Ran = both(search.Found, m.send), m.before, m.ran
	return m, nil
}

// Run runs the earlier failures and calls search, which returns the exit code of its
// [seeds.Result]. Then it leaves the store.
func (m *Tests) Run(ctx context.Context, search func(context.Context) (code int, err error)) (code int, err error) {
	m.shard.Start()
	if err = m.rerunEarlier(ctx); err == nil {
		m.began = time.Now()
		code, err = search(ctx)
	}
	if code == 0 && err == nil {
		m.shard.Rejoin(ctx)
		err = m.rerunEarlier(ctx)
	}
	if code == 2 {
		m.leave(ctx, errors.New("some tests have no verdict"))
	} else {
		m.leave(ctx, err)
	}
	return code, err
}

func testID(t *flake.Test) string { return t.Binary.Package + " " + t.Name }

func (m *Tests) before(t *flake.Test) int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.done[testID(t)]
}

func (m *Tests) ran(t *flake.Test, done int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.done[testID(t)] = done
	m.runs++
	m.shard.Progress(shard.Counts{Elapsed: time.Since(m.began), Runs: m.runs})
}

func (m *Tests) report() (shard.Files, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	text, err := json.Marshal(m.done)
	return shard.Files{doneFile: text}, err
}

func (m *Tests) restore(report shard.Files, sameBuild bool) error {
	if !sameBuild {
		return nil
	}
	var done map[string]int
	if json.Unmarshal(report[doneFile], &done) == nil && done != nil { // or all seeds run again
		m.done = done
	}
	return nil
}

// send hands a finding to the shard. Shards agree on its name as they would on its line in a baseline.
func (m *Tests) send(f *flake.Flake) {
	var text strings.Builder
	record, err := json.Marshal(f)
	m.err = errors.Join(m.err, err, (&format.Text{W: &text, Again: m.suite.Again}).Flakes([]*flake.Flake{f}))
	n := shard.Finding{
		Name: fmt.Sprintf("test-%.8x", sha256.Sum256([]byte(m.search.Gate.Entry(f).String()))),
		Key:  f.Test + " of " + f.Package, Size: len(f.Needed), Shrunk: !f.Rough, Note: f.Note,
	}
	if f.Inconclusive() {
		n.Note = cmp.Or(n.Note, "no verdict")
	}
	m.shard.Found(n, shard.Files{textFile: []byte(text.String()), flakeFile: record})
}
