//go:build go1.27

package goroutines

import (
	"errors"
	"fmt"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// disks has the functions that the overlay adds for the disks of nodes (internal/simulator/_std/internal/syscall/node_disk.go).
// It is zero with an overlay that has none. As with host, the name and the layout never change.
//
//go:linkname disks github.com/ijongo/ijongo/runtime/internal/goroutines.disks
var disks struct {
	// mount keeps the real files below parent. All hooks are set.
	mount  func(id int, group unsafe.Pointer, parent string, hooks DiskHooks) (dir string, err error)
	crash  func(id int, kind LossKind, file string, seed uint64) (lost []string)
	remove func()
}

// DiskHooks are called on the goroutine of a node that makes a system call, with no lock held. Any may be nil.
type DiskHooks struct {
	// Before is called before a call that syncs, or else writes or changes a name. File is the base name, or "" if
	// it is unknown; for a rename it is the new one. Before may block, and it may crash the node.
	Before func(sync bool, file string)

	// Wait takes the place of time.Sleep in the kernel, as for the latency of a sync. It may block for any
	// time or return at once, and the node may crash meanwhile.
	Wait func(d time.Duration)

	// Fails reports whether writes and syncs now fail with EIO. It is called after Before for a change, and
	// after Wait for a sync.
	Fails func() bool
}

// A LossKind says what a crash loses of all that was not synced.
type LossKind int

// The overlay knows these by their numbers.
const (
	LoseNothing LossKind = iota // a kill; a later power cut can still lose it
	LoseAll                     // all writes and changes of names
	LoseTail                    // the sector of each file that was written last
	LoseBySeed                  // all, a part or nothing of each file, with torn writes
)

// A DiskLoss is what a crash does to a disk.
type DiskLoss struct {
	Kind LossKind
	File string // limits LoseAll and LoseTail to files with this base name, whatever their digits
	Seed uint64 // for LoseBySeed
}

// Mount sends the system calls of the node's goroutines to its disk until the node is killed, and returns the node's
// directory. A goroutine of the node calls it, possibly several times; the latest hooks apply.
//
// The name of the directory has the number of the node, so that a check can open files there too.
func (s *Scheduler) Mount(id int, hooks DiskHooks) (dir string, err error) {
	if disks.mount == nil {
		return "", errors.New("nodes have no disks in this build: build the harness with a newer ijongo command")
	}
	if hooks.Before == nil {
		hooks.Before = func(bool, string) {}
	}
	if hooks.Wait == nil {
		hooks.Wait = time.Sleep
	}
	if hooks.Fails == nil {
		hooks.Fails = func() bool { return false }
	}
	dir, err = disks.mount(id, s.nodes[id].group, crash.SharedMemory(), hooks)
	if err != nil {
		return "", fmt.Errorf("mounting the disk of node %d: %w", id, err)
	}
	return dir, nil
}

// CrashDisk ends the node's use of its disk, just before Kill, or cuts the power of a node that is down. It does nothing
// if the node has no disk. It returns what was lost or torn, in words.
func (s *Scheduler) CrashDisk(id int, loss DiskLoss) (lost []string) {
	if disks.crash == nil {
		return nil
	}
	return disks.crash(id, loss.Kind, loss.File, loss.Seed)
}

func removeDisks() {
	if disks.remove != nil {
		disks.remove()
	}
}
