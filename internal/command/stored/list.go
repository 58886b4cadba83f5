package stored

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/internal/base/goenv"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/testpattern"
	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/internal/command/closure"
	"github.com/ijongo/ijongo/internal/project/patterns"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Test is a stored failure or a saved goal as a regression test.
type Test struct {
	Package string // import path
	Name    string // FuzzXxx/NAME
	File    string
}

// IsGoal reports whether the file is the index of a saved goal.
func (t Test) IsGoal() bool { return filepath.Base(t.File) == closure.IndexName }

// List returns the scenarios and goals in the testdata of the packages that patterns name, and those
// byte inputs of cluster harnesses that have none. The patterns run and skip of go test select them by
// name. strays are the files that look like scenarios, but lie elsewhere.
func List(ctx context.Context, patterns []string, run, skip string) (tests []Test, strays []string, err error) {
	return lister{dir: ".", run: run, skip: skip}.list(ctx, patterns...)
}

// ListModule is like [List] for another module. As go test does not run there, it also returns the
// inputs of the fuzz functions that are no clusters.
func ListModule(ctx context.Context, m *patterns.Module, run, skip string) (tests []Test, strays []string, err error) {
	if err := errors.Join(checkPattern("run", run), checkPattern("skip", skip)); err != nil {
		return nil, nil, err
	}
	return lister{dir: m.Dir, run: run, skip: skip, libraries: true}.list(ctx, m.Pattern())
}

type lister struct {
	dir       string // where the go command runs
	run, skip string
	libraries bool // list the inputs of all fuzz functions
}

func (l lister) list(ctx context.Context, patterns ...string) (tests []Test, strays []string, err error) {
	args := append([]string{"list", "-e", "-json=ImportPath,Dir", "--"}, patterns...)
	packages, err := goenv.Decode[struct{ ImportPath, Dir string }](module.Go(ctx, l.dir, args...))
	if err != nil {
		return nil, nil, err
	}
	for _, p := range packages {
		if p.Dir == "" { // go test reports that it is missing
			continue
		}
		files, err := l.storedIn(ctx, p.Dir)
		if err != nil {
			return nil, nil, err
		}
		goals, listed := closure.In(p.Dir)
		others, err := strayScenarios(p.Dir, slices.Concat(files, listed))
		if err != nil {
			return nil, nil, err
		}
		strays = append(strays, others...)
		for _, file := range append(files, goals...) {
			name := testName(file)
			if selects(l.run, name) && (l.skip == "" || !selects(l.skip, name)) {
				tests = append(tests, Test{p.ImportPath, strings.Join(name, "/"), file})
			}
		}
	}
	return tests, strays, nil
}

// testName returns the fuzz function of a test's file, and the name of the test below it.
func testName(file string) []string {
	dir := filepath.Dir(file)
	if filepath.Base(file) == closure.IndexName {
		return []string{filepath.Base(filepath.Dir(dir)), "goal-" + filepath.Base(dir)}
	}
	return []string{filepath.Base(dir), strings.TrimSuffix(filepath.Base(file), campaign.ScenarioExt)}
}

func (l lister) storedIn(ctx context.Context, dir string) (files []string, err error) {
	files, _ = filepath.Glob(filepath.Join(campaign.ScenarioDir(quote.Glob(dir), "*"), "*"+campaign.ScenarioExt)) // the patterns are right
	inputs, _ := filepath.Glob(filepath.Join(quote.Glob(dir), "testdata", "fuzz", "*", "*"))
	if len(inputs) == 0 {
		return files, nil
	}
	found, err := build.List(ctx, dir)
	if err == nil {
		err = found[0].Scan()
	}
	switch {
	case err != nil && l.libraries:
		return nil, err
	case err != nil || !found[0].Simulated && !l.libraries: // go test runs them, or says what is wrong
		return files, nil
	}
	for _, input := range inputs {
		name := filepath.Base(filepath.Dir(input))
		if slices.Contains(found[0].Targets, name) && !slices.Contains(files, scenarioBeside(dir, name, input)) {
			files = append(files, input)
		}
	}
	return files, nil
}

// strayScenarios returns the files in a package's directory and below its testdata that look like scenarios
// but are not replayed. Other modules in testdata are left out.
func strayScenarios(dir string, replayed []string) (strays []string, err error) {
	testdata := filepath.Join(dir, "testdata")
	err = filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		switch inside := path == testdata || strings.HasPrefix(path, testdata+string(filepath.Separator)); {
		case path == dir:
			return err
		case err != nil: // a test may need a directory that it cannot read
		case d.IsDir() && (!inside || module.IsRoot(path)):
			return fs.SkipDir
		case !d.IsDir() && !slices.Contains(replayed, path) && looksLikeScenario(path, dir):
			strays = append(strays, path)
		}
		return nil
	})
	return strays, err
}

// looksLikeScenario reports whether a file seems to be a scenario. It judges by the name, such as
// x.scenario.txt, and in a directory for scenarios also by the first line.
func looksLikeScenario(path, pkgDir string) bool {
	name := strings.ToLower(filepath.Base(path))
	if strings.HasSuffix(strings.TrimSuffix(name, ".txt"), campaign.ScenarioExt) {
		return true
	}
	if !strings.HasPrefix(path, campaign.ScenarioDir(pkgDir, "")+string(filepath.Separator)) {
		return false
	}
	text, err := textfile.Read(path, scenario.MaxSize)
	return err == nil && scenario.Is(text)
}

// checkPattern returns an error if the value of a flag is no pattern of go test.
func checkPattern(flag, pattern string) error {
	for _, alternative := range testpattern.Split(pattern, '|') {
		for _, part := range testpattern.Split(alternative, '/') {
			if _, err := regexp.Compile(part); err != nil {
				return fmt.Errorf("-%s %s: %w", flag, quote.Line(pattern), err)
			}
		}
	}
	return nil
}

// selects reports whether a pattern of go test matches a name, element by element. A
// pattern that is malformed selects nothing: go test reports it.
func selects(pattern string, name []string) bool {
	return slices.ContainsFunc(testpattern.Split(pattern, '|'), func(alternative string) bool {
		parts := testpattern.Split(alternative, '/')
		for i, part := range parts[:min(len(parts), len(name))] {
			if matches, _ := regexp.MatchString(part, name[i]); !matches {
				return false
			}
		}
		return true
	})
}
