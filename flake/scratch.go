package flake

import (
	"errors"
	"fmt"
	"hash/fnv"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/runtime/fuzz/crash"
)

// A Scratch is a directory for test binaries and for what tests write. Tests see
// its path, and may sort or hash it. So it is the same one each time, unless
// another ijongo test is running: then it is the next one. What a process that
// was killed has left in it is removed by the next.
type Scratch struct {
	Dir     string
	lock    *os.File
	servers servers
	lent    sync.Map // name of a directory → a channel that is closed when it is free

	exclusions sync.Map // directory of a package → *exclusion

	oomKills uint64 // on the host, before the first run
}

// NewScratch takes the first directory that is free.
func NewScratch() (*Scratch, error) {
	const most = 100
	for i := range most {
		s := &Scratch{Dir: filepath.Join(os.TempDir(), fmt.Sprintf("ijongo-%02d", i)), oomKills: crash.OOMKills()}
		if ok, err := s.take(); ok || err != nil {
			return s, err
		}
	}
	return nil, fmt.Errorf("%s: all directories from ijongo-00 to ijongo-%d are in use (remove stale ones)", os.TempDir(), most-1)
}

// take reports whether the directory is ours now. One of another user is not
// touched.
func (s *Scratch) take() (ok bool, err error) {
	if err := os.Mkdir(s.Dir, 0o700); err != nil && !os.IsExist(err) {
		return false, err
	}
	info, err := os.Lstat(s.Dir)
	if err != nil || !posix.Private(info) {
		return false, nil // it is another's, or has just been removed
	}
	f, err := os.Open(s.Dir)
	if err != nil {
		return false, err
	}
	if posix.Flock(f, posix.Exclusive|posix.NoWait) != nil || !s.is(f) {
		return false, f.Close()
	}
	s.lock, s.servers.refused = f, map[*Binary]bool{}
	return true, s.clear()
}

// is reports whether f is still the directory of that name.
func (s *Scratch) is(f *os.File) bool {
	a, err := f.Stat()
	if err != nil {
		return false
	}
	b, err := os.Lstat(s.Dir)
	return err == nil && os.SameFile(a, b)
}

func (s *Scratch) clear() error {
	entries, err := os.ReadDir(s.Dir)
	if err != nil {
		return err
	}
	for _, e := range entries {
		if err := removeAll(filepath.Join(s.Dir, e.Name())); err != nil {
			return err
		}
	}
	return nil
}

// Remove removes the directory.
func (s *Scratch) Remove() error {
	defer s.lock.Close() // it was only read
	return errors.Join(s.servers.close(), removeAll(s.Dir))
}

// Folder makes a new directory, whose name depends on the key alone. It is short,
// because tests make sockets in it, whose paths may have 108 bytes.
func (s *Scratch) Folder(key ...any) (string, error) {
	dir := s.name(key)
	return dir, os.Mkdir(dir, 0o700)
}

func (s *Scratch) name(key []any) string {
	h := fnv.New32a()
	fmt.Fprintf(h, "%#v", key)
	return filepath.Join(s.Dir, fmt.Sprintf("%08x", h.Sum32()))
}

// reserve waits until no other run has the directory of a key. Call free after it is removed.
func (s *Scratch) reserve(key []any) (free func()) {
	dir, mine := s.name(key), make(chan struct{})
	for {
		other, taken := s.lent.LoadOrStore(dir, mine)
		if !taken {
			return func() {
				s.lent.Delete(dir)
				close(mine)
			}
		}
		<-other.(chan struct{})
	}
}

// removeAll removes a directory, also when a test has made parts of it read-only.
func removeAll(dir string) error {
	if os.RemoveAll(dir) == nil {
		return nil
	}
	filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if d != nil && d.IsDir() {
			os.Chmod(path, 0o700) // RemoveAll says what is wrong
		}
		return nil
	})
	return os.RemoveAll(dir)
}
