package target

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"strings"
	"sync"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/project/buildid"
	"github.com/ijongo/ijongo/internal/base/fingerprint"
	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/results"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
	"github.com/ijongo/ijongo/internal/simulator/abi"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Lock locks the campaign directory and builds the target for it. open is [folder.Open] or [folder.OpenForSearch].
func (t *Target) Lock(ctx context.Context, open func(dir, name string, info folder.Info) (*folder.Folder, error)) (*folder.Folder, *build.Binary, error) {
	f, err := open(t.Dir, t.Campaign, t.Info)
	if err != nil {
		return nil, nil, err
	}
	b, err := t.build(ctx, destination{dir: f.Build(), locked: true})
	if err != nil {
		return nil, nil, errors.Join(err, f.Close())
	}
	f.Info.ChangedFuncs = t.Info.ChangedFuncs
	return f, b, nil
}

// A destination is the directory that [build.Build] gets. It is given links only if it is locked.
type destination struct {
	dir    string
	locked bool
}

// Build builds the target, and makes its campaign directory. A search may be running there.
func (t *Target) Build(ctx context.Context) (*build.Binary, error) {
	if err := results.Make(t.Dir); err != nil {
		return nil, err
	}
	b, err := t.build(ctx, destination{dir: filepath.Join(t.Dir, t.Campaign, "build")})
	if err == nil {
		t.logStaleHints(b)
	}
	return b, err
}

// logged keeps a command that replays many scenarios from repeating a warning or a note.
var logged sync.Map

// logStaleHints logs the warnings about the hints of init. They explain why a scenario lacks its state.
func (t *Target) logStaleHints(b *build.Binary) {
	for _, w := range b.Manifest.Warnings {
		if filepath.Base(w.Pos.Filename) != results.HintsFile {
			continue
		}
		shown := *w
		file := modfiles.Resolve(t.Package.Module.Dir, w.Pos.Filename) // it is relative in a stored manifest
		shown.Pos.Filename = quote.ShortPath(file)
		if _, was := logged.LoadOrStore(shown.Error(), nil); !was {
			t.Logf("%s", quote.Line(shown.Error()))
		}
	}
}

// Borrow calls use with a binary of the target that lasts until use returns. It leaves the campaign directory as it is.
func (t *Target) Borrow(ctx context.Context, use func(*build.Binary) error) (err error) {
	temp, err := lease.Temp("target")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, temp.Remove()) }()
	b, err := t.build(ctx, destination{dir: temp.Dir})
	if err != nil {
		return err
	}
	defer b.Release()
	return use(b)
}

// build builds the target, and completes its Info.
func (t *Target) build(ctx context.Context, to destination) (*build.Binary, error) {
	t.forgetLostChange(ctx)
	b, err := t.buildWithC(ctx, to)
	if err == nil {
		t.Info.ChangedFuncs = changedFuncs(b.Manifest)
		t.logConstants(b)
	}
	return b, err
}

// logConstants logs the constants that sidecars have changed, since a failure may depend on them.
func (t *Target) logConstants(b *build.Binary) {
	for _, c := range b.Manifest.Constants {
		if _, was := logged.LoadOrStore(t.Package.ImportPath+" "+t.Name+" "+c.String(), nil); !was {
			t.Logf("%s", quote.Line(c.String()))
		}
	}
}

// buildWithC builds the target. If C does not compile, and the user has not asked for cgo, it
// tries without: many packages have C only as an option.
func (t *Target) buildWithC(ctx context.Context, to destination) (*build.Binary, error) {
	b, err := t.buildWithPlaces(ctx, to)
	if !errors.Is(err, goenv.ErrC) || goenv.From(ctx).Get("CGO_ENABLED") != "" || t.env.Race() {
		return b, err
	}
	t.env = t.env.With("CGO_ENABLED=0")
	b, without := t.buildWithPlaces(ctx, to)
	if without != nil {
		return nil, err
	}
	t.Logf("built without cgo, as C does not compile (CGO_ENABLED=1 shows why, and CGO_ENABLED=0 saves the attempt)")
	return b, nil
}

// buildWithPlaces builds the target, with the places that its scenario waits for.
func (t *Target) buildWithPlaces(ctx context.Context, to destination) (*build.Binary, error) {
	o := t.options()
	o.NoLinks = !to.locked
	switch {
	case t.bundled != nil:
		return t.bundledBinary()
	case t.Scenario == nil:
		return build.Build(t.Context(ctx), t.Package, o, to.dir, t.Logf)
	}
	places, err := placesOf(t.Scenario)
	if err != nil {
		return nil, err
	}
	b, err := t.buildOfSearch(ctx, o, to.dir)
	if b == nil && err == nil {
		b, err = build.Current(t.Context(ctx), t.Package, o, to.dir) // the binary of any search may do
	}
	if err != nil {
		return nil, err
	}
	if b != nil {
		if has, err := b.HasSites(places); has || err != nil {
			return b, errors.Join(err, b.LogDrift(t.Logf))
		}
		b.Release()
	}
	o.Places = places
	o.Lenient = o.Lenient || len(places)+len(o.Aims) > 0 && rules.RecordsFailure(t.Scenario.Scenario)
	b, err = build.Build(t.Context(ctx), t.Package, o, to.dir, t.Logf)
	return b, blame(t.Scenario, err)
}

