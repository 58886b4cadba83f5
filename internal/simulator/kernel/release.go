//go:build linux

package kernel

import "syscall"

// Release gives back all that the program has of the real machine, as Linux does when a process
// ends. It is for a program that has no process of its own, and nothing of it may run after it.
func (k *Kernel) Release() {
	k.Exit()
	f := k.files
	for _, m := range f.mappings {
		raw(Args{Trap: syscall.SYS_MUNMAP, A: m.from, B: m.to - m.from})
		closeOnce(&m.inode.held)
	}
	for fd, o := range f.open {
		closeRaw(fd)
		closeOnce(&o.inode.held)
	}
	for _, a := range f.aliases.list {
		if a.fd > 2 && !Simulated(a.fd) {
			closeRaw(a.fd)
		}
	}
	if f.disk != nil {
		for _, i := range f.disk.dirty {
			closeOnce(&i.held)
		}
	}
	for _, d := range k.open {
		if d != nil {
			closeOnce(&d.hold)
		}
	}
}

// closeOnce closes a descriptor unless it is 0, and makes it so.
func closeOnce(fd *int) {
	if *fd != 0 {
		closeRaw(*fd)
		*fd = 0
	}
}
