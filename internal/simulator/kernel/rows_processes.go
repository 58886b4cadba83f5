//go:build linux

package kernel

import "syscall"

// processRows are the calls for processes and the machine.
var processRows = []row{
	{name: "uname", support: simulated, cost: 200, call: (*Kernel).callUname},
	{name: "sysinfo", support: simulated, cost: 300, call: (*Kernel).callSysinfo},
	{name: "getrusage", support: simulated, cost: 300, call: (*Kernel).callGetrusage},
	{name: "getrandom", support: simulated, cost: 300, call: (*Kernel).callGetrandom},
	{name: "prctl", support: simulated, call: (*Kernel).callPrctl},
	{name: "exit_group", support: harmless},

	{name: "getuid", support: simulated, call: (*Kernel).callGetuid},
	{name: "geteuid", support: simulated, call: (*Kernel).callGetuid},
	{name: "getresuid", support: simulated, call: (*Kernel).callGetresuid},
	{name: "getgid", support: simulated, call: (*Kernel).callGetuid},
	{name: "getegid", support: simulated, call: (*Kernel).callGetuid},
	{name: "getresgid", support: simulated, call: (*Kernel).callGetresuid},
	{name: "getgroups", support: simulated, cost: 100, call: (*Kernel).callGetgroups},
	{name: "getrlimit", support: simulated, cost: 100, call: (*Kernel).callGetrlimit},
	{name: "setrlimit", support: simulated, cost: 100, call: (*Kernel).callSetrlimit},
	{name: "sched_yield", support: harmless, cost: 300},
	{name: "rt_sigaction", support: harmless},
	{name: "rt_sigprocmask", support: harmless},
	{name: "sigaltstack", support: harmless},
}

// callPrctl passes on the operations that only describe or harden the process.
func (k *Kernel) callPrctl(a Args) (int, error) {
	switch a.A {
	case syscall.PR_GET_NAME, syscall.PR_SET_NAME, syscall.PR_GET_DUMPABLE, syscall.PR_SET_DUMPABLE,
		syscall.PR_GET_PDEATHSIG, syscall.PR_GET_SECCOMP, syscall.PR_CAPBSET_READ, prSetNoNewPrivs, prGetNoNewPrivs:
		return 0, errPass
	}
	return 0, k.refuseCall(a.Trap, syscall.EINVAL)
}
