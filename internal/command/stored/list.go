package stored

import (
	"context"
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
	"github.com/ijongo/ijongo/internal/failure/judge"
	"github.com/ijongo/ijongo/internal/project/patterns"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/fuzz/args"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Test is a stored failure or a saved goal as a regression test.
type Test struct {
	Package string // import path
	Name    string // FuzzXxx/NAME
	File    string
	Library bool // it belongs to a library whose tests run too
}

// IsGoal reports whether the file is the index of a saved goal.
func (t Test) IsGoal() bool { return filepath.Base(t.File) == closure.IndexName }

// IsHang reports whether the file is an input that a search has saved as a hang.
func (t Test) IsHang() bool {
	return failureName.ReplaceAllString(judge.Scenarios.Name(t.File), "") == "hang"
}

// IsScenario reports whether the file is a scenario.
func (t Test) IsScenario() bool { return filepath.Ext(t.File) == judge.ScenarioExt }

// A Listing is what some packages have to replay.
type Listing struct {
	Tests  []Test
	Strays []string // files that look like scenarios, but lie elsewhere
	Idle   []string // import paths of the packages that have a cluster, and none of the Tests

	// Unmatched is set if -run matches the fuzz function of some file, but not the name of the file.
	Unmatched bool
}

// List returns the scenarios and goals in the testdata of the packages that patterns name, those byte inputs of
// cluster harnesses that have none, and the inputs that a search has saved.
// The patterns run and skip of go test select them by name.
func List(ctx context.Context, patterns []string, run, skip string) (*Listing, error) {
	return (&lister{dir: ".", run: run, skip: skip}).list(ctx, patterns...)
}

// ListModule is like [List] for another module. As go test does not run there, it also returns the
// inputs of the fuzz functions that are no clusters.
func ListModule(ctx context.Context, m *patterns.Module, run, skip string) (*Listing, error) {
	return (&lister{dir: m.Dir, run: run, skip: skip, libraries: true}).list(ctx, m.Pattern())
}

type lister struct {
	Listing
	dir       string // where the go command runs
	run, skip string
	libraries bool // list the inputs of all fuzz functions
}

func (l *lister) list(ctx context.Context, patterns ...string) (*Listing, error) {
	words := append([]string{"list", "-e", "-json=ImportPath,Dir,TestGoFiles,XTestGoFiles", "--"}, patterns...)
	packages, err := goenv.Decode[build.Package](module.Go(ctx, l.dir, words...))
	for _, p := range packages {
		if err == nil && p.Dir != "" { // go test reports one that is missing
			err = l.addPackage(&p)
		}
	}
	return &l.Listing, err
}

func (l *lister) addPackage(p *build.Package) error {
	unscanned, before := p.Scan(), len(l.Tests)
	goals, replayed := closure.In(p.Dir)
	for _, f := range judge.List(p.Dir) {
		switch {
		case f.Place != judge.Inputs:
		case unscanned != nil && l.libraries:
			return unscanned
		case unscanned == nil && noteOf(f).Tags != "": // its fuzz function may exist only with the tags
		case unscanned != nil, !p.Simulated && !l.libraries && !savedBySearch(f), !slices.Contains(p.Targets, f.Test):
			continue // go test runs it, or says what is wrong
		}
		replayed = append(replayed, f.Path)
		l.addTest(p, f.Path, f.Test, f.Name)
	}
	for _, index := range goals {
		dir := filepath.Dir(index)
		l.addTest(p, index, filepath.Base(filepath.Dir(dir)), "goal-"+filepath.Base(dir))
	}
	if p.Simulated && len(p.Targets) > 0 && len(l.Tests) == before {
		l.Idle = append(l.Idle, p.ImportPath)
	}
	strays, err := strayScenarios(p.Dir, replayed)
	l.Strays = append(l.Strays, strays...)
	return err
}

// failureName matches the names that a search gives to failures.
var failureName = regexp.MustCompile(`-[0-9a-f]{8}$`)

// savedBySearch reports whether a search has saved an input. It may fail only in the build of a search.
func savedBySearch(f judge.File) bool {
	return failureName.MatchString(f.Name) || !noteOf(f).IsZero()
}

func noteOf(f judge.File) args.Note {
	file, _ := Read(f.Path) // go test reports a file that cannot be read
	return args.NoteOf(file.text)
}

// addTest adds a file if the patterns select the elements of its name.
func (l *lister) addTest(p *build.Package, file string, name ...string) {
	if !selects(l.run, name) {
		l.Unmatched = l.Unmatched || selects(l.run, name[:1])
		return
	}
	if l.skip == "" || !selects(l.skip, name) {
		l.Tests = append(l.Tests, Test{p.ImportPath, strings.Join(name, "/"), file, !p.Simulated && !l.libraries})
	}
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

// CheckPattern returns an error if the value of a flag is no pattern of go test.
func CheckPattern(flag, pattern string) error {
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
// pattern that is malformed selects nothing.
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
