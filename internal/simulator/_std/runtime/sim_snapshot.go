package runtime

import (
	"internal/goarch"
	simabi "internal/runtime"
	"internal/runtime/atomic"
	"internal/runtime/syscall/linux"
	"unsafe"
)

// simSnapshot is the part that this process has in a snapshot of a paused cluster. Package
// runtime/internal/clusters/fork gives the orders; simabi.Snapshot describes them. All of this runs on
// the system stack and allocates nothing, so that a branch equals a run from the start.
var simSnapshot struct {
	adopted bool      // the process is a child of simabi.Snapshot.Parent
	kernel  simForked // nil in a machine that has only just started
}

// A simForked is what the kernel does for a snapshot.
type simForked interface {
	Freeze()
	Renumber(device uint64, copies []simabi.Copy)
	Twin(fd int32, among []simabi.Handle) int32
}

//go:linkname simSetForked
func simSetForked(kernel simForked) { simSnapshot.kernel = kernel }

// simTie notes why this process cannot be part of a snapshot.
//
//go:linkname simTie
func simTie(tie uint32) {
	if c := &simCluster; c.on {
		c.shared.State[c.machine].Ties |= tie
	}
}

// simPIDOf returns the real ID of a machine's latest process.
//
//go:linkname simPIDOf
func simPIDOf(machine int32) int { return int(simCluster.shared.State[machine].PID) }

const (
	simSysGetrusage = 98*goarch.IsAmd64 + 165*goarch.IsArm64

	simCloneParent = 0x8000
)

// simBecomeSnapshot freezes this process, and forks it once for each order. It returns in the
// forks. They are siblings, so no snapshot depends on another.
func simBecomeSnapshot() {
	s := &simCluster.shared.Snapshot
	self := &s.Processes[simCluster.machine]
	simHideSystem()
	if !simFreeze() {
		simAbandon(s, _EBUSY)
	}
	if k := simSnapshot.kernel; k != nil {
		k.Freeze()
	}
	if !simSnapshot.adopted {
		simOrphan(s)
	}
	self.PID = uint32(getpid())
	for order := uint32(0); ; order++ {
		self.CPU = simCPUTime()
		simArrive(s)
		for atomic.Load(&s.Order) == order {
			simFutexWait(&s.Order, order)
		}
		pid, errno := simClone(simCloneParent)
		if errno != 0 {
			self.Errno = uint32(errno)
			simArrive(s) // for the fork
		} else if pid == 0 {
			simBecomeBranch(s)
			simShowSystem()
			return
		} else {
			self.Branch = uint32(pid)
		}
	}
}

const _EBUSY = 16

// simOrphan replaces this process by a fork, which s.Parent adopts as a subreaper.
func simOrphan(s *simabi.Snapshot) {
	original := uintptr(getpid())
	if pid, errno := simClone(0); errno != 0 {
		simAbandon(s, errno)
	} else if pid != 0 {
		s.Processes[simCluster.machine].PID = uint32(pid)
		exit(0)
	}
	for simParent() == original {
		usleep(200)
	}
	simDieWith(uintptr(s.Parent))
	simSnapshot.adopted = true
}

// simBecomeBranch makes a fork use the copy of the run's directory.
func simBecomeBranch(s *simabi.Snapshot) {
	c := &simCluster
	simDieWith(uintptr(s.Parent))
	if errno := simRetakeAll(s); errno != 0 {
		simAbandon(s, errno)
	}
	fd, errno := simOpen(uintptr(unsafe.Pointer(unsafe.StringData(c.name))), simReadWrite)
	if errno != 0 {
		simAbandon(s, errno)
	}
	simArrive(s) // the last use of the snapshot's memory
	if _, err := mmap(unsafe.Pointer(c.shared), unsafe.Sizeof(*c.shared), _PROT_READ|_PROT_WRITE, simMapShared|_MAP_FIXED, int32(fd), 0); err != 0 {
		throw("ijongo: a branch cannot map the memory of its cluster")
	}
	closefd(int32(fd))
	simStartMonitor()
	simArrive(s) // in the branch's memory, which is at the same address
}

// simArrive reports that this process has carried out an order.
func simArrive(s *simabi.Snapshot) {
	if atomic.Xadd(&s.Pending, -1) == 0 {
		simFutexWake(&s.Pending)
	}
}

// simAbandon reports that this process cannot carry out an order, and ends it.
func simAbandon(s *simabi.Snapshot, errno uintptr) {
	s.Processes[simCluster.machine].Errno = uint32(errno)
	simArrive(s)
	exit(2)
}

// simCPUTime returns the nanoseconds that this process and its reaped children have used.
func simCPUTime() (ns int64) { return simCPUOf(simSelf) + simCPUOf(simReaped) }

const simSelf, simReaped = 0, ^uintptr(0) // RUSAGE_SELF, RUSAGE_CHILDREN

func simCPUOf(who uintptr) (ns int64) {
	var usage simUsage
	linux.Syscall6(simSysGetrusage, who, uintptr(unsafe.Pointer(&usage)), 0, 0, 0, 0) // it fails for other arguments only
	return usage.cpu()
}
