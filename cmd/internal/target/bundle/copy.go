package bundle

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
)

// A copier copies a file or a tree into the bundle, with its modes. Relative links that stay inside the tree remain
// links, and the others are followed.
type copier struct {
	*Writer
	from, to string
	module   string // the directory that no link may leave, without links of its own; "" if there is no such limit
}

// copyOwn copies what ijongo has built, or a file that the user has named.
func (w *Writer) copyOwn(from, to string) error { return copier{w, from, to, ""}.copy(".") }

// copySource copies a part of the module around dir. A bundle goes to other machines, so it must not take along what a
// link brings in from elsewhere, such as a key.
func (w *Writer) copySource(from, to, dir string) error {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	if gomod := modfiles.Above(dir, "go.mod"); gomod != "" {
		dir = filepath.Dir(gomod)
	}
	module, err := filepath.EvalSymlinks(dir)
	from, notAbs := filepath.Abs(from)
	if err := cmp.Or(err, notAbs); err != nil {
		return err
	}
	return copier{w, from, to, module}.copy(".")
}

func (c copier) copy(rel string) error {
	from, to := filepath.Join(c.from, rel), filepath.Join(c.to, rel)
	if err := errors.Join(c.checkInModule(from), os.MkdirAll(filepath.Dir(to), 0o755)); err != nil {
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
	case info.Mode().IsRegular() && c.module == "" && fileOf(info).Executable: // whoever can enter the bundle may run it
		return wholefile.Copy(to, from, 0o755)
	case info.Mode().IsRegular():
		return wholefile.Copy(to, from, info.Mode().Perm())
	case !info.IsDir():
		return fmt.Errorf("%s: neither a file nor a directory (move it out of what is bundled)", from)
	case modfiles.Same(from, c.temp.Dir) || modfiles.Same(from, c.dest): // the bundle must not be copied into itself
		return nil
	}
	entries, err := os.ReadDir(from)
	err = errors.Join(err, os.MkdirAll(to, 0o755))
	if err == nil && c.module != "" {
		err = os.Chmod(to, info.Mode().Perm()|0o700) // the owner has to fill it, and later to replace it
	}
	for i := 0; err == nil && i < len(entries); i++ {
		err = c.copy(filepath.Join(rel, entries[i].Name()))
	}
	return err
}

// checkInModule returns an error if a path leads out of the module.
func (c copier) checkInModule(name string) error {
	real, err := filepath.EvalSymlinks(name)
	if c.module == "" || err != nil { // a link to nothing has nothing to copy
		return nil
	}
	if !fspath.Within(c.module, real) {
		return fmt.Errorf("%s: a link leads out of the module, to %s (copy into the module what the bundle needs, and remove the link)", name, real)
	}
	return nil
}
