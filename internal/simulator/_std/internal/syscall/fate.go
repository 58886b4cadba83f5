package kernel

import (
	abi "internal/runtime"
	"syscall"
	"time"
)

// A suffering is where a machine is in the faults of its run.
type suffering struct {
	wake     chan struct{} // the faults or the stops have changed
	begun    [abi.MaxFaults]bool
	fired    [abi.MaxFaults]bool // of those with a window
	born     time.Duration       // earlier faults were those of the process before
	deadline time.Duration       // after a SIGTERM, or 0
	grace    time.Duration       // from that signal to the deadline
	cycled   bool                // a cycle of waits for locks has formed
	stops    []*stop             // visits at which it waits for the harness
	standing bool
	skew     uint64
	wasRare  bool   // the system call in progress
	did      string // the Operation of that on the disk, if any
}

const forever = time.Duration(1<<63 - 1)

// suffer is a goroutine that does to this machine what the faults say. Those that it does
// not handle are looked up when they matter.
func (m *member) suffer() {
	m.born = time.Duration(simNow())
	rouse := m.rouse
	for {
		if m.cycled {
			m.cycled = false
			m.examine(abi.ExaminedAtCycle)
		}
		now := time.Duration(simNow())
		next := m.begin(now) // first: a machine that is to crash at a trigger does not resume
		next = min(next, m.resume(now), m.endure(now))
		if next == forever {
			<-m.wake
			continue
		}
		cancel := simAlarm(int64(next), rouse)
		<-m.wake
		cancel()
	}
}

// begin starts the faults that are due, and returns when the next one is.
func (m *member) begin(now time.Duration) (next time.Duration) {
	next = forever
	for i, f := range m.k.net.Faults {
		switch {
		case m.begun[i] || f.From>>uint(m.number)&1 == 0 || f.At < m.born:
		case f.At > now:
			next = min(next, f.At)
		default:
			m.begun[i] = true
			m.inject(i, f)
		}
	}
	if m.deadline == 0 || m.ending {
		return next
	}
	if m.deadline <= now {
		m.examineOverdue()
		m.crash(Fault{Kind: Kill})
	}
	return min(next, m.deadline)
}

// inject begins the fault that has some index in the plan.
func (m *member) inject(i int, f Fault) {
	switch f.Kind {
	case Kill, PowerCut:
		m.noteInterrupted(i)
		m.crash(f)
	case FaultKind(abi.Terminate):
		m.noteInterrupted(i)
		m.examineAtFault()
		if m.k.Signal == nil || !m.k.Signal(syscall.SIGTERM) {
			m.die("kill", m.leave) // the default action
		} else if m.deadline == 0 {
			m.deadline, m.grace = f.At+time.Duration(f.Arg), time.Duration(f.Arg)
		}
	case Disconnect:
		m.k.net.Disconnect(f.To)
	case Reseed:
		simReseed(f.Arg ^ uint64(m.number)<<32)
	}
}

// endure applies the pauses and clock skews that are in force, and returns when one ends.
func (m *member) endure(now time.Duration) (next time.Duration) {
	next = forever
	paused, skew := len(m.stops) > 0, uint64(0)
	for i, f := range m.k.net.Faults {
		if !m.begun[i] || f.Until <= now || f.Kind != Pause && f.Kind != ClockSkew {
			continue
		}
		if next = min(next, f.Until); f.Kind == Pause {
			paused = true
		} else {
			skew = f.Arg
		}
	}
	if skew != m.skew {
		m.skew = skew
		simSkew(int64(skew))
	}
	m.setStanding(paused)
	return next
}

func (m *member) setStanding(standing bool) {
	if standing == m.standing || m.ending {
		return
	}
	m.standing = standing
	if !standing {
		simStands(allRun)
		return
	}
	// Other goroutines run during the drain, and one of them may end the pause.
	m.drain()
	if m.standing {
		simStands(pauses)
	}
}

