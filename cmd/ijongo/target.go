package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/internal/bundle"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/simulator/abi"
)

// A target is a fuzz function with its campaign directory and settings.
type target struct {
	pkg    *build.Package
	name   string
	dir    string // campaign directory
	as     string // name of the campaign in it
	info   campaign.Info
	stderr io.Writer

	scenario *scenarioFile // that it is built for, or nil
}

func (t *target) logf(format string, args ...any) { logTo(t.stderr, format, args...) }

func (t *target) options() build.Options {
	o := build.Options{Annotations: t.info.Annotations, Skip: t.info.Skip, Changed: t.info.Changed, Aims: t.info.Aims, Dictionary: t.info.Dictionary, Target: t.name}
	if t.info.Instrument != "" {
		o.Instrument = strings.Split(t.info.Instrument, ",")
	}
	return o
}

// open locks the campaign directory and builds the target in it.
func (t *target) open(ctx context.Context) (*campaign.Folder, *build.Binary, error) {
	f, err := campaign.Open(t.dir, t.as, t.info)
	if err != nil {
		return nil, nil, err
	}
	b, err := t.build(ctx, f.Build())
	if err != nil {
		return nil, nil, errors.Join(err, f.Close())
	}
	return f, b, nil
}

// build builds the target in dir, with the places that its scenario waits for.
func (t *target) build(ctx context.Context, dir string) (*build.Binary, error) {
	if bundled != nil {
		return t.bundledBinary()
	}
	o := t.options()
	if t.scenario == nil {
		return build.Build(ctx, t.pkg, o, dir, t.logf)
	}
	if err := t.scenario.annotate(&o, t.dir); err != nil {
		return nil, err
	}
	if len(o.More) == 0 { // the binary of the campaign may do
		if b, err := build.Current(ctx, t.pkg, o, filepath.Join(strings.Replace(t.dir, scenarioSuffix, "", 1), "build")); b != nil || err != nil {
			return b, err
		}
	}
	b, err := build.Build(ctx, t.pkg, o, dir, t.logf)
	if err != nil {
		return nil, t.scenario.blame(err)
	}
	return b, nil
}

// binary builds the target. If a campaign runs in the directory, it is the target of that
// campaign, as long as no source has changed.
func (t *target) binary(ctx context.Context) (campaign.Target, error) {
	f, b, err := t.open(ctx)
	switch {
	case err == nil:
		err = f.Close()
	case errors.Is(err, campaign.ErrLocked) && bundled != nil:
		b, err = t.bundledBinary()
	case errors.Is(err, campaign.ErrLocked):
		var current error
		b, current = build.Current(ctx, t.pkg, t.options(), filepath.Join(t.dir, "build"))
		if b != nil || current != nil {
			err = current
		}
	}
	if err != nil {
		return campaign.Target{}, err
	}
	return t.built(b), nil
}

// built is the target in a binary.
func (t *target) built(b *build.Binary) campaign.Target {
	env := append(t.harnessVariables(), wire.EnvKnown+"="+t.info.Passes, abi.EnvDate+"="+cmp.Or(t.info.Date, abi.FixedDate))
	return campaign.Target{Binary: b.Path, Dir: t.pkg.Dir, Name: t.name, MemLimit: t.info.MemLimit, Env: env}
}

// describe asks the target for its seeds and its layout.
func (t *target) describe(ctx context.Context, b *build.Binary) (*wire.Description, error) {
	return campaign.Describe(ctx, campaign.Target{Binary: b.Path, Dir: t.pkg.Dir, Name: t.name}, campaign.DefaultTimeout)
}

// aside returns the target of the campaign directory if that is current. Otherwise it builds
// one in a temporary directory, which remove deletes.
func (t *target) aside(ctx context.Context) (b *build.Binary, remove func() error, err error) {
	if t.scenario == nil && bundled == nil {
		b, err = build.Current(ctx, t.pkg, t.options(), filepath.Join(t.dir, "build"))
	}
	if b != nil || err != nil {
		return b, func() error { return nil }, err
	}
	dir, err := os.MkdirTemp("", "ijongo-target-")
	if err != nil {
		return nil, nil, err
	}
	remove = func() error { return os.RemoveAll(dir) }
	if b, err = t.build(ctx, dir); err != nil {
		return nil, nil, errors.Join(err, remove())
	}
	return b, remove, nil
}

// useTags makes all go commands build with these tags.
func useTags(tags string) error {
	if tags == "" {
		return nil
	}
	return os.Setenv("GOFLAGS", strings.TrimSpace(os.Getenv("GOFLAGS")+" -tags="+tags))
}

// withFlag is the flag -with, for what useVersions gets.
func withFlag(fs *flag.FlagSet, versions *list) {
	fs.Var(versions, "with", "build with another version of a dependency, `MODULE@VERSION`; may be repeated")
}

// useVersions makes all go commands build the module around dir with other versions of its
// dependencies, and not with those of an earlier call.
func useVersions(ctx context.Context, dir string, versions []string) error {
	if len(versions) == 0 || bundled != nil {
		return nil
	}
	if err := module.Use(ctx, dir, versions); err != nil {
		return fmt.Errorf("-with %w", err)
	}
	return nil
}

// useVersions makes it the target of a campaign with other versions, if there are any.
func (t *target) useVersions(ctx context.Context, versions []string) error {
	if len(versions) == 0 {
		return nil
	}
	t.dir += versionSuffix(versions)
	t.info.With = append(t.info.With, versions...)
	return useVersions(ctx, t.pkg.Dir, versions)
}

// versionSuffix distinguishes the campaign directory of other versions.
func versionSuffix(versions []string) (suffix string) {
	for _, v := range versions {
		suffix += "+" + strings.ReplaceAll(v, "/", "-")
	}
	return suffix
}

// self is the command with which the user has called this program.
func self() string {
	if bundled != nil {
		return quote.Shell(localPath(near(filepath.Join(bundled.Dir, bundle.Command))))
	}
	path, err := os.Executable()
	if err != nil || !strings.Contains(filepath.ToSlash(path), "/go-build") {
		return "ijongo"
	}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return "ijongo"
	}
	if _, err := os.Stat("cmd/ijongo"); err == nil {
		return "go run ./cmd/ijongo"
	}
	return "go run " + info.Path
}

// near is the path, relative to the current directory if it is in that.
func near(path string) string {
	wd, err := os.Getwd()
	if err != nil {
		return path
	}
	rel, err := filepath.Rel(wd, path)
	if err != nil || rel == ".." || strings.HasPrefix(rel, ".."+string(filepath.Separator)) {
		return path
	}
	return rel
}
