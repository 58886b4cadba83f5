package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"syscall"
	"unsafe"
)

// isolatedName is the name under which the command runs in its namespaces.
const isolatedName = "bench (isolated)"

// isolate runs the command again in PID, network and mount namespaces of its own, where other
// people's tests can neither signal a stranger nor reach a real socket. It reports whether the
// caller is that second process; the first returns when the second has ended.
func isolate(ctx context.Context) (inside bool, err error) {
	if isolated() {
		return true, furnish()
	}
	return false, runIsolated(ctx, os.Args[1:], nil, os.Stdout)
}

// isolated reports whether this is the first process of such namespaces.
func isolated() bool { return os.Args[0] == isolatedName && os.Getpid() == 1 }

// runIsolated runs the command with some arguments in new namespaces.
func runIsolated(ctx context.Context, args []string, stdin io.Reader, stdout io.Writer) error {
	cmd := exec.CommandContext(ctx, "/proc/self/exe", args...)
	cmd.Args[0], cmd.Stdin, cmd.Stdout, cmd.Stderr = isolatedName, stdin, stdout, os.Stderr
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) } // it has files to remove
	attr := &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWPID | syscall.CLONE_NEWNET | syscall.CLONE_NEWNS}
	if os.Getuid() != 0 {
		attr.Cloneflags |= syscall.CLONE_NEWUSER
		attr.UidMappings = []syscall.SysProcIDMap{{HostID: os.Getuid(), Size: 1}}
		attr.GidMappings = []syscall.SysProcIDMap{{HostID: os.Getgid(), Size: 1}}
	}
	cmd.SysProcAttr = attr
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("namespaces for the tests: %w (run as root, or allow user namespaces)", err)
	}
	return cmd.Wait()
}

// furnish gives new namespaces their /proc and their loopback interface.
func furnish() error {
	if err := syscall.Mount("", "/", "", syscall.MS_REC|syscall.MS_PRIVATE, ""); err != nil {
		return fmt.Errorf("making mounts private: %w", err)
	}
	if err := syscall.Mount("proc", "/proc", "proc", syscall.MS_NOSUID|syscall.MS_NODEV|syscall.MS_NOEXEC, ""); err != nil {
		return fmt.Errorf("mounting /proc: %w", err)
	}
	fd, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_DGRAM|syscall.SOCK_CLOEXEC, 0)
	if err != nil {
		return os.NewSyscallError("socket", err)
	}
	defer syscall.Close(fd)
	ifreq := struct {
		name  [syscall.IFNAMSIZ]byte
		flags uint16
		_     [22]byte
	}{name: [syscall.IFNAMSIZ]byte{'l', 'o'}, flags: syscall.IFF_UP}
	if _, _, errno := syscall.Syscall(syscall.SYS_IOCTL, uintptr(fd), syscall.SIOCSIFFLAGS, uintptr(unsafe.Pointer(&ifreq))); errno != 0 {
		return fmt.Errorf("bringing up the loopback interface: %w", errno)
	}
	return nil
}
