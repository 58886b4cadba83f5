//go:build linux

package kernel

import (
	"slices"
	"strings"
	"syscall"
)

// blockingTerminal reports whether an open file is a pseudoterminal on which a write may
// block. Its other side may be a goroutine of this program, which then has to run.
func (o *file) blockingTerminal() bool {
	return o.is(syscall.S_IFCHR) && o.flags&syscall.O_NONBLOCK == 0 && (o.name == "/dev/ptmx" || strings.HasPrefix(o.name, "/dev/pts/"))
}

// writeTerminal writes in pieces that a terminal takes at once when it is ready.
// The files are locked, except meanwhile.
func (k *Kernel) writeTerminal(a Args) (done int, err error) {
	const piece = 64
	k.files.Unlock()
	defer k.files.Lock()
	for size := int(a.C); done < size && err == nil; {
		if _, err = k.poll([]pollEntry{{fd: int32(a.A), events: pollOut}}, -1); err == nil {
			b, n := slices.Clone(memory(a.B, a.C)[done:min(size, done+piece)]), 0
			n, err = raw(Args{Trap: a.Trap, A: a.A, B: address(&b[0]), C: uintptr(len(b))})
			done += n
		}
	}
	if done > 0 {
		err = nil
	}
	return done, err
}
