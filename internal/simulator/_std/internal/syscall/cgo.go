package kernel

import (
	abi "internal/runtime"
	"slices"
	"syscall"
	"unsafe"
)

// A cKernel is runtime.simCKernel.
type cKernel interface {
	CallFromC(call [7]uintptr) uintptr
	Maps(from, to uintptr) bool
	StartThread(thread unsafe.Pointer)
	RealC(why string)
}

//go:linkname simSetCKernel runtime.simSetCKernel
func simSetCKernel(cKernel)

//go:linkname simRunThread runtime.simRunThread
func simRunThread(thread unsafe.Pointer)

// forC serves the machine of the calling goroutine.
type forC struct{}

func init() { simSetCKernel(forC{}) }

func (forC) CallFromC(c [7]uintptr) uintptr {
	r, _, e := syscall.RawSyscall6(c[0], c[1], c[2], c[3], c[4], c[5], c[6])
	if e == 0 {
		r, e = narrowed(Args{c[0], c[1], c[2], c[3], c[4], c[5], c[6]}, r)
	}
	if e != 0 {
		return -uintptr(e)
	}
	return r
}

func narrowed(a Args, r uintptr) (uintptr, syscall.Errno) {
	defer Leave(Enter())
	n, err := Machine().narrowResult(a, int(r))
	return uintptr(n), errno(err)
}

func (forC) Maps(from, to uintptr) bool {
	defer Leave(Enter())
	return slices.ContainsFunc(Machine().files.mappings, func(m mapping) bool { return m.from < to && from < m.to })
}

func (forC) StartThread(thread unsafe.Pointer) { go runThread(thread) }

func runThread(thread unsafe.Pointer) { simRunThread(thread) }

func (forC) RealC(why string) {
	defer Leave(Enter())
	if calledRealC {
		return
	}
	calledRealC = true
	simTie(abi.TieC)
	n := Machine().net
	n.leak("calls C, which is not simulated: " + why)
	if self.plan != nil { // the machines of a cluster would share what C writes
		n.refuse("files, sockets and clocks for C, which uses those of the host: " + why + abi.CalledByC + ")")
	}
}

var calledRealC bool
