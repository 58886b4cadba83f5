//go:build linux

package kernel

import (
	"net/netip"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"unsafe"
)

// After a restart a kernel draws as a function of the new seed alone.
func TestRestart(t *testing.T) {
	random := func(first, second uint64) (b [16]byte) {
		k := NewNetwork(first).Machine("a", netip.MustParseAddr("10.0.0.1"))
		defer k.Exit()
		k.restart(second)
		trap, _ := callNumber("getrandom")
		buffer := new([16]byte)
		escaped = buffer
		if _, errno, done := k.Call(Args{Trap: trap, A: uintptr(unsafe.Pointer(buffer)), B: uintptr(len(buffer))}); errno != 0 || !done {
			t.Fatalf("getrandom: %v, simulated: %t", errno, done)
		}
		return *buffer
	}
	if random(1, 7) != random(2, 7) || random(1, 7) == random(1, 8) {
		t.Error("the bytes do not follow from the seed of the restart")
	}
}

// escaped keeps the argument of a system call off the stack, which may move.
var escaped any

// Forks would share the offset of an open file.
func TestOpenFileForbidsFork(t *testing.T) {
	k := NewNetwork(1).Machine("a", netip.MustParseAddr("10.0.0.1"))
	defer k.Exit()
	if !k.forkable() {
		t.Fatal("a new kernel cannot be forked")
	}
	dir, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	name := append([]byte(filepath.Join(dir, "restart.go")), 0)
	escaped = name
	fd, errno, _ := k.Call(Args{Trap: syscall.SYS_OPENAT, B: uintptr(unsafe.Pointer(&name[0])), C: syscall.O_RDONLY})
	if errno != 0 {
		t.Fatal(errno)
	}
	defer k.Call(Args{Trap: syscall.SYS_CLOSE, A: fd})
	if k.forkable() {
		t.Error("a kernel with an open file can be forked")
	}
}
