package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/command/gotest"
	"github.com/ijongo/ijongo/cmd/internal/flake/format"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/internal/cover/table"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite"
	"github.com/ijongo/ijongo/rewrite/manifest"
	fuzzargs "github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

// testFlags are the flags of ijongo test that are not go test's.
type testFlags struct {
	dir         string
	annotations list
	buggify     uint64
	with        list
	keepBins    float64
	known       string
	gates       gates
	seeding     seeding
}

func (f *testFlags) set() *flag.FlagSet {
	fs := newFlags("test")
	fs.StringVar(&f.dir, "dir", "", "keep the instrumented copy and the coverage in `DIR` (default "+gotest.DefaultDir+" in the root of the module)")
	fs.Var((*sidecarList)(&f.annotations), "annotations", "read annotations from `FILE.ijon` instead of the packages' own .ijon files; may be repeated")
	fs.Uint64Var(&f.buggify, "buggify", 1, "let `SEED` decide which //ijon:buggify annotations fire; 0 turns them all off")
	withFlag(fs, &f.with)
	fs.Float64Var(&f.keepBins, "keep-bins", 0, "fail if the scenarios that ijongo cmin -goal has saved hit less than `PERCENT` of the saved bins of a goal (default 50)")
	regexpFlag(fs, &f.known, "known", "accept failures whose message matches `REGEXP` in the scenarios and goals that a search with -known has saved; may be repeated")
	f.gates.flags(fs)
	f.seeding.flags(fs)
	return fs
}

func runTest(ctx context.Context, args []string, stdout, stderr io.Writer) (err error) {
	var f testFlags
	fs := f.set()
	a, err := f.parse(fs, args)
	if err != nil {
		return err
	}
	defer func() { hintAtTestFlags(fs, a.Rest, err, stderr) }()
	s := &f.seeding
	s.useOutput(stdout, stderr)
	s.source = ownSource(s.stderr)
	seeds, err := s.wanted(fs)
	if err != nil {
		return err
	}
	if err := s.checkBundle(seeds); err != nil {
		return err
	}
	ctx = goenv.From(ctx).WithTags(a.Tags).Context(ctx)
	regressions, err := findRegressions(ctx, s.source, a, f.with)
	if err != nil {
		return err
	}
	regressions.sidecars, regressions.known = f.annotations, f.known
	if err := regressions.demandBins(f.keepBins); err != nil {
		return err
	}
	if len(a.Packages) > 0 {
		info := folder.Info{With: f.with, Changed: s.changed}
		if ctx, err = s.source.TestContext(ctx, a.Packages, info); err != nil {
			return fmt.Errorf("ijongo test: %w", err)
		}
	}
	var tested error
	if seeds {
		tested = s.run(ctx, a, regressions)
	} else {
		tested = f.coverAndReplay(ctx, a, regressions, stdout, stderr)
	}
	return testVerdict(tested, regressions.replays)
}

// testVerdict joins the verdicts on the tests and on the replays. tested is the result of the tests. If
// that is an error which has kept them from running, it decides alone.
func testVerdict(tested error, replays format.Replays) error {
	v := verdict.Passed
	if exit, ok := errors.AsType[*exitError](tested); ok {
		v = verdict.OfExitCode(exit.Code)
	} else if tested != nil {
		return tested
	}
	for _, r := range replays {
		v = v.And(verdict.OfExitCode(r.Code))
	}
	if tested != nil && tested.Error() == "" { // joined, it would be printed as an empty line
		tested = nil
	}
	return errors.Join(exitBy(v), tested)
}

// isFailure reports whether err says that the code under test has failed.
func isFailure(err error) bool {
	exit, ok := errors.AsType[*exitError](err)
	return ok && exit.Code == 1
}

