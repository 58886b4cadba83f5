package bundle

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"

	"github.com/ijongo/ijongo/campaign/build"
	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/base/modfiles"
	"github.com/ijongo/ijongo/internal/base/wholefile"
)

// A Writer makes a bundle beside its destination, so that a failure leaves the old one intact.
type Writer struct {
	Bundle
	dest string
	temp *lease.Lease
}

// Create begins a bundle with a copy of command. Dest may be missing, empty, or a bundle
// to which nothing has been added.
func Create(dest, command string, tests *Tests) (*Writer, error) {
	dest, err := filepath.Abs(dest)
	if err != nil {
		return nil, err
	}
	if real, err := filepath.EvalSymlinks(dest); err == nil {
		dest = real
	}
	if err := replaceable(dest); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(filepath.Dir(dest), 0o755); err != nil {
		return nil, err
	}
	temp, err := lease.TempIn(filepath.Dir(dest), ".ijongo-bundle-")
	if err != nil {
		return nil, err
	}
	w := &Writer{Bundle{Format: Format, Tests: tests, Dir: filepath.Join(temp.Dir, "new")}, dest, temp}
	if err := w.copy(command, filepath.Join(w.Dir, Command)); err != nil {
		return nil, errors.Join(err, w.Close())
	}
	return w, nil
}

// replaceable returns an error if removing dir would lose a file that is not of a bundle.
func replaceable(dir string) error {
	if _, err := os.Lstat(dir); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	var ours map[string]File
	if old, err := readIndex(dir); err == nil && old.Files != nil {
		ours = old.Files
		ours[Index] = File{}
	}
	files, err := listFiles(dir)
	for name := range files {
		if _, ok := ours[name]; !ok {
			return fmt.Errorf("%s is not part of a bundle (remove it, or write the bundle elsewhere)", filepath.Join(dir, name))
		}
	}
	return err
}

// listFiles returns the regular files below dir.
func listFiles(dir string) (map[string]File, error) {
	files := make(map[string]File)
	return files, filepath.WalkDir(dir, func(name string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return err
		}
		info, err := d.Info()
		if err != nil {
			return err
		}
		name, err = filepath.Rel(dir, name)
		files[filepath.ToSlash(name)] = fileOf(info)
		return err
	})
}

// Add adds a package with its binary, and the testdata in its source directory.
func (w *Writer) Add(p *Package, source, binary string) error {
	w.Packages = append(w.Packages, p)
	if err := w.place(len(w.Packages) - 1); err != nil {
		return err
	}
	if err := errors.Join(os.MkdirAll(p.Dir, 0o755), w.copy(binary, p.Path())); err != nil {
		return err
	}
	return w.copyIfThere(filepath.Join(source, "testdata"), filepath.Join(p.Dir, "testdata"))
}

// AddTarget is like Add for a package with fuzz functions.
func (w *Writer) AddTarget(p *Package, source string, b *build.Binary) error {
	if err := w.Add(p, source, b.Path); err != nil {
		return err
	}
	if err := wholefile.WriteJSON(filepath.Join(p.bin, manifestName), b.Manifest); err != nil {
		return err
	}
	return w.copyIfThere(filepath.Join(filepath.Dir(b.Path), "programs"), filepath.Join(p.bin, "programs"))
}

// AddFiles adds a file or directory that is at rel in the module with the given path.
func (w *Writer) AddFiles(source, module, rel string) error {
	return w.copy(source, w.filesOf(path.Join(module, filepath.ToSlash(rel))))
}

// AddBaseline adds the file of known findings.
func (w *Writer) AddBaseline(file string) error { return w.copy(file, filepath.Join(w.Dir, Baseline)) }

// Commit writes the index and moves the bundle to its destination.
func (w *Writer) Commit() (err error) {
	if w.Files, err = listFiles(w.Dir); err != nil {
		return err
	}
	if err := errors.Join(wholefile.WriteJSON(filepath.Join(w.Dir, Index), w.Bundle), replaceable(w.dest)); err != nil {
		return err
	}
	if err := os.Rename(w.dest, filepath.Join(w.temp.Dir, "old")); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return os.Rename(w.Dir, w.dest)
}

// Close removes what Commit has not moved, or has replaced.
func (w *Writer) Close() error { return w.temp.Remove() }

func (w *Writer) copyIfThere(from, to string) error {
	if _, err := os.Stat(from); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return w.copy(from, to)
}

// copy copies a file or a tree. Symbolic links that stay inside the tree remain links, and the
// others are followed.
func (w *Writer) copy(from, to string) error { return w.copyBelow(from, to, ".") }

func (w *Writer) copyBelow(fromRoot, toRoot, rel string) error {
	from, to := filepath.Join(fromRoot, rel), filepath.Join(toRoot, rel)
	if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
		return err
	}
	if link, err := os.Readlink(from); err == nil && rel != "." && !filepath.IsAbs(link) && filepath.IsLocal(filepath.Join(filepath.Dir(rel), link)) {
		if err := os.Symlink(link, to); !errors.Is(err, fs.ErrExist) { // a file may be asked for twice
			return err
		}
		return nil
	}
	info, err := os.Stat(from)
	switch {
	case err != nil:
		return err
	case info.Mode().IsRegular() && fileOf(info).Executable:
		return wholefile.Copy(to, from, 0o755)
	case info.Mode().IsRegular():
		return wholefile.Copy(to, from, 0o644)
	case !info.IsDir():
		return fmt.Errorf("%s: neither a file nor a directory (move it out of what is bundled)", from)
	case w.isOwn(from):
		return nil
	}
	entries, err := os.ReadDir(from)
	err = errors.Join(err, os.MkdirAll(to, 0o755))
	for i := 0; err == nil && i < len(entries); i++ {
		err = w.copyBelow(fromRoot, toRoot, filepath.Join(rel, entries[i].Name()))
	}
	return err
}

// isOwn reports whether a directory is the bundle, old or new, which must not be copied into itself.
func (w *Writer) isOwn(dir string) bool {
	return modfiles.Same(dir, w.temp.Dir) || modfiles.Same(dir, w.dest)
}
