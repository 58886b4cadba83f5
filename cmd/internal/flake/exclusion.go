package flake

import (
	"context"
	"sync"
	"sync/atomic"
)

// changesFiles is how the simulated kernel reports a write outside the temporary directory.
const changesFiles = "changes real files"

// An exclusion keeps the runs of a package from each other's files. go test runs one process of a
// package at a time, so tests may use fixed names, as in their working directory.
type exclusion struct {
	files  sync.RWMutex // a run of a test that changes them has them to itself
	writes sync.Map     // the name of a test that has run → whether it does

	// Only its first run shows that a test changes files, and that may spoil others.
	firsts   sync.RWMutex // read-locked by those runs
	spoilers atomic.Int64 // runs that have changed files beside others
}

// run makes a run beside others, or alone in its package if the test changes real files.
func (b *Binary) run(ctx context.Context, j job) (*Run, error) {
	stored, _ := b.Scratch.exclusions.LoadOrStore(b.Dir, new(exclusion))
	return stored.(*exclusion).run(j.test, func() (*Run, error) { return b.runOnce(ctx, j) })
}

func (x *exclusion) run(test string, once func() (*Run, error)) (*Run, error) {
	if writes, _ := x.writes.Load(test); writes != true {
		before := x.spoilers.Load()
		r, err := x.beside(test, once)
		if err != nil || !x.spoiled(r, before) {
			return r, err
		}
	}
	x.files.Lock()
	defer x.files.Unlock()
	return once()
}

// beside makes a run beside others, and notes whether it has changed files.
func (x *exclusion) beside(test string, once func() (*Run, error)) (*Run, error) {
	if _, known := x.writes.LoadOrStore(test, false); !known {
		x.firsts.RLock()
		defer x.firsts.RUnlock()
	}
	x.files.RLock()
	defer x.files.RUnlock()
	r, err := once()
	if err == nil && r.changesFiles {
		x.writes.Store(test, true)
		x.spoilers.Add(1)
	}
	return r, err
}

// spoiled reports whether another run has changed files since there were so many spoilers. For a
// failure it waits until the first runs in progress have told.
func (x *exclusion) spoiled(r *Run, spoilers int64) bool {
	if r.changesFiles {
		spoilers++
	}
	if r.Failed() {
		x.firsts.Lock()
		defer x.firsts.Unlock()
	}
	return x.spoilers.Load() > spoilers
}
