//go:build linux

package kernel

import (
	"fmt"
	"math"
	"net/netip"
	"slices"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

func udp(t *testing.T, k *Kernel, at string, on ...option) int {
	t.Helper()
	fd := must[int](t)(k.Socket(syscall.AF_INET, syscall.SOCK_DGRAM))
	for _, o := range on {
		check(t, "setsockopt", k.SetOption(fd, o.level, o.name, 1), nil)
	}
	check(t, "bind", k.Bind(fd, Inet(at)), nil)
	return fd
}

func portOf(k *Kernel, fd int) uint16 {
	local, _, _ := k.Names(fd)
	return local.Port
}

func TestEphemeralPorts(t *testing.T) {
	run(t, "run out", func(t *testing.T, k *Kernel) {
		for range ephemerals {
			udp(t, k, "127.0.0.1:0")
		}
		fd := must[int](t)(k.Socket(syscall.AF_INET, syscall.SOCK_DGRAM))
		check(t, "bind", k.Bind(fd, Inet("127.0.0.1:0")), syscall.EADDRINUSE)
		check(t, "connect", k.Connect(fd, Inet("127.0.0.1:1")), syscall.EAGAIN)
		k.Close(firstFD + 100)
		check(t, "after one is closed", k.Bind(fd, Inet("127.0.0.1:0")), nil)
		check(t, "it has that port", portOf(k, fd), firstEphemeral+100)
	})
	run(t, "are shared by connections to different addresses", func(t *testing.T, k *Kernel) {
		l := listen(t, k, "0.0.0.0:80", 1)
		for range ephemerals {
			must[int](t)(dial(t, k, "127.0.0.1:80"))
			k.Accept(l)
		}
		_, err := dial(t, k, "127.0.0.1:80")
		check(t, "one more", err, syscall.EADDRNOTAVAIL)
		_, err = dial(t, k, "127.0.0.2:80")
		check(t, "one to another address", err, nil)
	})
	wired(t, "begin elsewhere after a restart", nil, func(t *testing.T, c *cluster, a, _ *Kernel) {
		first := portOf(a, udp(t, a, "0.0.0.0:0"))
		a.PowerCut(0)
		c.off(0)
		time.Sleep(50 * time.Millisecond)
		a = c.boot(0)
		if again := portOf(a, udp(t, a, "0.0.0.0:0")); again >= first && again < first+100 {
			t.Errorf("began with %d, and then with %d", first, again)
		}
	})
	t.Run("come back with some seeds", func(t *testing.T) {
		repeats := 0
		for seed := range uint64(64) {
			k := NewNetwork(seed).Machine("a", netip.MustParseAddr("10.0.0.1"))
			var ports []uint16
			for range 20 {
				fd := udp(t, k, "127.0.0.1:0")
				ports = append(ports, portOf(k, fd))
				k.Close(fd)
			}
			if len(slices.Compact(ports)) < 20 {
				repeats++
			}
		}
		check(t, "seeds of 64", repeats, 4)
	})
}

func TestChosenPorts(t *testing.T) {
	run(t, "two connections with the same addresses", func(t *testing.T, k *Kernel) {
		listen(t, k, "0.0.0.0:80", 9)
		for _, want := range []error{syscall.EINPROGRESS, syscall.EADDRNOTAVAIL} {
			fd := must[int](t)(k.Socket(syscall.AF_INET, syscall.SOCK_STREAM))
			k.SetOption(fd, reuseAddr.level, reuseAddr.name, 1)
			check(t, "bind", k.Bind(fd, Inet("127.0.0.1:81")), nil)
			check(t, "connect", k.Connect(fd, Inet("127.0.0.1:80")), want)
		}
	})
	run(t, "a listener that is shut down", func(t *testing.T, k *Kernel) {
		l := listen(t, k, "0.0.0.0:80", 9)
		fd, _ := dial(t, k, "127.0.0.1:80")
		check(t, "shutdown", k.Shutdown(l, syscall.SHUT_RD), nil)
		check(t, "client reads", read(k, fd), syscall.ECONNRESET)
		_, _, err := k.Accept(l)
		check(t, "accept", err, syscall.EINVAL)
		_, err = dial(t, k, "127.0.0.1:80")
		check(t, "the next client", err, syscall.ECONNREFUSED)
	})
}

// The sizes of buffers count when they are set on an open connection, as package net does.
func TestBufferSizes(t *testing.T) {
	fill := func(t *testing.T, a, b *Kernel, client, server int) {
		a.SetOption(client, sendBuffer.level, sendBuffer.name, 10_000)
		b.SetOption(server, receiveBuffer.level, receiveBuffer.name, 5_000)
		time.Sleep(time.Second)
		p := make([]byte, 1<<20)
		for range 3 {
			check(t, "written", must[int](t)(a.Write(client, p)), 30_000)
			time.Sleep(time.Second)
			check(t, "read", must[int](t)(b.Read(server, p)), 30_000)
			check(t, "wait", a.Wait(client, Write), nil)
		}
	}
	run(t, "one machine", func(t *testing.T, k *Kernel) {
		client, server := pair(t, k)
		fill(t, k, k, client, server)
	})
	wired(t, "two", nil, func(t *testing.T, _ *cluster, a, b *Kernel) {
		client, server := connect(t, a, b)
		fill(t, a, b, client, server)
	})
}

func TestMulticast(t *testing.T) {
	wired(t, "", nil, func(t *testing.T, _ *cluster, a, b *Kernel) {
		join := func(k *Kernel, fd int) {
			must[int](t)(call(k, syscall.SYS_SETSOCKOPT, fd, syscall.IPPROTO_IP, syscall.IP_ADD_MEMBERSHIP, []byte{239, 1, 1, 1, 0, 0, 0, 0}, 8))
		}
		from := udp(t, a, "0.0.0.0:0")
		here, there, too := udp(t, a, "0.0.0.0:7"), udp(t, b, "0.0.0.0:7", reuseAddr), udp(t, b, "239.1.1.1:7", reuseAddr)
		send := func(to string) string {
			_, err := a.Send(from, []byte("x"), Inet(to))
			time.Sleep(time.Second)
			return fmt.Sprint(err, read(a, here) == `"x"`, read(b, there) == `"x"`, read(b, too) == `"x"`)
		}
		check(t, "without members", send("239.1.1.1:7"), "<nil> false false false")
		join(a, here)
		join(b, too)
		check(t, "with members", send("239.1.1.1:7"), "<nil> true true true")
		a.SetOption(from, multicastLoop.level, multicastLoop.name, 0)
		check(t, "without a loop", send("239.1.1.1:7"), "<nil> false true true")
		check(t, "broadcast", send("10.0.0.255:7"), "permission denied false false false")
		a.SetOption(from, broadcast.level, broadcast.name, 1)
		check(t, "with SO_BROADCAST", send("255.255.255.255:7"), "<nil> true true false")
	})
}

func TestExtremes(t *testing.T) {
	run(t, "the latest deadline", func(t *testing.T, k *Kernel) {
		client, _ := pair(t, k)
		k.SetDeadline(client, Write, math.MaxInt64)
		check(t, "wait", k.Wait(client, Write), nil)
	})
	run(t, "a gigabyte to a closed socket", func(t *testing.T, k *Kernel) {
		client, server := pair(t, k)
		k.Close(server)
		v := slices.Repeat([]syscall.Iovec{{Base: &make([]byte, 1<<20)[0], Len: 1 << 20}}, 1024)
		check(t, "written", must[int](t)(call(k, syscall.SYS_WRITEV, client, bytesOf(v), len(v))), tcpSend+tcpReceive)
		_, err := call(k, syscall.SYS_WRITEV, client, bytesOf(v), len(v))
		check(t, "then", err, syscall.EPIPE)
	})
	run(t, "a real descriptor that another goroutine writes to", func(t *testing.T, k *Kernel) {
		var fds [2]int
		check(t, "pipe", syscall.Pipe(fds[:]), nil)
		defer syscall.Close(fds[0])
		defer syscall.Close(fds[1])
		time.AfterFunc(5*time.Millisecond, func() { syscall.Write(fds[1], []byte("x")) })
		check(t, "read", must[int](t)(call(k, syscall.SYS_READ, fds[0], make([]byte, 9), 9)), 1)
	})
}

// slowPair is a connection on which data takes some time.
func slowPair(t *testing.T, f func(k *Kernel, client, server int)) {
	synctest.Test(t, func(t *testing.T) {
		n := NewNetwork(1)
		n.Latency = time.Millisecond
		k := n.Machine("a", netip.MustParseAddr("10.0.0.1"))
		client, server := pair(t, k)
		f(k, client, server)
	})
}

func TestBlockingCalls(t *testing.T) {
	slowPair(t, func(k *Kernel, client, server int) {
		entries, start := []pollEntry{{fd: int32(client), events: pollIn}, {fd: int32(server), events: pollIn}}, time.Now()
		poll := func(seconds int64) string {
			n := must[int](t)(call(k, syscall.SYS_PPOLL, bytesOf(entries), 2, bytesOf([]int64{seconds, 0})))
			return fmt.Sprint(n, entries[0].revents, entries[1].revents, time.Since(start).Truncate(time.Second))
		}
		time.AfterFunc(3*time.Second, func() { k.Write(client, []byte("ab")) })
		time.AfterFunc(4*time.Second, func() { k.Write(client, []byte("cd")) })
		check(t, "poll times out", poll(2), "0 0 0 2s")
		check(t, "poll", poll(9), "1 0 1 3s")
		k.SetNonblock(server, false)
		n, _, _, err := k.Receive(server, make([]byte, 4), syscall.MSG_WAITALL)
		check(t, "MSG_WAITALL", fmt.Sprint(n, err), "4 <nil>")
		k.SetOption(server, timeouts[Read].level, timeouts[Read].name, int(time.Second))
		check(t, "SO_RCVTIMEO", read(k, server), syscall.EAGAIN)
		took(t, start, 5*time.Second)
	})
}

// An edge-triggered epoll hears of each arrival, even of what was on its way at the last one.
func TestEpollWaits(t *testing.T) {
	slowPair(t, func(k *Kernel, client, server int) {
		e := must[int](t)(call(k, syscall.SYS_EPOLL_CREATE1, 0))
		events := []syscall.EpollEvent{{Events: pollIn | edgeTriggered, Fd: 7}}
		must[int](t)(call(k, syscall.SYS_EPOLL_CTL, e, syscall.EPOLL_CTL_ADD, server, bytesOf(events)))
		go func() {
			for range 20 {
				time.Sleep(100 * time.Microsecond)
				k.Write(client, []byte("x"))
			}
		}()
		got := 0
		for must[int](t)(call(k, syscall.SYS_EPOLL_PWAIT, e, bytesOf(events), 1, 1000)) > 0 {
			got += must[int](t)(k.Read(server, make([]byte, 20)))
		}
		check(t, "bytes", got, 20)
	})
}

// TestEpollAgainstLinux makes the same calls on both kernels.
func TestEpollAgainstLinux(t *testing.T) {
	script := func(s *side) (log []string) {
		defer s.closeAll()
		note := func(outcome string) { log = append(log, outcome) }
		note(s.open(syscall.SYS_EPOLL_CREATE1, 0) + s.open(syscall.SYS_EPOLL_CREATE1, syscall.EPOLL_CLOEXEC))
		note(s.open(syscall.SYS_EVENTFD2, 0, syscall.O_NONBLOCK) + s.open(syscall.SYS_EVENTFD2, 2, syscall.O_NONBLOCK|1))
		ctl := func(e, op, slot int, bits uint32) {
			note(s.result(syscall.SYS_EPOLL_CTL, s.fds[e], op, s.fds[slot], bytesOf([]syscall.EpollEvent{{Events: bits, Fd: int32(slot)}})))
		}
		wait := func(e, most int) {
			events := make([]syscall.EpollEvent, most)
			note(fmt.Sprint(s.result(syscall.SYS_EPOLL_PWAIT, s.fds[e], bytesOf(events), most, 0, 0), events, s.poll()))
		}
		move := func(trap uintptr, slot int, n uint64) {
			count := []uint64{n}
			note(fmt.Sprint(s.result(trap, s.fds[slot], bytesOf(count), 8), count))
		}
		const add, mod, del = syscall.EPOLL_CTL_ADD, syscall.EPOLL_CTL_MOD, syscall.EPOLL_CTL_DEL
		for _, c := range [][3]int{{0, mod, 2}, {0, add, 2}, {0, add, 2}, {0, add, 0}, {2, add, 3}, {1, add, 0}, {0, add, 1}} {
			ctl(c[0], c[1], c[2], pollIn)
		}
		for _, bits := range []uint32{pollIn, pollIn | edgeTriggered, pollIn | syscall.EPOLLONESHOT} {
			ctl(0, mod, 2, bits)
			for range 2 {
				wait(0, 2)
				move(syscall.SYS_WRITE, 2, 5)
				wait(1, 2)
				wait(0, 2)
			}
			move(syscall.SYS_READ, 2, 0)
			move(syscall.SYS_READ, 2, 0)
		}
		ctl(0, mod, 2, pollOut)
		ctl(0, add, 3, pollIn)
		for range 3 { // they take turns
			wait(0, 1)
			move(syscall.SYS_READ, 3, 0)
		}
		move(syscall.SYS_WRITE, 2, 1<<64-2)
		move(syscall.SYS_WRITE, 2, 1)
		wait(0, 2)
		ctl(0, del, 2, 0)
		ctl(0, del, 2, 0)
		return log
	}
	run(t, "", func(t *testing.T, k *Kernel) {
		want, got := script(&side{seen: map[error]bool{}}), script(&side{k: k, seen: map[error]bool{}})
		for i := range want {
			check(t, fmt.Sprint("call ", i), got[i], want[i])
		}
	})
}

func TestNameServer(t *testing.T) {
	run(t, "", func(t *testing.T, k *Kernel) {
		const head, in = "id\x01\x00\x00\x01\x00\x00\x00\x00\x00\x00", "\x00\x01"
		fd := udp(t, k, "0.0.0.0:0")
		for query, want := range map[string]string{
			head + "\x01A\x00\x00\x01" + in: "8580 1 [10 0 0 1]",
			head + "\x01a\x00\x00\x1c" + in: "8580 0 [0 28 0 1]",
			head + "\x01b\x00\x00\x01" + in: "8583 0 [0 1 0 1]",
			head + "\x09a\x00\x00\x01" + in: "none",
			head + "\x01a":                  "none",
			"":                              "none",
		} {
			k.Send(fd, []byte(query), nameServer)
			p, got := make([]byte, 512), "none"
			if n, err := k.Read(fd, p); err == nil {
				got = fmt.Sprintf("%x %d %d", p[2:4], p[7], p[n-4:n])
			}
			check(t, fmt.Sprintf("%q", query), got, want)
		}
	})
}
