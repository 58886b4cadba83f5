//go:build !windows

package wholefile

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/google/renameio/v2"
)

func write(name string, content io.Reader, perm fs.FileMode) error {
	pending, err := renameio.NewPendingFile(name, renameio.WithTempDir(filepath.Dir(name)), renameio.WithStaticPermissions(perm))
	if err != nil {
		return err
	}
	if _, err = io.Copy(pending, content); err == nil {
		err = place(pending, name)
	}
	if err != nil {
		return errors.Join(err, pending.Cleanup())
	}
	return nil
}

// place gives a file its name. It waits for the disk only if there is an old content to lose, because a search writes
// thousands of new files.
func place(pending *renameio.PendingFile, name string) error {
	if _, err := os.Stat(name); err == nil {
		return pending.CloseAtomicallyReplace()
	}
	if err := pending.Close(); err != nil {
		return err
	}
	return os.Rename(pending.Name(), name)
}
