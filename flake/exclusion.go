package flake

import (
	"context"
	"sync"
)

// changesFiles is how the simulated kernel reports a write outside the temporary directory.
const changesFiles = "changes real files"

// An exclusion keeps the runs of a package from each other's files. go test runs one process of a
// package at a time, so tests may use fixed names, as in their working directory.
type exclusion struct {
	sync.RWMutex
	writers sync.Map // the names of the tests that have done so
}

// run makes a run beside others, or alone in its package if the test changes real files.
func (b *Binary) run(ctx context.Context, j job) (*Run, error) {
	stored, _ := b.Scratch.exclusions.LoadOrStore(b.Dir, new(exclusion))
	x := stored.(*exclusion)
	if _, known := x.writers.Load(j.test); !known {
		x.RLock()
		r, err := b.runOnce(ctx, j)
		x.RUnlock()
		if err != nil || !r.changesFiles {
			return r, err
		}
		x.writers.Store(j.test, true) // another run may have spoiled this one
	}
	x.Lock()
	defer x.Unlock()
	return b.runOnce(ctx, j)
}
