package mirror

import (
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// IsHarness reports whether a file says how code is tested.
func IsHarness(name string) bool {
	return strings.HasSuffix(name, "_test.go") || filepath.Ext(name) == ".ijon"
}

// Check returns an error if a build reads a file whose old text is unknown. A mirror would have today's in its place.
func Check(base *revision.Base, l *golist.Listing) error {
	for _, p := range l.Built() {
		for _, name := range p.Sources() {
			if base.IsLost(name) {
				return fmt.Errorf("the patch does not tell what %s was before", name)
			}
			for dir, s := range base.Hidden {
				if fspath.Within(dir, name) {
					return fmt.Errorf("%s: %s", dir, s.Why)
				}
			}
		}
	}
	return nil
}

// Modules returns the directories of a listing's modules that are in the changed tree, or have it in them.
func Modules(base *revision.Base, l *golist.Listing) (dirs []string) {
	for _, p := range l.Packages {
		isLocal := p.Module != nil && p.Module.Dir != "" && !golist.InCache(p.Module)
		if isLocal && (fspath.Within(base.Root, p.Module.Dir) || fspath.Within(p.Module.Dir, base.Root)) {
			dirs = ordered.Add(dirs, p.Module.Dir)
		}
	}
	return dirs
}

// ownModule returns the directory of the module that has the package of a listing.
func ownModule(l *golist.Listing) string { return filepath.Dir(modfiles.Above(l.Dir, "go.mod")) }

// formerModules returns the directories in the changed tree that the old version of a changed go.mod or go.work names.
// Today's build may not have them.
func formerModules(ctx context.Context, base *revision.Base) (dirs []string, err error) {
	for _, name := range slices.Sorted(maps.Keys(base.Changed)) {
		if file := filepath.Base(name); file != "go.mod" && file != "go.work" {
			continue
		}
		text, err := base.Had(ctx, name)
		if err != nil {
			return nil, err
		}
		for _, path := range directoriesIn(name, text) {
			if dir := modfiles.Resolve(filepath.Dir(name), path); fspath.Within(base.Root, dir) {
				dirs = append(dirs, dir)
			}
		}
	}
	return dirs, nil
}

// directoriesIn returns the directories of the use and replace lines in a go.mod or go.work. It returns none for a
// file with errors, which the go command reports if it reads the file.
func directoriesIn(name string, text []byte) (paths []string) {
	var replaced []*modfile.Replace
	if f, err := modfile.Parse(name, text, nil); err == nil {
		replaced = f.Replace
	} else if w, err := modfile.ParseWork(name, text, nil); err == nil {
		replaced, paths = w.Replace, ordered.Map(w.Use, func(u *modfile.Use) string { return u.Path })
	}
	for _, r := range replaced {
		if r.New.Version == "" {
			paths = append(paths, r.New.Path)
		}
	}
	return paths
}

// revert gives the changed files their old text. It removes a new file if that would change how an old package or module
// is built. The other new files stay, so that a harness that is not committed still works.
func (m *Mirror) revert(ctx context.Context, base *revision.Base, l *golist.Listing, withHarness bool) error {
	old := map[string][]byte{}
	hadGo := map[string]bool{} // by directory
	for name := range base.Changed {
		dir := filepath.Dir(name)
		if isKept := withHarness && IsHarness(name) && dir == l.Dir; isKept || !m.isCopied(dir) {
			continue
		}
		text, err := base.Had(ctx, name)
		if err != nil {
			return err
		}
		old[name], hadGo[dir] = text, hadGo[dir] || text != nil && filepath.Ext(name) == ".go"
	}
	isOld := func(name string) bool { return base.Changed[name] == "" || old[name] != nil }
	readers := map[string]string{} // the directories of packages, by the files that their build reads
	for _, p := range l.Built() {
		for _, name := range p.Sources() {
			readers[name] = p.Dir
		}
	}
	var removed []string
	for name, text := range old {
		if filepath.Ext(name) == ".go" || IsHarness(name) {
			readers[name] = filepath.Dir(name)
		}
		switch dir := filepath.Dir(name); {
		case text != nil:
			if err := m.write(name, text); err != nil {
				return err
			}
		case readers[name] != "":
			siblings, err := module.Sources(readers[name], ".go")
			if wholefile.IgnoreMissing(err) != nil {
				return err
			}
			if hadGo[readers[name]] || slices.ContainsFunc(siblings, isOld) {
				removed = append(removed, name)
			}
		case filepath.Base(name) == "go.work" && isOld(filepath.Join(ownModule(l), "go.mod")):
			removed = append(removed, name)
		case filepath.Base(name) == "modules.txt" && filepath.Base(dir) == "vendor":
			removed = append(removed, dir)
		}
	}
	for _, name := range removed {
		if err := m.write(name, nil); err != nil {
			return err
		}
	}
	return nil
}
