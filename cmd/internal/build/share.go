package build

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/slot"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// The go command caches no executables, and that of a large server takes ten seconds to link. So commands share
// the slot that has their key. A new build gives the go command the latest executables of the other slots, its peers,
// which that leaves as they are if they have the right build ID.

// storeFor returns the slots in the user's cache, or in dir if no program can be written or run there.
func storeFor(ctx context.Context, dir string) (slot.Store, error) {
	if s, err := slot.InCache(ctx); err == nil && posix.CanCreate(string(s)) && !crash.Noexec(string(s)) {
		return s, nil
	}
	dir, err := filepath.Abs(filepath.Join(dir, slot.Name))
	return slot.Store(dir), err
}

// lookUp returns a build with a key to which a new build would add no awaited state, or nil.
func (o *Options) lookUp(slots []string, key string) *Binary {
	for _, dir := range slots {
		if !hasKey(dir, key) { // a lease would keep a build out of its usual slot
			continue
		}
		l, err := lease.Share(dir)
		if err != nil {
			continue
		}
		m, err := manifest.ReadManifest(filepath.Join(dir, copyDir))
		path := filepath.Join(dir, binary)
		_, missing := os.Stat(path)
		isComplete := err == nil && missing == nil && hasKey(dir, key)
		if isComplete && len(m.Lacks(o.Awaited)) == 0 {
			l.Touch()
			return &Binary{Path: path, Manifest: m, lease: l}
		}
		l.Release()
	}
	return nil
}

func hasKey(dir, key string) bool {
	text, err := os.ReadFile(filepath.Join(dir, keyFile))
	return err == nil && string(text) == key
}

// fill builds in a slot that no command uses.
func fill(ctx context.Context, p *Package, o Options, store slot.Store, key string, logf func(string, ...any)) (*Binary, error) {
	l, err := store.Take(p.Dir, o.purpose(goenv.From(ctx)))
	if err != nil {
		return nil, err
	}
	b := &Binary{Path: filepath.Join(l.Dir, binary), lease: l}
	// The key is removed first and written last, so that a build that is killed is not taken for a complete one.
	err = os.RemoveAll(filepath.Join(l.Dir, keyFile))
	if err == nil {
		b.Manifest, err = construct(ctx, p, o, l.Dir, store.Of(p.Dir), logf)
	}
	if err == nil {
		err = os.WriteFile(filepath.Join(l.Dir, keyFile), []byte(key), 0o644)
	}
	if err == nil {
		err = l.Downgrade()
	}
	if err == nil && hasKey(l.Dir, key) {
		return b, nil
	}
	l.Release()
	if err == nil || errors.Is(err, lease.ErrBusy) { // another build has come between
		return fill(ctx, p, o, store, key, logf)
	}
	return nil, err
}

// purpose is what stays the same after an edit or a commit. Builds for different purposes do not replace each other.
func (o *Options) purpose(env goenv.Env) string {
	var sidecars []string
	for _, path := range o.Annotations {
		sidecars = append(sidecars, filepath.Base(path)) // the directory may be temporary
	}
	return fmt.Sprintln(sidecars, o.Instrument, o.Skip, o.Changed != "", o.Aims, o.Dictionary, o.Target, o.Mutants, o.Places,
		env.Flag("tags"), env.Race(), o.Versions)
}

// linkFrom makes the links to the binary and the copy in dir.
func (b *Binary) linkFrom(dir string) (err error) {
	for _, name := range []string{binary, copyDir} {
		err = errors.Join(err, slot.Link(filepath.Join(b.lease.Dir, name), filepath.Join(dir, name)))
	}
	return err
}

func linkOrCopy(from, to string) error {
	if os.Link(from, to) == nil {
		return nil
	}
	info, err := os.Stat(from) // it is on another file system
	if err != nil {
		return err
	}
	return wholefile.Copy(to, from, info.Mode().Perm())
}

// lastLinked returns the latest file with a name in some directories, or "".
func lastLinked(dirs []string, name string) (last string) {
	var newest fs.FileInfo
	for _, dir := range dirs {
		file := filepath.Join(dir, name)
		if info, err := os.Lstat(file); err == nil && info.Mode().IsRegular() && (newest == nil || info.ModTime().After(newest.ModTime())) {
			last, newest = file, info
		}
	}
	return last
}

// relink replaces a file by the output of a go command, which begins as the earlier one, unless that
// is "". A process that runs the old file keeps it.
func relink(path, earlier string, link func(output string) error) error {
	output := path + ".new"
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.RemoveAll(output)); err != nil {
		return err
	}
	if earlier != "" {
		_ = linkOrCopy(earlier, output) // or else the go command links anyway; it never writes into the old file
	}
	err := link(output)
	if err == nil {
		err = os.Rename(output, path)
	}
	return errors.Join(err, os.RemoveAll(output)) // renaming does nothing to two names of one file
}
