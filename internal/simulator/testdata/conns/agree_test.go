package conns

import (
	"encoding/json"
	"flag"
	"fmt"
	"net"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/sockets"
)

var role = flag.String("role", "", "linux in a new network namespace, or kernel under a seed")

// TestAgree makes the same calls on Linux, on a node and on the simulated kernel, and compares all results.
func TestAgree(t *testing.T) {
	switch *role {
	case "":
		t.Skip("TestSocketsAgree_Slow of package simulator runs it")
	case "kernel":
		printKernelLogs(t)
		return
	}
	setUpLoopback(t)
	ofKernel := kernelLogs(t)
	var all []string
	wrong := 0
	for i, program := range programs() {
		var ofNode, want []string
		inNode(t, uint64(i), 4096, func(p *environment.Process) {
			h := p.Host("the test")
			ofNode = play(simulated(own.String(), system{listen: h.Listen, listenPacket: h.ListenPacket, dial: h.Dial}), program)
		})
		// Linux may finish a call in the background, or use an ephemeral port twice. A difference counts if it stays.
		for _, pause := range []time.Duration{0, time.Millisecond, 10 * time.Millisecond} {
			if want = play(linux(pause), program); slices.Equal(want, ofNode) && slices.Equal(want, ofKernel[i]) {
				break
			}
		}
		all = append(all, want...)
		if diff := difference(want, ofNode, "node") + difference(want, ofKernel[i], "kernel"); diff != "" {
			t.Errorf("program %d:\n%s", i, diff)
			if wrong++; wrong == 10 {
				t.FailNow()
			}
		}
	}
	for _, text := range []string{"EOF", "read: connection reset", "write: connection reset", "broken pipe", "not connected",
		"connect: connection refused", "read: connection refused", "write: connection refused", "already in use", "i/o timeout"} {
		n := len(slices.DeleteFunc(slices.Clone(all), func(line string) bool { return !strings.Contains(line, text) }))
		if t.Logf("%d of %d calls end with %q", n, len(all), text); n < 20 {
			t.Error("that is too few")
		}
	}
}

// difference returns the calls up to the first whose results differ, or "".
func difference(want, got []string, who string) string {
	for i := range want {
		if got[i] != want[i] {
			return fmt.Sprintf("%s\nbut the %s has\n%s\n", strings.Join(want[:i+1], "\n"), who, got[i])
		}
	}
	return ""
}

var (
	own        = sockets.Addr(0).Addr()
	packageNet = system{listen: net.Listen, listenPacket: net.ListenPacket, dial: new(net.Dialer).DialContext}
)

// simulated completes a system whose clock is virtual.
func simulated(own string, s system) system {
	s.own = own
	s.settle = func() { time.Sleep(10 * time.Millisecond) }
	s.patience = func(socket) time.Duration { return 10 * time.Millisecond }
	return s
}

// linux needs no pause as a rule, because it delivers a packet on the loopback interface within the system call.
func linux(pause time.Duration) system {
	s := packageNet
	s.own = own.String()
	s.settle = func() { time.Sleep(pause) }
	s.patience = func(x socket) (d time.Duration) {
		if raw, err := x.(syscall.Conn).SyscallConn(); err == nil {
			raw.Control(func(fd uintptr) { // it fails if the socket is closed
				if isReadable(fd) {
					d = time.Hour
				}
			})
		}
		return d
	}
	return s
}

func isReadable(fd uintptr) bool {
	const pollIn = 1
	entry := struct {
		fd              int32
		events, revents int16
	}{fd: int32(fd), events: pollIn}
	for {
		n, _, errno := syscall.Syscall6(syscall.SYS_PPOLL, uintptr(unsafe.Pointer(&entry)), 1, uintptr(unsafe.Pointer(new(syscall.Timespec))), 0, 0, 0)
		if errno != syscall.EINTR {
			return n == 1
		}
	}
}

// setUpLoopback starts the only interface of the namespace, and gives it the address of the node too.
func setUpLoopback(t *testing.T) {
	fd, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_DGRAM, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer syscall.Close(fd)
	set := func(name string, call uintptr, value ...byte) {
		var request [40]byte // struct ifreq
		copy(request[:], name)
		copy(request[syscall.IFNAMSIZ:], value)
		if _, _, errno := syscall.Syscall(syscall.SYS_IOCTL, uintptr(fd), call, uintptr(unsafe.Pointer(&request))); errno != 0 {
			t.Fatal(errno)
		}
	}
	set("lo", syscall.SIOCSIFFLAGS, syscall.IFF_UP)
	set("lo:1", syscall.SIOCSIFADDR, append([]byte{syscall.AF_INET, 0, 0, 0}, own.AsSlice()...)...)
}

// kernelLogs runs this test again, under a seed.
func kernelLogs(t *testing.T) (logs [][]string) {
	cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestAgree$", "-test.timeout=0", "-role=kernel")
	cmd.Env = append(os.Environ(), "IJONGO_SEED=1")
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	_, text, _ := strings.Cut(string(out), "logs: ")
	if err != nil || json.NewDecoder(strings.NewReader(text)).Decode(&logs) != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return logs
}

func printKernelLogs(t *testing.T) {
	var logs [][]string
	for _, program := range programs() {
		logs = append(logs, play(simulated("10.0.0.1", packageNet), program))
	}
	fmt.Print("logs: ")
	if err := json.NewEncoder(os.Stdout).Encode(logs); err != nil {
		t.Fatal(err)
	}
}
