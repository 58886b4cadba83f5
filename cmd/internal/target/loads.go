package target

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/project/patterns"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite"
	"github.com/ijongo/ijongo/rewrite/module"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/args"
)

// A loadError says why a harness or a saved failure cannot run. The go command would skip it silently, and pass.
type loadError struct{ error }

const tagsAdvice = "name the tags of its //go:build line with -tags, or with GOFLAGS=-tags=TAG"

// checkLoads returns an error if a selected harness or saved failure would be left out.
func checkLoads(ctx context.Context, selected *patterns.Selection) error {
	for _, m := range selected.Modules {
		if err := checkModule(ctx, m); err != nil {
			return loadError{err}
		}
	}
	for _, p := range selected.Saved {
		if err := checkSaved(ctx, p); err != nil {
			return loadError{err}
		}
	}
	return nil
}

// checkModule refuses a harness module that lacks the runtime, or whose fuzz functions are all excluded.
func checkModule(ctx context.Context, m *patterns.Module) error {
	if len(m.Harnesses) == 0 {
		return nil
	}
	if err := checkRuntime(ctx, m); err != nil || !m.HasFuzz {
		return err
	}
	for _, dir := range m.Harnesses {
		if len(savedIn(dir)) > 0 { // a saved failure may name the build tags that it needs
			return nil
		}
		p, err := scanDir(ctx, dir)
		if err != nil {
			return err
		}
		allExcluded := p.excludesFunc("Fuzz") && len(p.Targets) == 0
		if !allExcluded {
			return nil
		}
	}
	return fmt.Errorf("build constraints exclude the harness in %s (%s)", m, tagsAdvice)
}

// checkRuntime returns an error if the module m cannot import the runtime.
func checkRuntime(ctx context.Context, m *patterns.Module) error {
	root, _ := module.Root(m.Dir)
	required, err := module.RequiredRuntime(filepath.Join(root, "go.mod"))
	if errors.As(err, new(modfile.ErrorList)) {
		return fmt.Errorf("%w (correct the file, and run go -C %s mod tidy)", err, shellPath(root))
	}
	if err != nil {
		return err
	}
	if required != "" { // go.mod requires a version of the runtime
		return nil
	}
	if _, err := module.Go(ctx, m.Dir, "list", "-find", module.Runtime); err != nil { // a workspace may have it
		return fmt.Errorf("the harness in %s does not load, as its go.mod has lost %s (restore the file from git, or run ijongo init -runtime -o %s)\n%w",
			m, module.Runtime, shellPath(m.Dir), err)
	}
	return nil
}

// CheckSaved returns an error if a failure that is saved in the package of a spec has lost its fuzz function.
func (s Source) CheckSaved(ctx context.Context, spec Spec) error {
	if s.Bundle != nil || spec.Package == "" {
		return nil
	}
	dir, err := filepath.Abs(spec.Package)
	if err != nil {
		return err
	}
	return checkSaved(withTags(ctx, spec.Info.Tags), patterns.Package{Dir: dir, Named: true})
}

// checkSaved refuses a package whose saved failures have no fuzz function to run them.
func checkSaved(ctx context.Context, in patterns.Package) error {
	failures := savedIn(in.Dir)
	if len(failures) == 0 {
		return nil
	}
	p, err := scanDir(ctx, in.Dir)
	if err != nil {
		return err
	}
	// A pattern such as ./... skips a package whose files are all excluded.
	isSelected := in.Named || len(p.GoFiles)+len(p.TestGoFiles)+len(p.XTestGoFiles) > 0
	for _, f := range failures {
		if slices.Contains(p.Targets, f.Test) || f.Test == "" && len(p.Targets) > 0 {
			continue
		}
		if !p.excludesFunc(f.Test + "(") {
			return f.orphaned(p.Targets)
		}
		// The fuzz function exists, but is excluded. That is fine if the replay builds with the tags of the failure.
		replaySetsTags := f.tags != "" && isSelected
		if !replaySetsTags {
			return fmt.Errorf("%s: build constraints exclude %s (%s)", quote.Line(f.Path), quote.Line(f.Test), tagsAdvice)
		}
	}
	return nil
}