// publish makes all machines read the faults again, which have changed from an instant on.
func (m *member) publish(at time.Duration) {
	m.refresh()
	for i := 1; i <= m.machines(); i++ {
		if m.run != nil && m.run.members[i] != nil || m.run == nil && simAlive(int32(i)) {
			m.post(i, at, abi.MailPublish, nil)
		}
	}
}

func (m *member) refresh() {
	m.k.net.Faults = m.faults(m.k.net.Faults[:0])
	m.rouse()
}

func (m *member) rouse() {
	select {
	case m.wake <- struct{}{}:
	default:
	}
}

func (m *member) crash(f Fault) {
	m.examineAtFault()
	if f.Kind == Kill || f.Kind == RareKill {
		m.die("kill", m.leave)
	}
	m.die("power", func() { m.k.PowerCut(f.Arg) })
}

// rare is called when a goroutine does something that the program seldom does, and faults wait for
// that. If it runs code at which the search is aimed, place says which, and others wait for it.
// Call says that it was a system call.
func (m *member) rare(place uint64, call bool) {
	now := instant(simNow())
	for i := range m.k.net.Faults {
		f := &m.k.net.Faults[i]
		if !f.WaitsFor(place) {
			continue
		}
		if f.appliesTo(Late, m.number, now) {
			m.recordInjection(i, call)
			defer time.Sleep(time.Duration(f.Arg))
		}
		if !f.appliesTo(RareKill, m.number, now) && !f.appliesTo(RarePower, m.number, now) {
			continue
		}
		m.recordInjection(i, call)
		m.over(i)
		if f.Arg == 0 { // at once: the program does nothing more
			simKeeps()
			m.noteInterrupted(i)
			m.crash(*f)
			return
		}
		go func(f Fault) {
			simKeeps()
			time.Sleep(time.Duration(f.Arg))
			m.noteInterrupted(i)
			m.crash(f)
		}(*f)
	}
}

// over ends a fault, also for the next process of this machine.
func (m *member) over(i int) {
	now := time.Duration(simNow())
	m.k.net.Faults[i].Until = now
	m.plan.Faults[i].Until = int64(now)
}

// stand makes the program stand still.
func (m *member) stand(how int) {
	m.drain()
	simStands(how)
}

// drain lets the goroutines of a machine that shares its process run until they block.
func (m *member) drain() {
	if m.run != nil {
		simDrain(m.group)
	}
}

// die ends this machine. Nothing of the program runs any more.
func (m *member) die(cause string, how func()) {
	if m.run != nil {
		m.dieAlone(cause, 0, how)
		return
	}
	if m.ending { // perhaps by its exit, which must not stand still
		return
	}
	simStands(isDying)
	last := m.end()
	if how != nil {
		how()
	}
	m.journalEnd(cause)
	m.leaveMail()
	last()
	simDies(cause)
}

// exit is called when the program ends by itself. With machine 0 the run ends.
func (m *member) exit() {
	simHide()
	if m.plan == nil || m.ending {
		return
	}
	m.recordMain()
	last := m.end()
	m.leave()
	m.journalEnd("exit")
	if m.number == 0 && m.machines() > 0 {
		for i := 1; i <= m.machines(); i++ {
			if simAlive(int32(i)) {
				m.post(i, time.Duration(simNow()), abi.MailEnd, nil)
			}
		}
		simLast()
		for i := range m.pids {
			if pid := m.pid(i); pid != 0 { // or one that is stuck in its own end would keep the run from ending
				raw(Args{Trap: syscall.SYS_KILL, A: uintptr(pid), B: uintptr(syscall.SIGKILL)})
				reap(pid) // or it stays as a zombie where nobody else reaps it, as in a container
			}
		}
	}
	m.leaveMail()
	last()
}

// leave does what Linux does for a process that ends while the power is on.
func (m *member) leave() {
	m.k.CloseAll()
	m.k.SavePageCache(m.born)
}

// end says that this machine ends. It returns the last thing to do.
func (m *member) end() (last func()) {
	m.ending = true
	if m.last == nil {
		return func() {}
	}
	return m.last()
}
