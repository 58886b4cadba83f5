//go:build go1.27

package posix

import (
	"io/fs"
	"os"
	"path/filepath"
)

// RemoveAll is os.RemoveAll for the files of a program under test. That may have made a directory
// read-only, which only root could empty as it is.
func RemoveAll(dir string) error {
	if os.RemoveAll(dir) == nil {
		return nil
	}
	filepath.WalkDir(dir, func(name string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() {
			os.Chmod(name, 0o700) // if that fails, so does the removal
		}
		return nil
	})
	return os.RemoveAll(dir)
}
