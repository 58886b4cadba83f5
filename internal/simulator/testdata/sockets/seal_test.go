package sockets

import (
	"net"
	"os"
	"os/exec"
	"slices"
	"syscall"
	"testing"
	"unsafe"

	"example.com/sockets/early"
	"golang.org/x/sys/unix"
)

const (
	abstractName = "@sockets-test"
	udpAddress   = "127.0.0.1:7030"
	tcpAddress   = "127.0.0.1:7031"
)

// routes are the ways to a socket. Each sends its name to a listener of TestSealed.
var routes = map[string]func(name string){
	"tcp":      func(name string) { write("tcp", tcpAddress, name) },
	"udp":      func(name string) { write("udp", udpAddress, name) },
	"abstract": func(name string) { write("unixgram", abstractName, name) },
	"file":     func(name string) { write("unixgram", os.Getenv("SOCKET_FILE"), name) },
	"socketpair": func(name string) {
		sendTo(must(syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_DGRAM, 0))[0], name)
	},
	"x/sys": func(name string) { sendTo(must(unix.Socket(unix.AF_UNIX, unix.SOCK_DGRAM, 0)), name) },
	"Syscall": func(name string) {
		fd, _, _ := syscall.Syscall(syscall.SYS_SOCKET, syscall.AF_UNIX, syscall.SOCK_DGRAM, 0)
		sendTo(int(fd), name)
	},
	"RawSyscall6": func(name string) {
		fd, _, _ := syscall.RawSyscall6(syscall.SYS_SOCKET, syscall.AF_UNIX, syscall.SOCK_DGRAM, 0, 0, 0, 0)
		sendTo(int(fd), name)
	},
	"x/sys RawSyscall6": func(name string) {
		fd, _, _ := unix.RawSyscall6(unix.SYS_SOCKET, unix.AF_UNIX, unix.SOCK_DGRAM, 0, 0, 0, 0)
		sendTo(int(fd), name)
	},
	"child": func(string) { // which is real
		exec.Command(must(os.Executable()), "-test.run=^TestChild$").Run()
	},
	"inherited": func(name string) { sendTo(3, name) },
	"init":      func(name string) { sendTo(early.Socket, name) },
}

func write(network, address, text string) {
	if c, err := net.Dial(network, address); err == nil {
		c.Write([]byte(text))
		c.Close()
	}
}

// sendTo sends by the lowest entry point that there is.
func sendTo(fd int, text string) {
	to := syscall.RawSockaddrUnix{Family: syscall.AF_UNIX}
	copy(unsafe.Slice((*byte)(unsafe.Pointer(&to.Path[1])), len(abstractName)), abstractName[1:])
	syscall.RawSyscall6(syscall.SYS_SENDTO, uintptr(fd), uintptr(unsafe.Pointer(unsafe.StringData(text))), uintptr(len(text)),
		0, uintptr(unsafe.Pointer(&to)), uintptr(2+len(abstractName)))
}

// TestChild is a child of TestRoutes.
func TestChild(t *testing.T) {
	if os.Getenv("SOCKET_FILE") == "" {
		t.Skip("is run by TestRoutes")
	}
	if fds, err := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_DGRAM, 0); err == nil {
		sendTo(fds[0], "child")
	} else {
		write("udp", udpAddress, "child")
	}
}

// TestRoutes is the child of TestSealed.
func TestRoutes(t *testing.T) {
	if os.Getenv("SOCKET_FILE") == "" {
		t.Skip("is run by TestSealed")
	}
	for name, send := range routes {
		send(name)
	}
	// Under a seed this fails for a real socket.
	if err := syscall.Bind(early.Socket, &syscall.SockaddrUnix{Name: "@early"}); err != nil {
		t.Errorf("the socket of an early init: %v", err)
	}
}

// TestSealed listens on the real kernel, in a network namespace. A plain child reaches it
// by all routes, and a simulated one by none.
func TestSealed(t *testing.T) {
	if os.Getenv("IJONGO_SEED") != "" {
		t.Skip("needs real sockets")
	}
	file := t.TempDir() + "/s"
	listeners := []net.PacketConn{listenPacket(t, "udp", udpAddress), listenPacket(t, "unixgram", abstractName), listenPacket(t, "unixgram", file)}
	tcp := closing(t, must(net.Listen("tcp", tcpAddress))).(*net.TCPListener)
	inherited := closing(t, os.NewFile(uintptr(must(syscall.Socket(syscall.AF_UNIX, syscall.SOCK_DGRAM|syscall.SOCK_CLOEXEC, 0))), "socket"))
	reached := func(seed string) (names []string) {
		cmd := exec.Command("/proc/self/exe", "-test.run=^TestRoutes$")
		cmd.Env, cmd.ExtraFiles = append(os.Environ(), "SOCKET_FILE="+file, "IJONGO_SEED="+seed), []*os.File{inherited}
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		// All that the child has sent is there by now.
		for _, c := range listeners {
			must(c.(syscall.Conn).SyscallConn()).Control(func(fd uintptr) {
				p := make([]byte, 100)
				for n, err := syscall.Read(int(fd), p); err == nil; n, err = syscall.Read(int(fd), p) {
					names = append(names, string(p[:n]))
				}
			})
		}
		must(tcp.SyscallConn()).Control(func(fd uintptr) {
			if _, _, err := syscall.Accept(int(fd)); err == nil {
				names = append(names, "tcp")
			}
		})
		slices.Sort(names)
		return names
	}
	if names := reached("1"); names != nil {
		t.Errorf("a simulated process has reached a real socket by %q", names)
	}
	if names := reached(""); len(names) != len(routes) {
		t.Errorf("a plain process has reached it only by %q", names)
	}
}

// TestMain brings up the loopback interface of a new network namespace.
func TestMain(m *testing.M) {
	if os.Getenv("NEW_NAMESPACE") != "" && os.Unsetenv("NEW_NAMESPACE") == nil {
		request := must(unix.NewIfreq("lo"))
		request.SetUint16(unix.IFF_UP)
		if err := unix.IoctlIfreq(must(unix.Socket(unix.AF_INET, unix.SOCK_DGRAM|unix.SOCK_CLOEXEC, 0)), unix.SIOCSIFFLAGS, request); err != nil {
			panic(err)
		}
	}
	m.Run()
}
