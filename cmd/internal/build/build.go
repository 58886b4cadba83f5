package build

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/project/buildid"
	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/base/owned"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/internal/gobuild/slot"
	position "github.com/ijongo/ijongo/internal/gobuild/source"
	"github.com/ijongo/ijongo/internal/simulator/abi"
	"github.com/ijongo/ijongo/rewrite"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/rewrite/typecheck"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Options are the settings of a build.
type Options struct {
	Annotations []string // sidecar files; nil is every *.ijon file in the package's folder
	Instrument  []string // further packages to instrument, or NoCounters alone
	Skip        []string // packages and files to leave out, as rewrite.Config has them
	Changed     string   // a revision of git, a patch, or MODULE@VERSION: what has changed since has the goal probe.ChangeGoal
	Aims        []string // functions, as a stack trace names them, that have the same goal as a whole
	Dictionary  string   // file of words in AFL's format, or ""
	Target      string   // the fuzz function that the binary runs for AFL++ by default, or ""

	Mutants bool // as in rewrite.Config

	Places  []scenario.State // of kind Func, for which a cluster needs sites
	Lenient bool             // as in rewrite.Config

	// Awaited is as in rewrite.Config. It is no part of a build's key, so a new scenario seldom causes a build.
	Awaited []string

	Versions []string // of dependencies, as the context has them from module.With; they only choose the slot
	NoLinks  bool     // the directory may be that of a running search, and gets no links to the build

	before *change.Set // what has changed since Changed; key sets it
}

// NoCounters instead of packages makes the annotations the only feedback.
const NoCounters = "none"

// A Binary is a built target. Its files stay as they are until it is released, or the process ends.
type Binary struct {
	Path     string
	Manifest *manifest.Manifest

	lease *lease.Lease // nil in a bundle
}

// Release lets other builds replace the files of b.
func (b *Binary) Release() {
	if b.lease != nil {
		b.lease.Release()
	}
}

// HasSites reports whether the binary can wait for all of some states of kind Func.
func (b *Binary) HasSites(states []scenario.State) (bool, error) {
	return manifest.HasSites(filepath.Join(filepath.Dir(b.Path), copyDir), states)
}

// The files of the build folder.
const (
	copyDir     = "copy"
	partsDir    = "parts"
	programsDir = abi.ProgramLink
	binary      = "target.test"
	keyFile     = "key"
	driftFile   = "drift" // warnings, which hold as long as the build does
)

// Build makes the target in the user's cache, unless that has it. It leaves links to the binary and the copy in dir.
func Build(ctx context.Context, p *Package, o Options, dir string, logf func(string, ...any)) (*Binary, error) {
	ctx, key, err := o.key(ctx, p)
	if err != nil {
		return nil, err
	}
	store, err := storeFor(ctx, dir)
	if err != nil {
		return nil, err
	}
	b := o.lookUp(store.Of(p.Dir), key)
	if b != nil {
		err = b.LogDrift(logf)
	} else {
		b, err = fill(ctx, p, o, store, key, logf)
	}
	if err != nil || o.NoLinks {
		return b, err
	}
	if err := b.linkFrom(dir); err != nil { // not every file system has links, and only people need them
		logf("the build is in %s: %v", filepath.Dir(b.Path), err)
	}
	return b, nil
}

