package bundle

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/base/owned"
	"github.com/ijongo/ijongo/internal/base/wholefile"
)

// A Writer makes a bundle beside its destination, so that a failure leaves the old one intact.
type Writer struct {
	Bundle
	dest string
	temp *lease.Lease
}

// Create begins a bundle with a copy of command. Dest may be missing, empty, or a bundle
// that is as it was written.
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
	if err := w.copyOwn(command, filepath.Join(w.Dir, Command)); err != nil {
		return nil, errors.Join(err, w.Close())
	}
	return w, nil
}

// replaceable returns an error if removing dir would lose a file that is not of a bundle.
func replaceable(dir string) error {
	added, err := owned.Added(dir)
	if len(added) > 0 {
		return fmt.Errorf("%s is not part of a bundle that this ijongo has written (remove it, or write the bundle elsewhere)", filepath.Join(dir, added[0]))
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
	if err := errors.Join(os.MkdirAll(p.Dir, 0o755), w.copyOwn(binary, p.Path())); err != nil {
		return err
	}
	testdata := filepath.Join(source, "testdata")
	if isMissing(testdata) {
		return nil
	}
	return w.copySource(testdata, filepath.Join(p.Dir, "testdata"), source)
}

// AddTarget is like Add for a package with fuzz functions.
func (w *Writer) AddTarget(p *Package, source string, b *build.Binary) error {
	if err := w.Add(p, source, b.Path); err != nil {
		return err
	}
	if err := wholefile.WriteJSON(filepath.Join(p.bin, manifestName), b.Manifest); err != nil {
		return err
	}
	programs := filepath.Join(filepath.Dir(b.Path), "programs")
	if isMissing(programs) {
		return nil
	}
	return w.copyOwn(programs, filepath.Join(p.bin, "programs"))
}

// AddFiles adds a file or directory that is at rel in the module with the given root and path.
func (w *Writer) AddFiles(root, module, rel string) error {
	return w.copySource(filepath.Join(root, rel), w.filesOf(path.Join(module, filepath.ToSlash(rel))), root)
}

// AddBaseline adds the file of known findings.
func (w *Writer) AddBaseline(file string) error {
	return w.copyOwn(file, filepath.Join(w.Dir, Baseline))
}

// Commit writes the index and moves the bundle to its destination.
func (w *Writer) Commit() (err error) {
	if w.Files, err = listFiles(w.Dir); err != nil {
		return err
	}
	if err := errors.Join(wholefile.WriteJSON(filepath.Join(w.Dir, Index), w.Bundle), owned.Seal(w.Dir), replaceable(w.dest)); err != nil {
		return err
	}
	if err := os.Rename(w.dest, filepath.Join(w.temp.Dir, "old")); wholefile.IgnoreMissing(err) != nil {
		return err
	}
	return os.Rename(w.Dir, w.dest)
}

// Close removes what Commit has not moved, or has replaced.
func (w *Writer) Close() error { return w.temp.Remove() }

func isMissing(name string) bool {
	_, err := os.Stat(name)
	return errors.Is(err, fs.ErrNotExist)
}
