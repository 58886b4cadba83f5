//go:build linux

package kernel

import (
	"syscall"
	"testing"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

func TestEffectOfSend(t *testing.T) {
	wired(t, "to another machine", nil, func(t *testing.T, _ *cluster, a, b *Kernel) {
		client, server := connect(t, a, b)
		write, read := Args{Trap: syscall.SYS_WRITE, A: uintptr(client)}, Args{Trap: syscall.SYS_READ, A: uintptr(client)}
		check(t, "a write", a.effectOf(write, "", 0), abi.Call{Kind: abi.CallSend, Name: b.name})
		check(t, "a write that has to wait", a.effectOf(write, "", syscall.EAGAIN).Kind, "")
		check(t, "a read", a.effectOf(read, "", 0).Kind, "")
		check(t, "a read that fails", a.effectOf(read, "", syscall.ECONNRESET), abi.Call{Kind: "read", Errno: int(syscall.ECONNRESET)})
		check(t, "the client has accepted", a.accepted(uintptr(client)) != nil, false)
		check(t, "the server has accepted", b.accepted(uintptr(server)) != nil, true)
	})
}
