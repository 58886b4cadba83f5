//go:build linux

package kernel

import (
	"fmt"
	"net/netip"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

// The tests run in bubbles of testing/synctest: simulated time costs none.
func run(t *testing.T, name string, f func(t *testing.T, k *Kernel)) {
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			f(t, NewNetwork(1).Machine("a", netip.MustParseAddr("10.0.0.1")))
		})
	})
}

func check(t *testing.T, what string, got, want any) {
	t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("%s: %v, want %v", what, got, want)
	}
}

func must[T any](t *testing.T) func(T, error) T {
	return func(v T, err error) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

// listen is a socket at an address that others can connect to.
func listen(t *testing.T, k *Kernel, at string, backlog int) int {
	t.Helper()
	fd := must[int](t)(k.Socket(syscall.AF_INET, syscall.SOCK_STREAM))
	if err := k.Bind(fd, Inet(at)); err != nil {
		t.Fatal(err)
	}
	if err := k.Listen(fd, backlog); err != nil {
		t.Fatal(err)
	}
	return fd
}

// dial connects and waits for the outcome.
func dial(t *testing.T, k *Kernel, to string) (fd int, outcome error) {
	t.Helper()
	fd = must[int](t)(k.Socket(syscall.AF_INET, syscall.SOCK_STREAM))
	if err := k.Connect(fd, Inet(to)); err != syscall.EINPROGRESS {
		return fd, err
	}
	if err := k.Wait(fd, Write); err != nil {
		t.Fatal(err)
	}
	if e := must[int](t)(k.Option(fd, syscall.SOL_SOCKET, syscall.SO_ERROR)); e != 0 {
		return fd, syscall.Errno(e)
	}
	return fd, nil
}

// pair is a connection: the client's end and the server's.
func pair(t *testing.T, k *Kernel) (client, server int) {
	t.Helper()
	l := listen(t, k, "127.0.0.1:0", 1)
	local, _, _ := k.Names(l)
	client, err := dial(t, k, local.String())
	if err != nil {
		t.Fatal(err)
	}
	if err := k.Wait(l, Read); err != nil {
		t.Fatal(err)
	}
	server, _, err = k.Accept(l)
	if err != nil {
		t.Fatal(err)
	}
	return client, server
}

func read(k *Kernel, fd int) string {
	b := make([]byte, 100)
	n, err := k.Read(fd, b)
	if err != nil {
		return err.Error()
	}
	return fmt.Sprintf("%q", b[:n])
}

func TestStream(t *testing.T) {
	run(t, "echo", func(t *testing.T, k *Kernel) {
		client, server := pair(t, k)
		k.Write(client, []byte("ping"))
		check(t, "server reads", read(k, server), `"ping"`)
		check(t, "and then", read(k, server), syscall.EAGAIN)
		k.Write(server, []byte("pong"))
		check(t, "client reads", read(k, client), `"pong"`)
	})
	run(t, "half close", func(t *testing.T, k *Kernel) {
		client, server := pair(t, k)
		k.Write(client, []byte("all"))
		k.Shutdown(client, syscall.SHUT_WR)
		check(t, "server reads", read(k, server), `"all"`)
		check(t, "then the end", read(k, server), `""`)
		k.Write(server, []byte("answer"))
		check(t, "client reads", read(k, client), `"answer"`)
		_, err := k.Write(client, []byte("more"))
		check(t, "client writes", err, syscall.EPIPE)
	})
	run(t, "close with unread data resets", func(t *testing.T, k *Kernel) {
		client, server := pair(t, k)
		k.Write(client, []byte("lost"))
		k.Close(server)
		check(t, "client reads", read(k, client), syscall.ECONNRESET)
		check(t, "and then", read(k, client), `""`)
		_, err := k.Write(client, []byte("x"))
		check(t, "client writes", err, syscall.EPIPE)
	})
	run(t, "write to a closed socket", func(t *testing.T, k *Kernel) {
		client, server := pair(t, k)
		k.Close(server)
		_, err := k.Write(client, []byte("x"))
		check(t, "first write", err, nil)
		_, err = k.Write(client, []byte("x"))
		check(t, "second write", err, syscall.EPIPE)
		check(t, "client reads", read(k, client), `""`)
	})
	run(t, "SO_LINGER 0 resets", func(t *testing.T, k *Kernel) {
		client, server := pair(t, k)
		k.SetOption(server, syscall.SOL_SOCKET, syscall.SO_LINGER, 0)
		k.Close(server)
		check(t, "client reads", read(k, client), syscall.ECONNRESET)
	})
	run(t, "SO_ERROR tells of a reset, once", func(t *testing.T, k *Kernel) {
		client, server := pair(t, k)
		k.SetOption(server, syscall.SOL_SOCKET, syscall.SO_LINGER, 0)
		k.Close(server)
		check(t, "error", must[int](t)(k.Option(client, syscall.SOL_SOCKET, syscall.SO_ERROR)), int(syscall.ECONNRESET))
		check(t, "and then", must[int](t)(k.Option(client, syscall.SOL_SOCKET, syscall.SO_ERROR)), 0)
		check(t, "client reads", read(k, client), `""`)
	})
	run(t, "full buffers", func(t *testing.T, k *Kernel) {
		client, server := pair(t, k)
		n := must[int](t)(k.Write(client, make([]byte, 100<<20)))
		check(t, "written", n, tcpSend+tcpReceive)
		_, err := k.Write(client, []byte("x"))
		check(t, "then", err, syscall.EAGAIN)
		go func() {
			time.Sleep(time.Second)
			k.Read(server, make([]byte, 2<<20))
		}()
		start := time.Now()
		check(t, "wait", k.Wait(client, Write), nil)
		check(t, "until somebody reads", time.Since(start), time.Second)
	})
}

func TestConnect(t *testing.T) {
	run(t, "refused", func(t *testing.T, k *Kernel) {
		_, err := dial(t, k, "127.0.0.1:80")
		check(t, "nobody listens", err, syscall.ECONNREFUSED)
	})
	run(t, "unreachable", func(t *testing.T, k *Kernel) {
		_, err := dial(t, k, "192.0.2.1:80")
		check(t, "no such machine", err, syscall.ENETUNREACH)
	})
	run(t, "backlog", func(t *testing.T, k *Kernel) {
		l := listen(t, k, "0.0.0.0:80", 1)
		dial(t, k, "127.0.0.1:80")
		dial(t, k, "10.0.0.1:80")
		go func() {
			time.Sleep(2 * time.Second)
			k.Accept(l)
		}()
		start := time.Now()
		_, err := dial(t, k, "127.0.0.1:80")
		check(t, "the third one", err, nil)
		check(t, "knocks at 0, 1 and 3 seconds", time.Since(start), 3*time.Second)
	})
	run(t, "nobody ever accepts", func(t *testing.T, k *Kernel) {
		listen(t, k, "0.0.0.0:80", 0)
		dial(t, k, "127.0.0.1:80")
		_, err := dial(t, k, "127.0.0.1:80")
		check(t, "outcome", err, syscall.ETIMEDOUT)
	})
	run(t, "listener closes", func(t *testing.T, k *Kernel) {
		l := listen(t, k, "0.0.0.0:80", 9)
		fd, _ := dial(t, k, "127.0.0.1:80")
		k.Close(l)
		check(t, "client reads", read(k, fd), syscall.ECONNRESET)
		_, err := dial(t, k, "127.0.0.1:80")
		check(t, "and the next one", err, syscall.ECONNREFUSED)
	})
}

func TestBind(t *testing.T) {
	for _, c := range []struct {
		first, second string
		want          error
	}{
		{"127.0.0.1:80", "127.0.0.1:80", syscall.EADDRINUSE},
		{"127.0.0.1:80", "127.0.0.2:80", nil},
		{"127.0.0.1:80", "0.0.0.0:80", syscall.EADDRINUSE},
		{"127.0.0.1:80", "[::]:80", syscall.EADDRINUSE}, // which hears both versions
		{"127.0.0.1:80", "[::1]:80", nil},
		{"127.0.0.1:80", "10.0.0.2:80", syscall.EADDRNOTAVAIL},
		{"127.0.0.1:0", "127.0.0.1:0", nil},
	} {
		run(t, c.first+" "+c.second, func(t *testing.T, k *Kernel) {
			for i, at := range []string{c.first, c.second} {
				fd := must[int](t)(k.Socket(syscall.AF_INET6, syscall.SOCK_STREAM))
				k.SetOption(fd, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1)
				err := k.Bind(fd, Inet(at))
				k.Listen(fd, 1)
				if i == 1 {
					check(t, "second", err, c.want)
				}
			}
		})
	}
}

func TestWait(t *testing.T) {
	run(t, "deadline", func(t *testing.T, k *Kernel) {
		client, _ := pair(t, k)
		start := time.Now()
		k.SetDeadline(client, Read, time.Minute)
		check(t, "wait", k.Wait(client, Read), ErrDeadline)
		check(t, "after", time.Since(start), time.Minute)
		k.SetDeadline(client, Read, 0)
		go func() {
			time.Sleep(time.Second)
			k.SetDeadline(client, Read, -1)
		}()
		check(t, "one that is set while we wait", k.Wait(client, Read), ErrDeadline)
		check(t, "for writes there is none", k.Wait(client, Write), nil)
	})
	run(t, "unblock", func(t *testing.T, k *Kernel) {
		client, _ := pair(t, k)
		go k.Unblock(client)
		check(t, "wait", k.Wait(client, Read), ErrUnblocked)
	})
}

func TestDatagrams(t *testing.T) {
	socket := func(t *testing.T, k *Kernel, at string) int {
		fd := must[int](t)(k.Socket(syscall.AF_INET, syscall.SOCK_DGRAM))
		if err := k.Bind(fd, Inet(at)); err != nil {
			t.Fatal(err)
		}
		return fd
	}
	run(t, "there and back", func(t *testing.T, k *Kernel) {
		a, b := socket(t, k, "127.0.0.1:1"), socket(t, k, "0.0.0.0:2")
		k.Send(a, []byte("one"), Inet("127.0.0.1:2"))
		k.Send(a, []byte("two"), Inet("10.0.0.1:2"))
		p := make([]byte, 2)
		n, whole, from, err := k.Receive(b, p, 0)
		check(t, "cut off", fmt.Sprint(string(p[:n]), whole, from, err), "on3 127.0.0.1:1 <nil>")
		check(t, "next", read(k, b), `"two"`)
	})
	run(t, "nobody there", func(t *testing.T, k *Kernel) {
		a := socket(t, k, "127.0.0.1:1")
		_, err := k.Send(a, []byte("x"), Inet("127.0.0.1:2"))
		check(t, "send", err, nil)
		k.Connect(a, Inet("127.0.0.1:2"))
		k.Write(a, []byte("x"))
		check(t, "who is connected hears of it", read(k, a), syscall.ECONNREFUSED)
	})
	run(t, "full", func(t *testing.T, k *Kernel) {
		a, b := socket(t, k, "127.0.0.1:1"), socket(t, k, "127.0.0.1:2")
		for range 1000 {
			k.Send(a, make([]byte, 1000), Inet("127.0.0.1:2"))
		}
		n := 0
		for read(k, b) != syscall.EAGAIN.Error() {
			n++
		}
		check(t, "came through", n, 121)
	})
}

func TestPipe(t *testing.T) {
	run(t, "end", func(t *testing.T, k *Kernel) {
		r, w, _ := k.Pipe()
		k.Write(w, []byte("x"))
		k.Close(w)
		check(t, "read", read(k, r), `"x"`)
		check(t, "then", read(k, r), `""`)
	})
	run(t, "broken", func(t *testing.T, k *Kernel) {
		r, w, _ := k.Pipe()
		k.Close(r)
		_, err := k.Write(w, []byte("x"))
		check(t, "write", err, syscall.EPIPE)
	})
}

// Two machines: what one sends arrives at the other after a time that follows from the seed.
func TestLatency(t *testing.T) {
	trip := func(seed uint64) (d time.Duration) {
		synctest.Test(t, func(t *testing.T) {
			n := NewNetwork(seed)
			n.Latency = time.Millisecond
			a := n.Machine("a", netip.MustParseAddr("10.0.0.1"))
			b := n.Machine("b", netip.MustParseAddr("10.0.0.2"))
			l := listen(t, b, "10.0.0.2:80", 1)
			c, err := dial(t, a, "10.0.0.2:80")
			check(t, "dial", err, nil)
			s, from, _ := b.Accept(l)
			check(t, "from", from.IP, "10.0.0.1")
			start := time.Now()
			for range 10 {
				a.Write(c, []byte("x"))
				check(t, "wait", b.Wait(s, Read), nil)
				check(t, "read", read(b, s), `"x"`)
			}
			d = time.Since(start)
		})
		return d
	}
	if d := trip(1); d <= 0 || d > 10*time.Millisecond {
		t.Errorf("ten packets took %v", d)
	}
	check(t, "the same seed", trip(1), trip(1))
	if trip(1) == trip(2) {
		t.Error("another seed takes as long")
	}
}

// A program may send and receive several datagrams in one call.
func TestMessages(t *testing.T) {
	run(t, "two", func(t *testing.T, k *Kernel) {
		a, b, _ := k.Pair(syscall.SOCK_DGRAM)
		text := []byte("onetwo")
		out := [2]syscall.Iovec{{Base: &text[0], Len: 3}, {Base: &text[3], Len: 3}}
		m := make([]multiMessage, 3)
		m[0].header = syscall.Msghdr{Iov: &out[0], Iovlen: 1}
		m[1].header = syscall.Msghdr{Iov: &out[1], Iovlen: 1}
		check(t, "sent", must[int](t)(call(k, sysSendmmsg, a, m, 2, 0)), 2)
		got := make([]byte, 30)
		for i := range m {
			m[i].header = syscall.Msghdr{Iov: &syscall.Iovec{Base: &got[10*i], Len: 10}, Iovlen: 1}
		}
		check(t, "received", must[int](t)(call(k, syscall.SYS_RECVMMSG, b, m, 3, 0)), 2)
		check(t, "texts", []string{string(got[:m[0].size]), string(got[10 : 10+m[1].size])}, "[one two]")
	})
}

func TestNetlink(t *testing.T) {
	ask := func(k *Kernel, kind byte) (answer byte, err error) {
		fd := must[int](t)(k.Socket(syscall.AF_NETLINK, syscall.SOCK_RAW))
		request := make([]byte, syscall.NLMSG_HDRLEN)
		request[4] = kind
		if _, err := k.Send(fd, request, Addr{}); err != nil {
			return 0, err
		}
		got := make([]byte, 100)
		_, _, _, err = k.Receive(fd, got, 0)
		return got[4], err
	}
	run(t, "there is no gateway", func(t *testing.T, k *Kernel) {
		answer, err := ask(k, syscall.RTM_GETROUTE)
		check(t, "answer", answer, byte(syscall.NLMSG_DONE))
		check(t, "error", err, nil)
	})
	run(t, "what is not there is refused", func(t *testing.T, k *Kernel) {
		refused := ""
		k.net.Refuse = func(what string) { refused = what }
		_, err := ask(k, syscall.RTM_GETNEIGH)
		check(t, "error", err, syscall.EOPNOTSUPP)
		check(t, "refused", refused, "netlink request 30")
	})
}