// Current returns what [Build] would return without building, or nil.
func Current(ctx context.Context, p *Package, o Options, dir string) (*Binary, error) {
	store, err := storeFor(ctx, dir)
	if err != nil {
		return nil, err
	}
	slots := store.Of(p.Dir)
	if len(slots) == 0 {
		return nil, nil
	}
	_, key, err := o.key(ctx, p)
	if errors.Is(err, errChanged) { // a patch no longer applies, or a commit is gone
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return o.lookUp(slots, key), nil
}

// errChanged begins the error for a base that cannot be compared with.
var errChanged = errors.New("-changed")

// key completes the options, and returns the fingerprint of a build with them. The context has the
// environment of the build, and the listing of its packages.
func (o *Options) key(ctx context.Context, p *Package) (context.Context, string, error) {
	choseSidecars := o.Annotations != nil
	if err := o.complete(p.Dir); err != nil {
		return nil, "", err
	}
	ctx = p.context(ctx)
	l, key, err := o.list(ctx, p.Dir, p.Patterns())
	if err == nil && !choseSidecars {
		err = p.refuseStrayChecks(l)
	}
	if ctx = l.Context(ctx); err != nil || o.Changed == "" {
		return ctx, key, err
	}
	if o.before, err = change.Since(ctx, p.Dir, o.Changed); err != nil {
		return nil, "", fmt.Errorf("%w %s: %w", errChanged, o.Changed, err)
	}
	// These can come and go without an edit of the build's files, as when git fetches a submodule.
	return ctx, fmt.Sprintf("%s%.8x", key, sha256.Sum256(fmt.Append(nil, o.before.Unseen))), nil
}

// list returns the listing of some patterns, and the fingerprint of their build with the completed options.
func (o *Options) list(ctx context.Context, dir string, patterns []string) (*golist.Listing, string, error) {
	l, err := buildid.List(ctx, dir, nil, patterns)
	if err != nil {
		return nil, "", err
	}
	all := l
	if more := addedImports(l, o.Annotations); len(more) > 0 {
		if all, err = buildid.List(ctx, dir, nil, slices.Concat(patterns, more)); err != nil {
			return nil, "", err
		}
	}
	key, err := fingerprint(all, *o)
	return l, key, err
}

func (o *Options) complete(dir string) (err error) {
	if o.Annotations == nil {
		o.Annotations, err = buildid.Sidecars(dir)
		return err
	}
	for i, path := range o.Annotations {
		if o.Annotations[i], err = filepath.Abs(path); err != nil {
			return err
		}
	}
	return nil
}

// construct instruments and builds in dir. The peers may have executables that are up to date.
func construct(ctx context.Context, p *Package, o Options, dir string, peers []string, logf func(string, ...any)) (*manifest.Manifest, error) {
	if err := p.checkPrograms(ctx); err != nil {
		return nil, err
	}
	ctx, compiler, err := p.Compiler(ctx, logf)
	if err != nil {
		return nil, err
	}
	logf("instrumenting %s", p.ImportPath)
	out := filepath.Join(dir, copyDir)
	cache, err := cacheIn(dir)
	if err != nil {
		return nil, err
	}
	c := rewrite.Config{
		Dir:        p.Dir,
		Patterns:   []string{"."},
		Sidecars:   o.Annotations,
		Out:        out,
		Skip:       o.Skip,
		Programs:   p.RequiredPrograms(),
		Harness:    true,
		Hook:       true,
		Share:      true,
		Overlay:    !p.HasOverlay() && canOverlay(goenv.From(ctx)), // the go command takes only one
		NoCounters: slices.Equal(o.Instrument, []string{NoCounters}),
		Target:     ijon.Files,
		Aims:       o.Aims,
		Before:     o.before,
		Hide:       p.HasOverlay() && goenv.From(ctx).Race(),
		Places:     o.Places,
		Lenient:    o.Lenient,
		Nodes:      p.Nodes,
		Awaited:    o.Awaited,
		Mutants:    o.Mutants,
		Compiler:   compiler,
		Cache:      cache,
	}
	c.Sites = p.Simulated && !c.NoCounters
	c.Portable = p.portable(ctx)
	if o.Lenient {
		if c.Aims, err = p.withoutDeletedPackages(ctx, o.Aims); err != nil {
			return nil, err
		}
	}
	if !c.NoCounters {
		c.Patterns = append(c.Patterns, o.Instrument...)
	}
	c.Patterns = append(c.Patterns, p.OwnPrograms()...)
	if o.Dictionary != "" {
		c.Dictionaries = []string{o.Dictionary}
	}
	if path := change.Module(o.Changed); path != "" {
		c.Modules = []string{path}
	}
	m, err := p.instrument(ctx, c)
	if err != nil {
		return nil, err
	}
	if err := p.checkVersions(ctx, dir, logf); err != nil {
		return nil, err
	}
	logf("building %s", p.ImportPath)
	if err := p.compilePrograms(ctx, compiler, out, dir, peers, false); err != nil {
		return nil, err
	}
	if !p.Simulated { // a cluster is linked again for a debugger
		compiler.Flags = slices.Concat(compiler.Flags, withoutDWARF(goenv.From(ctx), m.Packages))
	}
	ldflags := linkTarget(goenv.From(ctx), o.Target, false)
	return m, p.blameC(ctx, p.compile(ctx, compiler, ldflags, out, filepath.Join(dir, binary), lastLinked(peers, binary)))
}

// canOverlay reports whether dependencies can be built with an overlay, which go tool cover does not read.
func canOverlay(env goenv.Env) bool { return env.Flag("coverpkg") == "" }

// withoutDWARF returns the flags that keep the compiler from writing for some packages what the linker would drop.
// That is a sixth of its work. It returns none if the user has flags for either.
func withoutDWARF(env goenv.Env, packages []string) []string {
	if env.Flag("gcflags")+env.Flag("ldflags") != "" {
		return nil
	}
	return ordered.Map(packages, func(path string) string { return "-gcflags=" + path + "=-dwarf=false" })
}

// compile builds the test binary of the copy in out.
func (p *Package) compile(ctx context.Context, c typecheck.Compiler, ldflags, out, path, earlier string) error {
	harnessFiles, err := p.linkHarnessFiles(ctx)
	if err != nil {
		return err
	}
	return p.localize(ctx, goBuild(ctx, c, out, p.ImportPath, path, earlier, "test", "-c", "-vet=off", ldflags+harnessFiles))
}

// localize gives the positions in an error of the compiler the paths of the user's files.
func (p *Package) localize(ctx context.Context, err error) error {
	if err == nil || !strings.Contains(err.Error(), wire.SourceRoot) {
		return err
	}
	return errors.New(position.New(ctx, p.Module.Dir).Unseal(err.Error()))
}

// goBuild lets the go command build a package of the module in out, in place of the file that is there.
// See [relink] for earlier.
func goBuild(ctx context.Context, c typecheck.Compiler, out, pkg, path, earlier string, args ...string) error {
	path, err := filepath.Abs(path)
	if err != nil {
		return err
	}
	return relink(path, earlier, func(output string) error {
		cmd := module.Command(ctx, out, slices.Concat(args, c.Flags, module.OverlayFlags(out), []string{"-buildvcs=false", "-v", "-o", output, pkg})...)
		if _, err := goenv.Compile(ctx, cmd, c.Progress); err != nil {
			return notBuilt(ctx, pkg, absolute(out, err))
		}
		return nil
	})
}

// relativeFile matches a position at the start of a line that the go command has shortened.
var relativeFile = regexp.MustCompile(`(?m)^\.\./[^:\n]+:`)

// absolute undoes that, for a command that has run in dir and not where the user is.
func absolute(dir string, printed error) error {
	return errors.New(relativeFile.ReplaceAllStringFunc(printed.Error(), func(name string) string { return filepath.Join(dir, name) }))
}

// notBuilt returns the error for a go command that has failed to build something.
func notBuilt(ctx context.Context, what string, printed error) error {
	return cmp.Or(ctx.Err(), fmt.Errorf("%s does not build:\n%w", what, printed))
}

// linkTarget returns the flag that puts the fuzz function into the binary, and may leave out
// what only a debugger reads: that takes a third of the time of a small build. It repeats
// the linker flags in the user's GOFLAGS, which the command line would replace.
func linkTarget(env goenv.Env, target string, dwarf bool) string {
	flags := env.Flag("ldflags")
	if flags != "" {
		flags += " "
	}
	if dwarf { // the flags are part of the program, so both forms have the same length
		flags += "-s=0 -w=0 "
	} else {
		flags = "-s=0 -w=1 " + flags
	}
	return "-ldflags=" + flags + "-X " + targetVariable + "=" + target
}

const targetVariable = "github.com/ijongo/ijongo/runtime/tool/afl.target"

// Install copies what was built to where it is wanted. It replaces no file other than an earlier build.
func Install(made, path string) error {
	if err := owned.Check(path, owned.Binary); err != nil {
		return err
	}
	data, err := os.ReadFile(made)
	if err != nil {
		return err
	}
	return owned.Write(path, data, 0o755)
}

// ForDebugger links the target at a path and its Programs once more, with what a debugger reads, and returns
// the path of the new test binary. Both have the same code and data at the same addresses if target is
// the [Options.Target] of the first.
func ForDebugger(ctx context.Context, p *Package, target, path string) (string, error) {
	dir := filepath.Dir(path)
	if slot.Owner(dir) == "" {
		return "", fmt.Errorf("%s has no source to link it again (use a checkout)", path)
	}
	ctx, compiler, err := p.Compiler(ctx, nil)
	if err != nil {
		return "", err
	}
	// Other commands may run the Programs in dir. The new path is as long, so arguments take the same memory.
	l, err := slot.Store(filepath.Dir(dir)).Take(p.Dir, "debugger")
	if err != nil {
		return "", err
	}
	out := filepath.Join(dir, copyDir)
	if err := p.compilePrograms(ctx, compiler, out, l.Dir, []string{l.Dir}, true); err != nil {
		return "", err
	}
	path = filepath.Join(l.Dir, binary)
	return path, p.compile(ctx, compiler, linkTarget(goenv.From(ctx), target, true), out, path, path)
}
