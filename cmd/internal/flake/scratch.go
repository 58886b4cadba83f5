package flake

import (
	"errors"
	"fmt"
	"hash/fnv"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// A Scratch is a directory for test binaries and for what tests write. Tests see
// its path, and may sort or hash it. So it is the same one each time, unless
// another ijongo test is running: then it is the next one. What a process that
// was killed has left in it is removed by the next, or by [lease.TrimTemp].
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
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	if posix.Flock(f, posix.Exclusive|posix.NoWait) != nil || !lease.HasItsName(f) {
		return false, f.Close()
	}
	s.lock, s.servers.refused = f, map[*Binary]bool{}
	return true, s.clear()
}

func (s *Scratch) clear() error {
	entries, err := os.ReadDir(s.Dir)
	if err != nil {
		return err
	}
	for _, e := range entries {
		if err := lease.RemoveAll(filepath.Join(s.Dir, e.Name())); err != nil {
			return err
		}
	}
	return nil
}

// Remove removes the directory.
func (s *Scratch) Remove() error {
	defer s.lock.Close() // it was only read
	return errors.Join(s.servers.close(), lease.RemoveAll(s.Dir))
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
