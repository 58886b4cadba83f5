package target

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/project/untrusted"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// defaults are the settings of a target that no campaign has recorded.
var defaults = folder.Info{Timeout: process.DefaultTimeout, MemLimit: process.DefaultMemLimit}

// openCampaign returns the target of the campaign in an absolute directory, or nil if there is none.
func (s Source) openCampaign(ctx context.Context, dir string) (*Target, error) {
	info, err := folder.ReadInfo(dir)
	if err != nil {
		return nil, wholefile.IgnoreMissing(err)
	}
	if err := checkStored(dir, info); err != nil {
		return nil, err
	}
	info.Dir = info.PackageDir(dir)
	pkg, err := s.owner(ctx, *info)
	if err != nil {
		return nil, fmt.Errorf("the package of the campaign in %s: %w", dir, err)
	}
	if !slices.Contains(pkg.Targets, info.Target) {
		return nil, fmt.Errorf("%s: there is no %s any more", pkg.ImportPath, info.Target)
	}
	return s.open(ctx, Function{pkg, info.Target}, dir, info.Moved(pkg.Dir))
}

// OpenSearched returns the target of the campaign in a directory, or of the campaign of the fuzz
// function that run selects in a package. It is for ijongo cmin.
func (s Source) OpenSearched(ctx context.Context, arg, run string) (*Target, error) {
	dir, err := filepath.Abs(arg)
	if err != nil {
		return nil, err
	}
	if t, err := s.openCampaign(ctx, dir); t != nil || err != nil {
		return t, err
	}
	fn, err := s.function(ctx, arg, run)
	if files, _ := filepath.Glob(filepath.Join(quote.Glob(dir), "*.go")); fn.Package == nil && len(files) == 0 {
		return nil, fmt.Errorf("ijongo cmin: neither a package nor a campaign: %w", folder.NoFolder(arg))
	}
	if err != nil {
		return nil, err
	}
	t, err := s.openCampaign(ctx, s.defaultDir(fn))
	if t == nil && err == nil {
		err = fmt.Errorf("ijongo cmin: %s: no campaign directory (run ijongo fuzz first, or name the directory)", s.defaultDir(fn))
	}
	return t, err
}

// OpenInput returns the target of the input at an absolute path: that of the campaign directory
// around it, of the package whose testdata it is in, or else the only one that it can be meant for.
func (s Source) OpenInput(ctx context.Context, path string) (*Target, error) {
	for dir := filepath.Dir(path); ; dir = filepath.Dir(dir) {
		if t, err := s.openCampaign(ctx, dir); t != nil || err != nil {
			return t, err
		}
		if pkgDir, name, ok := judge.Owner(dir); ok {
			pkg, err := s.owner(ctx, folder.Info{Dir: pkgDir, Target: name})
			if err != nil {
				return nil, err
			}
			return s.openDefault(ctx, Function{pkg, name})
		}
		if dir == filepath.Dir(dir) {
			return s.openLoose(ctx, path)
		}
	}
}

// notInputs are the extensions of files that are named by mistake. Any bytes are an input, so they would pass.
var notInputs = []string{".go", ".mod", ".sum", ".ijon"}

// openLoose returns the target of an input whose place names none: the only fuzz function of the package
// around the file, or of the current directory.
func (s Source) openLoose(ctx context.Context, path string) (*Target, error) {
	homeless := path + ": not in a campaign directory or in testdata/fuzz/FuzzXxx"
	if slices.Contains(notInputs, filepath.Ext(path)) {
		return nil, fmt.Errorf("%s, and a source file (name an input)", homeless)
	}
	dir, _, _ := homeOf(path)
	pkg, err := s.owner(ctx, folder.Info{Dir: dir})
	switch {
	case err != nil:
		return nil, fmt.Errorf("%s (run the command in the directory of its harness): %w", homeless, err)
	case pkg.Simulated:
		return nil, fmt.Errorf("%s, and no scenario (copy the bytes of a cluster to one of those directories)", homeless)
	case len(pkg.Targets) != 1:
		return nil, fmt.Errorf("%s, and %s has %s (copy it to the directory of its fuzz function)", homeless, pkg.ImportPath, strings.Join(pkg.Targets, ", "))
	}
	return s.openDefault(ctx, Function{pkg, pkg.Targets[0]})
}

// OpenPackage returns the target of the fuzz function that run selects in a package, built as its
// campaign or the bundle has it.
func (s Source) OpenPackage(ctx context.Context, arg, run string) (*Target, error) {
	fn, err := s.function(ctx, arg, run)
	if err != nil {
		return nil, err
	}
	t, err := s.openDefault(ctx, fn)
	if err == nil {
		t.adoptSettings()
	}
	return t, err
}

// openDefault returns the target of a function in its default directory, with the build settings
// of the campaign there, if any.
func (s Source) openDefault(ctx context.Context, fn Function) (*Target, error) {
	dir := s.defaultDir(fn)
	switch t, err := s.openCampaign(ctx, dir); {
	case err != nil:
		return nil, err
	case t != nil:
		t.Info.Setting = folder.Setting{} // the campaign was perhaps another one
		return t, nil
	case !slices.Contains(fn.Package.Targets, fn.Name):
		return nil, fmt.Errorf("%s: no fuzz function %s", fn.Package.ImportPath, fn.Name)
	}
	return s.open(ctx, fn, dir, defaults)
}

// UseSettings gives t those of the search that has recorded a failure.
func (t *Target) UseSettings(ctx context.Context, f *folder.Failure) error {
	tags, race, versions := t.Info.Tags, t.Info.Race, t.Info.With
	t.ofFailure = true
	if t.Info.Setting = f.Setting; f.Build != nil {
		t.Info.UseBuildFlags(f.Build, t.Package.Dir)
	}
	if err := checkStored(f.Dir, &t.Info); err != nil {
		return err
	}
	if t.Info.Tags == tags && t.Info.Race == race && slices.Equal(t.Info.With, versions) {
		return nil // resolving versions again would take several go commands
	}
	return t.setEnv(ctx)
}

// checkStored checks the settings that were read from a directory. Like a scenario, it may
// come from a bug report or a shared store.
func checkStored(dir string, i *folder.Info) error {
	if r := untrusted.Check(scenario.Build{Aims: i.Aims, Changed: i.Changed, With: i.With, Instrument: i.Instrument, Tags: i.Tags}); r != nil {
		return fmt.Errorf("%s: the recorded %w", dir, r)
	}
	return nil
}
