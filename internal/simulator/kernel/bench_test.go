//go:build linux

package kernel

import (
	"net/netip"
	"runtime"
	"syscall"
	"testing"
	"time"
)

// BenchmarkRoundTrip sends a byte to another goroutine, which sends it back.
func BenchmarkRoundTrip(b *testing.B) {
	k := NewNetwork(1).Machine("a", netip.MustParseAddr("10.0.0.1"))
	here, there, err := k.Pair(syscall.SOCK_STREAM)
	if err != nil {
		b.Fatal(err)
	}
	// receive waits as package internal/poll does.
	receive := func(fd int, p []byte) bool {
		for {
			n, err := k.Read(fd, p)
			if err != syscall.EAGAIN {
				return n > 0
			}
			k.Wait(fd, Read)
		}
	}
	go func() {
		p := make([]byte, 1)
		for receive(there, p) {
			k.Write(there, p)
		}
	}()
	p := make([]byte, 1)
	b.ReportAllocs()
	for b.Loop() {
		k.Write(here, p)
		receive(here, p)
	}
	k.Close(here)
}

// BenchmarkDatagram sends a datagram and receives it.
func BenchmarkDatagram(b *testing.B) {
	once := datagramCalls(b)
	b.ReportAllocs()
	for b.Loop() {
		once()
	}
}

func TestDatagramsDoNotAllocate(t *testing.T) {
	check(t, "allocations", testing.AllocsPerRun(100, datagramCalls(t)), 0)
}

// datagramCalls returns a function that makes the system calls for one datagram.
func datagramCalls(t testing.TB) func() {
	k := NewNetwork(1).Machine("a", netip.MustParseAddr("10.0.0.1"))
	at := Inet("127.0.0.1:7")
	fd, _ := k.Socket(syscall.AF_INET, syscall.SOCK_DGRAM)
	k.Bind(fd, at)
	m := bytesOf(header(make([]byte, 100), at.appendSockaddr(nil, syscall.AF_INET), nil))
	return func() {
		for _, trap := range [...]uintptr{syscall.SYS_SENDMSG, syscall.SYS_RECVMSG} {
			if n, err, _ := k.Call(Args{Trap: trap, A: uintptr(fd), B: address(&m[0])}); n != 100 {
				t.Fatal(err)
			}
		}
	}
}

// BenchmarkForeignCall is a system call that the kernel only looks at.
func BenchmarkForeignCall(b *testing.B) {
	k := NewNetwork(1).Machine("a", netip.MustParseAddr("10.0.0.1"))
	b.ReportAllocs()
	for b.Loop() {
		if _, _, done := k.Call(Args{Trap: syscall.SYS_GETUID}); done {
			b.Fatal("not foreign")
		}
	}
}

// BenchmarkWire sends a byte to a machine in another process, which sends it back.
func BenchmarkWire(b *testing.B) {
	var machines [2]*Kernel
	var packets [2][][]byte // by receiver; memory is used again
	start := time.Now()
	for i := range machines {
		n := NewNetwork(1)
		n.Start, n.Number = start, i
		n.Wire = func(to int, _ time.Duration, packet []byte) {
			if l := len(packets[to]); l < cap(packets[to]) {
				packets[to] = packets[to][:l+1]
				packets[to][l] = append(packets[to][l][:0], packet...)
			} else {
				packets[to] = append(packets[to], append([]byte(nil), packet...))
			}
		}
		machines[i] = n.Machine("own", netip.AddrFrom4([4]byte{10, 0, 0, byte(i)}))
		n.Remote(1-i, "other", netip.AddrFrom4([4]byte{10, 0, 0, byte(1 - i)}))
	}
	deliver := func(to int) {
		for _, p := range packets[to] {
			machines[to].net.Deliver(1-to, time.Since(start)+1, p)
		}
		packets[to] = packets[to][:0]
	}
	l, _ := machines[1].Socket(syscall.AF_INET, syscall.SOCK_STREAM)
	machines[1].Bind(l, Inet("0.0.0.0:80"))
	machines[1].Listen(l, 1)
	client, _ := machines[0].Socket(syscall.AF_INET, syscall.SOCK_STREAM)
	machines[0].Connect(client, Inet("10.0.0.1:80"))
	deliver(1)
	deliver(0)
	server, _, err := machines[1].Accept(l)
	if err != nil {
		b.Fatal(err)
	}
	p := make([]byte, 1)
	b.ReportAllocs()
	for b.Loop() {
		machines[0].Write(client, p)
		deliver(1)
		machines[1].Read(server, p)
		machines[1].Write(server, p)
		deliver(0)
		if n, err := machines[0].Read(client, p); n != 1 {
			b.Fatal(err)
		}
	}
}

