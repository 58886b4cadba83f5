package shipped

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
)

// A draft is a copy of the harness's go.mod and go.sum that is being edited.
type draft struct {
	*modfile.File
	sums []byte
}

// newDraft returns the harness's files with the versions, replacements and checksums of its servers.
func (f *follower) newDraft() (*draft, error) {
	file, err := modfiles.Parse(f.gomod.Syntax.Name)
	if err != nil {
		return nil, err
	}
	d := &draft{File: file}
	errs := []error{d.addSums(filepath.Join(f.root, "go.sum")), d.dropMissing()}
	for _, s := range f.loaded {
		errs = append(errs, d.addSums(s.sumFiles()...), f.inherit(d, s))
	}
	for _, want := range f.want.sorted() {
		if !f.differsOnPurpose(want.Path) {
			errs = append(errs, d.adopt(want))
		}
	}
	for _, line := range f.godebug {
		errs = append(errs, d.AddGodebug(line.Key, line.Value))
	}
	if f.Toolchain != "" { // the instrumented copy takes its toolchain from this file
		errs = append(errs, d.AddToolchainStmt(f.Toolchain))
	}
	return d, errors.Join(errs...)
}

func (d *draft) addSums(names ...string) error {
	for _, name := range names {
		text, err := os.ReadFile(name)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		d.sums = slices.Concat(d.sums, text, []byte("\n"))
	}
	return nil
}

// dropMissing removes the modules whose directories are gone, because a server has moved or deleted them.
func (d *draft) dropMissing() (err error) {
	for _, r := range d.Replace {
		if r.Syntax == nil { // an earlier call of DropReplace has cleared this line
			continue
		}
		old := r.Old
		if isTool(old.Path) || IsOnPurpose(r.Syntax) {
			continue
		}
		isDirectory := r.New.Version == ""
		dir := modfiles.Resolve(dirOf(d.File), r.New.Path)
		if isDirectory && !exists(filepath.Join(dir, "go.mod")) {
			err = errors.Join(err, d.DropRequire(old.Path), d.DropReplace(old.Path, old.Version))
		}
	}
	return err
}

// inherit copies the replace and exclude lines of a server to the draft, unless they conflict with its own lines.
// It includes the lines for modules that are not built, because the go command may need them to load the module graph.
func (f *follower) inherit(d *draft, s *server) (err error) {
	for _, r := range s.replacements() {
		isReplaced := slices.ContainsFunc(d.Replace, func(have *modfile.Replace) bool { return overlap(have.Old, r.Old) })
		if f.followsModule(r.Old.Path) && !isReplaced {
			err = errors.Join(err, d.AddReplace(r.Old.Path, r.Old.Version, r.New.Path, r.New.Version))
		}
	}
	for _, member := range s.members {
		for _, x := range member.Exclude {
			// If a required version were excluded, the go command would look up the latest version instead.
			getsServersVersion := f.want[x.Mod.Path] != nil
			staysRequired := !getsServersVersion && modfiles.Required(d.File, x.Mod.Path) == x.Mod.Version
			if f.followsModule(x.Mod.Path) && !staysRequired {
				err = errors.Join(err, d.AddExclude(x.Mod.Path, x.Mod.Version))
			}
		}
	}
	return err
}

// followsModule reports whether the servers decide how a module is built. They do not decide that for ijongo, for
// the harness itself, or for a module that the user has marked with [OnPurpose].
func (f *follower) followsModule(path string) bool {
	return !isTool(path) && path != f.gomod.Module.Mod.Path && !f.differsOnPurpose(path)
}

// overlap reports whether the left sides of two replace lines apply to a common version of a module.
// A side without a version applies to all versions.
func overlap(a, b module.Version) bool {
	return a.Path == b.Path && (a.Version == b.Version || a.Version == "" || b.Version == "")
}

// adopt gives a module the version and the source that it has in a server's build.
func (d *draft) adopt(want *part) (err error) {
	if !want.Main { // a main module has no version; the go command makes one up
		err = d.require(want.Path, want.Version)
	}
	err = errors.Join(err, d.DropExclude(want.Path, want.Version))
	// Keep only a replace line that sends all versions of the module to the wanted source.
	leadsToSource := func(r *modfile.Replace) bool {
		return r.Old == module.Version{Path: want.Path} && modfiles.Target(dirOf(d.File), r.New) == want.source
	}
	for _, r := range d.Replace {
		if r.Old.Path == want.Path && !leadsToSource(r) {
			err = errors.Join(err, d.DropReplace(r.Old.Path, r.Old.Version))
		}
	}
	needsReplace := want.Main || want.Replace != nil
	if needsReplace && !modfiles.Replaces(d.File, want.Path) {
		err = errors.Join(err, d.AddReplace(want.Path, "", want.source.Path, want.source.Version))
	}
	return err
}

// require sets the required version of a module. A new requirement is marked as indirect.
func (d *draft) require(path, version string) error {
	if modfiles.Required(d.File, path) == "" {
		d.AddNewRequire(path, version, true)
		return nil
	}
	return d.AddRequire(path, version)
}

// publish lets the go command complete the draft, and makes the result the plan's go.mod and go.sum.
func (f *follower) publish(ctx context.Context, d *draft) error {
	d.Cleanup()
	files := map[string][]byte{"go.mod": modfile.Format(d.Syntax), "go.sum": d.sums}
	err := f.cache.withFiles(files, func(dir string) error {
		env := Plan{Dir: dir, Toolchain: f.Toolchain}.apply(f.env)
		// With -mod=mod, go list adds the missing requirements. Only the harness is listed with its tests:
		// the servers' tests are not built, and may need further modules.
		list := []string{"list", "-e", "-mod=mod", "-deps", "-json=ImportPath"}
		for _, args := range [][]string{f.packages, {"-test", "./..."}} {
			if _, err := env.Go(ctx, f.root, slices.Concat(list, args)...); err != nil {
				return err
			}
		}
		return readInto(files, "", dir, "go.mod", "go.sum")
	})
	if err != nil {
		return err
	}
	if err := f.refuseLookups(d, files["go.mod"]); err != nil {
		return err
	}
	f.Dir, err = f.cache.put(files)
	f.Made = append(f.Made, f.Dir)
	return err
}

// refuseLookups returns an error if the go command, in completing the draft, has added a module that the harness
// imports. None of the user's files says which version that module should have.
func (f *follower) refuseLookups(d *draft, completed []byte) error {
	file, err := modfile.Parse("go.mod", completed, nil)
	if err != nil {
		return err
	}
	for _, r := range file.Require {
		path := r.Mod.Path
		isAdded := modfiles.Required(d.File, path) == ""
		if isAdded && !r.Indirect && !modfiles.Replaces(file, path) {
			return fmt.Errorf("%s: the harness imports %s, but does not require it (run %s mod tidy)", f.position(path), path, goenv.GoIn(f.root))
		}
	}
	return nil
}
