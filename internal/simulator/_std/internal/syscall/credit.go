package kernel

import (
	abi "internal/runtime"
	"path"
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

func init() {
	callerRequest = senderRequest
	workFor = simWorkFor
	onDiskError = creditDiskError
	onFelt = creditFault
}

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
		if m.k.files.disk.synced != 0 {
			c.Syncs[m.number] = true
		}
		if op := &m.k.files.disk.latest; op.Call != "fsync" && op.Call != "sync" { // which may be of a directory
			m.creditFile(c, op.Name)
			m.creditFile(c, op.To)
		}
	}
}

// creditFile notes the name of a file that the server has changed, if there is room for it.
func (m *member) creditFile(c *abi.Credit, name string) {
	if name == "" {
		return
	}
	key := abi.LoseBySeed.Seed(name)
	for i := range c.Files {
		f := &c.Files[i]
		if f.Key == 0 {
			f.Key = key
			copy(f.Name[:], path.Base(name))
		}
		if f.Key == key {
			f.Machines |= 1 << m.number
			return
		}
	}
}

// creditListening is called before each system call of a server.
func (m *member) creditListening(a Args) {
	c := simSharedCredit()
	if c == nil || c.Listened[m.number] != 0 || m.ending {
		return
	}
	switch a.Trap {
	case syscall.SYS_ACCEPT, syscall.SYS_ACCEPT4, syscall.SYS_RECVFROM, syscall.SYS_RECVMSG, syscall.SYS_RECVMMSG:
		if d := m.k.descriptor(int(a.A)); d != nil && (d.tcp() && d.listener != nil || d.udp()) {
			c.Listened[m.number] = max(simNow(), 1)
		}
	}
}

func creditFault(index int) {
	if c := simSharedCredit(); c != nil {
		c.Felt[index] = true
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
	c := simSharedCredit()
	if c == nil {
		return
	}
	if p.stream != 0 || p.kind == packetDatagram {
		c.SentTo[m.number] |= 1 << to
	}
	if p.kind == packetAccept {
		c.Connected[m.number] |= 1 << to
	}
	switch {
	case m.number == 0 || len(p.data) == 0:
	case to == 0:
		c.Answers[m.number]++
		c.LastAnswered = int64(at)
	case to > 0:
		c.Packets[m.number]++
		c.Effects[p.request].Sent = true
	}
}