// BenchmarkWrite writes 100 bytes, to a log or over a page, as the plain system call
// does and on a disk that may lose them.
func BenchmarkWrite(b *testing.B) {
	p := make([]byte, 4096)
	for _, test := range []struct {
		name  string
		flags int
		args  Args
	}{
		{"append", syscall.O_APPEND, Args{Trap: syscall.SYS_WRITE, B: address(&p[0]), C: 100}},
		{"page", 0, Args{Trap: syscall.SYS_PWRITE64, B: address(&p[0]), C: 4096}},
	} {
		k := NewNetwork(1).Machine("a", netip.MustParseAddr("10.0.0.1"))
		if err := k.Root(b.TempDir()); err != nil {
			b.Fatal(err)
		}
		name := b.TempDir() + "/file" // in memory, if TMPDIR is
		fd, err := call(k, syscall.SYS_OPENAT, cwd, name, test.flags|syscall.O_CREAT|syscall.O_RDWR, 0o600)
		if err != nil {
			b.Fatal(err)
		}
		test.args.A = uintptr(fd)
		b.Run(test.name+"/plain", func(b *testing.B) {
			for b.Loop() {
				raw(test.args)
			}
		})
		b.Run(test.name+"/disk", func(b *testing.B) {
			b.ReportAllocs()
			for i := 0; b.Loop(); i++ {
				if _, err, _ := k.Call(test.args); err != 0 {
					b.Fatal(err)
				}
				if i%100 == 99 { // a sync, without its time
					k.files.open[fd].inode.last(k.files.disk.count)
				}
			}
		})
	}
	runtime.KeepAlive(p)
}

// BenchmarkOpen opens a file and closes it, four folders down.
func BenchmarkOpen(b *testing.B) {
	dir := b.TempDir()
	k := NewNetwork(1).Machine("a", netip.MustParseAddr("10.0.0.1"))
	for _, test := range []string{"plain", "real", "own"} {
		b.Run(test, func(b *testing.B) {
			if test == "own" {
				if err := k.Root(b.TempDir()); err != nil {
					b.Fatal(err)
				}
			}
			machine := k
			if test == "plain" {
				machine = nil
			}
			b.ReportAllocs()
			for b.Loop() {
				fd, err := call(machine, syscall.SYS_OPENAT, cwd, dir+"/file", syscall.O_CREAT|syscall.O_RDWR, 0o600)
				if err != nil {
					b.Fatal(err)
				}
				call(machine, syscall.SYS_CLOSE, fd)
			}
		})
	}
}

// BenchmarkReplace replaces a file of a machine as servers do, by a relative name that is six
// directories down, with the calls of package os.
func BenchmarkReplace(b *testing.B) {
	k := NewNetwork(1).Machine("a", netip.MustParseAddr("10.0.0.1"))
	if err := k.Root(b.TempDir()); err != nil {
		b.Fatal(err)
	}
	must := func(trap uintptr, args ...any) int {
		n, err := call(k, trap, args...)
		if err != nil {
			b.Fatal(callName(trap), err)
		}
		return n
	}
	dir := "data"
	for range 6 {
		must(syscall.SYS_MKDIRAT, cwd, dir, 0o700)
		dir += "/d"
	}
	name, temporary, st := dir, dir+".tmp", new(syscall.Stat_t)
	b.ReportAllocs()
	for b.Loop() {
		fd := must(syscall.SYS_OPENAT, cwd, temporary, syscall.O_CREAT|syscall.O_WRONLY, 0o600)
		for range 2 {
			must(syscall.SYS_FCNTL, fd, syscall.F_SETFL, must(syscall.SYS_FCNTL, fd, syscall.F_GETFL)^syscall.O_NONBLOCK)
		}
		must(syscall.SYS_CLOSE, fd)
		must(sysRenameat2, cwd, temporary, cwd, name, 0)
		must(sysFstatat, cwd, name, st, 0)
		k.files.disk.last(k.files.disk.count, nil) // a sync, without its time
	}
}
