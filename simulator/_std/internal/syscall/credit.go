package kernel

import (
	abi "internal/runtime"
	"syscall"
	"time"
	_ "unsafe"
)

//go:linkname simBeginCredit runtime.simBeginCredit
func simBeginCredit(*abi.Crediting)

//go:linkname simSharedCredit runtime.simSharedCredit
func simSharedCredit() *abi.Credit

//go:linkname simRequest runtime.simRequest
func simRequest() uint16

//go:linkname simWorkFor runtime.simWorkFor
func simWorkFor(request uint16)

//go:linkname simWorkOnlyFor runtime.simWorkOnlyFor
func simWorkOnlyFor(request uint16)

func init() { callerRequest, workFor, onDiskError = senderRequest, simWorkFor, creditDiskError }

// senderRequest is called for the data that a goroutine writes to a socket.
func senderRequest() uint16 {
	simSendsData()
	return simRequest()
}

// assignRequest is abi.OpWorkFor.
func assignRequest(request uintptr, forGood bool) error {
	switch {
	case request >= abi.Requests:
		return syscall.EINVAL
	case forGood:
		simWorkOnlyFor(uint16(request))
	default:
		simWorkFor(uint16(request))
	}
	return nil
}

// creditDiskCall is called after a system call that has changed or synced the disk of a server.
func (m *member) creditDiskCall() {
	if c := simSharedCredit(); c != nil && !m.ending {
		c.Effects[simRequest()].Wrote = true
		c.UsesDisk[m.number] = true
	}
}

func creditDiskError() {
	if c := simSharedCredit(); c != nil {
		c.DiskFailed[current().number] = simNow()
	}
}

// asks reports whether a system call tries to reach another machine.
func (k *Kernel) asks(a Args) bool {
	if a.Trap != syscall.SYS_CONNECT && !isWrite(a.Trap) {
		return false
	}
	d := k.descriptor(int(a.A))
	return d != nil && d.inet() && !d.passive
}

// creditAsking is called when a client tries to reach a server.
func creditAsking() {
	if c := simSharedCredit(); c != nil {
		c.LastAsked = simNow()
	}
}

// creditPacket is called for each packet that gets through to another machine, where it arrives at some time.
func (m *member) creditPacket(to int, at time.Duration, p *packet) {
	switch c := simSharedCredit(); {
	case c == nil || m.number == 0 || len(p.data) == 0:
	case to == 0:
		c.Answers[m.number]++
		c.LastAnswered = int64(at)
	case to > 0:
		c.Packets[m.number]++
		c.Effects[p.request].Sent = true
	}
}
