//go:build go1.27

// Package fork turns a paused cluster into a snapshot, from which any number of branches
// continue. A branch equals a run from the start: it makes the same decisions, at the same
// addresses.
//
// A snapshot is the frozen processes of the cluster and its directory, moved aside. A branch is
// a copy of the directory under the old name, and a fork of each process, which opens, maps
// and locks the copies in place of what it has inherited. So a process can have many snapshots
// but one run at a time. The other half is internal/simulator/_std/runtime/sim_snapshot.go; the two meet
// in abi.Snapshot.
//
// All frozen processes and their forks are children of the caller, which becomes a subreaper
// with its first snapshot. Hence closing one snapshot does not affect another, getrusage counts
// all that have been reaped, and Linux kills the rest when the caller dies.
//
// [Inspect] refuses, before anything is frozen, what forks would share or could not restore:
//
//   - a process that has called unsimulated C or started a child;
//   - a private mapping of a file in the directory, and a writable shared one of any other;
//   - a file outside the directory that is locked or open for writing;
//   - an open O_TMPFILE, a removed working directory;
//   - more than 16,384 files, or 4,096 descriptors, mappings and locks.
//
// It needs Linux 5.3, for pidfd_open, and the procfs of its own PID namespace. Files that
// the harness has changed and closed outside the directory are not restored.
package fork

import (
	"errors"
	"fmt"
)

// ErrRefused is wrapped by the errors of [Inspect], and gives the reason.
var ErrRefused = errors.New("no snapshots")

// Refuse returns an error that wraps ErrRefused.
func Refuse(format string, args ...any) error {
	return fmt.Errorf("%w: %s", ErrRefused, fmt.Sprintf(format, args...))
}

// A Size is memory, in bytes.
type Size struct {
	Processes int64
	Files     int64
}
