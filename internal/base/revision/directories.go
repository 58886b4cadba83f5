package revision

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/wholefile"
)

// Between returns the base of the directory now, of which the directory old has an earlier version.
func Between(now, old string) (*Base, error) {
	readIn := func(dir, path string) ([]byte, error) {
		if fspath.IsDir(filepath.Join(dir, path)) { // it is a file in the other version
			return nil, nil
		}
		text, err := os.ReadFile(filepath.Join(dir, path))
		if errors.Is(err, syscall.ENOTDIR) {
			return nil, nil
		}
		return text, wholefile.IgnoreMissing(err)
	}
	var changed []string
	compared := map[string]bool{} // most files are in both directories
	compare := func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() || compared[path] {
			return err
		}
		compared[path] = true
		is, err := readIn(now, path)
		if err != nil {
			return err
		}
		was, err := readIn(old, path)
		if !bytes.Equal(is, was) {
			changed = append(changed, path)
		}
		return err
	}
	for _, dir := range []string{now, old} {
		if err := fs.WalkDir(os.DirFS(dir), ".", compare); err != nil {
			return nil, err
		}
	}
	real, err := filepath.EvalSymlinks(now)
	if err != nil {
		return nil, err
	}
	read := func(_ context.Context, path string) ([]byte, error) { return readIn(old, path) }
	return Base{read: read}.named(now, real, changed)
}
