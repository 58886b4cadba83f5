// Package sockets uses sockets as programs do. Its tests pass on Linux and under a seed.
package sockets

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"syscall"
	"testing"
	"time"

	"golang.org/x/net/dns/dnsmessage"
	"golang.org/x/net/nettest"
	"golang.org/x/sys/unix"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func closing[T io.Closer](t *testing.T, c T) T {
	t.Cleanup(func() { c.Close() })
	return c
}

func pair(network string) (client, server net.Conn) {
	l := must(nettest.NewLocalListener(network))
	defer l.Close()
	client = must(net.Dial(network, l.Addr().String()))
	return client, must(l.Accept())
}

func TestConn(t *testing.T) {
	for _, network := range []string{"tcp", "unix", "unixpacket"} {
		t.Run(network, func(t *testing.T) {
			nettest.TestConn(t, func() (net.Conn, net.Conn, func(), error) {
				a, b := pair(network)
				return a, b, func() { a.Close(); b.Close() }, nil
			})
		})
	}
}

func listenPacket(t *testing.T, network, address string) net.PacketConn {
	c := closing(t, must(net.ListenPacket(network, address)))
	c.SetDeadline(time.Now().Add(time.Minute))
	return c
}

func dialTo(t *testing.T, c net.PacketConn) net.Conn {
	return closing(t, must(net.Dial(c.LocalAddr().Network(), c.LocalAddr().String())))
}

func TestResolverWithDial(t *testing.T) {
	server := listenPacket(t, "udp", "127.0.0.1:0")
	go func() {
		p := make([]byte, 1500)
		n, from, _ := server.ReadFrom(p)
		var m dnsmessage.Message
		if m.Unpack(p[:n]) == nil {
			header := dnsmessage.ResourceHeader{Name: m.Questions[0].Name, Class: dnsmessage.ClassINET}
			m.Response, m.Answers = true, []dnsmessage.Resource{{Header: header, Body: &dnsmessage.AResource{A: [4]byte{127, 0, 0, 9}}}}
			server.WriteTo(must(m.Pack()), from)
		}
	}()
	r := net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) { return dialTo(t, server), nil }}
	if ips, err := r.LookupIP(t.Context(), "ip4", "service.test."); err != nil || ips[0].String() != "127.0.0.9" {
		t.Errorf("got %v, %v", ips, err)
	}
}

func TestUnknownName(t *testing.T) {
	if os.Getenv("IJONGO_SEED") == "" {
		t.Skip("would ask the host's name server")
	}
	_, host := net.LookupHost("service.test")
	_, text := net.LookupTXT("service.test")
	for _, err := range []error{host, text} {
		if e, ok := errors.AsType[*net.DNSError](err); !ok || !e.IsNotFound {
			t.Errorf("got %v, want no such host", err)
		}
	}
}

// The simulation has its own /etc/hosts, which is the same file by name and by descriptor.
func TestHostsFile(t *testing.T) {
	if !os.SameFile(must(os.Stat("/etc/hosts")), must(closing(t, must(os.Open("/etc/hosts"))).Stat())) {
		t.Error("stat and fstat disagree")
	}
}

func TestDatagramsInOrder(t *testing.T) {
	for _, c := range []struct {
		network, address string
		count            int
	}{{"udp", "127.0.0.1:0", 50}, {"unixgram", t.TempDir() + "/s", 2000}} { // more than the buffers hold
		server := listenPacket(t, c.network, c.address)
		client := dialTo(t, server)
		go func() {
			for i := range c.count {
				client.Write([]byte{byte(i)})
			}
		}()
		time.Sleep(50 * time.Millisecond)
		for i, p := 0, []byte{0}; i < c.count; i++ {
			if _, _, err := server.ReadFrom(p); err != nil || p[0] != byte(i) {
				t.Fatalf("%s: datagram %d is %d, %v", c.network, i, p[0], err)
			}
		}
	}
}

