//go:build go1.27

package environment

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/disk"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file connects a node's directory on the simulator's disk to the world, so that its system calls are writes and
// syncs like those of a [File].

// nowhere takes the place of a directory after a mistake. Nothing can be created there.
const nowhere = "/dev/null/no-directory"

// Dir returns the node's directory.
func (s *Storage) Dir() string {
	if !s.p.mayAct() {
		return nowhere
	}
	w := s.p.machine.w
	switch {
	case s.dir != "":
		return s.dir
	case w.Scheduler == nil:
		s.p.Refuse("env.Dir needs the simulator (write c.Goroutines = true, or keep the data in a file of nodes.Open)")
	case w.turn.running == nil:
		s.p.Refuse("a check is the first to call env.Dir (call it in c.Start)")
	default:
		return s.mount()
	}
	return nowhere
}

func (s *Storage) mount() string {
	w := s.p.machine.w
	var syncing string // the file of the latest sync
	isOwnCall := func() bool { return s.p.isWorking() && !w.Trail.sync.isRunning }
	dir, err := w.Scheduler.Mount(s.p.ID(), goroutines.DiskHooks{
		Before: func(isSync bool, file string) {
			call := course.Write
			if isSync {
				call = course.Sync
				syncing = file
			}
			if isOwnCall() {
				s.p.survives(call, &disk.File{Name: file})
			}
		},
		Wait: func(d time.Duration) {
			if !w.Trail.sync.isRunning {
				s.awaitKernel(d, syncing)
			}
		},
		Fails: func() bool { return isOwnCall() && s.p.machine.suffers(nemesis.FailDisk, "") != nil },
	})
	if err != nil {
		s.p.Refuse("env.Dir: %v", err)
		return nowhere
	}
	s.dir = dir
	draw.SetOwnDisk(true)
	w.current.hasFiles = true
	w.Learned.HasDirs = true
	return dir
}

// awaitKernel is called when the kernel would sleep. The pace of the run decides how long a sync takes. But a longer sleep
// stays: with it the kernel slows down a node that retries failing calls without a pause.
func (s *Storage) awaitKernel(d time.Duration, file string) {
	const longestSync = 5 * time.Millisecond
	if d > longestSync && s.p.mayDelay() {
		s.p.waitFor(d)
	} else {
		s.p.awaitSync(file)
	}
}

// diskLosses has the kind of loss in a directory for each loss of a crash.
var diskLosses = [...]goroutines.LossKind{
	course.LosesAll:     goroutines.LoseAll,
	course.LosesTail:    goroutines.LoseTail,
	course.LosesNothing: goroutines.LoseNothing,
	course.LosesSome:    goroutines.LoseBySeed,
}

// crashDirectory applies a crash to the machine's directory, if it has one, and returns what was lost, in words.
func (m *machine) crashDirectory(c course.Crash, seed uint64) []string {
	if m.w.Scheduler == nil {
		return nil
	}
	losses := m.w.Scheduler.CrashDisk(m.id, goroutines.DiskLoss{Kind: diskLosses[c.Loses], File: c.File, Seed: seed})
	if len(losses) > 0 {
		m.w.Trail.addPoint(m.id, wire.Point{Kind: wire.PointLost})
	}
	return losses
}
