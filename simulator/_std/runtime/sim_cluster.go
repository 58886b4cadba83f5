package runtime

import (
	"internal/runtime/atomic"
	"unsafe"
)

// simCluster is the part that this process has in a cluster. Each machine is a
// process with a clock of its own, and one of them runs at a time: the one that has
// something to do first. It runs until its clock is simLeast after that of the next
// one. What it sends takes at least as long, so nothing arrives in anybody's past.
var simCluster struct {
	on      bool
	machine int32
	shared  *simShared
	name    string // of the file with the shared memory
	until   int64  // others come first when the clock says this

	mailman  *g       // takes what others have sent
	idle     bool     // and there is nothing
	standing int      // machines on which not all run
	held     simQueue // those who could run, but stand still
}

// A simStill says who runs on a machine.
type simStill int

const (
	simAllRun  simStill = iota
	simPauses           // only those who keep the machine itself
	simIsDying          // the same, but if they wait for somebody all run
)

const (
	simMachines = 32
	simLeast    = 100_000     // the least that a packet takes from machine to machine
	simNever    = 1<<63 - 1   // when somebody has something to do who waits for others
	simMailSize = 16<<20 - 64 // what can be on the way to a machine
	simPlanSize = (1<<20 - 64 - simMachines*64) / 8
)

// simShared is what the processes share: a file of 512 MiB, of which little is used.
type simShared struct {
	hash  uint64 // of all decisions of the run; machine 0 writes both at its end
	now   int64
	turns uint64 // of all processes that have ended
	_     [40]byte
	state [simMachines]simMachineState
	plan  [simPlanSize]uint64 // machines and faults, see package kernel
	mail  [simMachines - 1]simMail

	agreed [1 << 16][4]uint64 // what machines agree on: key, value, who had it first, and when
}

type simMachineState struct {
	turn  uint32 // it runs; a futex
	there uint32 // the process has started; a futex
	alive bool
	boots uint32
	next  int64  // when it has something to do
	hash  uint64 // of all that its processes have decided
	pid   uint32 // of its process, for whoever looks from outside
	_     [20]byte
}

// simMail is what has been sent to a machine and not been taken: messages, each
// after its length, when it arrives, and who has sent it.
type simMail struct {
	from, to uint32 // where in text they are
	_        [56]byte
	text     [simMailSize]byte
}

type simStamp struct {
	size uint32 // of the message
	from int32
	at   int64
}

// simPadded is how much of the text a message takes.
func simPadded(size uint32) uint32 { return uint32(unsafe.Sizeof(simStamp{})) + (size+7)&^7 }

// simJoinCluster reads IJONGO_MACHINE, NUMBER:FILE, and waits for the first turn.
func simJoinCluster() {
	c := &simCluster
	if c.name == "" {
		return
	}
	number, name, _ := simCut(c.name, ':')
	k, ok := simNumber(number)
	if !ok || k >= simMachines-1 {
		simBadEnv("IJONGO_MACHINE", "want NUMBER:FILE")
	}
	fd := open(unsafe.StringData(name), 2, 0) // O_RDWR; the name ends in a zero byte
	if fd < 0 {
		simBadEnv("IJONGO_MACHINE", "cannot open "+name)
	}
	p, err := mmap(nil, unsafe.Sizeof(simShared{}), _PROT_READ|_PROT_WRITE, 1, fd, 0) // MAP_SHARED
	if err != 0 {
		simBadEnv("IJONGO_MACHINE", "cannot map "+name)
	}
	closefd(fd)
	c.on, c.machine, c.name, c.shared = true, int32(k), name, (*simShared)(p)
	MemProfileRate = 0 // nobody looks, and samples take a hundredth of the time
	s := &c.shared.state[k]
	s.pid = uint32(getpid())
	if k == 0 {
		s.alive, s.turn = true, 1
		s.next = simClock.now
	} else {
		simClock.now = s.next
		atomic.Store(&s.there, 1)
		simFutexWake(&s.there)
		simAwaitTurn()
	}
	simHorizon()
}

// simHorizon sets until when this machine runs.
func simHorizon() {
	c := &simCluster
	c.until = simNever
	for i := range c.shared.state {
		if s := &c.shared.state[i]; s.alive && int32(i) != c.machine && s.next < c.until-simLeast {
			c.until = s.next + simLeast
		}
	}
}

