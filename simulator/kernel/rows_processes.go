//go:build linux

package kernel

import "syscall"

// processRows are the calls for processes, signals and the machine.
var processRows = []row{
	{name: "uname", support: simulated, cost: 200, call: (*Kernel).callUname},
	{name: "sysinfo", support: simulated, cost: 300, call: (*Kernel).callSysinfo},
	{name: "getrusage", support: simulated, cost: 300, call: (*Kernel).callGetrusage},
	{name: "getrandom", support: simulated, cost: 300, call: (*Kernel).callGetrandom},

	{name: "kill", support: simulated, cost: 1000, call: (*Kernel).callKill},
	{name: "wait4", support: simulated, cost: 1000, call: (*Kernel).callWait4},
	{name: "waitid", support: simulated, cost: 1000, call: (*Kernel).callWaitid},
	{name: "pidfd_open", support: simulated, cost: 500, call: fails(syscall.ENOSYS)}, // package os can do without
	{name: "exit_group", support: harmless},

	{name: "getpid", support: harmless, varies: true},
	{name: "getppid", support: harmless},
	{name: "gettid", support: harmless},
	{name: "getuid", support: harmless},
	{name: "geteuid", support: harmless},
	{name: "getgid", support: harmless},
	{name: "getegid", support: harmless},
	{name: "getgroups", support: harmless, cost: 100},
	{name: "getrlimit", support: harmless, cost: 100},
	{name: "setrlimit", support: harmless, cost: 100},
	{name: "prlimit64", support: harmless},
	{name: "sched_yield", support: harmless, cost: 300},
	{name: "sched_getaffinity", support: harmless, varies: true},
	{name: "sched_setaffinity", support: harmless},
	{name: "sched_setscheduler", support: harmless},
}
