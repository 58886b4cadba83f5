//go:build go1.27

package executor

import (
	"errors"
	"fmt"
	"os"
	"strconv"

	"github.com/ijongo/ijongo/runtime/internal/clusters/fork"
)

// A snapshot is a run that has been frozen at a pause. Package fork says how.
type snapshot struct {
	*fork.Snapshot
	executor *Executor
}

// snapshot ends a paused run, and returns it as a snapshot. If the error wraps fork.ErrRefused, the
// run is still paused and can go on.
func (x *execution) snapshot() (*snapshot, error) {
	e := x.executor
	if e.cache.disabled != nil {
		return nil, e.cache.disabled
	}
	frozen, err := fork.Inspect(string(e.dir), e.dir.Machines(), x.head)
	if err == nil {
		err = e.cache.makeRoom(frozen)
	}
	e.cache.refused = err
	if err != nil {
		return nil, err
	}
	if err := os.Mkdir(snapshotsOf(e.dir), 0o700); err != nil && !os.IsExist(err) {
		return nil, err
	}
	e.cache.taken++
	s := &snapshot{frozen, e}
	err = frozen.Freeze(snapshotsOf(e.dir)+"/"+strconv.Itoa(e.cache.taken), func() {
		if x.branch != nil {
			x.branch.Release()
		}
		<-x.over // a harness that is no branch has replaced itself by a fork
	})
	if err == nil {
		e.active, e.head = nil, nil // the processes in the head belong to the snapshot
		e.callSites = x.head.CallSites
		err = unmapHead(x.head)
	}
	if err != nil {
		return nil, also(err, frozen.Close())
	}
	e.cache.living[s] = true
	return s, nil
}

// branch returns a run that is paused where the snapshot was taken. It takes the place of the
// executor's current one.
func (s *snapshot) branch() (x *execution, err error) {
	e := s.executor
	if err := e.clear(); err != nil {
		return nil, err
	}
	if err := s.Restore(); err != nil {
		return nil, err
	}
	if e.head, err = mapHead(e.dir.Machines()); err != nil {
		return nil, err
	}
	b, err := s.Fork(e.head)
	if err != nil {
		return nil, err
	}
	x = e.newExecution()
	x.branch = b
	x.follow(b.Wait)
	return x, nil
}

// keep puts a snapshot of a paused run in the cache, and returns the run that goes on in its
// place. That is x if it cannot become a snapshot; the cache notes why.
func (x *execution) keep(key string) (*execution, error) {
	s, err := x.snapshot()
	if errors.Is(err, fork.ErrRefused) {
		return x, nil
	}
	if err != nil {
		return nil, err
	}
	x.executor.cache.put(key, s)
	return s.branch()
}

// branchOf returns a branch of the snapshot with a key, or nil if the cache has none that works.
// Linux may have killed its processes for lack of memory; the cache then notes that.
func (e *Executor) branchOf(key string) *execution {
	s := e.cache.get(key)
	if s == nil {
		return nil
	}
	x, err := s.branch()
	if err != nil {
		e.cache.drop(key)
		e.cache.refused = err
	}
	return x
}

// close ends a snapshot that is not in the cache. Its branches and their snapshots live on.
func (s *snapshot) close() error {
	delete(s.executor.cache.living, s)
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
