package kernel

import (
	abi "internal/runtime"
	"syscall"
	"time"
)

// suffer is a goroutine that does to this machine what the plan says. There is one for all
// faults, so that those to come change nothing before their time.
func (m *member) suffer() {
	simKeeps()
	start := time.Duration(simNow())
	for _, f := range m.k.net.Faults {
		if f.From>>uint(m.number)&1 == 0 || f.At < start {
			continue
		}
		m.outlast(f.At)
		sleepUntil(f.At)
		switch f.Kind { // others are looked up when they matter
		case Kill, PowerCut:
			m.crash(f)
		case Pause:
			m.stand(pauses)
			m.paused = f.Until
		case ClockSkew:
			simSkew(int64(f.Arg))
			m.skewed = f.Until
		case Disconnect:
			m.k.net.Disconnect(f.To)
		case Reseed:
			simReseed(f.Arg ^ uint64(m.number)<<32)
		}
	}
	m.outlast(forever)
}

const forever = time.Duration(1<<63 - 1)

// outlast waits for the end of what is over before a time.
func (m *member) outlast(before time.Duration) {
	for min(m.paused, m.skewed) < before {
		if m.paused <= m.skewed {
			sleepUntil(m.paused)
			simStands(allRun)
			m.paused = forever
		} else {
			sleepUntil(m.skewed)
			simSkew(0)
			m.skewed = forever
		}
	}
}

func sleepUntil(at time.Duration) { time.Sleep(at - time.Duration(simNow())) }

func (m *member) crash(f Fault) {
	if f.Kind == Kill || f.Kind == RareKill {
		m.die("kill", m.k.CloseAll)
	}
	m.die("power", func() { m.k.PowerCut(f.Arg) })
}

// rare is called when a goroutine does something that the program seldom does, and faults wait for
// that. If it runs code at which the search is aimed, place says which, and others wait for it.
func (m *member) rare(place uint64) {
	now := instant(simNow())
	for i := range m.k.net.Faults {
		f := &m.k.net.Faults[i]
		if !f.WaitsFor(place) {
			continue
		}
		if f.strikes(Late, m.number, now) {
			defer time.Sleep(time.Duration(f.Arg))
		}
		if !f.strikes(RareKill, m.number, now) && !f.strikes(RarePower, m.number, now) {
			continue
		}
		m.over(i)
		if f.Arg == 0 { // at once: the program does nothing more
			simKeeps()
			m.crash(*f)
			return
		}
		go func(f Fault) {
			simKeeps()
			time.Sleep(time.Duration(f.Arg))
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
	if m.run != nil {
		simDrain(m.group)
	}
	simStands(how)
}

// die ends this machine. Nothing of the program runs any more.
func (m *member) die(cause string, how func()) {
	if m.run != nil {
		m.dieAlone(cause, 0, how)
		return
	}
	simStands(isDying)
	if m.ending {
		return
	}
	last := m.end()
	if how != nil {
		how()
	}
	m.leaveMail()
	last()
	simDies(cause)
}

// exit is called when the program ends by itself. With machine 0 the run ends.
func (m *member) exit() {
	if m.plan == nil || m.ending {
		return
	}
	last := m.end()
	m.k.CloseAll()
	if m.number == 0 && m.machines() > 0 {
		for i := 1; i <= m.machines(); i++ {
			if simAlive(int32(i)) {
				m.post(i, time.Duration(simNow()), abi.MailEnd, nil)
			}
		}
		simLast()
		for _, pid := range m.pids {
			if pid != 0 { // or one that is stuck in its own end would keep the run from ending
				raw(Args{Trap: syscall.SYS_KILL, A: uintptr(pid), B: uintptr(syscall.SIGKILL)})
				reap(pid) // or it stays as a zombie where nobody else reaps it, as in a container
			}
		}
	}
	m.leaveMail()
	last()
}

// end says that this machine ends. It returns the last thing to do.
func (m *member) end() (last func()) {
	m.ending = true
	if m.last == nil {
		return func() {}
	}
	return m.last()
}
