package mutants

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/command/fuzzing"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/rewrite/mutant"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Options say which mutants are judged, and with how much effort.
type Options struct {
	Seed   uint64
	Sample int            // how many; 0 is all
	Only   *regexp.Regexp // matches the name, kind, function or position of those to draw from; may be nil
	Execs  uint64         // runs for each; 0 is the default for the kind of target
	Corpus string         // a campaign directory from whose corpus the baseline goes on, or ""

	Workers       int
	Time          time.Duration // 0 is no limit
	Shard, Shards int           // from 1; 0 without shards
	Store         Store
	Again         bool   // what the store has for this program is deleted first
	Version       string // of the command, whose verdicts another one does not take over

	Progress func(text string)
}

// A Session judges the mutants of one target.
type Session struct {
	Options
	*fuzzing.Campaign
	desc        *wire.Description
	selects     func(*wire.Outcome) bool // the failures that are not known
	inputs      [][]byte                 // of Options.Corpus
	regressions [][]byte                 // the scenarios in testdata
	store       *store
}

// A subject is a mutant with its number in the build.
type subject struct {
	mutant.Mutant
	number int
}

// Run judges those of the sample that the store lacks, as far as the time and the shard go, and returns
// a report on all that have a verdict. c is the target, built with mutants.
func Run(ctx context.Context, c *fuzzing.Campaign, o Options) (*Report, error) {
	s := &Session{Options: o, Campaign: c}
	report := &Report{Format: Format, Target: c.Target.Name, Package: c.Target.Package.ImportPath, Seed: o.Seed, Verdicts: []*Verdict{}}
	report.Cluster = c.Target.Package.Simulated
	sample, err := s.draw(report)
	if err != nil || len(sample) == 0 {
		return report, err
	}
	if err := s.prepare(ctx); err != nil {
		return nil, err
	}
	report.Execs, report.Cluster = s.Execs, s.desc.IsCluster()
	working := ctx
	if s.Time > 0 {
		var cancel context.CancelFunc
		working, cancel = context.WithTimeout(ctx, s.Time)
		defer cancel()
	}
	if err := s.work(working, sample); err != nil && working.Err() == nil {
		return nil, err
	}
	report.Interrupted = ctx.Err() != nil
	return report, s.collect(context.WithoutCancel(ctx), sample, report)
}

// draw returns the sample, and counts in the report what it is drawn from.
func (s *Session) draw(r *Report) ([]subject, error) {
	all := s.Binary.Manifest.Mutants
	harmless, err := readHarmless(filepath.Join(s.Target.Package.Dir, HarmlessFile))
	if err != nil {
		return nil, err
	}
	if s.Target.Info.Changed == "" { // or else the build lacks most
		harmless.warnOfUnknown(all, s.Target.Logf)
	}
	var sample []subject
	for number, m := range all {
		switch {
		case s.Only != nil && !slices.ContainsFunc([]string{m.Name, string(m.Kind), m.Func, m.Pos}, s.Only.MatchString):
		case harmless.has(m.Name):
			r.Harmless++
		default:
			sample = append(sample, subject{m, number})
		}
	}
	switch {
	case len(sample)+r.Harmless > 0, len(all) == 0 && s.Target.Info.Changed != "":
	case len(all) > 0:
		return nil, fmt.Errorf("-only matches none of %s (write a part of a name, kind, function or file; -list prints them)", plural.Of(len(all), "mutant"))
	default:
		return nil, errors.New("the code under test has no mutants: they are not put into test files, nor into files that import the packages of a harness " +
			"(move the server to a file of its own, or name its packages with -instrument)")
	}
	shuffle(sample, s.Seed, func(m subject) string { return m.Name })
	r.Mutants, r.Sample = len(sample), min(len(sample), cmp.Or(s.Sample, len(sample)))
	return sample[:r.Sample], nil
}

// List returns the sample.
func List(c *fuzzing.Campaign, o Options) (list []mutant.Mutant, err error) {
	sample, err := (&Session{Options: o, Campaign: c}).draw(new(Report))
	for _, m := range sample {
		list = append(list, m.Mutant)
	}
	return list, err
}

