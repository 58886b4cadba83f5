//go:build linux

package kernel

import (
	"syscall"
	"unsafe"
)

// Args are the number of a system call and its arguments, as a program passes them.
type Args struct{ Trap, A, B, C, D, E, F uintptr }

// Locate turns an argument into the address that it means now. Some arguments
// point into the stack of the caller, which moves when it grows: whoever hooks
// system calls then hands over something that does not change.
var Locate = func(p uintptr) uintptr { return p }

// pointer is the memory of the program at an argument. From here on the
// garbage collector and the stack know of it. Inlined, the result would be spilled
// as an integer, which is stale once the stack has moved.
//
//go:noinline
func pointer(p uintptr) unsafe.Pointer {
	p = Locate(p)
	return *(*unsafe.Pointer)(unsafe.Pointer(&p))
}

// memory is n bytes of the program. They may lie on its stack, so nothing may
// keep them beyond the call.
func memory(p, n uintptr) []byte {
	if n == 0 {
		return nil
	}
	return unsafe.Slice((*byte)(pointer(p)), int(n))
}

// text is a string that ends with a zero byte.
func text(p uintptr) string {
	b, n := pointer(p), 0
	for *(*byte)(unsafe.Add(b, n)) != 0 {
		n++
	}
	return string(unsafe.Slice((*byte)(b), n))
}

// contiguous is what the buffers of an iovec hold. It is a copy unless there is only one.
func contiguous(v *syscall.Iovec, n int) []byte {
	if n == 1 {
		return buffer(v, 0)
	}
	var all []byte
	for i := range n {
		all = append(all, buffer(v, i)...)
	}
	return all
}

// scatter copies b into the buffers of an iovec.
func scatter(b []byte, v *syscall.Iovec, n int) {
	for i := 0; i < n && len(b) > 0; i++ {
		b = b[copy(buffer(v, i), b):]
	}
}

// capacity is how much fits into the buffers of an iovec.
func capacity(v *syscall.Iovec, n int) (size int) {
	for i := 0; i < n; i++ {
		size += len(buffer(v, i))
	}
	return size
}

func buffer(v *syscall.Iovec, i int) []byte {
	v = (*syscall.Iovec)(unsafe.Add(unsafe.Pointer(v), uintptr(i)*unsafe.Sizeof(*v)))
	return unsafe.Slice(v.Base, int(v.Len))
}

// giveAddr stores an address, and its length in size, which says how much room there is.
func giveAddr(a Addr, family int, p *byte, size *uint32) {
	if p != nil && size != nil {
		var room [syscall.SizeofSockaddrAny]byte
		b := a.appendSockaddr(room[:0], family)
		copy(unsafe.Slice(p, int(*size)), b)
		*size = uint32(len(b))
	}
}
