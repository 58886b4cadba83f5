//go:build linux

package kernel

import (
	"flag"
	"fmt"
	"math/rand"
	"net/netip"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/internal/base/testhost"
	"github.com/ijongo/ijongo/internal/base/testslow"
)

var socketSeeds = flag.Int("socketseeds", 100, "compare `N` random sequences of each kind of socket with Linux")

// A family of sockets whose calls are mixed in one sequence.
type socketMix struct {
	name     string
	families []int
	kinds    []int
	reaches  []syscall.Errno // so that the sequences are known to go far enough
}

var (
	tcpErrors  = []syscall.Errno{syscall.ECONNRESET, syscall.EPIPE, syscall.ECONNREFUSED, syscall.EALREADY, syscall.EADDRINUSE}
	udpErrors  = []syscall.Errno{syscall.ECONNREFUSED, syscall.EPIPE, syscall.EDESTADDRREQ, syscall.EADDRINUSE}
	unixErrors = []syscall.Errno{syscall.ECONNRESET, syscall.EPIPE, syscall.ECONNREFUSED, syscall.EADDRINUSE}
)

var socketMixes = []socketMix{
	{"tcp4", []int{syscall.AF_INET}, []int{syscall.SOCK_STREAM}, tcpErrors},
	{"tcp", []int{syscall.AF_INET, syscall.AF_INET6}, []int{syscall.SOCK_STREAM}, tcpErrors},
	{"udp4", []int{syscall.AF_INET}, []int{syscall.SOCK_DGRAM}, udpErrors},
	{"udp", []int{syscall.AF_INET, syscall.AF_INET6}, []int{syscall.SOCK_DGRAM}, udpErrors},
	{"unix", []int{syscall.AF_UNIX}, []int{syscall.SOCK_STREAM}, unixErrors},
	{"unixgram", []int{syscall.AF_UNIX}, []int{syscall.SOCK_DGRAM}, []syscall.Errno{syscall.EPERM, syscall.EPIPE, syscall.ECONNREFUSED}},
	{"unixpacket", []int{syscall.AF_UNIX}, []int{syscall.SOCK_SEQPACKET}, unixErrors},
	{"unixmixed", []int{syscall.AF_UNIX}, []int{syscall.SOCK_STREAM, syscall.SOCK_DGRAM, syscall.SOCK_SEQPACKET}, []syscall.Errno{syscall.EPROTOTYPE}},
}

// TestSocketsAgainstLinux_Slow makes seeded random calls on the real kernel and on the simulated
// one. Each must have the same result on both, and after each poll must say the same of all sockets.
func TestSocketsAgainstLinux_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	if !ownNetwork(t) {
		return
	}
	defer func(n int) { queuedDatagrams = n }(queuedDatagrams)
	queuedDatagrams = 10 // as in a new network namespace
	port := uint16(1024)
	for _, mix := range socketMixes {
		t.Run(mix.name, func(t *testing.T) {
			seen := map[error]bool{}
			for seed := range int64(*socketSeeds) {
				// Linux may finish a call in the background, or give two sockets the same
				// ephemeral port. A difference counts if it shows again with pauses.
				var log []string
				for _, pause := range []time.Duration{0, time.Millisecond, 3 * time.Millisecond} {
					port = 1024 + (port+2)%30000
					if log = compareSockets(t, mix, seed, port, pause, seen); log == nil {
						break
					}
				}
				if log != nil {
					t.Fatalf("seed %d:\n%s", seed, strings.Join(log, "\n"))
				}
			}
			for _, err := range mix.reaches {
				if !seen[err] {
					t.Errorf("no call has failed with %q", err)
				}
			}
		})
	}
}

// ownNetwork reports whether the test runs in a network namespace of its own, with only the
// loopback interface. If not, it runs the test again in one.
func ownNetwork(t *testing.T) bool {
	const inside = "KERNEL_TEST_NAMESPACE"
	if os.Getenv(inside) != "" {
		fd := must[int](t)(syscall.Socket(syscall.AF_INET, syscall.SOCK_DGRAM, 0))
		defer syscall.Close(fd)
		request := make([]byte, 40) // struct ifreq
		copy(request, "lo")
		request[syscall.IFNAMSIZ] = syscall.IFF_UP
		must[int](t)(call(nil, syscall.SYS_IOCTL, fd, syscall.SIOCSIFFLAGS, request))
		return true
	}
	pattern := "^" + t.Name() + "$"
	if _, sub, ok := strings.Cut(flag.Lookup("test.run").Value.String(), "/"); ok {
		pattern += "/" + sub
	}
	cmd := exec.CommandContext(t.Context(), "/proc/self/exe", "-test.run="+pattern, fmt.Sprint("-socketseeds=", *socketSeeds))
	cmd.Env = append(os.Environ(), inside+"=1")
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:  syscall.CLONE_NEWUSER | syscall.CLONE_NEWNET,
		UidMappings: []syscall.SysProcIDMap{{HostID: os.Geteuid(), Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{HostID: os.Getegid(), Size: 1}},
	}
	switch out, err := cmd.CombinedOutput(); {
	case cmd.ProcessState == nil:
		testhost.Lacks(t, "needs user and network namespaces: ", err)
	case err != nil:
		t.Errorf("%v\n%s", err, out)
	}
	return false
}