// coverAndReplay runs the tests for their coverage, and then replays the stored failures.
func (f *testFlags) coverAndReplay(ctx context.Context, a *gotest.Args, r *regressions, stdout, stderr io.Writer) (tested error) {
	done, err := r.skipFailing(ctx, a)
	if err != nil {
		return err
	}
	var mistakes error
	if done {
		tested = refuseMisspelled(a.Rest)
	} else if len(a.Packages) > 0 {
		env := goenv.From(ctx).With(fuzzargs.EnvSaved + "=skip") // the replays judge what go test cannot
		mistakes = collectMistakes(func(setting string) {
			tested = f.cover(env.With(setting).Context(ctx), a, len(r.tests) > 0, stdout, stderr)
		})
	} else if f.gates != (gates{}) {
		tested = errors.New("ijongo test: in another module no coverage is measured (run the command there, or leave out -fail-under and -fail-lost)")
	} else {
		tested = refuseMisspelled(a.Rest)
	}
	if tested != nil && !isFailure(tested) {
		return errors.Join(tested, mistakes)
	}
	r.testsFailed = tested != nil
	tested = errors.Join(tested, mistakes)
	if a.JSON {
		return cmp.Or(r.replay(ctx, io.Discard), r.replays.Test2JSON(stdout), tested)
	}
	return cmp.Or(r.replay(ctx, stdout), r.summarize(stdout), tested)
}

// collectMistakes calls test with a setting for the environment of go test. It returns the mistakes that harnesses
// of nodes have reported meanwhile, as an error with exit code 2.
func collectMistakes(test func(setting string)) error {
	file, err := os.CreateTemp("", "ijongo-mistakes-")
	if err != nil {
		return err
	}
	defer os.Remove(file.Name())
	defer file.Close()
	test(fuzzargs.EnvMistakes + "=" + file.Name())
	text, err := io.ReadAll(file)
	if err != nil || len(text) == 0 {
		return err
	}
	return &exitError{Code: 2, Msg: "ijongo test: " + strings.TrimSpace(string(text))}
}

// checkBundle refuses what a bundle cannot do.
func (s *seeding) checkBundle(seeds bool) error {
	switch b := s.source.Bundle; {
	case b == nil:
	case b.Tests == nil:
		return fmt.Errorf("ijongo test: the bundle %s has fuzz functions, not tests (run ijongo bundle -tests)", b.Dir)
	case !seeds:
		return errors.New("ijongo test: a bundle cannot measure coverage (add -ci, -seeds N or -time DURATION)")
	case s.set["baseline"] || s.gate.update:
		return errors.New("ijongo test: a baseline needs the source (update it in a checkout, and give it to ijongo bundle)")
	}
	return nil
}

// cover runs go test on an instrumented copy, and reports what it has covered.
func (f *testFlags) cover(ctx context.Context, a *gotest.Args, replays bool, stdout, stderr io.Writer) error {
	c := gotest.Config{Args: *a, Dir: f.dir, Annotations: f.annotations, Buggify: f.buggify, Stdout: unescaped(stdout), Stderr: unescaped(stderr),
		Logf: logger(stderr),
		Warn: func(m *manifest.Manifest) {
			printWarnings(stderr, m.Warnings)
			for _, c := range m.Constants {
				logTo(stderr, "%s", c)
			}
		},
	}
	c.Programs = target.Programs(ctx, rewrite.Config{Patterns: a.Packages, Sidecars: f.annotations})
	var printed bytes.Buffer
	if len(a.Rest) > 0 {
		c.Stdout = io.MultiWriter(c.Stdout, &printed)
	}
	r, err := gotest.Run(ctx, c)
	if err != nil {
		return err
	}
	if name := refusedFlag(printed.String(), a.Rest); name != "" && r.Code != 0 {
		return fmt.Errorf("ijongo test: neither ijongo, go test nor the tests accept -%s as it is written", name)
	}
	if r.Profile == nil {
		if r.Code != 0 {
			return &exitError{Code: 2} // nothing ran; go test has said why
		}
		if f.gates != (gates{}) {
			return errors.New("ijongo test: no tests ran, so there is no coverage for -fail-under or -fail-lost to check (name packages with tests)")
		}
		c.Logf("no ordinary tests ran, so there is no coverage to report")
		return refuseMisspelled(a.Rest)
	}
	isHarness := replays || len(c.Programs) > 0
	if isHarness && f.gates == (gates{}) && coversNothing(r.Profile) {
		c.Logf("for the coverage of a harness, run ijongo cover after a search")
		return withCode(r.Code, nil) // a table of zeros would look like a failure
	}
	if a.JSON {
		stdout = stderr // standard output is JSON
	}
	if err := printCoverage(r, stdout); err != nil {
		return err
	}
	if isHarness {
		c.Logf("this coverage leaves out searches, the scenarios of clusters, and steps that wait for an annotation (ijongo cover reports the coverage of a search)")
	}
	if err := f.gates.pass(r.Profile, stderr); err != nil {
		return err
	}
	return withCode(r.Code, nil)
}

