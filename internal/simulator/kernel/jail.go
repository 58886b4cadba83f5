//go:build linux

package kernel

import (
	"bytes"
	"runtime"
	"syscall"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// beforeExec sets the real calls that a new process makes between fork and exec. It is nil
// unless the package is part of a simulated standard library.
var beforeExec func([]Args)

// A jail confines children, which make real system calls. A seccomp filter leaves them no
// sockets, and Landlock no signals but to their own descendants. The children of a machine can
// write only in its directory. Both need no privileges, and work in containers.
type jail struct {
	calls   []Args
	ruleset int // of Landlock, or 0
	filter  []syscall.SockFilter
	program syscall.SockFprog
}

// See landlock(7). The calls have the same numbers on all architectures.
const (
	sysLandlockCreate, sysLandlockAddRule, sysLandlockRestrict = 444, 445, 446

	landlockScopes  = 6 // the version that can confine signals, of Linux 6.12
	landlockSignals = 1 << 1

	landlockWriteFile = 1<<1 | 1<<14                     // write and truncate
	landlockWrite     = landlockWriteFile | (1<<10-1)<<4 // also remove, make, link and rename
)

const prSetNoNewPrivs, prGetNoNewPrivs = 38, 39

// build prepares the confinement of the children of k, the first of which has a name. What the
// host lacks for it, a machine cannot do without.
func (j *jail) build(k *Kernel, name string) error {
	const askVersion = 1
	version, _ := raw(Args{Trap: sysLandlockCreate, C: askVersion}) // 0 without Landlock
	_, noSeccomp := raw(Args{Trap: syscall.SYS_PRCTL, A: syscall.PR_GET_SECCOMP})
	t := k.files.tree
	if version < landlockScopes || noSeccomp != nil {
		if t.whole() {
			k.confine("child process of a machine (" + name + ") on a host without seccomp and the Landlock of Linux 6.12")
			return syscall.EPERM
		}
		k.net.leak("runs " + name + " partly unconfined: the host lacks seccomp or the Landlock of Linux 6.12")
	}
	j.calls = []Args{{Trap: syscall.SYS_PRCTL, A: prSetNoNewPrivs, B: 1}}
	if version >= landlockScopes {
		if err := j.landlock(t); err != nil {
			j.close()
			return err
		}
	}
	if noSeccomp == nil {
		j.seccomp(t.whole())
	}
	return nil
}

// landlock confines signals, and the writes of a machine's children.
func (j *jail) landlock(t *tree) (err error) {
	attr := &struct{ files, net, scopes uint64 }{scopes: landlockSignals}
	if t.whole() {
		attr.files = landlockWrite
	}
	if j.ruleset, err = raw(Args{Trap: sysLandlockCreate, A: heapAddress(attr), B: 24}); err != nil {
		return err
	}
	j.calls = append(j.calls, Args{Trap: sysLandlockRestrict, A: uintptr(j.ruleset)})
	if !t.whole() {
		return nil
	}
	for _, device := range []string{"/dev/null", "/dev/zero", "/dev/full"} {
		if err := ignore(syscall.ENOENT, j.allow(device, landlockWriteFile)); err != nil {
			return err
		}
	}
	return j.allow(t.own, landlockWrite)
}

// allow grants access to a real file, or to all below a directory.
func (j *jail) allow(name string, access uint64) error {
	const pathBeneath = 1 // LANDLOCK_RULE_PATH_BENEATH
	fd, err := open(name, pathOnly, 0)
	if err != nil {
		return err
	}
	defer closeRaw(fd)
	rule := &struct {
		access uint64
		fd     int32
	}{access, int32(fd)}
	_, err = raw(Args{Trap: sysLandlockAddRule, A: uintptr(j.ruleset), B: pathBeneath, C: heapAddress(rule)})
	return err
}

// metadataCalls change a file without writing to it. Landlock does not see them, and seccomp not
// which file they are for, so the child of a machine has none of them.
var metadataCalls = []string{
	"chmod", "fchmod", "fchmodat", "fchmodat2", "chown", "fchown", "lchown", "fchownat", "utime", "utimes", "futimesat", "utimensat",
	"setxattr", "lsetxattr", "fsetxattr", "setxattrat", "removexattr", "lremovexattr", "fremovexattr", "removexattrat", "file_setattr",
}

// See seccomp(2).
const (
	seccompFilter = 2

	seccompKill, seccompErrno, seccompAllow = 0x80000000, 0x50000, 0x7fff0000

	seccompTrap, seccompArch, seccompArgs = 0, 4, 16 // offsets in struct seccomp_data
)

// seccomp makes the filter. A pair of connected sockets stays possible: it leads nowhere else.
func (j *jail) seccomp(machine bool) {
	arch := uint32(0xc000003e) // AUDIT_ARCH_X86_64
	if runtime.GOARCH == "arm64" {
		arch = 0xc00000b7
	}
	// A program for another architecture has other numbers for its calls.
	j.filter = []syscall.SockFilter{bpfLoad(seccompArch), bpfIf(arch, 1, 0), bpfReturn(seccompKill), bpfLoad(seccompTrap)}
	j.deny("socket", syscall.EACCES)
	// A datagram socket, of type 2 or 3, can send to any address even if it is one of a pair.
	datagram := syscall.SockFilter{Code: syscall.BPF_JMP | syscall.BPF_JSET | syscall.BPF_K, K: syscall.SOCK_DGRAM, Jf: 1}
	j.filter = append(j.filter, bpfIf(syscall.SYS_SOCKETPAIR, 0, 4),
		bpfLoad(seccompArgs+8), datagram, bpfReturn(seccompErrno|uint32(syscall.EACCES)), bpfLoad(seccompTrap))
	j.deny("io_uring_setup", syscall.ENOSYS) // a ring makes calls that no filter sees
	if machine {
		// But touch sets the times of a file that it has opened for writing: utimensat(fd, NULL, ...).
		const name = seccompArgs + 8
		j.filter = append(j.filter, bpfIf(syscall.SYS_UTIMENSAT, 0, 6),
			bpfLoad(name), bpfIf(0, 0, 3), bpfLoad(name+4), bpfIf(0, 0, 1), bpfReturn(seccompAllow), bpfLoad(seccompTrap))
		for _, call := range metadataCalls {
			j.deny(call, syscall.EPERM)
		}
	}
	j.filter = append(j.filter, bpfReturn(seccompAllow))
	j.program = syscall.SockFprog{Len: uint16(len(j.filter)), Filter: &j.filter[0]}
	j.calls = append(j.calls, Args{Trap: syscall.SYS_PRCTL, A: syscall.PR_SET_SECCOMP, B: seccompFilter, C: heapAddress(&j.program)})
}

// deny makes a call fail, if this architecture has it.
func (j *jail) deny(call string, errno syscall.Errno) {
	if trap, ok := callNumber(call); ok {
		j.filter = append(j.filter, bpfIf(uint32(trap), 0, 1), bpfReturn(seccompErrno|uint32(errno)))
	}
}

func bpfLoad(offset uint32) syscall.SockFilter {
	return syscall.SockFilter{Code: syscall.BPF_LD | syscall.BPF_W | syscall.BPF_ABS, K: offset}
}

// bpfIf skips some instructions, depending on whether the loaded word is k.
func bpfIf(k uint32, equal, other uint8) syscall.SockFilter {
	return syscall.SockFilter{Code: syscall.BPF_JMP | syscall.BPF_JEQ | syscall.BPF_K, K: k, Jt: equal, Jf: other}
}

func bpfReturn(action uint32) syscall.SockFilter {
	return syscall.SockFilter{Code: syscall.BPF_RET | syscall.BPF_K, K: action}
}

// around confines the process that start starts.
func (j *jail) around(start func()) {
	if beforeExec != nil {
		beforeExec(j.calls)
		defer beforeExec(nil)
	}
	start()
}

func (j *jail) close() { closeOnce(&j.ruleset) }

// confine is refuse for what children may not do. A failure that follows is not the program's fault.
func (k *Kernel) confine(what string) { k.net.refuse(what + abi.Confined) }

// denied is what the child of a machine lacks.
const denied = "sockets, changes of modes or owners, or writes outside the machine's directory"

// denials are how programs report EACCES and EPERM. Go and C differ in the case of the first letter.
// The first row that matches counts.
var denials = [...]struct {
	text, what string
	machine    bool // only a machine's child: that of a test has the usual access to files
}{
	{"socket: permission denied", "sockets", false},
	{"socket: Permission denied", "sockets", false},
	{"ermission denied", denied, true},
	{"peration not permitted", denied, true},
}

// noteDenial looks for the effects of the jail in the output of a child, as neither seccomp nor
// Landlock tells the parent.
func (k *Kernel) noteDenial(output []byte) {
	for _, d := range &denials {
		if (!d.machine || k.files.tree.whole()) && bytes.Contains(output, []byte(d.text)) {
			k.confine(d.what + " for child processes")
			return
		}
	}
}

// noteFailure names the jail as a suspect if a machine's child has exited with an error.
func (c *child) noteFailure(k *Kernel) {
	if !k.files.tree.whole() || c.jail.calls == nil {
		return
	}
	if code, _ := c.procfs.peek(c.real, syscall.WEXITED); code == cldExited && c.procfs.info.status != 0 {
		k.net.refuse(denied + " for the child process " + c.name + abi.MaybeConfined)
	}
}