func TestConnectedIgnoresOthers(t *testing.T) {
	peer := listenPacket(t, "udp", "127.0.0.1:0")
	c, p := dialTo(t, peer), make([]byte, 10)
	must(listenPacket(t, "udp", ":0").WriteTo([]byte("other"), c.LocalAddr()))
	must(peer.WriteTo([]byte("peer"), c.LocalAddr()))
	if got := string(p[:must(c.Read(p))]); got != "peer" {
		t.Errorf("heard %q", got)
	}
}

func TestGroupOfTwo(t *testing.T) {
	lo, group := must(net.InterfaceByName("lo")), &net.UDPAddr{IP: net.IPv4(239, 2, 2, 2), Port: 7020}
	members := []*net.UDPConn{closing(t, must(net.ListenMulticastUDP("udp4", lo, group))), closing(t, must(net.ListenMulticastUDP("udp4", lo, group)))}
	must(members[0].WriteTo([]byte("x"), group))
	for _, c := range members {
		c.SetDeadline(time.Now().Add(time.Minute))
		must(c.Read(make([]byte, 1)))
	}
}

func TestRawConn(t *testing.T) {
	client, server := pair("unix")
	defer client.Close()
	must(client.(*net.UnixConn).SyscallConn()).Control(func(fd uintptr) {
		entries := []unix.PollFd{{Fd: int32(fd), Events: unix.POLLIN}}
		if must(unix.Poll(entries, 0)) != 0 {
			t.Errorf("an idle connection has events %#x", entries[0].Revents)
		}
		time.AfterFunc(time.Millisecond, func() { server.Close() })
		for _, err := unix.Poll(entries, -1); err == unix.EINTR; {
			_, err = unix.Poll(entries, -1)
		}
		if entries[0].Revents != unix.POLLIN|unix.POLLHUP {
			t.Errorf("a closed connection has events %#x", entries[0].Revents)
		}
		want := unix.Ucred{Pid: int32(os.Getpid()), Uid: uint32(os.Geteuid()), Gid: uint32(os.Getegid())}
		if got := must(unix.GetsockoptUcred(int(fd), unix.SOL_SOCKET, unix.SO_PEERCRED)); *got != want {
			t.Errorf("the peer is %v, want %v", *got, want)
		}
		if size := must(unix.GetsockoptInt(int(fd), unix.SOL_SOCKET, unix.SO_RCVBUF)); size < 4096 {
			t.Errorf("SO_RCVBUF is %d", size)
		}
	})
}

// A listener goes through a unix socket as a file, as in a restart without downtime.
func TestHandOver(t *testing.T) {
	a, b := pair("unix")
	defer a.Close()
	defer b.Close()
	old := must(net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}))
	f := must(old.File())
	if _, _, err := a.(*net.UnixConn).WriteMsgUnix([]byte("x"), syscall.UnixRights(int(f.Fd())), nil); err != nil {
		t.Fatal(err)
	}
	f.Close()
	old.Close()
	control := make([]byte, 64)
	_, n, _, _, err := b.(*net.UnixConn).ReadMsgUnix(make([]byte, 1), control)
	if err != nil {
		t.Fatal(err)
	}
	fds := must(syscall.ParseUnixRights(&must(syscall.ParseSocketControlMessage(control[:n]))[0]))
	l := closing(t, must(net.FileListener(closing(t, os.NewFile(uintptr(fds[0]), "listener")))))
	client := closing(t, must(net.Dial("tcp", old.Addr().String())))
	if from := closing(t, must(l.Accept())).RemoteAddr(); from.String() != client.LocalAddr().String() {
		t.Errorf("accepted %v, want %v", from, client.LocalAddr())
	}
}

// TestFreePorts finds free ports by binding and closing them, which is flaky.
func TestFreePorts(t *testing.T) {
	if os.Getenv("FLAKY") == "" {
		t.Skip("fails with some seeds")
	}
	var addresses []string
	for range 20 {
		l := must(net.Listen("tcp", "127.0.0.1:0"))
		addresses = append(addresses, l.Addr().String())
		l.Close()
	}
	for _, a := range addresses {
		l, err := net.Listen("tcp", a)
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
	}
}
