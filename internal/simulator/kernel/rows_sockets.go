//go:build linux

package kernel

import (
	"syscall"
	"time"
)

// socketRows are the calls for sockets, and those that wait for descriptors.
var socketRows = []row{
	{name: "socket", support: simulated, cost: 2000, call: opens(1, (*Kernel).callSocket)},
	{name: "socketpair", support: simulated, cost: 3000, call: opens(2, (*Kernel).callSocketpair)},
	{name: "bind", support: simulated, cost: 500, call: notSocket, socket: (*Kernel).callBind},
	{name: "listen", support: simulated, cost: 500, call: notSocket, socket: (*Kernel).callListen},
	{name: "connect", support: simulated, cost: 10000, call: notSocket, socket: (*Kernel).callConnect},
	{name: "accept", support: simulated, cost: 1500, call: notSocket, socket: opens(1, (*Kernel).callAccept)},
	{name: "accept4", support: simulated, cost: 1500, call: notSocket, socket: opens(1, (*Kernel).callAccept4)},
	{name: "shutdown", support: simulated, cost: 2000, call: notSocket, socket: (*Kernel).callShutdown},
	{name: "getsockname", support: simulated, cost: 150, call: notSocket, socket: (*Kernel).callGetsockname},
	{name: "getpeername", support: simulated, cost: 150, call: notSocket, socket: (*Kernel).callGetpeername},
	{name: "getsockopt", support: simulated, cost: 150, call: notSocket, socket: (*Kernel).callGetsockopt},
	{name: "setsockopt", support: simulated, cost: 200, call: notSocket, socket: (*Kernel).callSetsockopt},
	{name: "recvfrom", support: simulated, cost: 700, call: notSocket, socket: (*Kernel).callRecvfrom},
	{name: "recvmsg", support: simulated, cost: 800, call: notSocket, socket: (*Kernel).callRecvmsg},
	{name: "recvmmsg", support: simulated, cost: 1000, call: notSocket, socket: (*Kernel).callRecvmmsg},
	{name: "sendto", support: simulated, cost: 3000, call: notSocket, socket: (*Kernel).callSendto},
	{name: "sendmsg", support: simulated, cost: 3000, call: notSocket, socket: (*Kernel).callSendmsg},
	{name: "sendmmsg", support: simulated, cost: 4000, call: notSocket, socket: (*Kernel).callSendmmsg},

	{name: "epoll_create", support: simulated, cost: 1000, call: opens(1, (*Kernel).callEpollCreate)},
	{name: "epoll_create1", support: simulated, cost: 1000, call: opens(1, (*Kernel).callEpollCreate1)},
	{name: "epoll_ctl", support: simulated, cost: 500, call: fails(syscall.EINVAL), socket: (*Kernel).callEpollCtl},
	{name: "epoll_wait", support: simulated, cost: 500, call: fails(syscall.EINVAL), socket: (*Kernel).callEpollWait},
	{name: "epoll_pwait", support: simulated, cost: 500, call: fails(syscall.EINVAL), socket: (*Kernel).callEpollWait},
	{name: "eventfd2", support: simulated, cost: 1000, call: opens(1, (*Kernel).callEventfd)},
	{name: "poll", support: simulated, cost: 500, call: (*Kernel).callPoll},
	{name: "ppoll", support: simulated, cost: 500, call: (*Kernel).callPpoll},
	{name: "select", support: simulated, cost: 500, call: selects(time.Microsecond)},
	{name: "pselect6", support: simulated, cost: 500, call: selects(time.Nanosecond)},
}

// notSocket answers for a real descriptor: the program has no real sockets.
func notSocket(*Kernel, Args) (int, error) { return 0, syscall.ENOTSOCK }
