package cluster

import (
	"errors"
	"fmt"
	"os"
	"strconv"

	"github.com/ijongo/ijongo/runtime/internal/fork"
)

// errNoFork is wrapped by the error of a run that cannot become a snapshot.
var errNoFork = fork.ErrRefused

// A snapshot is a run that has been frozen at a pause. Package fork says how.
type snapshot struct {
	*fork.Snapshot
	runner *runner
}

// snapshot ends a paused run, and returns it as a snapshot. If the error wraps errNoFork, the
// run is still paused and can go on.
func (l *live) snapshot() (*snapshot, error) {
	r := l.runner
	if r.shelf.disabled != nil {
		return nil, r.shelf.disabled
	}
	frozen, err := fork.Inspect(string(r.folder), r.folder.machines(), l.head)
	if r.shelf.refused = err; err != nil {
		return nil, err
	}
	if err := os.Mkdir(r.folder.snapshots(), 0o700); err != nil && !os.IsExist(err) {
		return nil, err
	}
	r.shelf.taken++
	s := &snapshot{frozen, r}
	err = frozen.Freeze(r.folder.snapshots()+"/"+strconv.Itoa(r.shelf.taken), func() {
		if l.branch != nil {
			l.branch.Release()
		}
		<-l.over // a harness that is no branch has replaced itself by a fork
	})
	if err == nil {
		r.live, r.head = nil, nil // the processes in the head belong to the snapshot
		err = unmapHead(l.head)
	}
	if err != nil {
		return nil, also(err, frozen.Close())
	}
	r.shelf.living[s] = true
	return s, nil
}

// branch returns a run that is paused where the snapshot was taken. It takes the place of the
// runner's current one.
func (s *snapshot) branch() (l *live, err error) {
	r := s.runner
	if err := r.clear(); err != nil {
		return nil, err
	}
	if err := s.Restore(); err != nil {
		return nil, err
	}
	if r.head, err = mapHead(r.folder.machines()); err != nil {
		return nil, err
	}
	b, err := s.Fork(r.head)
	if err != nil {
		return nil, err
	}
	l = r.newLive()
	l.branch = b
	l.follow(b.Wait)
	return l, nil
}

// keep puts a snapshot of a paused run on the shelf, and returns the run that goes on in its
// place. That is l if it cannot become a snapshot; the shelf notes why.
func (l *live) keep(key string) (*live, error) {
	s, err := l.snapshot()
	if errors.Is(err, errNoFork) {
		return l, nil
	}
	if err != nil {
		return nil, err
	}
	l.runner.shelf.put(key, s)
	return s.branch()
}

// branchOf returns a branch of the snapshot with a key, or nil if the shelf has none that works.
// Linux may have killed its processes for lack of memory; the shelf then notes that.
func (r *runner) branchOf(key string) *live {
	s := r.shelf.get(key)
	if s == nil {
		return nil
	}
	l, err := s.branch()
	if err != nil {
		r.shelf.drop(key)
		r.shelf.refused = err
	}
	return l
}

// close ends a snapshot that is not on the shelf. Its branches and their snapshots live on.
func (s *snapshot) close() error {
	delete(s.runner.shelf.living, s)
	return s.Close()
}

// also returns the first error, with the text of a later one.
func also(first, later error) error {
	switch {
	case first == nil:
		return later
	case later == nil:
		return first
	}
	return fmt.Errorf("%w; then %v", first, later)
}
