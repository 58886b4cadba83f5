package judge

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Place is a directory in the testdata of a package. It has a directory of failures for each fuzz function.
type Place struct{ dir, ext string }

// ScenarioExt ends the name of a file with a scenario.
const ScenarioExt = scenario.Ext

// The places.
var (
	Scenarios = Place{"scenarios", ScenarioExt}
	Inputs    = Place{"fuzz", ""} // in the format of go test

	places = []Place{Scenarios, Inputs}
)

// Dir returns the directory for a fuzz function of the package in pkgDir.
func (p Place) Dir(pkgDir, test string) string { return filepath.Join(pkgDir, "testdata", p.dir, test) }

// Path returns the file of the failure with a name.
func (p Place) Path(pkgDir, test, name string) string {
	return filepath.Join(p.Dir(pkgDir, test), name+p.ext)
}

// Owner is the inverse of [Place.Dir]. It reports whether dir is such a directory, of any place.
func Owner(dir string) (pkgDir, test string, ok bool) {
	pkgDir, test = filepath.Join(dir, "..", "..", ".."), filepath.Base(dir)
	return pkgDir, test, slices.ContainsFunc(places, func(p Place) bool { return p.Dir(pkgDir, test) == filepath.Clean(dir) })
}

// Name returns the name of the failure in a file.
func (p Place) Name(path string) string { return strings.TrimSuffix(filepath.Base(path), p.ext) }

// A File is a failure in testdata.
type File struct {
	Place Place
	scenario.File
}

// FailureName matches the end of the names that a search gives to failures.
var FailureName = regexp.MustCompile(`-[0-9a-f]{8}$`)

// IsSaved reports whether a search has saved the input with a name and a note. It may fail only in the build of a
// search.
func IsSaved(name string, note args.Note) bool {
	return FailureName.MatchString(name) || !note.IsZero()
}

// List returns the failures in the testdata of a package. Of a scenario and an input with one name, it returns the
// scenario.
func List(pkgDir string) (files []File) {
	scenarios := scenario.Saved(pkgDir)
	for _, f := range scenarios {
		files = append(files, File{Scenarios, f})
	}
	paths, _ := filepath.Glob(Inputs.Path(quote.Glob(pkgDir), "*", "*")) // the pattern is valid
	for _, path := range paths {
		input := scenario.File{Path: path, Test: filepath.Base(filepath.Dir(path)), Name: Inputs.Name(path)}
		if !slices.ContainsFunc(scenarios, func(f scenario.File) bool { return f.Test == input.Test && f.Name == input.Name }) {
			files = append(files, File{Inputs, input})
		}
	}
	return files
}

// Committed reads the scenarios in testdata that are of a fuzz function, or name none. It returns an error for each
// that it cannot read.
func Committed(pkgDir, test string) (all []*Scenario, unread []error) {
	for _, f := range scenario.Saved(pkgDir) {
		if f.Test != test && f.Test != "" {
			continue
		}
		if s, err := ReadScenario(f.Path); err != nil {
			unread = append(unread, err)
		} else {
			all = append(all, s)
		}
	}
	return all, unread
}

// A Failure is a stored failure: a [Scenario], an [Input] or a [Record].
type Failure interface {
	// Runs returns how many runs have to pass by a rule, after the failure's own.
	Runs(engines.Rule, *wire.Description) int

	// try makes the failure's own run, and up to n further ones until one fails as expected.
	try(ctx context.Context, j Judge, n int) (*rules.Verdict, error)
}

// Runs returns a number of other seeds.
func (s *Scenario) Runs(r engines.Rule, d *wire.Description) int {
	return r.Runs(lab.Rate{Hits: s.Fails, Runs: s.Seeds}, d)
}

func (s *Scenario) try(ctx context.Context, j Judge, n int) (*rules.Verdict, error) {
	v, err := engines.For(s.Scenario).Judge(ctx, j.Harness, s.Scenario, n)
	if err == nil && v.Result == rules.Fixed {
		err = j.requireCheck(ctx, s.Scenario, v)
	}
	return v, err
}