// simPassTo lets other machines run that have something to do before next, which is
// when this one has, and moves the clock to the first thing to do here. It reports
// false if no machine has anything to do, ever.
func simPassTo(next int64) bool {
	c := &simCluster
	self := &c.shared.state[c.machine]
	self.next = next
	for {
		simAwaitBoots()
		first := simFirst()
		if first == c.machine {
			simHorizon()
			if self.next >= simNever-1 {
				return self.next != simNever
			}
			simClock.now = max(simClock.now, self.next) // something may have been sent meanwhile
			return true
		}
		self.turn = 0
		simGiveTurn(first)
		simAwaitTurn()
	}
}

func simGiveTurn(machine int32) {
	s := &simCluster.shared.state[machine]
	atomic.Store(&s.turn, 1)
	simFutexWake(&s.turn)
}

func simAwaitTurn() {
	c := &simCluster
	s := &c.shared.state[c.machine]
	for atomic.Load(&s.turn) == 0 {
		simFutexWait(&s.turn, 0)
	}
}

// simAwaitBoots waits in real time until the processes that this one has started are there.
func simAwaitBoots() {
	if simCluster.machine != 0 {
		return
	}
	for i := range simCluster.shared.state {
		for s := &simCluster.shared.state[i]; s.alive && i != 0 && atomic.Load(&s.there) == 0; {
			simFutexWait(&s.there, 0)
		}
	}
}

// The futexes of the runtime itself are private to a process.

func simFutexWait(p *uint32, value uint32) { futex(unsafe.Pointer(p), 0, value, nil, nil, 0) }
func simFutexWake(p *uint32)               { futex(unsafe.Pointer(p), 1, 1<<30, nil, nil, 0) }

// simStarts is called on machine 0 when it is about to start the process of another
// one. It returns the number of processes that it has had.
//
//go:linkname simStarts
func simStarts(machine int32) (boots uint32) {
	s := &simCluster.shared.state[machine]
	s.alive, s.there, s.turn = true, 0, 0
	s.next = simClock.now
	s.boots++
	simCluster.until = min(simCluster.until, simClock.now+simLeast)
	return s.boots
}

// simStartFails takes back what simStarts has said.
//
//go:linkname simStartFails
func simStartFails(machine int32) { simCluster.shared.state[machine].alive = false }

// simAlive reports whether a machine is on.
//
//go:linkname simAlive
func simAlive(machine int32) bool { return simCluster.shared.state[machine].alive }

// simLeaveCluster ends the part of this process, and says so to machine 0. The others go on.
func simLeaveCluster(code int, cause string) {
	c := &simCluster
	if !c.on {
		return
	}
	s := &c.shared.state[c.machine]
	s.hash = s.hash*0x100000001b3 ^ sim.hash
	c.shared.turns += simTurn.n
	if c.machine != 0 {
		var text [40]byte
		text[0] = 3 // kindGone of package kernel
		n := 1 + copy(text[1:], cause)
		text[n] = ' '
		n++
		if code >= 100 {
			text[n] = '0' + byte(code/100)
			n++
		}
		if code >= 10 {
			text[n] = '0' + byte(code/10%10)
			n++
		}
		text[n] = '0' + byte(code%10)
		simPost(c.machine, 0, simClock.now+simLeast, text[:n+1])
	}
	s.alive, s.turn, s.next = false, 0, simNever
	c.on = false
	if c.machine != 0 {
		simGiveTurn(simFirst())
		return
	}
	for i := range c.shared.state {
		c.shared.hash = c.shared.hash*0x100000001b3 ^ c.shared.state[i].hash
	}
	c.shared.now = simNow()
}

// simFirst returns the machine that has something to do first. It is 0 if none has.
func simFirst() int32 {
	states := &simCluster.shared.state
	first := 0
	for i := range states {
		if s := &states[i]; s.alive && s.next < states[first].next {
			first = i
		}
	}
	return int32(first)
}

// simPost sends a message from one machine to another, where it arrives at some time. It
// reports false if too much is on the way.
//
//go:linkname simPost
func simPost(from, to int32, at int64, message []byte) bool {
	c := &simCluster
	box := &c.shared.mail[to]
	size := simPadded(uint32(len(message)))
	if box.to+size > simMailSize {
		memmove(unsafe.Pointer(&box.text[0]), unsafe.Pointer(&box.text[box.from]), uintptr(box.to-box.from))
		box.from, box.to = 0, box.to-box.from
		if box.to+size > simMailSize {
			return false
		}
	}
	stamp := (*simStamp)(unsafe.Pointer(&box.text[box.to]))
	*stamp = simStamp{uint32(len(message)), from, at}
	copy(box.text[box.to+simPadded(0):], message)
	box.to += size
	if s := &c.shared.state[to]; s.alive {
		s.next = min(s.next, at)
		c.until = min(c.until, at+simLeast)
	}
	return true
}

