//go:build linux

package kernel

import (
	"syscall"
	"unsafe"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// An experiment changes what happens to single system calls. This file says which calls matter to one, and
// which faults the current call is spared. It allocates nothing, and takes no lock: only a cluster calls it,
// where one goroutine runs at a time.

func isWrite(trap uintptr) bool {
	switch trap {
	case syscall.SYS_WRITE, syscall.SYS_WRITEV, syscall.SYS_PWRITE64, syscall.SYS_PWRITEV, syscall.SYS_SENDTO, syscall.SYS_SENDMSG:
		return true
	}
	return false
}

// effectOf describes a call that has just ended. Did is the argument of [Kernel.Did], or "". The Kind of
// the result is empty if the call has neither failed nor had an effect outside the process.
func (k *Kernel) effectOf(a Args, did string, errno syscall.Errno) abi.Call {
	c, fd := abi.Call{Errno: int(errno)}, int(int32(a.A))
	switch d, o := k.descriptor(fd), k.files.open[fd]; {
	case errno == syscall.EINPROGRESS && d != nil:
		c = abi.Call{Kind: "connect"}
		k.describePacket(&c, d)
	case errno == syscall.EAGAIN || errno == syscall.EINPROGRESS || errno == syscall.EINTR:
	case did != "":
		c.Kind, c.Name, c.To = did, k.files.disk.latest.Name, k.files.disk.latest.To
	case isWrite(a.Trap) && d != nil && d.inet():
		c.Kind = abi.CallSend
		k.describePacket(&c, d)
		if errno == 0 && k.net.selected() && (a.Trap == syscall.SYS_WRITE || a.Trap == syscall.SYS_SENDTO) {
			c.To = unsafe.String((*byte)(pointer(a.B)), a.C)
		}
	case isWrite(a.Trap) && d == nil && k.files.isOutput(fd):
		c.Kind = abi.CallPrint
	case errno != 0 && a.Trap < uintptr(len(table)) && table[a.Trap] != nil:
		if c.Kind = table[a.Trap].name; o != nil {
			c.Name = o.name
		}
	}
	return c
}

// spares reports whether the current call is spared a kind of fault.
func (d *disk) spares(kind abi.Spare) bool {
	k := d.files.kernel
	return k.Spared != nil && k.Spared()&kind != 0
}

// describePacket adds the remote machine to which a socket has just sent something, if any, and how late that is.
func (k *Kernel) describePacket(c *abi.Call, d *descriptor) {
	to := k.net.wire.addressee
	if d.stream() {
		to = k.net.at(d.peer.IP)
	}
	if to == nil || to.remote == nil {
		return
	}
	c.Name = to.name
	if c.Errno == 0 {
		c.Packet = int(k.net.wire.nth)
		c.Late = int64(k.net.wire.late + to.remote.line.slower())
	}
}

// selected reports whether what is sent now meets the selective faults.
func (n *Network) selected() bool {
	k := n.machines[0]
	return n.wire.resending || k.Spared != nil && k.Spared()&abi.Selected != 0
}

// resend says whether the kernel is retransmitting for a selected call, which has returned by now.
func (n *Network) resend(selected bool) { n.wire.resending = selected }
