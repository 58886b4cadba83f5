//go:build linux

package kernel

import (
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// lateFromA returns a fault of the link from a to b, which begins after a second and delays by at most a second.
func lateFromA(kind abi.FaultKind, key uint16) []Fault {
	f := seconds(FaultKind(kind), 1, 2, 1, 60)
	f.Arg = uint64(abi.NewLateness(key, int64(time.Second)))
	return []Fault{f}
}

// sendNumbers waits for that fault, and writes the bytes from 1 to n, each in a packet of its own.
func sendNumbers(k *Kernel, fd int, n byte) {
	time.Sleep(time.Second)
	for i := range n {
		k.Write(fd, []byte{i + 1})
		time.Sleep(time.Millisecond)
	}
}

// arrived reads all that a socket has got by now.
func arrived(k *Kernel, fd int) (all []byte) {
	p := make([]byte, 100)
	for {
		n, err := k.Read(fd, p)
		if err != nil {
			return all
		}
		all = append(all, p[:n]...)
	}
}

func TestJitter(t *testing.T) {
	udp := func(t *testing.T, a, b *Kernel) (from, to int) {
		from = must[int](t)(a.Socket(syscall.AF_INET, syscall.SOCK_DGRAM))
		to = must[int](t)(b.Socket(syscall.AF_INET, syscall.SOCK_DGRAM))
		b.Bind(to, Inet("0.0.0.0:53"))
		a.Connect(from, Inet("10.0.0.2:53"))
		return from, to
	}
	wired(t, "datagrams overtake", lateFromA(abi.Jitter, 7), func(t *testing.T, c *cluster, a, b *Kernel) {
		from, to := udp(t, a, b)
		sendNumbers(a, from, 50)
		time.Sleep(time.Second + time.Millisecond)
		got := arrived(b, to)
		check(t, "datagrams", len(got), 50)
		check(t, "in order", slices.IsSorted(got), false)
	})
	wired(t, "a stream keeps its order", lateFromA(abi.Jitter, 7), func(t *testing.T, c *cluster, a, b *Kernel) {
		client, server := connect(t, a, b)
		sendNumbers(a, client, 50)
		got := arrived(b, server)
		check(t, "most bytes are late", len(got) < 25, true)
		time.Sleep(time.Second + time.Millisecond)
		got = append(got, arrived(b, server)...)
		check(t, "bytes", len(got), 50)
		check(t, "in order", slices.IsSorted(got), true)
	})
	wired(t, "one datagram", lateFromA(abi.SlowPacket, 2), func(t *testing.T, c *cluster, a, b *Kernel) {
		from, to := udp(t, a, b)
		sendNumbers(a, from, 4)
		time.Sleep(990 * time.Millisecond)
		check(t, "on time", string(arrived(b, to)), "\x01\x03\x04")
		time.Sleep(10 * time.Millisecond)
		check(t, "late", string(arrived(b, to)), "\x02")
	})
	wired(t, "a connection overtakes another", lateFromA(abi.SlowPacket, 1), func(t *testing.T, c *cluster, a, b *Kernel) {
		client, server := connect(t, a, b)
		listen(t, b, "0.0.0.0:81", 1)
		sendNumbers(a, client, 2)
		_, err := dial(t, a, "10.0.0.2:81")
		check(t, "the second connection", err, nil)
		check(t, "bytes of the first by then", len(arrived(b, server)), 0)
		time.Sleep(time.Second)
		check(t, "later", string(arrived(b, server)), "\x01\x02")
	})
}
