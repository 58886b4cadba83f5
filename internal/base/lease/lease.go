package lease

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/internal/base/posix"
)

// File is the file that is locked. Over NFS, a lock on the directory itself would not reach other hosts.
const File = "ijongo.lock"

// ErrBusy means that the directory has a conflicting lease, or has just been removed.
var ErrBusy = errors.New("in use")

// A Lease lasts until it is released, or until the process ends.
type Lease struct {
	Dir  string
	file *os.File
}

// held has the leases of this process, so that the garbage collector does not close their files.
var held sync.Map

// Share leases a directory for reading.
func Share(dir string) (*Lease, error) { return acquire(dir, posix.Shared|posix.NoWait) }

// Await is like [Share], but waits for a writer.
func Await(dir string) (*Lease, error) { return acquire(dir, posix.Shared) }

// Take leases a directory for writing.
func Take(dir string) (*Lease, error) { return acquire(dir, posix.Exclusive|posix.NoWait) }

func acquire(dir string, how int) (*Lease, error) {
	name := filepath.Join(dir, File)
	f, err := os.OpenFile(name, os.O_RDWR|os.O_CREATE, 0o666)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s: %w", dir, ErrBusy)
	}
	if err != nil {
		return nil, err
	}
	l := &Lease{dir, f}
	held.Store(l, nil)
	if err := l.lock(how); err != nil {
		return nil, err
	}
	return l, nil
}

// lock locks the lease's file in the given mode. After an error the lease is released.
func (l *Lease) lock(how int) error {
	err := posix.Flock(l.file, how)
	wasRemoved := err == nil && !HasItsName(l.file) // by the previous holder of the lock
	if errors.Is(err, syscall.EWOULDBLOCK) || wasRemoved {
		err = ErrBusy
	}
	if err != nil {
		l.Release()
		return fmt.Errorf("%s: %w", l.Dir, err)
	}
	return nil
}

// HasItsName reports whether an open file has been neither removed nor replaced.
func HasItsName(f *os.File) bool {
	opened, err := f.Stat()
	if err != nil {
		return false
	}
	named, err := os.Lstat(f.Name())
	return err == nil && os.SameFile(opened, named)
}

// Downgrade turns a lease for writing into a lease for reading. The change need not be atomic, so the caller has to
// check that no other writer has had the directory in between.
func (l *Lease) Downgrade() error { return l.lock(posix.Shared | posix.NoWait) }

// Touch records that the directory is used now; see [LastUse].
func (l *Lease) Touch() {
	now := time.Now()
	_ = os.Chtimes(l.Dir, now, now) // after an error the directory is merely trimmed sooner
}

// LastUse returns when a directory was last changed or touched, or the zero time if it is gone.
func LastUse(dir string) time.Time {
	info, err := os.Lstat(dir)
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}

// Release ends the lease.
func (l *Lease) Release() {
	held.Delete(l)
	l.file.Close() // nothing was written
}

// Remove removes a directory that was leased for writing, and ends the lease. It renames the directory first, so
// that no other process finds it half removed.
func (l *Lease) Remove() error {
	gone := filepath.Join(filepath.Dir(l.Dir), fmt.Sprintf("%sremoved-%x", tempPrefix, rand.Uint64()))
	err := os.Rename(l.Dir, gone)
	l.Release()
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return RemoveAll(gone)
}

// Remove removes a directory unless it is in use.
func Remove(dir string) error {
	l, err := Take(dir)
	if err != nil {
		return err
	}
	return l.Remove()
}

// RemoveAll is like [os.RemoveAll], but also removes subdirectories that a test has made read-only.
func RemoveAll(dir string) error {
	if os.RemoveAll(dir) == nil {
		return nil
	}
	filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if d != nil && d.IsDir() {
			os.Chmod(path, 0o700) // os.RemoveAll says what is wrong
		}
		return nil
	})
	return os.RemoveAll(dir)
}