// A savedFailure is a scenario in testdata, or an input that a search has saved there.
type savedFailure struct {
	judge.File
	tags     string          // the build tags of that replay
	scenario *judge.Scenario // nil for an input
}

// savedIn returns the saved failures of the package in dir. It skips an unreadable file, whose replay reports the
// error.
func savedIn(dir string) (list []savedFailure) {
	for _, f := range judge.List(dir) {
		if f.Place == judge.Inputs {
			text, _ := os.ReadFile(f.Path)
			if note := args.NoteOf(text); judge.IsSaved(f.Name, note) {
				list = append(list, savedFailure{File: f, tags: note.Tags})
			}
		} else if s, err := judge.ReadScenario(f.Path); err == nil {
			list = append(list, savedFailure{File: f, tags: s.Build.Tags, scenario: s})
		}
	}
	return list
}

// orphaned returns the error for a failure whose fuzz function is gone. Targets are the package's fuzz functions.
func (f savedFailure) orphaned(targets []string) error {
	successor := "FuzzNewName"
	if len(targets) == 1 {
		successor = targets[0]
	}
	var steps []string
	dir := filepath.Dir(f.Path)
	switch _, folder, isInPlace := judge.Owner(dir); {
	case !isInPlace:
		steps = append(steps, "move the file to testdata/scenarios/"+successor)
	case slices.Contains(targets, folder): // the directory has the new name already
		successor = folder
	default:
		steps = append(steps, "run mv "+shellPath(dir)+" "+shellPath(filepath.Join(dir, "..", successor)))
	}
	const format = "no fuzz function %q in this package (if it was renamed, %s; or else move or delete the file)"
	if s := f.scenario; s != nil && s.Test != "" {
		steps = append(steps, "write test "+successor+" here")
		return s.Errorf(s.PosOf("test", s.Test), format, f.Test, strings.Join(steps, " and "))
	}
	return fmt.Errorf("%s: "+format, quote.Line(f.Path), f.Test, steps[0])
}

// A listedDir is a package that may have no file left to build.
type listedDir struct {
	build.Package
	IgnoredGoFiles []string
}

func scanDir(ctx context.Context, dir string) (*listedDir, error) {
	p, err := goenv.DecodeOne[listedDir](module.Go(ctx, dir, "list", "-e", "-find", "-json=GoFiles,TestGoFiles,XTestGoFiles,IgnoredGoFiles", "."))
	if err != nil {
		return nil, err
	}
	p.Dir = dir
	return &p, p.Scan()
}

// excludesFunc reports whether build constraints exclude a function of p whose declaration begins with prefix. The
// prefix "Fuzz" matches any fuzz function, and "FuzzKV(" only one.
func (p *listedDir) excludesFunc(prefix string) bool {
	return slices.ContainsFunc(p.IgnoredGoFiles, func(name string) bool {
		text, _ := os.ReadFile(filepath.Join(p.Dir, name)) // go list has just read it
		return strings.Contains(string(text), "\nfunc "+prefix)
	})
}

// CheckIdle type-checks the harnesses of m that have nothing to replay. No build would report their errors.
func CheckIdle(ctx context.Context, m *patterns.Module) error {
	for _, dir := range m.Harnesses {
		if len(savedIn(dir)) > 0 {
			continue
		}
		if err := checkTypes(ctx, dir); err != nil {
			return err
		}
	}
	return nil
}

// checkTypes returns the errors in the package in dir and in its tests.
func checkTypes(ctx context.Context, dir string) error {
	if p, err := scanDir(ctx, dir); err != nil || len(p.TestGoFiles)+len(p.XTestGoFiles) == 0 {
		return err
	}
	_, err := rewrite.NewPlan(ctx, rewrite.Config{Dir: dir, Patterns: []string{"."}, TestFiles: true, Target: ijon.Files})
	return err
}

func shellPath(name string) string { return quote.Shell(quote.ShortPath(name)) }