// shuffle sorts a list by a hash of the seed and of each element's name. Other elements do not change the
// order of two, so a sample stays nearly the same when the code is edited.
func shuffle[T any](list []T, seed uint64, name func(T) string) {
	hashes := map[string][]byte{}
	for _, e := range list {
		hash := sha256.Sum256(fmt.Append(nil, seed, " ", name(e)))
		hashes[name(e)] = hash[:]
	}
	slices.SortStableFunc(list, func(a, b T) int { return bytes.Compare(hashes[name(a)], hashes[name(b)]) })
}

// prepare learns what kind of target it is, and finds its verdicts in the store.
func (s *Session) prepare(ctx context.Context) (err error) {
	if s.desc, err = process.Describe(ctx, s.Config.Target, s.Config.Timeout); err != nil {
		return err
	}
	if s.selects, err = s.Config.Which.Selects(); err != nil {
		return err
	}
	s.Execs = cmp.Or(s.Execs, engines.Of(s.desc).Budget().Mutant)
	if err := s.readRegressions(); err != nil {
		return err
	}
	if s.inputs, err = readCorpus(s.Corpus); err != nil {
		return fmt.Errorf("-corpus: %w", err)
	}
	if err := s.warmUp(ctx); err != nil {
		return err
	}
	key, err := s.key()
	if s.store = (&store{s.Store, key}); err == nil && s.Again {
		err = s.store.clear(ctx)
	}
	return err
}

// readRegressions reads the harness's scenarios in testdata, except those that would test another variant of
// the system than is being scored.
func (s *Session) readRegressions() error {
	if !engines.Of(s.desc).HasScenarios() || len(s.Target.Info.Set) > 0 { // a scenario has its own settings
		return nil
	}
	all, unread := judge.Committed(s.Target.Package.Dir, s.Target.Name)
	for _, stored := range all {
		if b := stored.Build; b.Known == "" && b.Tags == s.Target.Info.Tags && len(b.With) == 0 && s.Config.Target.HasValues(b.Env) {
			s.regressions = append(s.regressions, stored.Format())
		}
	}
	return errors.Join(unread...)
}

// warmUp lets the harness write its files to testdata. Writing them later would change the key of the verdicts.
func (s *Session) warmUp(ctx context.Context) error {
	r := s.runner(0)
	defer r.Fresh()
	for _, input := range engines.Of(s.desc).WarmUp(s.regressions) {
		if _, err := r.Run(ctx, input, false); err != nil {
			return err
		}
	}
	return nil
}

// work judges the mutants of this shard that have no verdict.
func (s *Session) work(ctx context.Context, sample []subject) error {
	var open []subject
	judged := 0
	for i, m := range sample {
		if s.Shards > 0 && i%s.Shards != s.Shard-1 {
			continue
		}
		if v, err := s.store.verdict(ctx, m.Name); err != nil {
			return err
		} else if v == nil {
			open = append(open, m)
		} else {
			judged++
		}
	}
	all := judged + len(open)
	if judged > 0 {
		s.Target.Logf("%d of %s have a verdict from before (-again judges them again)", judged, plural.Of(all, "mutant"))
	}
	if len(open) == 0 {
		return nil
	}
	base, err := s.baseline(ctx)
	if err != nil {
		return err
	}
	var mu sync.Mutex
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(s.Workers)
	for _, m := range open {
		group.Go(func() error {
			v, err := s.judge(ctx, base, m)
			if err := cmp.Or(ctx.Err(), err); err != nil {
				return fmt.Errorf("mutant %s at %s: %w", m.Name, m.Pos, err)
			}
			mu.Lock()
			judged++
			s.Progress(fmt.Sprintf("%d of %d mutants are judged", judged, all))
			mu.Unlock()
			return s.store.put(ctx, verdictName(m.Name), v)
		})
	}
	return group.Wait()
}

// collect completes a report from the store.
func (s *Session) collect(ctx context.Context, sample []subject, r *Report) error {
	base, err := s.store.baseline(ctx)
	if err != nil || base == nil {
		return err
	}
	r.Failures = base.Failures
	for _, m := range sample {
		v, err := s.store.verdict(ctx, m.Name)
		if err != nil {
			return err
		}
		if v != nil {
			r.add(v)
		}
	}
	r.conclude()
	return nil
}
