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

	"github.com/ijongo/ijongo/internal/base/goenv"
	"github.com/ijongo/ijongo/internal/base/modfiles"
	"github.com/ijongo/ijongo/internal/base/plural"
)

// A follower makes the plan of a harness.
type follower struct {
	*harness
	record
	cache cache

	followed []*server
	packages []string           // of those servers, that the harness names
	want     parts              // their own builds
	users    map[string]*server // the first server that has a module in its build
	godebug  []*modfile.Godebug // for the test binary, if it needs other lines than the harness has
	patched  []string           // the modules that are taken from a server's vendor directory
}

func (f *follower) run(ctx context.Context, servers []*server) error {
	for _, name := range []string{"go.mod", "go.sum", "go.work", "vendor/modules.txt"} {
		f.Files = append(f.Files, filepath.Join(f.root, name))
	}
	for _, dir := range f.local {
		f.Files = append(f.Files, filepath.Join(dir, "go.mod"))
	}
	if !f.follows {
		return f.checkVendor(ctx, servers)
	}
	for _, s := range servers {
		if err := f.add(ctx, s); err != nil {
			return err
		}
	}
	if len(f.followed) < len(servers) {
		return nil
	}
	f.Followed = true
	if err := f.chooseToolchain(ctx); err != nil {
		return err
	}
	if err := f.chooseGodebug(); err != nil {
		return err
	}
	before, unloaded := f.list(ctx, f.packages)
	f.Outdated = unloaded != nil
	after := before
	if f.Outdated || len(f.differing(before)) > 0 || f.godebug != nil || f.Toolchain != "" {
		var err error
		if after, err = f.converge(ctx); err != nil {
			return err
		}
	}
	f.explain(before, after)
	return nil
}

// list returns what the harness builds some packages of, with the plan so far.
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

// checkVendor refuses a vendored copy of a server that lacks the user's edits. With any runtime, a pass of
// that copy would be wrong.
func (f *follower) checkVendor(ctx context.Context, servers []*server) error {
	for _, s := range servers {
		have, err := f.list(ctx, s.packages())
		if err != nil {
			return err
		}
		own, _ := s.list(ctx) // with this runtime, a server need not load by itself
		f.Files = append(f.Files, s.inputs()...)
		f.Dirs = append(f.Dirs, own.dirs()...)
		if p := own[s.path]; p != nil && have[s.path] != nil && !p.hasCodeOf(have[s.path]) {
			return fmt.Errorf("%s: the harness's vendor directory has an outdated copy of %s (run %s mod vendor, or delete that directory)",
				f.position(s.path), s.path, goenv.GoIn(f.root))
		}
	}
	return ctx.Err()
}

// add adds the build of a server to what is wanted, if it has one.
func (f *follower) add(ctx context.Context, s *server) error {
	own, err := s.list(ctx)
	f.Files = append(f.Files, s.inputs()...)
	f.Dirs = append(f.Dirs, own.dirs()...)
	if err != nil && f.supplies(s, err) {
		f.Notes = append(f.Notes, s.path+" does not load in its own module, so it is built as the harness's go.mod says")
		return nil
	}
	if err != nil {
		return err
	}
	f.followed = append(f.followed, s)
	f.packages = append(f.packages, s.packages()...)
	for _, p := range own.sorted() {
		switch first := f.want[p.Path]; {
		case first == nil:
			f.want[p.Path] = p
			f.users[p.Path] = s
		case f.differsOnPurpose(p.Path):
		case first.hasSourceOf(p) && first.hasCodeOf(p):
			maps.Copy(first.packages, p.packages)
		default:
			return f.conflict(first, p, s)
		}
	}
	return nil
}

// conflict returns the error for a module that a second server builds differently.
func (f *follower) conflict(first, second *part, s *server) error {
	user := f.users[first.Path]
	advice := "give both the same code"
	areReleases := first.source.Path == first.Path && second.source.Path == second.Path
	if order := semver.Compare(first.Version, second.Version); areReleases && order < 0 {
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
	for _, s := range f.followed {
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

// differing returns the wanted modules that a build has with other code. A module that it lacks is no
// difference by itself: either the build does not load, or a module that should import it differs.
func (f *follower) differing(have parts) []*part {
	return slices.DeleteFunc(f.want.sorted(), func(want *part) bool {
		p := have[want.Path]
		if p == nil || f.differsOnPurpose(p.Path) {
			return true
		}
		return (p.hasSourceOf(want) || slices.Contains(f.patched, p.Path)) && p.hasCodeOf(want)
	})
}

// converge edits a copy of go.mod until it gives the wanted build, and returns that build.
func (f *follower) converge(ctx context.Context) (parts, error) {
	d, err := f.newDraft()
	if err != nil {
		return nil, err
	}
	for tried := map[module.Version]bool{}; ; {
		if err := f.publish(ctx, d); err != nil {
			return nil, err
		}
		have, err := f.list(ctx, f.packages)
		differing := f.differing(have)
		if len(differing) == 0 {
			return have, err
		}
		for _, want := range differing {
			source, err := f.remedy(want, have[want.Path])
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

// remedy returns what has to replace a module that differs. A lower requirement would have no effect if
// a client needs a later version.
func (f *follower) remedy(want, have *part) (module.Version, error) {
	if !have.hasSourceOf(want) {
		return want.source, nil
	}
	files, err := patchedModule(want, have)
	if err != nil {
		return module.Version{}, err
	}
	dir, err := f.cache.put(files)
	f.Made = append(f.Made, dir)
	f.patched = append(f.patched, want.Path)
	return module.Version{Path: dir}, err
}

// explain writes the notes. Before is the build with the harness's own files, as far as that loads.
func (f *follower) explain(before, after parts) {
	var changed, kept []string
	for _, want := range f.want.sorted() {
		old := before[want.Path]
		now := after[want.Path]
		switch {
		case now == nil:
		case slices.Contains(f.patched, want.Path):
			changed = append(changed, want.Path+" from the server's vendor directory")
		case !now.hasSourceOf(want):
			kept = append(kept, f.instead(now, want))
		case old == nil && now.Version != want.Version && now.source.Path == now.Path:
			changed = append(changed, fmt.Sprintf("%s %s instead of %s", want.Path, want.source.Version, now.Version))
		case old == nil:
		case !old.hasSourceOf(want):
			changed = append(changed, f.instead(want, old))
		case old.isVendored() && !old.hasCodeOf(now):
			changed = append(changed, want.Path+" instead of its outdated copy in the harness's vendor directory")
		}
	}
	f.note("the server is built as in its own module, with %s (a line of the harness's go.mod overrides that if it ends with // "+OnPurpose+")", changed)
	f.note("the server is built with other dependencies than its go.mod requires: %s", kept)
}

func (f *follower) instead(built, other *part) string {
	return fmt.Sprintf("%s %s instead of %s", built.Path, built.describe(f.root), other.describe(f.root))
}

func (f *follower) note(format string, modules []string) {
	if len(modules) > 0 {
		f.Notes = append(f.Notes, fmt.Sprintf(format, strings.Join(plural.Some(modules, 5), ", ")))
	}
}