// An Input is a failure as bytes.
type Input struct {
	repro.Input
	Key  string   // the key of the failure; if it is empty, any failure of Data itself is expected
	Rate lab.Rate // the rate at which mutations of Data have failed

	AnyKey bool // no key was recorded, so any failure of a mutation may be the same
}

// Runs returns a number of mutations.
func (in Input) Runs(r engines.Rule, d *wire.Description) int { return r.Runs(in.Rate, d) }

func (in Input) try(ctx context.Context, j Judge, n int) (*rules.Verdict, error) {
	o, err := j.Run(ctx, in.Data, false)
	v := rules.OfRun(o, in.Key)
	if err != nil || v.Failed() || n == 0 {
		return v, err
	}
	for o, err := range j.Similar(ctx, in.Input, n) {
		if err != nil {
			return nil, err
		}
		v.Count(o)
		if o.FailsWith(in.Key) || in.AnyKey && o.Ending != wire.OK { // a mutation with another key has found another bug
			v.Result, v.Outcome = rules.Fails, o
			break
		}
	}
	return v, nil
}

// A Record is a failure that a search has recorded, in its campaign directory or in a store.
type Record struct {
	repro.Input
	Key string

	Parsed    *scenario.Scenario // the scenario of the input, or of its conversion; nil if there is none
	Malformed error              // why the stored text of that scenario cannot be parsed, or nil
	Standing
}

// A Standing is what earlier runs have shown of a [Record].
type Standing struct {
	rules.Result          // the latest result that was saved: Fails, Fixed or Inapplicable
	Rate         lab.Rate // the rate at which the input has failed again
	Unconfirmed  bool     // the input has failed once, and has not run again
}

// Words returns the standing in a few words.
func (s Standing) Words() string {
	switch {
	case s.Result == rules.Fixed:
		return "fixed"
	case s.Result == rules.Inapplicable:
		return "no longer applies"
	case s.Unconfirmed:
		return "not confirmed"
	}
	return fmt.Sprintf("again in %d of %d", s.Rate.Hits, s.Rate.Runs)
}

// flakyRuns is how many runs a flaky input has to pass before its failure counts as gone.
const flakyRuns = 100

// Runs returns a number of other seeds for a scenario or a cluster, and otherwise a number of repetitions.
func (r Record) Runs(rule engines.Rule, d *wire.Description) int {
	switch {
	case r.Parsed != nil:
		return (&Scenario{Scenario: r.Parsed}).Runs(rule, d)
	case !engines.Of(d).RunsInWorker():
		return rule.Runs(lab.Rate{}, d)
	case r.Unconfirmed || r.Rate.Hits != r.Rate.Runs:
		return flakyRuns - 1
	}
	return 0
}

func (r Record) try(ctx context.Context, j Judge, n int) (*rules.Verdict, error) {
	for ; ; n-- {
		o, err := j.Run(ctx, r.Data, false)
		v := rules.OfRun(o, r.Key)
		switch {
		case err != nil || v.Failed():
			return v, err
		case n == 0:
			return r.redraw(ctx, j, v)
		case !engines.Of(j.Description).RunsInWorker(), r.Parsed != nil, r.Malformed != nil:
			return r.tryScenario(ctx, j, n)
		}
	}
}

// redraw returns the verdict on a record whose own run has passed.
func (r Record) redraw(ctx context.Context, j Judge, passed *rules.Verdict) (*rules.Verdict, error) {
	if r.Result == rules.Fixed { // the other seeds have passed before
		return passed, nil
	}
	o, err := j.Redraw(ctx, r.Input, func(o wire.Outcome) bool { return o.FailsWith(r.Key) })
	if o == nil {
		return passed, err
	}
	return rules.OfRun(*o, r.Key), nil
}

func (r Record) tryScenario(ctx context.Context, j Judge, n int) (*rules.Verdict, error) {
	s := r.Parsed
	var err error
	switch {
	case r.Malformed != nil:
		return &rules.Verdict{Result: rules.Inapplicable, Why: r.Malformed.Error()}, nil
	case s == nil:
		s, _, err = engines.Convert(ctx, j.Harness, r.Data)
	}
	if err != nil {
		return nil, err
	}
	return (&Scenario{Scenario: s}).try(ctx, j, n)
}
