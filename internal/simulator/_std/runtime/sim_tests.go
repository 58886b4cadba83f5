package runtime

import (
	"internal/goarch"
	simabi "internal/runtime"
	"internal/runtime/syscall/linux"
	"internal/stringslite"
	"unsafe"
)

// simTests lets many seeds share the initialisation of a test binary. Packages are initialised
// under IJONGO_SEED, and the tests run under a second seed. That comes from the environment, or
// from a request to fork. Both ways allocate the same, so they give the same run.
var simTests struct {
	seed, world string // from the environment or the request
	server      string // IJONGO_FORKS
	young       bool   // a fork that has not been sent ForkMatures

	forkable func() bool       // of the kernel
	children func() bool       // it has started some
	restart  func(seed uint64) // likewise

	request [simabi.MaxForkRequest]byte
}

//go:linkname simSetRestart
func simSetRestart(forkable, children func() bool, restart func(seed uint64)) {
	simTests.forkable, simTests.children, simTests.restart = forkable, children, restart
}

// simBeginTests is called between the last init function and TestMain, with os.Args. A fork
// replaces the arguments, unless they are fixed as flags have been parsed. It returns the
// variables for the new seed, if there is one.
//
//go:linkname simBeginTests
func simBeginTests(args []string, fixed bool) (variables [2]string) {
	t := &simTests
	if !sim.on || t.seed == "" && t.server == "" {
		return variables
	}
	forkable := t.forkable() && !fixed && simC.real == ""
	if t.server != "" {
		systemstack(func() { simServe(args, forkable) })
	}
	n, ok := simNumber(t.seed)
	if !ok {
		simBadEnv(simabi.EnvTestSeed, "want a decimal number")
	}
	simTurn.n, simDisturb.points, simGC.next = 0, 0, 0 // rates refer to what can be disturbed
	simSetWorld(simMix(&n), simabi.EnvTestWorld, t.world)
	simSetBudget()
	forEachG(func(gp *g) { gp.simRank = simRankOf(gp.simStep.name) })
	t.restart(sim.seed)
	return simSeedVariables(t.seed)
}

const (
	simSysLseek   = 8*goarch.IsAmd64 + 62*goarch.IsArm64
	simSysSetpgid = 109*goarch.IsAmd64 + 154*goarch.IsArm64
	simSysWait4   = 61*goarch.IsAmd64 + 260*goarch.IsArm64
)

// simServe forks once for each request, and waits for the child. It returns in the children.
func simServe(args []string, forkable bool) {
	if !forkable || !simFreeze() {
		simReply(simabi.ForkReply{Errno: simabi.ForkRefused})
		exit(0)
	}
	simReply(simabi.ForkReply{})
	for server := uintptr(getpid()); ; {
		n := read(simabi.ForkSocket, unsafe.Pointer(&simTests.request), int32(len(simTests.request)))
		if n == -_EINTR {
			continue
		}
		if n <= 0 {
			exit(0)
		}
		pid, errno := simClone(0)
		switch {
		case errno != 0:
			simReply(simabi.ForkReply{Errno: int64(errno)})
		case pid != 0:
			simReply(simabi.ForkReply{PID: int64(pid)})
			simReply(simReap(pid))
		default:
			simDieWith(server)
			simTakeRequest(unsafe.String(&simTests.request[0], n), args)
			return
		}
	}
}

func simReply(r simabi.ForkReply) {
	if write1(simabi.ForkSocket, noescape(unsafe.Pointer(&r)), int32(unsafe.Sizeof(r))) < 0 {
		exit(0) // nobody listens any more
	}
}

// simReap waits for a child.
func simReap(pid uintptr) simabi.ForkReply {
	var status uint32
	var usage simUsage
	errno := uintptr(_EINTR)
	for errno == _EINTR {
		_, _, errno = linux.Syscall6(simSysWait4, pid, uintptr(unsafe.Pointer(&status)), simWaitAll, uintptr(unsafe.Pointer(&usage)), 0, 0)
	}
	return simabi.ForkReply{PID: int64(pid), Errno: int64(errno), Status: int64(status), CPU: usage.cpu()}
}

// A simUsage is a struct rusage, which begins with two timevals.
type simUsage [18]int64

func (u *simUsage) cpu() (ns int64) { return (u[0]+u[2])*1e9 + (u[1]+u[3])*1e3 }

// simSmallPages is called before there is a heap. A server has no huge pages, which each fork
// would have to split.
func simSmallPages() {
	for i := argc + 1; argv_index(argv, i) != nil; i++ {
		if stringslite.HasPrefix(gostringnocopy(argv_index(argv, i)), simabi.EnvForks+"=") {
			simDisableHugePages(1)
		}
	}
}

func simDisableHugePages(off uintptr) {
	const setTHPDisable = 41
	linux.Syscall6(linux.SYS_PRCTL, setTHPDisable, off, 0, 0, 0, 0) // a failure costs only time
}

// simMatures is called for each signal, and reports whether it has taken it. Most forks are over
// in a millisecond, and faster without a second thread and huge pages. The others are told.
func simMatures(sig uint32) bool {
	if sig != simabi.ForkMatures || !simTests.young {
		return false
	}
	if getg().m.incgo { // the C library cannot start a thread now, and the signal is repeated
		return true
	}
	simTests.young = false
	simDisableHugePages(0)
	simStartMonitor()
	return true
}

// simTakeRequest makes a child the process that the request describes.
func simTakeRequest(request string, args []string) {
	simTests.young = true
	closefd(simabi.ForkSocket)
	simMust(simSysSetpgid, 0, 0, 0)
	if simReport.open {
		simMust(simSysLseek, uintptr(simReport.fd), 0, 0)
	}
	simTests.seed, request, _ = simCut(request, 0)
	simTests.world, request, _ = simCut(request, 0)
	for i := 1; i < len(args) && request != ""; i++ {
		args[i], request, _ = simCut(request, 0)
	}
}