// simTake waits for the next message and returns it, as long as nobody else takes one.
//
//go:linkname simTake
func simTake() (from int32, at int64, message []byte) {
	c := &simCluster
	box := &c.shared.mail[c.machine]
	for box.from == box.to {
		c.mailman, c.idle = getg(), true
		gopark(nil, nil, waitReasonIOWait, traceBlockNet, 0)
	}
	stamp := (*simStamp)(unsafe.Pointer(&box.text[box.from]))
	start := box.from + simPadded(0)
	if box.from += simPadded(stamp.size); box.from == box.to {
		box.from, box.to = 0, 0 // nobody else runs before the message was read
	}
	return stamp.from, stamp.at, box.text[start : start+stamp.size : start+stamp.size]
}

// simMailman returns who takes messages, if there is one.
func simMailman() *g {
	c := &simCluster
	if !c.idle {
		return nil
	}
	if box := &c.shared.mail[c.machine]; box.from == box.to {
		return nil
	}
	c.idle = false
	casgstatus(c.mailman, _Gwaiting, _Grunnable)
	return c.mailman
}

// simKeeps makes the calling goroutine one of those who keep the machine itself. They
// are never late, and go on when the program stands still.
//
//go:linkname simKeeps
func simKeeps() { getg().simKeeps = true }

// simStands says who runs from now on, on the machine of the caller.
//
//go:linkname simStands
func simStands(still simStill) { simSetStill(getg().simOwn(), still) }

func simSetStill(group *simGroup, still simStill) {
	c := &simCluster
	if group.still != simAllRun {
		c.standing--
	}
	if group.still = still; still != simAllRun {
		c.standing++
		return
	}
	for i := 0; i < c.held.len(); {
		if c.held.at(i).gp.ptr().simOwn() == group {
			simTurn.ready.add(c.held.take(i), 0)
		} else {
			i++
		}
	}
}

// simHold takes those out of the queue who stand still.
func simHold() {
	c := &simCluster
	ready := &simTurn.ready
	for i := 0; i < ready.len(); {
		if gp := ready.at(i).gp.ptr(); gp.simKeeps || gp.simOwn().still == simAllRun {
			i++
			continue
		}
		c.held.add(ready.take(i), 0)
	}
	for i := 0; i < c.held.len() && ready.len() == 0; i++ {
		if group := c.held.at(i).gp.ptr().simOwn(); group.still == simIsDying {
			simSetStill(group, simAllRun) // somebody has a lock that is needed
		}
	}
}

// simDies ends the process at once.
//
//go:linkname simDies
func simDies(cause string) {
	sim.cause = cause
	simEnds(0, cause)
	exit(0)
}

// simLast lets all other machines go on until they have ended.
//
//go:linkname simLast
func simLast() {
	systemstack(func() { simPassTo(simNever - 1) })
}

// simPlan is where the plan of the run lies, which machine 0 writes.
//
//go:linkname simPlan
func simPlan() (machine int32, plan []uint64) {
	c := &simCluster
	if !c.on {
		return -1, nil
	}
	return c.machine, c.shared.plan[:]
}

// simAgreed is a table that all machines share.
//
//go:linkname simAgreed
func simAgreed() [][4]uint64 { return simCluster.shared.agreed[:] }

// simArguments is how the process was called.
//
//go:linkname simArguments
func simArguments() []string { return append([]string(nil), argslice...) }

// simReports returns the names of the files that this process writes for its starter.
//
//go:linkname simReports
func simReports() (report, trace, shared string) {
	return simReport.name, simTrace.name, simCluster.name
}

// simNow is the time since the run began.
//
//go:linkname simNow
func simNow() int64 { return simClock.now - simClock.begin }

// simAtPanic is called when a panic is about to end the process of a machine.
var simAtPanic func()

//go:linkname simSetAtPanic
func simSetAtPanic(f func()) { simAtPanic = f }

func simPanics() {
	if group := simCurrent(); group != nil {
		simGroupPanics(group)
	}
	if f := simAtPanic; f != nil && getg().sim != 0 {
		simAtPanic = nil
		f()
	}
}
