package runtime

import (
	simabi "internal/runtime"
	"internal/runtime/atomic"
	"unsafe"
)

// simCluster is the part that this process has in a cluster. Each machine is a
// process with a clock of its own, and one of them runs at a time: the one that has
// something to do first. It runs until its clock is simabi.MinLatency after that of the next
// one. What it sends takes at least as long, so nothing arrives in anybody's past.
var simCluster struct {
	on      bool
	machine int32
	shared  *simabi.Shared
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

// simNever is the wake-up time of a machine that waits for others.
const simNever = 1<<63 - 1

// A simStamp precedes each message in a machine's mail.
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
	if !ok || k >= simabi.Machines-1 {
		simBadEnv(simabi.EnvMachine, "want NUMBER:FILE")
	}
	fd := open(unsafe.StringData(name), 2, 0) // O_RDWR; the name ends in a zero byte
	if fd < 0 {
		simBadEnv(simabi.EnvMachine, "cannot open "+name)
	}
	p, err := mmap(nil, unsafe.Sizeof(simabi.Shared{}), _PROT_READ|_PROT_WRITE, 1, fd, 0) // MAP_SHARED
	if err != 0 {
		simBadEnv(simabi.EnvMachine, "cannot map "+name)
	}
	closefd(fd)
	c.on, c.machine, c.name, c.shared = true, int32(k), name, (*simabi.Shared)(p)
	MemProfileRate = 0 // nobody looks, and samples take a hundredth of the time
	// Stacks that a collection has made small would be copied as they grow again.
	debug.adaptivestackstart, debug.gcshrinkstackoff = 0, 1
	s := &c.shared.State[k]
	s.PID = uint32(getpid())
	if k == 0 {
		s.Alive, s.Turn = true, 1
		s.Next = simClock.now
		simHide() // clients and checks share variables without locks
	} else {
		simClock.now = s.Next
		atomic.Store(&s.Started, 1)
		simFutexWake(&s.Started)
		simAwaitTurn()
	}
	simHorizon()
}

// simCacheOdds is the mask of the random number that lets a type assertion or switch update its
// cache. A machine would end before most caches have an entry.
func simCacheOdds() uint32 {
	if simCluster.on {
		return 15
	}
	return 1023
}

// simMachines is how many states are in use, with that of the harness.
func simMachines() int { return 1 + int(simCluster.shared.Plan.Machines) }

// simHorizon sets until when this machine runs.
func simHorizon() {
	c := &simCluster
	c.until = simNever
	for i := range simMachines() {
		if s := &c.shared.State[i]; s.Alive && int32(i) != c.machine && s.Next < c.until-simabi.MinLatency {
			c.until = s.Next + simabi.MinLatency
		}
	}
}

// simPassTo lets other machines run that have something to do before next, which is
// when this one has, and moves the clock to the first thing to do here. It reports
// false if no machine has anything to do, ever.
func simPassTo(next int64) bool {
	c := &simCluster
	self := &c.shared.State[c.machine]
	self.Next, self.Turns = next, simTurn.n
	for {
		simAwaitBoots()
		first := simFirst()
		if first == c.machine {
			simHorizon()
			if self.Next >= simNever-1 {
				return self.Next != simNever
			}
			simClock.now = max(simClock.now, self.Next) // something may have been sent meanwhile
			return true
		}
		self.Turn = 0
		simGiveTurn(first)
		simAwaitTurn()
	}
}

func simGiveTurn(machine int32) {
	s := &simCluster.shared.State[machine]
	atomic.Store(&s.Turn, 1)
	simFutexWake(&s.Turn)
}

func simAwaitTurn() {
	c := &simCluster
	s := &c.shared.State[c.machine]
	for {
		switch atomic.Load(&s.Turn) {
		case 0:
			simFutexWait(&s.Turn, 0)
		case simabi.TurnFreeze:
			s.Turn = 0
			systemstack(simBecomeSnapshot)
		default:
			return
		}
	}
}

