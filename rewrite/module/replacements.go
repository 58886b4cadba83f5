package module

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
)

// A Listed is a module as go list describes it.
type Listed struct {
	Path, Version string
	Dir, GoMod    string
	Main          bool
	Replace       *Listed
}

// Providing returns the module that provides a package to the module around dir.
func Providing(ctx context.Context, dir, pkg string) (*Listed, error) {
	p, err := goenv.DecodeOne[struct{ Module *Listed }](Go(ctx, dir, "list", "-find", "-json=Module", "--", pkg))
	if err != nil {
		return nil, err
	}
	if p.Module == nil {
		return nil, noModule(pkg)
	}
	return p.Module, nil
}

func noModule(pkg string) error { return errors.New(pkg + " is in no module") }

// A Replacement is a replace line. The go command obeys those of the main module only, so a
// module that builds the program of another has to repeat them.
type Replacement struct {
	Old module.Version
	New module.Version // without a version, an absolute directory
}

// Replacements returns those of m that another module can repeat. A directory may be missing
// from the download of a module; its release then stands in for it.
func (m *Listed) Replacements() (list []Replacement, err error) {
	f, err := modfiles.Parse(m.GoMod)
	if err != nil {
		return nil, err
	}
	for _, r := range f.Replace {
		if to := modfiles.Target(m.Dir, r.New); to.Version != "" || IsRoot(to.Path) {
			list = append(list, Replacement{r.Old, to})
		}
	}
	return list, nil
}

// RepeatReplacements adds the Replacements of m to the go.mod in dir.
func (m *Listed) RepeatReplacements(dir string) error {
	list, err := m.Replacements()
	if err != nil {
		return err
	}
	name := filepath.Join(dir, "go.mod")
	f, err := modfiles.Parse(name)
	if err != nil {
		return err
	}
	for _, r := range list {
		if err := f.AddReplace(r.Old.Path, r.Old.Version, r.target(dir), r.New.Version); err != nil {
			return err
		}
	}
	return os.WriteFile(name, modfile.Format(f.Syntax), 0o666)
}

// MissingReplacements returns the Replacements of m that would change the build in dir.
func (m *Listed) MissingReplacements(ctx context.Context, dir string) ([]Replacement, error) {
	list, err := m.Replacements()
	return slices.DeleteFunc(list, func(r Replacement) bool {
		switch have, err := goenv.DecodeOne[Listed](Go(ctx, dir, "list", "-m", "-json", r.Old.Path)); {
		case err != nil: // not in the build
			return true
		case r.Old.Version != "" && r.Old.Version != have.Version || r.Old.Path == Runtime:
			return true
		case r.New.Version == "":
			return modfiles.Same(have.Dir, r.New.Path)
		default:
			return have.Replace != nil && have.Replace.Path == r.New.Path && have.Replace.Version == r.New.Version
		}
	}), err
}

// Line returns the line for the go.mod in dir.
func (r Replacement) Line(dir string) string {
	from := strings.TrimSpace(r.Old.Path + " " + r.Old.Version)
	return strings.TrimSpace("replace " + from + " => " + modfile.AutoQuote(r.target(dir)) + " " + r.New.Version)
}

func (r Replacement) target(dir string) string {
	if r.New.Version != "" {
		return r.New.Path
	}
	return Relative(dir, r.New.Path)
}

// Relative returns a directory as a go.mod in dir should name it: relative to dir, unless
// the two share only the root.
func Relative(dir, target string) string {
	rel, err := filepath.Rel(dir, target)
	if err != nil || strings.Count(rel, "..") >= strings.Count(dir, string(filepath.Separator)) {
		return filepath.ToSlash(target)
	}
	if rel = filepath.ToSlash(rel); !modfile.IsDirectoryPath(rel) {
		return "./" + rel
	}
	return rel
}
