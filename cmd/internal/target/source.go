package target

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/project/patterns"
	"github.com/ijongo/ijongo/cmd/internal/target/bundle"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/results"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Source is where packages and binaries come from.
type Source struct {
	Bundle *bundle.Bundle                   // nil for the checkout around the current directory
	Logf   func(format string, args ...any) // for its targets
}

// Find returns the one package that arg names, as [build.Find] does.
func (s Source) Find(ctx context.Context, arg string) (*build.Package, error) {
	if s.Bundle == nil {
		if _, err := patterns.Resolve(ctx, arg); err != nil {
			return nil, err
		}
		return build.Find(ctx, arg)
	}
	found, err := s.bundled(arg)
	if err != nil {
		return nil, err
	}
	if len(found) > 1 {
		return nil, fmt.Errorf("%s: %d packages in the bundle (name one, such as %s)", arg, len(found), found[0].ImportPath)
	}
	return found[0], nil
}

// Select returns what the arguments of a command name, and logs what is left out. It is an error if a harness
// among that does not load.
func (s Source) Select(ctx context.Context, args []string) (*patterns.Selection, error) {
	selected, err := s.selectUnchecked(ctx, args)
	if err != nil {
		return nil, err
	}
	return selected, checkLoads(ctx, selected)
}

func (s Source) selectUnchecked(ctx context.Context, args []string) (*patterns.Selection, error) {
	if s.Bundle != nil {
		return &patterns.Selection{Own: args}, nil
	}
	selected, err := patterns.Select(ctx, args)
	if err != nil {
		return nil, err
	}
	for _, note := range selected.Notes {
		s.Logf("%s", note)
	}
	return selected, nil
}

// OneModule returns the patterns for a command that works on one module, and logs the harnesses in
// other modules that it leaves out.
func (s Source) OneModule(ctx context.Context, args []string) ([]string, error) {
	selected, err := s.selectUnchecked(ctx, args)
	if err != nil {
		return nil, err
	}
	for _, m := range selected.Modules {
		if !m.Named {
			s.Logf("%s", m.LeftOut("this works on one module at a time"))
		}
	}
	return patterns.Resolve(ctx, args...)
}

// IsPackage reports whether path names a package with tests.
func (s Source) IsPackage(path string) bool {
	if s.Bundle == nil {
		return hasTests(path)
	}
	_, err := s.Bundle.Match(path)
	return err == nil
}

func hasTests(dir string) bool {
	tests, _ := filepath.Glob(filepath.Join(quote.Glob(dir), "*_test.go")) // the pattern is well-formed
	return len(tests) > 0
}

// owner returns the package of a stored input, with the tags of its build. The directory in info
// may be one of another machine; the import path and the fuzz function may be unknown.
func (s Source) owner(ctx context.Context, info folder.Info) (*build.Package, error) {
	if s.Bundle != nil {
		p, err := s.Bundle.Owner(info.Package, info.Dir, info.Target)
		if err != nil {
			return nil, err
		}
		return p.Source(), nil
	}
	ctx = withTags(ctx, info.Tags)
	pkg, err := build.Find(ctx, info.Dir)
	if err != nil && info.Package != "" && !hasTests(info.Dir) {
		if here, failed := build.Find(ctx, info.Package); failed == nil {
			return here, nil
		}
	}
	return pkg, err
}

func withTags(ctx context.Context, tags string) context.Context {
	return goenv.From(ctx).WithTags(tags).Context(ctx)
}

// A Function is a fuzz function.
type Function struct {
	Package *build.Package
	Name    string
}

// Functions returns the fuzz functions that spec.Run selects in the user's packages among
// args, and in the harness modules below them. It is an error if there is none.
func (s Source) Functions(ctx context.Context, spec Spec, args []string) (list []Function, err error) {
	run, err := regexp.Compile(spec.Run)
	if err != nil {
		return nil, fmt.Errorf("-run %s: %w", spec.Run, err)
	}
	packages, err := s.list(withTags(ctx, spec.Info.Tags), args)
	if err != nil {
		return nil, err
	}
	for _, p := range packages {
		for _, name := range p.Targets {
			if run.MatchString(name) {
				list = append(list, Function{p, name})
			}
		}
	}
	switch args := strings.Join(args, " "); {
	case len(list) > 0:
		return list, nil
	case spec.Run != "":
		return nil, fmt.Errorf("%s: no fuzz function matches -run %s (go test -list Fuzz lists them)", args, spec.Run)
	default:
		return nil, fmt.Errorf("%s: no fuzz function in %s (write func FuzzName(f *testing.F) in a _test.go file)", args, plural.Of(len(packages), "package"))
	}
}

// list returns the packages that args name. Only the user's have their fuzz functions.
func (s Source) list(ctx context.Context, args []string) ([]*build.Package, error) {
	if s.Bundle != nil {
		return s.bundled(args...)
	}
	selected, err := s.Select(ctx, args)
	if err != nil {
		return nil, err
	}
	packages, err := build.List(ctx, selected.All()...)
	for i := 0; err == nil && i < len(packages); i++ {
		if packages[i].InMainModule() {
			err = packages[i].Scan()
		}
	}
	return packages, err
}

// bundled returns the packages of the bundle that patterns name.
func (s Source) bundled(patterns ...string) (list []*build.Package, err error) {
	if s.Bundle.Tests != nil {
		return nil, fmt.Errorf("the bundle %s has tests, not fuzz functions (run ijongo bundle without -tests)", s.Bundle.Dir)
	}
	found, err := s.Bundle.Match(patterns...)
	return ordered.Map(found, (*bundle.Package).Source), err
}

// defaultDir returns the campaign directory of a fuzz function. A bundle may be shared or
// read-only, so its campaigns are below the current directory.
func (s Source) defaultDir(fn Function) string {
	if s.Bundle == nil {
		return filepath.Join(fn.Package.Dir, results.Home, fn.Name)
	}
	dir := filepath.Join(results.Home, fn.Name)
	if _, err := s.Bundle.Owner("", "", fn.Name); err != nil { // several packages have one of that name
		dir = filepath.Join(results.Home, filepath.FromSlash(fn.Package.ImportPath), fn.Name)
	}
	if abs, err := filepath.Abs(dir); err == nil {
		return abs
	}
	return dir
}
