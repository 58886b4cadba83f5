package locks

import (
	"os"
	"syscall"

	"github.com/ijongo/ijongo/runtime/fuzz/crash"
)

// Serve answers each connection to [Port] with the waiters of this process, in a goroutine of its own.
// It is for a simulated machine. It does without package net, which not every program has.
func Serve() {
	fd, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
	must("socket", err)
	must("setsockopt", syscall.SetsockoptInt(fd, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1))
	must("bind", syscall.Bind(fd, &syscall.SockaddrInet4{Port: Port}))
	must("listen", syscall.Listen(fd, 1))
	go func() {
		for {
			conn, _, err := syscall.Accept4(fd, syscall.SOCK_CLOEXEC)
			if err != nil {
				return // the harness finds nobody there, and says so
			}
			answer(conn, []byte(Own().String()))
		}
	}()
}

// answer sends a text, or as much as the harness takes.
func answer(conn int, text []byte) {
	defer syscall.Close(conn)
	for len(text) > 0 {
		n, err := syscall.SendmsgN(conn, text, nil, nil, syscall.MSG_NOSIGNAL)
		if err != nil {
			return
		}
		text = text[n:]
	}
}

func must(call string, err error) {
	if err != nil {
		panic(crash.Prefix + os.NewSyscallError(call, err).Error())
	}
}
