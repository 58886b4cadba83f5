package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/ijongo/ijongo/flake"
	"github.com/ijongo/ijongo/flake/suite"
	"github.com/ijongo/ijongo/internal/fleet/shard"
	"github.com/ijongo/ijongo/internal/target"
)

// A storedFlake is the part of a [flake.Flake] that repeats its run.
type storedFlake struct {
	Package, Test, Run string
	Seed               uint64
	Recipe             string
	Date               time.Time
	With               []string
}

// rerun builds the tests of the earlier failures, and runs them again.
func (m *seedShard) rerun(ctx context.Context) (err error) {
	list := m.earlier(ctx)
	if len(list) == 0 {
		return nil
	}
	records, packages := make(map[*shard.Earlier][]storedFlake), make(map[string]bool)
	for _, e := range list {
		if records[e], err = parseFlakes(e); err != nil {
			m.cannotRun(e, err)
		}
		for _, f := range records[e] {
			packages[f.Package] = true
		}
	}
	scratch, err := flake.NewScratch()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, scratch.Remove()) }()
	binaries, err := m.seeding.binaries(ctx, scratch, packages)
	for _, e := range list {
		if err == nil && records[e] != nil {
			err = m.rerunOne(ctx, e, records[e], binaries)
		}
	}
	return err
}

func parseFlakes(e *shard.Earlier) ([]storedFlake, error) {
	list := make([]storedFlake, len(e.Records))
	for i, files := range e.Records {
		if err := json.Unmarshal(files[flakeFile], &list[i]); err != nil {
			return nil, fmt.Errorf("%s: %w", flakeFile, err)
		}
	}
	return list, nil
}

// binaries builds the wanted ones among the packages of the command line, even if -run,
// -skip or -changed select none of their tests.
func (s *seeding) binaries(ctx context.Context, scratch *flake.Scratch, wanted map[string]bool) (map[string]*flake.Binary, error) {
	c, packages, err := s.packages(ctx, scratch)
	if err == nil && s.source.Bundle == nil && c.Changed != "" {
		all := *c
		all.Changed = ""
		packages, err = all.Packages(ctx)
	}
	if err != nil {
		return nil, err
	}
	packages = slices.DeleteFunc(packages, func(p suite.Package) bool { return !wanted[p.ImportPath] })
	c.Run, c.Skip = "", ""
	return target.BuildTests(ctx, c, packages)
}

// rerunOne runs the records of an earlier failure, and settles it unless one fails or cannot run.
func (m *seedShard) rerunOne(ctx context.Context, e *shard.Earlier, records []storedFlake, binaries map[string]*flake.Binary) error {
	outcome := shard.Passed
	for _, f := range records {
		trials, err := m.repeat(ctx, f, binaries[f.Package])
		if why, ok := errors.AsType[notRun](err); ok {
			m.cannotRun(e, why)
			return nil
		}
		if err != nil {
			return err
		}
		found := flakesOf(trials)
		if len(found) == 0 {
			continue
		}
		m.reruns, outcome = append(m.reruns, trials...), shard.Ignored
		if slices.ContainsFunc(found, func(f *flake.Flake) bool { return f.Note == "" }) {
			m.logf("earlier failure %s: still fails", e.Name)
			return nil
		}
	}
	m.settle(e, outcome)
	return nil
}

// A notRun says why a stored flake cannot run.
type notRun struct{ error }

// repeat runs a flake as ijongo test -seed does: its own seed, and if that passes the seeds after it.
func (m *seedShard) repeat(ctx context.Context, f storedFlake, built *flake.Binary) ([]*flake.Trial, error) {
	if built == nil {
		return nil, notRun{fmt.Errorf("the tests of %s are not part of this job", f.Package)}
	}
	b := *built
	b.Date = f.Date
	tests, err := b.Tests(ctx, f.Run, "")
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(tests, func(t *flake.Test) bool { return t.Name == f.Test }) {
		return nil, notRun{fmt.Errorf("%s has no %s", f.Package, f.Test)}
	}
	own := m.seeding.newSearch(flake.One(f.Seed))
	if f.Recipe != "" {
		if err := own.Recipe.Set(f.Recipe); err != nil {
			return nil, notRun{err}
		}
	}
	trials, err := m.searchAgain(ctx, own, f, tests)
	if err != nil || len(flakesOf(trials)) > 0 {
		return trials, err
	}
	if slices.ContainsFunc(trials, func(t *flake.Trial) bool { return t.Name == f.Test && t.Skipped }) {
		return nil, notRun{fmt.Errorf("%s skips itself", f.Test)}
	}
	next := m.seeding.newSearch(flake.Seeds{First: f.Seed + 1, Step: 1, N: ciSeeds})
	next.Guided, next.For = m.seeding.guided, neighborTime
	return m.searchAgain(ctx, next, f, tests)
}

// searchAgain runs a search on the tests of a flake, in one process if they have failed in one.
func (m *seedShard) searchAgain(ctx context.Context, search *flake.Search, f storedFlake, tests []*flake.Test) ([]*flake.Trial, error) {
	search.Found, search.Together = both(search.Found, m.send), flake.Never
	if len(f.With) > 0 {
		search.Together = flake.Only
	}
	all := make(chan []*flake.Test, 1)
	all <- tests
	close(all)
	return search.Run(ctx, all)
}

// withReruns adds to the trials of the search what only the earlier failures have found.
func (m *seedShard) withReruns(trials []*flake.Trial) []*flake.Trial {
	for _, r := range m.reruns {
		i := slices.IndexFunc(trials, func(t *flake.Trial) bool { return t.Name == r.Name && t.Binary.Package == r.Binary.Package })
		if i < 0 {
			trials = append(trials, r)
			continue
		}
		for _, f := range r.Flakes {
			if !slices.ContainsFunc(trials[i].Flakes, func(g *flake.Flake) bool { return m.nameOf(g) == m.nameOf(f) }) {
				trials[i].Flakes = append(trials[i].Flakes, f)
			}
		}
	}
	return trials
}
