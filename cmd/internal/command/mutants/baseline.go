package mutants

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// baselineRuns returns the length of the baseline: ten times the runs of a mutant. Above the default it does not
// grow tenfold, because more runs are mostly asked for to try a single survivor again.
func (s *Session) baselineRuns() uint64 {
	return max(10*min(s.Execs, engines.Of(s.desc).Budget().Mutant), s.Execs)
}

// A baseline is what a search without a mutant has shown.
type baseline struct {
	Runs     []wire.MutantReach
	Failures []Failure

	byMutant map[int][]reach
	dear     uint64 // the median work; dearer runs are tried last
}

// A Failure is one that needs no mutant.
type Failure struct {
	Key      string
	Func     string `json:",omitempty"` // at which faults were injected, if the baseline has not found it
	File     string `json:",omitempty"` // of its input, on the machine that has made the baseline
	Scenario string `json:",omitempty"`
}

// A reach is a run that reaches a mutant.
type reach struct {
	*wire.MutantReach
	wire.ReachedMutant
}

// baseline returns the one in the store, which it makes if need be.
func (s *Session) baseline(ctx context.Context) (*baseline, error) {
	b, err := s.store.baseline(ctx)
	if err == nil && b == nil {
		if b, err = s.search(ctx); err == nil {
			err = s.store.put(ctx, baselineName, b)
		}
	}
	if err != nil {
		return nil, err
	}
	b.index()
	return b, nil
}

// search makes the baseline in an empty campaign directory, which stays for its failures and its account.
func (s *Session) search(ctx context.Context) (_ *baseline, err error) {
	c, b := s.Config, new(baseline)
	dir := filepath.Join(filepath.Dir(c.Folder.Build()), "baseline")
	if err := os.RemoveAll(dir); err != nil {
		return nil, err
	}
	if c.Folder, err = folder.Open(dir, "", s.Target.Info); err != nil {
		return nil, err
	}
	defer c.Folder.Close() // it only releases the lock
	c.Seed, c.Workers, c.Execs = s.Seed, 1, s.baselineRuns()+uint64(len(s.desc.Seeds))
	c.Testdata, c.KeepGoing, c.Unminimized, c.ConfirmOnce = "", true, true, true
	c.Inputs, c.AtOnce = s.inputs, len(s.inputs) > 0
	plan, err := engines.Of(s.desc).Plan(engine.Options{})
	if err != nil {
		return nil, err
	}
	if plan.RunsCorpus {
		c.Execs += uint64(len(s.inputs))
	}
	c.Reached = func(r *wire.MutantReach) { b.Runs = append(b.Runs, *r) }
	c.Progress = func(p progress.Progress) {
		s.Progress(fmt.Sprintf("the search without mutants has made %d of %s", p.Runs, plural.Of(c.Execs, "run")))
	}
	s.Target.Logf("searching without mutants for %s, to learn which runs reach them", plural.Of(c.Execs, "run"))
	r, err := campaign.Run(ctx, c)
	if err := cmp.Or(ctx.Err(), err); err != nil {
		return nil, err
	}
	for _, f := range r.Found {
		b.Failures = append(b.Failures, Failure{Key: f.Key, File: filepath.Join(f.Dir, "input"), Scenario: f.Scenario})
	}
	slices.SortFunc(b.Failures, ordered.By(func(x Failure) string { return x.Key }))
	if len(b.Runs) == 0 && len(b.Failures) > 0 {
		return nil, fmt.Errorf("no run passes without a mutant: %s (fix that first; ijongo replay %s shows it)", b.Failures[0].Key, b.Failures[0].File)
	}
	return b, nil
}

// index sorts the runs by the mutants that they reach.
func (b *baseline) index() {
	b.byMutant = map[int][]reach{}
	var work []uint64
	for i := range b.Runs {
		run := &b.Runs[i]
		for _, m := range run.Mutants {
			b.byMutant[m.Number] = append(b.byMutant[m.Number], reach{run, m})
		}
		work = append(work, run.Work)
	}
	if slices.Sort(work); len(work) > 0 {
		b.dear = work[len(work)/2]
	}
}

// reaching returns the runs to try a mutant with, the best first: those in which it differs, or else those in
// which its code runs.
func (b *baseline) reaching(m subject, seed uint64) (runs []reach, differs bool) {
	runs = slices.Clone(b.byMutant[m.number])
	if differs = slices.ContainsFunc(runs, func(r reach) bool { return r.Differs }); differs {
		runs = slices.DeleteFunc(runs, func(r reach) bool { return !r.Differs })
	}
	shuffle(runs, seed, func(r reach) string { return m.Name + corpus.Name(r.Input) })
	slices.SortStableFunc(runs, ordered.By(func(x reach) uint64 { return max(x.Work, b.dear) }))
	return runs, differs
}

// fails reports whether the baseline has a failure like that of a run.
func (b *baseline) fails(o *wire.Outcome) bool {
	return slices.ContainsFunc(b.Failures, func(f Failure) bool { return o.FailsWith(f.Key) })
}

// readCorpus returns the entries of a campaign directory, or none for "".
func readCorpus(dir string) (inputs [][]byte, err error) {
	if dir == "" {
		return nil, nil
	}
	if _, err := folder.ReadInfo(dir); errors.Is(err, os.ErrNotExist) {
		return nil, folder.NoFolder(dir)
	} else if err != nil {
		return nil, err
	}
	files, err := corpus.AllFiles(dir)
	if err != nil {
		return nil, err
	}
	for _, f := range corpus.Live(files) {
		input, err := f.Read()
		if err != nil {
			return nil, err
		}
		inputs = append(inputs, input)
	}
	return inputs, nil
}
