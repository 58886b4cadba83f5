package lease

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"

	"github.com/ijongo/ijongo/internal/base/posix"
)

const tempPrefix = "ijongo-"

// Temp makes a temporary directory with a word in its name, which the caller removes with [Lease.Remove].
// If the process is killed, [TrimTemp] removes it.
func Temp(word string) (*Lease, error) { return makeTemp("", tempPrefix+word+"-") }

// TempIn is like [Temp] in another directory. It removes what killed processes have left there with the same prefix.
func TempIn(parent, prefix string) (*Lease, error) {
	if err := trimIn(parent, prefix); err != nil {
		return nil, err
	}
	return makeTemp(parent, prefix)
}

func makeTemp(parent, prefix string) (*Lease, error) {
	for {
		dir, err := os.MkdirTemp(parent, prefix)
		if err != nil {
			return nil, err
		}
		// A concurrent TrimTemp may lock the new directory first. It then removes it, so make another.
		l, err := Take(dir)
		if !errors.Is(err, ErrBusy) {
			return l, err
		}
	}
}

// TrimTemp removes the temporary directories that this user's dead processes have left. It keeps a directory without
// a lock file, because nothing shows that its owner has ended.
func TrimTemp() error { return trimIn(os.TempDir(), tempPrefix) }

func trimIn(parent, prefix string) error {
	names, err := fs.Glob(os.DirFS(parent), prefix+"*")
	for _, name := range names {
		removeErr := removeAbandoned(filepath.Join(parent, name))
		if !errors.Is(removeErr, ErrBusy) && !errors.Is(removeErr, fs.ErrNotExist) {
			err = errors.Join(err, removeErr)
		}
	}
	return err
}

// scratchName matches the directories of flake.Scratch. They have no lock file: their user locks the directory itself.
var scratchName = regexp.MustCompile(`^` + tempPrefix + `\d\d$`)

// removeAbandoned removes a temporary directory if it belongs to this user and no process has locked it.
func removeAbandoned(dir string) error {
	if info, err := os.Lstat(dir); err != nil || !posix.Private(info) {
		return err
	}
	if scratchName.MatchString(filepath.Base(dir)) {
		return removeAbandonedScratch(dir)
	}
	if _, err := os.Lstat(filepath.Join(dir, File)); err != nil {
		return err
	}
	return Remove(dir)
}

func removeAbandonedScratch(dir string) error {
	entries, err := os.ReadDir(dir)
	if len(entries) == 0 { // the process that has made the directory may be about to lock it
		return err
	}
	f, err := os.Open(dir)
	if err != nil {
		return err
	}
	l := &Lease{dir, f}
	if err := l.lock(posix.Exclusive | posix.NoWait); err != nil {
		return err
	}
	return l.Remove()
}
