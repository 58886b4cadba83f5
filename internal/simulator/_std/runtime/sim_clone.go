package runtime

import (
	"internal/goarch"
	"internal/runtime/atomic"
	"internal/runtime/syscall/linux"
)

// A simulated process can be forked, and the child continues the same simulation:
//
//	if simFreeze() {             // once; the process is now a snapshot and must run no more Go code
//		pid, errno := simClone(0) // any number of times; 0 in the child
//		simDieWith(parent)        // in the child
//		simStartMonitor()         // in the child, unless it is over within moments
//	}
//
// They are called on the system stack by the thread that has the processor. A child can be
// frozen in turn. It shares file offsets and shared mappings with its parent; those are the
// caller's business.
//
// A child has only the forking thread. The others are ghosts: the scheduler still lists them,
// and one that it wakes gets a new thread. Nothing is allocated for that, so objects have the
// addresses that they would have without a fork. The thread that waits for real signals is
// never revived.
var simThreads struct {
	ghosts  bool     // there may be some
	monitor muintptr // sysmon's thread
	state   uint32   // of sysmon
}

const (
	simMonitorWorks = iota
	simMonitorSleeps
	simMonitorHeld
)

// simMonitorSleep is sysmon's sleep, the one place where it is known to hold no lock.
func simMonitorSleep(us uint32) {
	t := &simThreads
	t.monitor.set(getg().m)
	atomic.Store(&t.state, simMonitorSleeps)
	usleep(us)
	for !atomic.Cas(&t.state, simMonitorSleeps, simMonitorWorks) {
		futexsleep(&t.state, simMonitorHeld, -1)
	}
}

// simFreeze waits until all other threads sleep without a lock, and makes ghosts of them. It
// reports false if one stays busy, as in a system call. Either way the process cannot go on.
func simFreeze() bool {
	for n := 0; !simAllSleep(); n++ {
		if n == 50_000 { // at least five seconds
			return false
		}
		lock(&sched.lock)
		if sched.sysmonwait.Load() {
			sched.sysmonwait.Store(false)
			notewakeup(&sched.sysmonnote)
		}
		unlock(&sched.lock)
		if sched.lastpoll.Load() == 0 {
			netpollBreak()
		}
		usleep(100)
	}
	for mp := allm; mp != nil; mp = mp.alllink {
		mp.simGhost = mp != getg().m && !mp.isextra
		mp.simDispatch.armed = false
	}
	simThreads.ghosts = true
	simWatch.seen = 0
	return true
}

// simAllSleep holds sysmon if it sleeps, and reports whether all other threads do.
func simAllSleep() bool {
	t := &simThreads
	if atomic.Load(&t.state) != simMonitorHeld && !atomic.Cas(&t.state, simMonitorSleeps, simMonitorHeld) {
		return false
	}
	for mp := allm; mp != nil; mp = mp.alllink {
		if mp == getg().m || mp == t.monitor.ptr() || mp.simGhost || mp.isextra {
			continue
		}
		if !mp.blocked || atomic.Load(key32(&mp.park.key)) != 0 {
			return false
		}
	}
	return atomic.Load(key32(&newmHandoff.wake.key)) == 0
}

const (
	simSysClone   = 56*goarch.IsAmd64 + 220*goarch.IsArm64
	simSysGetppid = 110*goarch.IsAmd64 + 173*goarch.IsArm64
	simSysDup3    = 292*goarch.IsAmd64 + 24*goarch.IsArm64

	simWaitAll = 0x40000000 // __WALL
)

// simClone forks a frozen process. Without flags the child sends no signal when it ends: wait
// for it with simWaitAll.
func simClone(flags uintptr) (pid, errno uintptr) {
	if pid, _, errno = linux.Syscall6(simSysClone, flags, 0, 0, 0, 0, 0); pid != 0 {
		return pid, errno
	}
	getg().m.procid = uint64(gettid())
	if netpollinited() {
		simOwnPoller()
	}
	return 0, 0
}

// simDieWith makes this process end when its parent does, which may have happened.
func simDieWith(parent uintptr) {
	const setDeathSignal = 1
	simMust(linux.SYS_PRCTL, setDeathSignal, _SIGKILL, 0)
	if simParent() != parent {
		exit(2)
	}
}

func simParent() uintptr {
	pid, _, _ := linux.Syscall6(simSysGetppid, 0, 0, 0, 0, 0, 0)
	return pid
}

// simStartMonitor gives a child its sysmon, which notices a goroutine that spins.
func simStartMonitor() {
	if t := &simThreads; atomic.Cas(&t.state, simMonitorHeld, simMonitorWorks) {
		simRevive(t.monitor.ptr())
	}
}

// simOwnPoller replaces the parent's epoll instance. The descriptors keep their numbers,
// because the program sees which are free.
func simOwnPoller() {
	const closeOnExec = 0x80000
	poller, event := epfd, netpollEventFd
	netpollinit()
	simMust(simSysDup3, uintptr(epfd), uintptr(poller), closeOnExec)
	simMust(simSysDup3, netpollEventFd, event, closeOnExec)
	closefd(epfd)
	closefd(int32(netpollEventFd))
	epfd, netpollEventFd = poller, event
	netpollWakeSig.Store(0)
}

// simMust makes a system call that has no reason to fail.
func simMust(trap, a, b, c uintptr) {
	if _, _, errno := linux.Syscall6(trap, a, b, c, 0, 0, 0); errno != 0 {
		print("ijongo: system call ", trap, " after a fork: errno ", errno, "\n")
		exit(2)
	}
}

// simWakeGhost gives a thread to the ghost that sleeps on n, if there is one.
func simWakeGhost(n *note) {
	for mp := allm; mp != nil; mp = mp.alllink {
		if mp.simGhost && (n == &mp.park || n == &newmHandoff.wake && mp.simTemplate) {
			simRevive(mp)
		}
	}
}

func simRevive(mp *m) {
	mp.simGhost, mp.simRevived, mp.blocked = false, true, false
	if iscgo {
		mp.g0.stack = stack{} // pthread_create allocates another
	}
	newm1(mp)
}

// simResume does in a new thread what its ghost would have done after its sleep.
func simResume(mp *m) {
	atomic.Xaddint32(&simStarting, -1)
	if !mp.simRevived {
		return
	}
	mp.simRevived = false
	if mp == simThreads.monitor.ptr() || mp.simTemplate {
		lock(&sched.lock)
		sched.nmsys-- // they count themselves again
		unlock(&sched.lock)
		mp.mstartfn()
	}
	noteclear(&mp.park)
	acquirep(mp.nextp.ptr())
	mp.nextp = 0
	if mp.lockedg != 0 {
		execute(mp.lockedg.ptr(), false)
	}
	schedule()
}
