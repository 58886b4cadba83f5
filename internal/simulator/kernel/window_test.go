//go:build linux

package kernel

import (
	"syscall"
	"testing"
	"time"
)

func TestUserTimeoutOfClosedWindow(t *testing.T) {
	// both runs a test within a machine and between two. The client has a timeout of five seconds.
	both := func(name string, f func(t *testing.T, a, b *Kernel, client, server int)) {
		timed := func(t *testing.T, a, b *Kernel, client, server int) {
			check(t, "option", a.SetOption(client, syscall.IPPROTO_TCP, tcpUserTimeout, 5000), nil)
			f(t, a, b, client, server)
		}
		run(t, name, func(t *testing.T, k *Kernel) {
			client, server := pair(t, k)
			timed(t, k, k, client, server)
		})
		wired(t, name, nil, func(t *testing.T, _ *cluster, a, b *Kernel) {
			client, server := connect(t, a, b)
			timed(t, a, b, client, server)
		})
	}
	const buffer = 128 << 10
	both("nobody reads", func(t *testing.T, a, b *Kernel, client, server int) {
		start := time.Now()
		a.Write(client, make([]byte, 16<<20))
		check(t, "wait", a.Wait(client, Write), nil)
		took(t, start, 5200*time.Millisecond)
		check(t, "client writes", errorOf(a.Write(client, []byte("x"))), syscall.ETIMEDOUT)
		time.Sleep(time.Second)
		check(t, "server reads", must[int](t)(b.Read(server, make([]byte, 16<<20))), buffer)
		check(t, "and then", read(b, server), syscall.ECONNRESET)
	})
	both("each read begins again", func(t *testing.T, a, b *Kernel, client, server int) {
		a.Write(client, make([]byte, 8*buffer))
		for range 3 {
			time.Sleep(4 * time.Second)
			must[int](t)(b.Read(server, make([]byte, buffer)))
		}
		start := time.Now()
		check(t, "client reads", get(a, client), syscall.ETIMEDOUT)
		took(t, start, 5200*time.Millisecond)
	})
	both("the rest fits", func(t *testing.T, a, b *Kernel, client, server int) {
		a.Write(client, make([]byte, 2*buffer))
		time.Sleep(time.Second)
		must[int](t)(b.Read(server, make([]byte, buffer))) // too little for an acknowledgment
		time.Sleep(time.Minute)
		check(t, "client reads", read(a, client), syscall.EAGAIN)
	})
	both("the option is taken back", func(t *testing.T, a, _ *Kernel, client, _ int) {
		a.Write(client, make([]byte, 16<<20))
		a.SetOption(client, syscall.IPPROTO_TCP, tcpUserTimeout, 0)
		time.Sleep(time.Minute)
		check(t, "client reads", read(a, client), syscall.EAGAIN)
		start := time.Now()
		a.SetOption(client, syscall.IPPROTO_TCP, tcpUserTimeout, 1000)
		check(t, "and with the option", get(a, client), syscall.ETIMEDOUT)
		took(t, start, 1200*time.Millisecond)
	})
}