// simAwaitBoots waits in real time until the processes that this one has started are there.
func simAwaitBoots() {
	if simCluster.machine != 0 {
		return
	}
	for i := range simMachines() {
		for s := &simCluster.shared.State[i]; s.Alive && i != 0 && atomic.Load(&s.Started) == 0; {
			simFutexWait(&s.Started, 0)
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
	s := &simCluster.shared.State[machine]
	s.Alive, s.Started, s.Turn, s.Ties = true, 0, 0, 0
	s.Next = simClock.now
	s.Boots++
	simCluster.until = min(simCluster.until, simClock.now+simabi.MinLatency)
	return s.Boots
}

// simStartFails takes back what simStarts has said.
//
//go:linkname simStartFails
func simStartFails(machine int32) { simCluster.shared.State[machine].Alive = false }

// simAlive reports whether a machine is on.
//
//go:linkname simAlive
func simAlive(machine int32) bool { return simCluster.shared.State[machine].Alive }

// simLeaveCluster ends the part of this process, and says so to machine 0. The others go on.
func simLeaveCluster(code int, cause string) {
	c := &simCluster
	if !c.on {
		return
	}
	simRecordRaces()
	simUnlistTimersOf(c.machine)
	s := &c.shared.State[c.machine]
	s.Hash = s.Hash*0x100000001b3 ^ sim.hash
	c.shared.Summary.Turns += simTurn.n
	s.Turns = 0
	if c.machine != 0 {
		var text [40]byte
		text[0] = simabi.MailGone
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
		simPost(c.machine, 0, simClock.now+simabi.MinLatency, text[:n+1])
	}
	s.Alive, s.Turn, s.Next = false, 0, simNever
	c.on = false
	if c.machine != 0 {
		simGiveTurn(simFirst())
		return
	}
	for i := range c.shared.State {
		c.shared.Summary.Hash = c.shared.Summary.Hash*0x100000001b3 ^ c.shared.State[i].Hash
	}
	c.shared.Summary.Now = simNow()
}

// simFirst returns the machine that has something to do first. It is 0 if none has.
func simFirst() int32 {
	states := &simCluster.shared.State
	first := 0
	for i := range simMachines() {
		if s := &states[i]; s.Alive && s.Next < states[first].Next {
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
	box := &c.shared.Mail[to]
	size := simPadded(uint32(len(message)))
	if box.To+size > simabi.MailSize {
		memmove(unsafe.Pointer(&box.Text[0]), unsafe.Pointer(&box.Text[box.From]), uintptr(box.To-box.From))
		box.From, box.To = 0, box.To-box.From
		if box.To+size > simabi.MailSize {
			return false
		}
	}
	stamp := (*simStamp)(unsafe.Pointer(&box.Text[box.To]))
	*stamp = simStamp{uint32(len(message)), from, at}
	copy(box.Text[box.To+simPadded(0):], message)
	box.To += size
	if s := &c.shared.State[to]; s.Alive {
		s.Next = min(s.Next, at)
		c.until = min(c.until, at+simabi.MinLatency)
	}
	return true
}

// simTake waits for the next message and returns it, as long as nobody else takes one.
//
//go:linkname simTake
func simTake() (from int32, at int64, message []byte) {
	c := &simCluster
	box := &c.shared.Mail[c.machine]
	for box.From == box.To {
		c.mailman, c.idle = getg(), true
		gopark(nil, nil, waitReasonIOWait, traceBlockNet, 0)
	}
	stamp := (*simStamp)(unsafe.Pointer(&box.Text[box.From]))
	start := box.From + simPadded(0)
	if box.From += simPadded(stamp.size); box.From == box.To {
		box.From, box.To = 0, 0 // nobody else runs before the message was read
	}
	return stamp.from, stamp.at, box.Text[start : start+stamp.size : start+stamp.size]
}

// simMailman returns who takes messages, if there is one.
func simMailman() *g {
	c := &simCluster
	if !c.idle {
		return nil
	}
	if box := &c.shared.Mail[c.machine]; box.From == box.To {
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
func simPlan() (machine int32, plan *simabi.Plan) {
	c := &simCluster
	if !c.on {
		return -1, nil
	}
	return c.machine, &c.shared.Plan
}

// simAgreed is a table that all machines share.
//
//go:linkname simAgreed
func simAgreed() []simabi.Agreed { return simCluster.shared.Agreed[:] }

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