// compareSockets runs one sequence. If the kernels differ, it returns what has happened.
func compareSockets(t *testing.T, mix socketMix, seed int64, port uint16, pause time.Duration, seen map[error]bool) (log []string) {
	synctest.Test(t, func(t *testing.T) { // its clock stands still
		k := NewNetwork(1).Machine("a", netip.MustParseAddr("10.0.0.1"))
		defer k.Exit()
		linux, simulation := &side{dir: t.TempDir(), port: port, seen: seen}, &side{k: k, dir: t.TempDir(), port: port, seen: map[error]bool{}}
		defer linux.closeAll()
		defer simulation.closeAll()
		g := &generator{Rand: rand.New(rand.NewSource(seed)), socketMix: mix, sim: simulation}
		rest := syscall.NsecToTimespec(int64(pause))
		for range 120 {
			c := g.next()
			want, got := c.do(linux), c.do(simulation)
			if pause > 0 {
				syscall.Nanosleep(&rest, nil)
			}
			want, got = want+linux.poll(), got+simulation.poll()
			if log = append(log, fmt.Sprint(c.name, " ", c.slot, c.text, ": ", want)); got != want {
				log = append(log, "in the simulation: "+got)
				return
			}
		}
		log = nil
	})
	return log
}

// A side is one of the two kernels, with the descriptors of a sequence.
type side struct {
	k    *Kernel // nil is Linux
	fds  []int   // by slot; -1 if closed
	dir  string  // for unix sockets
	port uint16  // the first of two that the sequence binds
	seen map[error]bool
}

// call makes a system call, and puts the outcome in words.
func (s *side) call(trap uintptr, args ...any) (n int, outcome string, ok bool) {
	n, err := call(s.k, trap, args...)
	if err != nil {
		s.seen[err] = true
		return 0, err.Error(), false
	}
	return n, fmt.Sprint(n), true
}

func (s *side) result(trap uintptr, args ...any) string {
	_, outcome, _ := s.call(trap, args...)
	return outcome
}

// open makes a call that returns a descriptor, and gives that the next slot.
func (s *side) open(trap uintptr, args ...any) string {
	fd, outcome, ok := s.call(trap, args...)
	if !ok {
		return outcome
	}
	s.fds = append(s.fds, fd)
	return fmt.Sprint("socket ", len(s.fds)-1)
}

func (s *side) closeAll() {
	for _, fd := range s.fds {
		s.call(syscall.SYS_CLOSE, fd)
	}
}

func (s *side) poll() (text string) {
	entries := []pollEntry{{fd: -1}}
	for _, fd := range s.fds {
		entries = append(entries, pollEntry{fd: int32(fd), events: pollIn | pollOut | pollRdHup})
	}
	text = "; poll " + s.result(syscall.SYS_PPOLL, bytesOf(entries), len(entries), make([]byte, 16), 0)
	for slot, e := range entries[1:] {
		if e.fd >= 0 {
			text += fmt.Sprintf(" %d:%x", slot, e.revents)
		}
	}
	return text
}

func bytesOf[T any](v []T) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(&v[0])), len(v)*int(unsafe.Sizeof(v[0])))
}

// A nameBuffer gets a struct sockaddr.
type nameBuffer struct {
	b    []byte
	size []uint32
}

func newNameBuffer() nameBuffer { return nameBuffer{make([]byte, 128), []uint32{128}} }

// show puts an address in words, without what the kernel was free to choose.
func (s *side) show(n nameBuffer) string {
	if n.size[0] == 0 || n.size[0] == 128 {
		return " no address"
	}
	a, err := parseAddr(n.b[:n.size[0]])
	switch {
	case err != nil:
		return " " + err.Error()
	case a.Port >= firstEphemeral:
		return fmt.Sprint(" ", n.size[0], " ", a.IP, ":ephemeral")
	case a.IP.IsValid():
		return fmt.Sprint(" ", n.size[0], " ", a)
	case len(a.Path) == 6 && !a.named():
		return " autobound"
	}
	return fmt.Sprintf(" %d %q", int(n.size[0])-len(a.Path), strings.TrimPrefix(a.Path, s.dir))
}
