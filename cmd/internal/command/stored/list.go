package stored

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/command/savedgoal"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/project/patterns"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/testpattern"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Test is a stored failure or a saved goal as a regression test.
type Test struct {
	Package  string // import path
	Name     string // FuzzXxx/NAME
	File     string
	InGoTest bool // go test runs its package too

	IsScenario bool
}

// IsGoal reports whether the file is the index of a saved goal.
func (t Test) IsGoal() bool { return filepath.Base(t.File) == savedgoal.IndexName }

// IsHang reports whether the file is an input that a search has saved as a hang.
func (t Test) IsHang() bool {
	return judge.FailureName.ReplaceAllString(judge.Scenarios.Name(t.File), "") == "hang"
}

// A Listing is what some packages have to replay.
type Listing struct {
	Tests  []Test
	Strays []string // files that look like scenarios, but lie elsewhere
	Idle   []string // import paths of the packages that have a cluster, and none of the Tests

	Others bool // -run selects a test that go test runs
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
	return (&lister{dir: m.Dir, run: run, skip: skip, allInputs: true}).list(ctx, m.Pattern())
}

type lister struct {
	Listing
	dir       string // where the go command runs
	run, skip string
	allInputs bool // list the inputs of all fuzz functions
}

func (l *lister) list(ctx context.Context, patterns ...string) (*Listing, error) {
	words := append([]string{"list", "-e", "-json=ImportPath,Dir,TestGoFiles,XTestGoFiles", "--"}, patterns...)
	packages, err := goenv.Decode[build.Package](module.Go(ctx, l.dir, words...))
	for _, p := range packages {
		if p.Dir == "" { // go test reports one that is missing
			l.Others = true
		} else if err == nil {
			err = l.addPackage(&p)
		}
	}
	return &l.Listing, err
}

func (l *lister) addPackage(p *build.Package) error {
	unscanned, before := p.Scan(), len(l.Tests)
	goals, replayed := savedgoal.In(p.Dir)
	for _, f := range judge.List(p.Dir) {
		switch {
		case f.Place != judge.Inputs:
		case unscanned != nil && l.allInputs:
			return unscanned
		case unscanned == nil && noteOf(f).Tags != "": // its fuzz function may exist only with the tags
		case unscanned != nil, !p.Simulated && !l.allInputs && !judge.IsSaved(f.Name, noteOf(f)), !slices.Contains(p.Targets, f.Test):
			l.Others = l.Others || selects(l.run, []string{f.Test, f.Name})
			continue // go test runs it, or says what is wrong
		}
		replayed = append(replayed, f.Path)
		if f.Test == "" && len(p.Targets) > 0 { // with several, the replay asks for a line "test"
			f.Test = p.Targets[0]
		}
		l.addTest(p, Test{File: f.Path, IsScenario: f.Place == judge.Scenarios}, f.Test, f.Name)
	}
	l.Others = l.Others || !l.allInputs && (unscanned != nil || l.selectsFunction(p))
	for _, index := range goals {
		dir := filepath.Dir(index)
		l.addTest(p, Test{File: index}, filepath.Base(filepath.Dir(dir)), "goal-"+filepath.Base(dir))
	}
	if p.Simulated && len(p.Targets) > 0 && len(l.Tests) == before {
		l.Idle = append(l.Idle, p.ImportPath)
	}
	strays, err := strayScenarios(p.Dir, replayed)
	l.Strays = append(l.Strays, strays...)
	return err
}

func noteOf(f judge.File) args.Note {
	file, _ := Read(f.Path) // go test reports a file that cannot be read
	return args.NoteOf(file.text)
}

// addTest adds a file if the patterns select the elements of its name.
func (l *lister) addTest(p *build.Package, t Test, name ...string) {
	t.Package, t.Name, t.InGoTest = p.ImportPath, strings.Join(name, "/"), !p.Simulated && !l.allInputs
	if selects(l.run, name) && (l.skip == "" || !selects(l.skip, name)) {
		l.Tests = append(l.Tests, t)
	}
}

// testFunc matches the declaration of a function that -run can select, with its name and its kind.
var testFunc = regexp.MustCompile(`(?m)^func ((Test|Example|Fuzz)[^\s(]*)\(`)

// selectsFunction reports whether -run selects a test or an example of a package, or an input of f.Add.
func (l *lister) selectsFunction(p *build.Package) bool {
	const mostSeeds = 1000
	for _, file := range slices.Concat(p.TestGoFiles, p.XTestGoFiles) {
		text, _ := os.ReadFile(filepath.Join(p.Dir, file)) // Scan has just read it
		for _, match := range testFunc.FindAllStringSubmatch(string(text), -1) {
			name, kind := match[1], match[2]
			if name == "TestMain" || !selects(l.run, []string{name}) {
				continue
			}
			for i := range mostSeeds {
				if kind != "Fuzz" || selects(l.run, []string{name, fmt.Sprint("seed#", i)}) {
					return true
				}
			}
		}
	}
	return false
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
		case !d.IsDir() && !slices.Contains(replayed, path) && strings.HasSuffix(strings.TrimSuffix(strings.ToLower(path), ".txt"), judge.ScenarioExt):
			strays = append(strays, path)
		}
		return nil
	})
	return strays, err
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
		for i, part := range ordered.Head(parts, len(name)) {
			if matches, _ := regexp.MatchString(part, name[i]); !matches {
				return false
			}
		}
		return true
	})
}
