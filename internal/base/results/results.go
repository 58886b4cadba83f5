// Package results makes and locks the directories for what is built and found.
package results

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/ijongo/ijongo/internal/base/posix"
)

// Home is the directory beside the user's code that has all others, unless -dir names one.
const Home = ".ijongo"

// HintsFile is the sidecar that ijongo init writes beside a harness.
const HintsFile = "suggested.ijon"

// Make makes a directory. If it is in Home, git will ignore that.
func Make(dir string) error {
	err := os.MkdirAll(dir, 0o755)
	if errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EROFS) {
		return fmt.Errorf("%w (write -dir DIR to keep the results elsewhere)", err)
	}
	if err != nil {
		return err
	}
	above, _, inside := strings.Cut(filepath.ToSlash(dir)+"/", "/"+Home+"/")
	if !inside {
		return nil
	}
	file, err := os.OpenFile(filepath.Join(above, Home, ".gitignore"), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if errors.Is(err, fs.ErrExist) {
		return nil // it may be the user's
	}
	if err != nil {
		return err
	}
	_, err = file.WriteString("*\n")
	return errors.Join(err, file.Close())
}

// LockFile is the file that [Lock] locks.
const LockFile = "lock"

// Lock keeps other processes out of a directory until the file is closed. If one is there, the
// error wraps busy. The kernel releases the lock when its process ends, so none is ever stale.
func Lock(dir string, busy error) (*os.File, error) {
	f, err := os.OpenFile(filepath.Join(dir, LockFile), os.O_RDWR|os.O_CREATE, 0o666)
	if err != nil {
		return nil, err
	}
	err = posix.Flock(f, posix.Exclusive|posix.NoWait)
	if err == nil {
		return f, nil
	}
	f.Close() // nothing was written
	if errors.Is(err, syscall.EWOULDBLOCK) {
		return nil, fmt.Errorf("%s: %w", dir, busy)
	}
	return nil, fmt.Errorf("lock %s: %w", f.Name(), err)
}
