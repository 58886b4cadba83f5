package target

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/project/untrusted"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// homeOf returns the package of a scenario or an input, and its import path and fuzz function if the place of
// the file tells them. A file that is in no package belongs to the current directory.
func homeOf(file string) (pkg, importPath, name string) {
	path, _ := filepath.Abs(file) // without a current directory, the go command will say so
	if pkg, name, ok := judge.Owner(filepath.Dir(path)); ok {
		return pkg, "", name
	}
	for dir := filepath.Dir(path); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if info, err := folder.ReadInfo(dir); err == nil {
			return info.PackageDir(dir), info.Package, info.Target
		}
		if _, ok := module.Root(dir); ok && hasTests(dir) {
			return dir, "", ""
		}
		if module.IsRoot(dir) {
			break
		}
	}
	return ".", "", ""
}

// scenarioSuffix marks the directory in which targets are built for scenarios.
const scenarioSuffix = "+scenario"

// OpenScenario returns the target as a scenario wants it built. It has a directory of its own,
// so that a campaign keeps its settings and its binary.
func (s Source) OpenScenario(ctx context.Context, f *judge.Scenario) (*Target, error) {
	dir, importPath, name := homeOf(f.Path)
	return s.openScenarioOf(ctx, f, dir, importPath, name)
}

// openScenarioOf is OpenScenario for a package, and for a fuzz function if the scenario names none.
func (s Source) openScenarioOf(ctx context.Context, f *judge.Scenario, dir, importPath, name string) (*Target, error) {
	if r := untrusted.Check(f.Build); r != nil {
		return nil, f.Errorf(f.PosOf(r.Key, r.Value), "%v", r)
	}
	if known := f.Build.Known; known != "" && f.Expect != "" && regexp.MustCompile(known).MatchString(f.Expect) { // the parser has compiled it
		return nil, f.Errorf(f.PosOf("known", known), "known %q hides the failure that the scenario expects (remove one of the two lines)", known)
	}
	name = cmp.Or(f.Test, name)
	pkg, err := s.owner(ctx, folder.Info{Dir: dir, Package: importPath, Target: name, Tags: f.Build.Tags})
	if err != nil {
		return nil, fmt.Errorf("the package of %s: %w", f.Path, err)
	}
	if name == "" && len(pkg.Targets) == 1 {
		name = pkg.Targets[0]
	}
	if !slices.Contains(pkg.Targets, name) {
		return nil, f.Errorf(f.PosOf("test", name), "no fuzz function %q in %s (%swrite a line: test NAME, with one of %s)",
			name, pkg.ImportPath, spell.Hint(name, pkg.Targets), strings.Join(pkg.Targets, ", "))
	}
	fn, info := Function{pkg, name}, defaults
	info.Use(f.Scenario, pkg.Dir)
	if s.Bundle == nil { // a bundle has no source, and compares the settings with its own
		if err := checkFiles(f, &info, pkg.Dir); err != nil {
			return nil, err
		}
	}
	t, err := s.open(ctx, fn, s.defaultDir(fn)+scenarioSuffix+versionSuffix(info.With), info)
	if err != nil {
		return nil, err
	}
	t.Scenario = f
	t.forgetLostChange(ctx)
	return t, nil
}

// OpenNear returns the target of a search around a scenario. What the spec leaves open is as the scenario wants it,
// the package too. Its default directory is not that of other searches, whose settings may differ.
func (s Source) OpenNear(ctx context.Context, spec Spec, f *judge.Scenario) (*Target, error) {
	dir, importPath, name := homeOf(f.Path)
	if spec.Package != "" || spec.Run != "" {
		pkg, err := s.Find(withTags(ctx, spec.Info.Tags), cmp.Or(spec.Package, dir))
		if err == nil && spec.Run != "" {
			name, err = pkg.Select(spec.Run)
		}
		if err != nil {
			return nil, err
		}
		dir, importPath = pkg.Dir, pkg.ImportPath
	}
	if spec.Run != "" && f.Test != "" && f.Test != name {
		return nil, f.Errorf(f.PosOf("test", f.Test), "the scenario is of %s, and -run selects %s (leave out -run)", f.Test, name)
	}
	own, err := s.openScenarioOf(ctx, f, dir, importPath, name)
	if err != nil {
		return nil, err
	}
	spec = spec.For(own.Function)
	spec.Info, spec.Suffix = completed(spec.Info, &own.Info), "+near"
	t, err := s.Open(ctx, spec)
	if err == nil {
		t.Scenario = f
	}
	return t, err
}

// completed returns the settings of a command line, with those of a scenario where it has none.
func completed(given folder.Info, own *folder.Info) folder.Info {
	given.Instrument, given.Tags = cmp.Or(given.Instrument, own.Instrument), cmp.Or(given.Tags, own.Tags)
	given.Changed, given.Passes = cmp.Or(given.Changed, own.Changed), cmp.Or(given.Passes, own.Passes)
	given.With, given.Env, given.Race = slices.Concat(own.With, given.With), slices.Concat(own.Env, given.Env), given.Race || own.Race
	given.Unset = own.Unset
	given.Aims, given.Skip = slices.Concat(own.Aims, given.Aims), slices.Concat(own.Skip, given.Skip)
	if given.Annotations == nil {
		given.Annotations = own.Annotations
	}
	return given
}

// checkFiles returns an error unless the sidecars and the patch that the scenario names are
// regular files. info has their absolute paths. A pipe would keep the build waiting.
func checkFiles(f *judge.Scenario, info *folder.Info, pkgDir string) error {
	var errs []error
	check := func(key, name, path string) {
		if err := checkFile(key, name, path, pkgDir); err != nil {
			errs = append(errs, f.Errorf(f.PosOf(key, name), "%v", err))
		}
	}
	for i, name := range f.Build.Annotations {
		check("annotations", name, info.Annotations[i])
	}
	if _, gone := os.Stat(info.Changed); gone == nil && revision.IsPatch(f.Build.Changed) { // see forgetLostChange
		check("changed", f.Build.Changed, info.Changed)
	}
	return errors.Join(errs...)
}

// checkFile returns an error unless path, which a setting calls name, is a regular file.
func checkFile(key, name, path, pkgDir string) error {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return fmt.Errorf("%s %q: no such regular file (write a path relative to the package, %s)", key, name, quote.ShortPath(pkgDir))
	}
	return nil
}

// placesOf returns the places in functions that the scenario waits for.
func placesOf(f *judge.Scenario) (list []scenario.State, err error) {
	for _, s := range f.States() {
		if s.Kind != scenario.Func {
			continue
		}
		if _, _, ok := annot.SplitFunc(s.Name); !ok || strings.ContainsAny(s.Name, " \n\x00") || strings.ContainsAny(s.Value, "\n\x00") {
			return nil, f.Errorf(s.Pos, "%v is no place in a function (write IMPORTPATH.F or IMPORTPATH.(*T).M, and a statement of one line)", s)
		}
		list = append(list, s)
	}
	return list, nil
}

// blame moves an error about one of the places to the scenario.
func blame(f *judge.Scenario, err error) error {
	if e, ok := errors.AsType[*scenario.Error](err); ok {
		return f.Errorf(e.Pos, "%s: %s", rules.NoLongerApplies, e.Msg)
	}
	return err
}
