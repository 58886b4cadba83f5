//go:build linux

package kernel

import (
	"encoding/binary"
	"slices"
	"syscall"
	"unsafe"
)

// Control messages: open files and credentials of unix sockets, and UDP_SEGMENT. Others, such as
// IP_PKTINFO, are ignored when sent and never received.

// A control is what the control messages of a sender say.
type control struct {
	files     rights
	segment   int  // the size of each datagram, or 0 for one
	segmented bool // that overrides the socket's option
}

// rights are open files on their way through a unix socket. Both ends are in one process, so
// they are duplicates of the sender's descriptors, which the receiver gets as they are.
type rights []int

// take moves the files to the caller.
func (r *rights) take() (files rights) {
	files, *r = *r, nil
	return files
}

// discard closes files that nobody will receive, as soon as the network is unlocked by [Kernel.unlock].
func (k *Kernel) discard(files rights) { k.discarded = append(k.discarded, files...) }

func (k *Kernel) unlock() {
	files := k.discarded.take()
	k.net.mu.Unlock()
	k.closeRights(files)
}

func (k *Kernel) closeRights(files rights) {
	for _, fd := range files {
		k.callInside(Args{Trap: syscall.SYS_CLOSE, A: uintptr(fd)}) // nobody is left to hear of an error
	}
}

// callInside makes a system call as the program would. Nothing may be locked.
func (k *Kernel) callInside(a Args) (int, error) {
	k.net.spend(table[a.Trap].cost)
	return k.perform(a)
}

// takeControl parses control messages, and duplicates the descriptors that they name. It returns
// these even if it fails.
func (k *Kernel) takeControl(b []byte) (c control, err error) {
	messages, err := syscall.ParseSocketControlMessage(slices.Clone(b)) // b may be on the stack
	for _, m := range messages {
		switch (option{int(m.Header.Level), int(m.Header.Type)}) {
		case udpSegment:
			if len(m.Data) != 2 {
				return c, syscall.EINVAL
			}
			c.segment, c.segmented = int(binary.LittleEndian.Uint16(m.Data)), true
		case option{syscall.SOL_SOCKET, syscall.SCM_RIGHTS}:
			for data := m.Data; len(data) >= 4; data = data[4:] {
				fd, err := k.callInside(Args{Trap: syscall.SYS_FCNTL, A: uintptr(binary.LittleEndian.Uint32(data)), B: syscall.F_DUPFD_CLOEXEC})
				if err != nil {
					return c, err
				}
				c.files = append(c.files, fd)
			}
		}
	}
	return c, err
}

// giveControl stores the control messages for a receiver. Files for which it has no room are closed.
func (k *Kernel) giveControl(m *syscall.Msghdr, credentials bool, files rights) (err error) {
	room := unsafe.Slice(m.Control, m.Controllen)
	m.Controllen = 0
	if credentials {
		putControl(m, room, syscall.SCM_CREDENTIALS, k.appendCredentials(nil))
	}
	fit := min(len(files), max(len(room)-int(m.Controllen)-syscall.SizeofCmsghdr, 0)/4)
	if fit < len(files) {
		m.Flags |= syscall.MSG_CTRUNC
		k.closeRights(files[fit:])
	}
	var data []byte
	for _, fd := range files[:fit] {
		data = binary.LittleEndian.AppendUint32(data, uint32(fd))
		if m.Flags&syscall.MSG_CMSG_CLOEXEC == 0 && err == nil {
			_, err = k.callInside(Args{Trap: syscall.SYS_FCNTL, A: uintptr(fd), B: syscall.F_SETFD})
		}
	}
	if data != nil {
		putControl(m, room, syscall.SCM_RIGHTS, data)
	}
	return err
}

// putControl adds as much of a control message as there is room for.
func putControl(m *syscall.Msghdr, room []byte, kind uint32, data []byte) {
	room = room[m.Controllen:]
	size := min(syscall.CmsgLen(len(data)), len(room))
	if size < syscall.CmsgLen(len(data)) {
		m.Flags |= syscall.MSG_CTRUNC
	}
	if size < syscall.SizeofCmsghdr {
		return
	}
	binary.LittleEndian.PutUint64(room, uint64(size))
	binary.LittleEndian.PutUint32(room[8:], syscall.SOL_SOCKET)
	binary.LittleEndian.PutUint32(room[12:], kind)
	copy(room[syscall.SizeofCmsghdr:], data)
	m.Controllen += uint64(min(syscall.CmsgSpace(len(data)), len(room)))
}

// appendCredentials appends the struct ucred of the program, which is at both ends of each unix socket.
func (k *Kernel) appendCredentials(b []byte) []byte {
	for _, id := range [...]int{syscall.Getpid(), k.id(syscall.SYS_GETEUID), k.id(syscall.SYS_GETEGID)} {
		b = binary.LittleEndian.AppendUint32(b, uint32(id))
	}
	return b
}
