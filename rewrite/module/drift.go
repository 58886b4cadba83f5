package module

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"
	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
)

// A Drift is a dependency of a program that is built at another version than the program's
// own go.mod requires. Minimal version selection does that when the main module, or something
// else that it imports, needs a later one. So does a replace line that only one of the two has.
type Drift struct {
	Path            string
	Required, Built string
	Replaced        bool   // by a line of either go.mod
	Line            string // that gives the main module what the program's own replace line says, or ""
}

func (d Drift) String() string {
	return fmt.Sprintf("%s %s instead of %s", d.Path, d.Built, d.Required)
}

// Drifted returns the module that provides a program to the module around dir, and those of
// the program's dependencies that have drifted. Replace lines are compared only if the program is in
// a local directory, whose go.mod may have changed since they were repeated.
func Drifted(ctx context.Context, dir, program string) (own *Listed, list []Drift, err error) {
	modules, err := modulesOf(ctx, dir, program)
	if err != nil {
		return nil, nil, err
	}
	built := map[string]*Listed{}
	for _, m := range modules {
		if own = m; own != nil && !own.Main && own.Path != Runtime { // the program comes last
			built[own.Path] = own
		}
	}
	if own == nil {
		return nil, nil, noModule(program)
	}
	if own.Main || own.GoMod == "" { // a vendor directory has no go.mod files
		return own, nil, nil
	}
	src, err := os.ReadFile(own.GoMod)
	if err != nil {
		return nil, nil, err
	}
	f, err := modfile.ParseLax(own.GoMod, src, nil)
	if err != nil {
		return nil, nil, err
	}
	theirs, ours, err := localReplacements(own, dir)
	if err != nil {
		return nil, nil, err
	}
	for _, r := range f.Require {
		m, ok := built[r.Mod.Path]
		if !ok {
			continue
		}
		required, theirLine := sourceOf(r.Mod, theirs, dir)
		have, ourLine := sourceOf(module.Version{Path: m.Path, Version: m.Version}, ours, dir)
		if have != required && (ourLine != "" || m.Replace == nil) { // or else -with has replaced it, for example
			list = append(list, Drift{m.Path, required, have, theirLine+ourLine != "", theirLine})
		}
	}
	return own, list, nil
}

// modulesOf returns the module of each package that a program is built of. The program comes last.
func modulesOf(ctx context.Context, dir, program string) (list []*Listed, err error) {
	roots := golist.From(ctx).Graph(dir, false, []string{program})
	for p := range packages.Postorder(roots) {
		list = append(list, ListedOf(p.Module))
	}
	if roots != nil {
		return list, nil
	}
	listed, err := goenv.Decode[struct{ Module *Listed }](Go(ctx, dir, "list", "-deps", "-json=Module", "--", program))
	for _, p := range listed {
		list = append(list, p.Module)
	}
	return list, err
}

// ListedOf converts a module of package packages, which may be nil.
func ListedOf(m *packages.Module) *Listed {
	if m == nil {
		return nil
	}
	return &Listed{Path: m.Path, Version: m.Version, Dir: m.Dir, GoMod: m.GoMod, Main: m.Main, Replace: ListedOf(m.Replace)}
}

// localReplacements returns the replace lines of a program's module and of the module around dir. It returns
// none unless the program is in a directory, and outside a workspace, whose lines would override its own.
func localReplacements(program *Listed, dir string) (theirs, ours []Replacement, err error) {
	root, ok := Root(dir)
	if !ok || program.Replace == nil || program.Replace.Version != "" || InWorkspace(program.Dir) {
		return nil, nil, nil
	}
	if theirs, err = program.Replacements(); err == nil {
		ours, err = (&Listed{Dir: root, GoMod: filepath.Join(root, "go.mod")}).Replacements()
	}
	return theirs, ours, err
}

// InWorkspace reports whether an absolute directory, or any above it, has a go.work.
func InWorkspace(dir string) bool { return modfiles.Above(dir, "go.work") != "" }

// sourceOf says where some replace lines take a module from: a version, another module, or a path from dir.
// It also returns the line that applies, for the go.mod in dir.
func sourceOf(m module.Version, lines []Replacement, dir string) (source, line string) {
	for _, old := range []module.Version{m, {Path: m.Path}} { // a line with a version takes precedence
		switch i := slices.IndexFunc(lines, func(r Replacement) bool { return r.Old == old }); {
		case i < 0:
		case lines[i].New.Path == m.Path:
			return lines[i].New.Version, lines[i].Line(dir)
		default:
			return strings.TrimSpace(lines[i].target(dir) + " " + lines[i].New.Version), lines[i].Line(dir)
		}
	}
	return m.Version, ""
}