// refuseMisspelled returns an error if a flag that no test has received resembles one of ijongo test.
func refuseMisspelled(args []string) error {
	own := new(testFlags).set()
	for _, arg := range args {
		if arg != "-args" && strings.HasPrefix(arg, "-") && flagHint(own, arg) != "" {
			return fmt.Errorf("ijongo test: no test has run that could accept %s", arg)
		}
	}
	return nil
}

// flagRefusal matches what package flag prints before it ends a test binary, and the name of the flag.
var flagRefusal = regexp.MustCompile(`(?m)(?:^|"Output":")(?:flag provided but not defined:|flag needs an argument:|invalid (?:boolean )?value .* for(?: flag)?) -([\w.-]+)`)

// refusedFlag returns the name of a flag among args that a test binary has refused, or "". Only the output
// of go test tells that from a failing test.
func refusedFlag(output string, args []string) string {
	for _, refusal := range flagRefusal.FindAllStringSubmatch(output, -1) {
		for _, arg := range args {
			if name, _, _ := strings.Cut(strings.TrimLeft(arg, "-"), "="); name == refusal[1] {
				return name
			}
		}
	}
	return ""
}

// coversNothing reports whether no edge and no bin of a profile has been hit.
func coversNothing(p *cover.Profile) bool {
	for _, item := range p.Items {
		for _, bin := range item.Bins {
			if bin.Hits > 0 {
				return false
			}
		}
	}
	return cover.EdgeScore(p.Edges).Covered == 0
}

// parse takes the arguments apart: flags of go test may stand among ours.
func (f *testFlags) parse(fs *flag.FlagSet, args []string) (*gotest.Args, error) {
	for _, arg := range args {
		if arg == "-args" || arg == "--args" {
			break
		}
		if isHelpFlag(arg) {
			return nil, helpFor(fs, args)
		}
	}
	a, own, err := gotest.ParseArgs(args, fs)
	if err != nil {
		return nil, fmt.Errorf("ijongo test: %w", err)
	}
	if err := parseFlags(fs, own); err != nil {
		return nil, err
	}
	return a, f.gates.check()
}

// printCoverage prints the summary and where to find more.
func printCoverage(r *gotest.Result, w io.Writer) error {
	if len(r.Profile.Items)+len(r.Profile.Edges) == 0 {
		return nil
	}
	if _, err := fmt.Fprintln(w); err != nil {
		return err
	}
	if err := table.Summary(w, r.Profile); err != nil {
		return err
	}
	if len(r.Profile.Items) == 0 {
		return undeclared(r, w)
	}
	return printHoles(w, r.Profile, []string{near(filepath.Dir(r.Path))})
}

// undeclared says something useful of code that has no annotations.
func undeclared(r *gotest.Result, w io.Writer) error {
	own := ordered.Filter(r.Profile.Edges, func(e *cover.Edge) bool { return slices.Contains(r.Tested, e.Package) })
	if s := cover.EdgeScore(own); s.Covered < s.Wanted {
		fmt.Fprintln(w, "\nMost edges that no test takes:")
		if err := table.Missed(w, &cover.Profile{Edges: own}, 10); err != nil {
			return err
		}
	}
	_, err := fmt.Fprintln(w, "\nNo annotation declares states to cover (ijongo suggest PACKAGE proposes some)")
	return err
}