func (t *Target) options() build.Options {
	i := &t.Info
	o := build.Options{Annotations: i.Annotations, Skip: i.Skip, Changed: i.Changed, Aims: i.Aims, Dictionary: i.Dictionary, Mutants: t.Mutants}
	o.Versions, o.Lenient = i.With, t.isBase
	o.Awaited = t.awaited()
	if t.Standalone {
		o.Target = t.Name
	}
	if i.Instrument != "" {
		o.Instrument = strings.Split(i.Instrument, ",")
	}
	return o
}

// Process returns how a binary of the target is run.
func (t *Target) Process(b *build.Binary) process.Target {
	env := t.env.With(t.harnessVariables()...).With(wire.EnvKnown+"="+t.Info.Passes, abi.EnvDate+"="+cmp.Or(t.Info.Date, abi.FixedDate))
	env = env.With(wire.EnvSet + "=" + strings.Join(t.Info.Set, "\n"))
	if t.Info.Race { // the detector would sleep for a second at each exit
		env = env.With("GORACE=atexit_sleep_ms=0 " + env.Get("GORACE"))
	}
	if t.Info.Race && !t.Package.Simulated { // the runs of nodes decide which reports are failures
		env = env.With("GORACE=" + env.Get("GORACE") + " halt_on_error=0")
	}
	if t.Package.Simulated {
		env = env.With(t.hostVariable(b.Path, env))
	}
	code := t.code(b)
	if t.Package.Nodes {
		env = env.With(wire.EnvCalls + "=" + code.Calls.String())
	}
	process := process.Target{Binary: b.Path, Dir: t.Package.Dir, Name: t.Name, MemLimit: t.Info.MemLimit, Env: env, Checks: code}
	process.Unset, process.Optional = t.withheldVariables(), t.optionalVariables()
	process.SetSecrets(t.secrets(b.Path))
	if b.Manifest != nil {
		process.Edges = b.Manifest.Counters
	}
	if !t.Package.Simulated {
		process.BuildPlain = t.buildPlain
	}
	return process
}

// buildPlain builds the tests of the package as go test does.
func (t *Target) buildPlain(ctx context.Context, path string) error {
	_, err := module.Go(t.Context(ctx), t.Package.Dir, "test", "-c", "-vet=off", "-o", path, ".")
	return err
}

// Describe asks a binary of the target for its seeds and its layout.
func (t *Target) Describe(ctx context.Context, b *build.Binary) (*wire.Description, error) {
	return process.Describe(ctx, process.Target{Binary: b.Path, Dir: t.Package.Dir, Name: t.Name, Env: t.env}, process.DefaultTimeout)
}

// Sum names the code of the target, as [buildid.Sum] does.
func (t *Target) Sum(ctx context.Context) (string, error) {
	if t.bundled != nil {
		return t.bundled.Fuzz.Sum, nil
	}
	sidecars, err := t.sidecars()
	if err != nil {
		return "", err
	}
	return buildid.Sum(t.Context(ctx), t.Package.Dir, nil, t.Package.Patterns(), sidecars)
}

// Fingerprint returns the fingerprint of a cluster's source. It returns nil for any other target.
func (t *Target) Fingerprint(ctx context.Context) (*fingerprint.Program, error) {
	if t.bundled != nil {
		return t.bundled.Fuzz.Fingerprint, nil
	}
	return t.fingerprintOf(ctx, []string{t.Name})
}

func (t *Target) fingerprintOf(ctx context.Context, fuzzFunctions []string) (*fingerprint.Program, error) {
	if !t.Package.Simulated {
		return nil, nil
	}
	l, err := t.Listing(ctx)
	if err != nil {
		return nil, err
	}
	sidecars, err := t.sidecars()
	if err != nil {
		return nil, err
	}
	p, err := buildid.Fingerprint(l.Built(), fuzzFunctions)
	if err != nil {
		return nil, err
	}
	return p, buildid.AddConstants(p, sidecars)
}

// sidecars returns the files that were chosen, or else those beside the harness.
func (t *Target) sidecars() ([]string, error) {
	if t.Info.Annotations != nil {
		return t.Info.Annotations, nil
	}
	return buildid.Sidecars(t.Package.Dir)
}
