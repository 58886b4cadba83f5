package kernel

import (
	abi "internal/runtime"
	"strings"
	"syscall"
	"time"
	"unsafe"
)

// A run is a whole cluster in this process. Each machine has its own kernel, as in a
// process of its own, and a group of goroutines. When the harness ends, nothing is left
// of them, and another run may follow.
type run struct {
	seed    uint64
	members [abi.Machines]*member // nil while a machine is off
	boots   [abi.Machines]uint64
	mail    [abi.Machines]inbox
	agreed  bool // the table was used
	over    chan struct{}
}

// An inbox has what was sent to a machine, also while that is off.
type inbox struct {
	letters []notice
	more    chan struct{}
}

// play makes a run, in which machine 0 runs a function. It returns when that exits with code 0.
func play(seed uint64, harness func()) {
	resetOutputs()
	self.plan.Machines, self.plan.Planned = 0, 0
	r := &run{seed: seed, over: make(chan struct{})}
	for i := range r.mail {
		r.mail[i].more = make(chan struct{}, 1)
	}
	simBeginRun(seed)
	r.boot(0, &abi.Program{Main: harness})
	<-r.over
	if r.agreed {
		clear(simAgreed())
	}
}

// boot starts a machine.
func (r *run) boot(machine int, p *abi.Program) error {
	if r.members[machine] != nil || p == nil || p.Main == nil {
		return syscall.EINVAL
	}
	m := &member{run: r}
	r.members[machine] = m
	r.boots[machine]++
	seed := r.seed ^ uint64(machine)<<32 ^ r.boots[machine]
	go func() {
		m.group = simNewGroup(unsafe.Pointer(m), machine, m.exitGroup)
		m.join(newNetwork(draw(&seed)), machine, self.plan)
		for _, v := range p.Env {
			if words, ok := strings.CutPrefix(v, abi.EnvDisk+"="); ok {
				setDisk(m.k, words)
			}
			if texts, ok := strings.CutPrefix(v, abi.EnvSigns+"="); ok {
				m.watchOutput(texts)
			}
		}
		p.Main()
		m.exitGroup("exit", 0)
	}()
	return nil
}

func (b *inbox) post(from int, at time.Duration, message []byte) {
	b.letters = append(b.letters, noticeOf(0, int32(from), int64(at), message))
	select {
	case b.more <- struct{}{}:
	default:
	}
}

// take waits for the next message.
func (b *inbox) take() (from int32, at int64, message []byte) {
	for len(b.letters) == 0 {
		<-b.more
	}
	l := b.letters[0]
	b.letters = b.letters[1:]
	return int32(l.From), l.At, l.text
}

// exitGroup is called when the program ends by itself. It returns if the harness has failed:
// then the process ends.
func (m *member) exitGroup(cause string, code int) {
	simKeeps()
	switch {
	case m.number > 0:
		m.recordMain()
		m.dieAlone(cause, code, m.leave)
	case code != 0:
		m.end()()
		return
	default:
		simDrain(nil)
		m.end()()
		m.run.end()
	}
	select {} // another goroutine is ending the machine
}

// dieAlone ends this machine, unless somebody else is doing so. The others go on.
func (m *member) dieAlone(cause string, code int, how func()) {
	if m.ending {
		return
	}
	m.ending = true
	m.stand(isDying)
	how()
	m.journalEnd(cause)
	m.leaveMail()
	m.post(0, time.Duration(simNow())+least, abi.MailGone, []byte(cause+" "+decimal(code)))
	m.switchOff()
}

// end ends all machines, last that of the caller, which is the harness.
func (r *run) end() {
	for _, m := range r.members[1:] {
		if m != nil {
			m.switchOff()
		}
	}
	simEndRun()
	close(r.over)
	r.members[0].switchOff()
}

// switchOff does what Linux does after a process.
func (m *member) switchOff() {
	m.run.members[m.number] = nil
	m.k.Release()
	simEndGroup(m.group)
}
