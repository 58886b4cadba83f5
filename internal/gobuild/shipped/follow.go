package shipped

import (
	"context"
	"fmt"
	"go/version"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"
	"golang.org/x/mod/semver"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
)

// A follower makes the plan with which a harness follows its servers: it builds them from the same modules as
// go build does in each server's own directory.
type follower struct {
	*harness
	record
	cache cache

	loaded   []*server          // the servers that the go command can load in their own modules
	packages []string           // the servers' packages that the harness imports or runs
	want     parts              // the modules that the servers are built from in their own directories
	users    map[string]*server // for each wanted module, the first server that uses it
	godebug  []*modfile.Godebug // the lines that the test binary needs, or nil if the harness has them already
	patched  []string           // the modules that are taken from a server's vendor directory
}

// run fills in the record: the plan, and the files that it depends on.
func (f *follower) run(ctx context.Context, servers []*server) error {
	for _, name := range []string{"go.mod", "go.sum", "go.work", "vendor/modules.txt"} {
		f.Files = append(f.Files, filepath.Join(f.root, name))
	}
	for _, dir := range f.local {
		f.Files = append(f.Files, filepath.Join(dir, "go.mod"))
	}
	for _, s := range servers {
		if err := f.add(ctx, s); err != nil {
			return err
		}
	}
	if len(f.loaded) < len(servers) {
		return nil // a server has no build of its own to follow, so the harness's go.mod applies; add has left a note
	}
	f.Followed = true
	if err := f.chooseToolchain(ctx); err != nil {
		return err
	}
	if err := f.chooseGodebug(); err != nil {
		return err
	}
	before, err := f.list(ctx, f.packages)
	f.Outdated = err != nil // not an error yet, because an edited go.mod may load
	after := before
	needsOtherModules := f.Outdated || len(f.differing(before)) > 0
	needsOtherSettings := f.godebug != nil || f.Toolchain != ""
	if needsOtherModules || needsOtherSettings {
		after, err = f.converge(ctx)
		if err != nil {
			return err
		}
	}
	f.noteDifferences(before, after)
	return nil
}

// list returns the modules from which the harness would build the packages, with the plan as it is so far.
func (f *follower) list(ctx context.Context, packages []string) (parts, error) {
	have, missing, err := listParts(ctx, f.apply(modfiles.Env(f.env, f.root, nil)), f.root, packages)
	for _, dir := range have.dirs() {
		if !strings.HasPrefix(dir, string(f.cache)) {
			f.Dirs = append(f.Dirs, dir)
		}
	}
	if missing != nil {
		err = missing.at(f.root, f.root)
	}
	return have, err
}

// add lists a server in its own module, and adds the modules of that build to f.want.
func (f *follower) add(ctx context.Context, s *server) error {
	own, err := s.list(ctx)
	f.Files = append(f.Files, s.inputs()...)
	f.Dirs = append(f.Dirs, own.dirs()...)
	if err != nil && f.suppliesMissingModule(s, err) {
		f.Notes = append(f.Notes, s.path+" does not load in its own module, so it is built as the harness's go.mod says")
		return nil
	}
	if err != nil {
		return err
	}
	f.loaded = append(f.loaded, s)
	f.packages = append(f.packages, s.packages()...)
	for _, p := range own.sorted() {
		first := f.want[p.Path]
		if first == nil {
			f.want[p.Path] = p
			f.users[p.Path] = s
			continue
		}
		if f.differsOnPurpose(p.Path) {
			continue // the harness chooses the version, so the servers need not agree
		}
		if !first.hasSourceOf(p) || !first.hasCodeOf(p) {
			return f.conflict(first, p, s)
		}
		maps.Copy(first.packages, p.packages)
	}
	return nil
}

// conflict returns the error for a module that a second server builds differently.
func (f *follower) conflict(first, second *part, s *server) error {
	user := f.users[first.Path]
	advice := "give both the same code"
	areReleases := first.isRelease() && second.isRelease()
	order := semver.Compare(first.Version, second.Version)
	if areReleases && order < 0 {
		advice = fmt.Sprintf("run %s get %s", goenv.GoIn(user.root), second.source)
	} else if areReleases && order > 0 {
		advice = fmt.Sprintf("run %s get %s", goenv.GoIn(s.root), first.source)
	}
	return fmt.Errorf("%s: %s builds %s from %s and %s builds it from %s, but a harness can have only one of them (%s, or end the line that requires it with // %s)",
		f.position(first.Path), user.path, first.Path, first.describe(f.root), s.path, second.describe(f.root), advice, OnPurpose)
}

// chooseToolchain takes the newest Go that the go command selects for the harness or a server.
func (f *follower) chooseToolchain(ctx context.Context) error {
	newest, err := f.goVersion(ctx, modfiles.Env(f.env, f.root, nil), f.root)
	if err != nil {
		return err
	}
	for _, s := range f.loaded {
		selected, err := f.goVersion(ctx, s.env, s.root)
		if err != nil {
			return err
		}
		if version.Compare(selected, newest) > 0 {
			newest = selected
			f.Toolchain = selected
		}
	}
	return nil
}

