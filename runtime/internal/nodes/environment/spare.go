//go:build go1.27

package environment

import (
	"github.com/ijongo/ijongo/runtime/internal/common/posix"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// An extraSync is the sync of all disks that an experiment adds after some writes; see [wire.Experiment]. Only a
// goroutine of a node can sync its directory. So each node makes the sync before its next write, and a crash loses
// nothing until then.
type extraSync struct {
	after     int        // the writes of all nodes that come before it; 0 if there is no such sync
	writes    int        // so far
	done      course.Set // the nodes that have made it
	isRunning bool       // its system call is no call of the node, so it takes no time and meets no fault
}

func (s *extraSync) isDue(node int) bool {
	return s.after > 0 && s.writes >= s.after && !s.done.Has(node)
}

// beforeWrite counts a write of a process, and first makes the sync if it is due.
func (s *extraSync) beforeWrite(p *Process) {
	if s.isDue(p.ID()) {
		s.done |= course.Only(p.ID())
		p.machine.disk.WriteBack()
		if p.Storage.dir != "" {
			s.isRunning = true
			posix.Sync()
			s.isRunning = false
		}
	}
	s.writes++
}

// spare returns what a crash does to the disks of a node.
func (s *extraSync) spare(node int, c course.Crash) course.Crash {
	if s.isDue(node) {
		c.Loses = course.LosesNothing
	}
	return c
}
