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
		if l, err := Take(dir); !errors.Is(err, ErrBusy) { // or else TrimTemp has locked the new file first
			return l, err
		}
	}
}

// TrimTemp removes the temporary directories of this user's processes that have died. It leaves those without a
// lock, because an earlier release may be running in them.
func TrimTemp() error { return trimIn(os.TempDir(), tempPrefix) }

func trimIn(parent, prefix string) error {
	names, err := fs.Glob(os.DirFS(parent), prefix+"*")
	for _, name := range names {
		if failed := trimTemp(filepath.Join(parent, name)); !errors.Is(failed, ErrBusy) && !errors.Is(failed, fs.ErrNotExist) {
			err = errors.Join(err, failed)
		}
	}
	return err
}

// scratchName matches the directories of flake.Scratch. Every release locks those themselves, and no file in them.
var scratchName = regexp.MustCompile(`^` + tempPrefix + `\d\d$`)

func trimTemp(dir string) error {
	if info, err := os.Lstat(dir); err != nil || !posix.Private(info) {
		return err
	}
	if scratchName.MatchString(filepath.Base(dir)) {
		return trimScratch(dir)
	}
	if _, err := os.Lstat(filepath.Join(dir, File)); err != nil {
		return err
	}
	return Remove(dir)
}

func trimScratch(dir string) error {
	if entries, err := os.ReadDir(dir); len(entries) == 0 { // its maker may be about to lock it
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
