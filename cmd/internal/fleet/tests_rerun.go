package fleet

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/seeds"
	"github.com/ijongo/ijongo/cmd/internal/flake"
	"github.com/ijongo/ijongo/cmd/internal/flake/suite"
	"github.com/ijongo/ijongo/cmd/internal/fleet/shard"
	"github.com/ijongo/ijongo/cmd/internal/target"
)

// A storedFlake is the part of a [flake.Flake] that repeats its run.
type storedFlake struct {
	Package, Test, Run string
	Seed               uint64
	Recipe             string
	Date               time.Time
	With               []string
}

// rerunEarlier builds the tests of the earlier failures, and runs them again.
func (m *Tests) rerunEarlier(ctx context.Context) (err error) {
	list, packages := m.earlier(ctx), make(map[string]bool)
	if len(list) == 0 {
		return nil
	}
	for _, e := range list {
		for _, record := range e.Records {
			if f := new(storedFlake); json.Unmarshal(record[flakeFile], f) == nil { // or repeat reports it
				packages[f.Package] = true
			}
		}
	}
	scratch, err := flake.NewScratch()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, scratch.Remove()) }()
	binaries, err := m.suite.binaries(ctx, scratch, packages)
	if err != nil {
		return err
	}
	return m.rerun(list, func(_ *shard.Earlier, record shard.Files) (shard.Outcome, error) {
		r, err := m.repeat(ctx, record, binaries)
		if err != nil || len(r.Flakes()) == 0 {
			return shard.Passed, err
		}
		m.Reruns = append(m.Reruns, r.Trials...)
		if slices.ContainsFunc(r.Flakes(), func(f *flake.Flake) bool { return f.Note == "" }) {
			return stillFails, nil
		}
		return shard.Ignored, nil
	})
}

// binaries builds the wanted ones among the packages, even if -run, -skip or -changed select none
// of their tests.
func (s *Suite) binaries(ctx context.Context, scratch *flake.Scratch, wanted map[string]bool) (map[string]*flake.Binary, error) {
	c, packages, err := s.Packages(ctx, scratch)
	if err == nil && !s.Bundled && c.Changed != "" {
		all := *c
		all.Changed = ""
		packages, err = all.Packages(ctx)
	}
	if err != nil {
		return nil, err
	}
	c.Run, c.Skip = "", ""
	return target.BuildTests(ctx, c, slices.DeleteFunc(packages, func(p suite.Package) bool { return !wanted[p.ImportPath] }))
}

// repeat replays a record as ijongo test -seed does, in one process if its tests have failed in one.
func (m *Tests) repeat(ctx context.Context, record shard.Files, binaries map[string]*flake.Binary) (*seeds.Result, error) {
	var f storedFlake
	if err := json.Unmarshal(record[flakeFile], &f); err != nil {
		return nil, notRun{fmt.Errorf("%s: %w", flakeFile, err)}
	}
	if binaries[f.Package] == nil {
		return nil, notRun{fmt.Errorf("the tests of %s are not part of this job", f.Package)}
	}
	b := *binaries[f.Package]
	b.Date = f.Date
	tests, err := b.Tests(ctx, f.Run, "")
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(tests, func(t *flake.Test) bool { return t.Name == f.Test }) {
		return nil, notRun{fmt.Errorf("%s has no %s", f.Package, f.Test)}
	}
	s := m.search
	replay := &seeds.Search{
		Seeds: flake.One(f.Seed), Replay: true, Neighbors: seeds.Neighbors, Together: flake.Never, Logf: func(string, ...any) {},
		Gate: s.Gate, Guided: s.Guided, Budget: s.Budget, Workers: s.Workers, Found: s.Found,
	}
	if len(f.With) > 0 {
		replay.Together = flake.Only
	}
	if f.Recipe != "" {
		if err := replay.Recipe.Set(f.Recipe); err != nil {
			return nil, notRun{err}
		}
	}
	r, err := replay.RunTests(ctx, tests)
	if err == nil && len(r.Flakes()) == 0 && slices.ContainsFunc(r.Trials, func(t *flake.Trial) bool { return t.Name == f.Test && t.Skipped }) {
		err = notRun{fmt.Errorf("%s skips itself", f.Test)}
	}
	return r, err
}