func (f *follower) goVersion(ctx context.Context, env goenv.Env, dir string) (string, error) {
	tc, err := goenv.DecodeOne[struct{ GOVERSION, GOROOT string }](env.Go(ctx, dir, "env", "-json", "GOVERSION", "GOROOT"))
	f.Files = append(f.Files, filepath.Join(tc.GOROOT, "VERSION"))
	release, _, _ := strings.Cut(tc.GOVERSION, " ")
	return release, err
}

// differing returns the wanted modules that have another source or other code in the harness's build. It ignores
// a module that the build lacks: then either the build does not load, or the module that should import it differs.
func (f *follower) differing(have parts) (list []*part) {
	for _, want := range f.want.sorted() {
		p := have[want.Path]
		if p == nil || f.differsOnPurpose(p.Path) {
			continue
		}
		hasRightSource := p.hasSourceOf(want) || slices.Contains(f.patched, p.Path)
		if !hasRightSource || !p.hasCodeOf(want) {
			list = append(list, want)
		}
	}
	return list
}

// converge edits a copy of go.mod until it gives the wanted build, and returns that build. Each round lists the
// build, and adds a replace line for each module that still differs. It fails if a line has not helped.
func (f *follower) converge(ctx context.Context) (parts, error) {
	d, err := f.newDraft()
	if err != nil {
		return nil, err
	}
	tried := map[module.Version]bool{}
	for {
		if err := f.publish(ctx, d); err != nil {
			return nil, err
		}
		have, err := f.list(ctx, f.packages)
		differing := f.differing(have)
		if len(differing) == 0 {
			// Only now does an error count. Until now, a module that differed may have caused it.
			return have, err
		}
		for _, want := range differing {
			source, err := f.replacementFor(want, have[want.Path])
			if err != nil {
				return nil, err
			}
			if tried[source] {
				return nil, fmt.Errorf("%s: the harness cannot build %s from %s, as %s does (end the line that requires it with // %s)",
					f.position(want.Path), want.Path, want.describe(f.root), f.users[want.Path].path, OnPurpose)
			}
			tried[source] = true
			if err := d.AddReplace(want.Path, "", source.Path, source.Version); err != nil {
				return nil, err
			}
		}
	}
}

// replacementFor returns the right side of the replace line that corrects a module. A require line is not enough,
// because it cannot lower a version that another dependency of the harness requires.
func (f *follower) replacementFor(want, have *part) (module.Version, error) {
	if !have.hasSourceOf(want) {
		return want.source, nil
	}
	// The source is the same and the code is not, so the server has edited the module in its vendor directory.
	files, err := patchedModule(want, have)
	if err != nil {
		return module.Version{}, err
	}
	dir, err := f.cache.put(files)
	f.Made = append(f.Made, dir)
	f.patched = append(f.patched, want.Path)
	return module.Version{Path: dir}, err
}

// noteDifferences tells the user which modules the plan has changed, and which still differ from the server's.
// Before is the harness's build without the plan, as far as it loads, and after is its build with the plan.
func (f *follower) noteDifferences(before, after parts) {
	var changed, kept []string
	for _, want := range f.want.sorted() {
		built := after[want.Path]
		if built == nil {
			continue
		}
		switch {
		case slices.Contains(f.patched, want.Path):
			changed = append(changed, want.Path+" from the server's vendor directory")
		case !built.hasSourceOf(want): // it differs on purpose
			kept = append(kept, f.instead(built, want))
		default:
			if change := f.describeChange(want, before[want.Path], built); change != "" {
				changed = append(changed, change)
			}
		}
	}
	f.note("the server is built as in its own module, with %s (a line of the harness's go.mod overrides that if it ends with // "+OnPurpose+")", changed)
	f.note("the server is built with other dependencies than its go.mod requires: %s", kept)
}

// describeChange says how the plan has changed a module that now has the wanted source, or returns "".
// Before is nil if the module did not load without the plan.
func (f *follower) describeChange(want, before, after *part) string {
	if before == nil {
		// For a replaced module, go list still reports the version that the requirements select.
		selected := after.Version
		if selected != want.Version && after.isRelease() {
			return fmt.Sprintf("%s %s instead of %s", want.Path, want.source.Version, selected)
		}
		return ""
	}
	if !before.hasSourceOf(want) {
		return f.instead(want, before)
	}
	if before.isVendored() && !before.hasCodeOf(after) {
		return want.Path + " instead of its outdated copy in the harness's vendor directory"
	}
	return ""
}

func (f *follower) instead(built, other *part) string {
	return fmt.Sprintf("%s %s instead of %s", built.Path, built.describe(f.root), other.describe(f.root))
}

func (f *follower) note(format string, modules []string) {
	if len(modules) > 0 {
		f.Notes = append(f.Notes, fmt.Sprintf(format, strings.Join(plural.Some(modules, 5), ", ")))
	}
}
