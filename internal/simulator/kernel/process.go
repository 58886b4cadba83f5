//go:build linux

package kernel

import (
	"path"
	"slices"
	"strings"
	"sync"
	"syscall"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// PID is the number of a simulated process, as it sees itself, unless [Kernel.Disk] gives it another. It leads
// its process group and its session. Its children have the numbers after it, and none is used twice.
const PID = 1000

// The ancestors of the program are a shell and init, which only wait. The parent is not init, as
// programs take that for a sign that their parent has died.
const initPID, parentPID = 1, 999

func isAncestor(pid int) bool { return pid == initPID || pid == parentPID }

// A family is the real processes that a program has started. The lock of the files protects it.
type family struct {
	pid      int       // of the program
	children []*child  // all that there have been, by number
	changed  sync.Cond // a child has ended, stopped or continued
	jail     jail
	guard    guard
	procfs   procfs
}

// Start starts a process. The function start, which does it, gets real
// descriptors and the real names of files.
func (k *Kernel) Start(name string, args []string, attr *syscall.ProcAttr, start func(string, []string, *syscall.ProcAttr) (int, error)) (pid int, err error) {
	k.files.Lock()
	defer k.files.Unlock()
	f, err := k.found(name, start)
	if err != nil {
		return 0, err
	}
	real, err := k.realAttr(attr)
	if err != nil {
		return 0, err
	}
	if k.files.watching() {
		k.net.refuse("inotify events for what a child process does, such as " + name)
	}
	k.files.disk.writeBackPrograms()
	c := &child{family: f, name: name, patience: childPatience}
	ends, err := c.connect(k, real.Files)
	if err == nil {
		t := k.files.tree
		name, args = t.translate(k.files.executable(name)), t.translateAll(args)
		f.jail.around(func() { c.real, err = start(name, args, real) })
	}
	for _, fd := range ends {
		closeRaw(fd)
	}
	if err == syscall.EACCES {
		k.noteNotRun(name)
	}
	if err != nil {
		for _, b := range c.bridges {
			b.close(k)
		}
		return 0, err
	}
	f.children = append(f.children, c)
	c.pid = k.pid + len(f.children)
	c.begin(k)
	return c.pid, nil
}

// found returns the family of the program, and founds it for the first child, which has a name.
func (k *Kernel) found(name string, start starter) (*family, error) {
	if k.family != nil {
		return k.family, nil
	}
	f := &family{pid: k.pid, changed: sync.Cond{L: k.files}}
	if beforeExec != nil {
		if err := f.jail.build(k, name); err != nil {
			return nil, err
		}
		if err := f.guard.start(&f.jail, start); err != nil {
			f.jail.close()
			return nil, err
		}
	}
	k.family, k.parent = f, true
	return f, nil
}

// A starter starts a real process.
type starter = func(name string, args []string, attr *syscall.ProcAttr) (pid int, err error)

// realAttr is a copy of attr with real names of files and real numbers of processes.
func (k *Kernel) realAttr(attr *syscall.ProcAttr) (*syscall.ProcAttr, error) {
	if attr == nil {
		attr = new(syscall.ProcAttr)
	}
	t := k.files.tree
	real := &syscall.ProcAttr{Dir: t.translate(attr.Dir), Env: t.translateAll(environment(attr.Env)), Files: slices.Clone(attr.Files)}
	for _, fd := range real.Files { // the reads of a child do not come here
		if err := k.generate(Args{Trap: syscall.SYS_READ, A: fd}); err != nil {
			return nil, err
		}
	}
	if t.whole() {
		temp, err := t.ownTemp()
		if err != nil {
			return nil, err
		}
		real.Env = slices.DeleteFunc(real.Env, func(v string) bool { return strings.HasPrefix(v, "TMPDIR=") })
		real.Env = append(real.Env, "TMPDIR="+temp)
	}
	if attr.Sys == nil {
		return real, nil
	}
	sys := *attr.Sys
	real.Sys = &sys
	if sys.PidFD != nil {
		*sys.PidFD, sys.PidFD = -1, nil // as on a kernel without such descriptors
	}
	if sys.Pgid != 0 {
		if sys.Pgid = k.realGroup(sys.Pgid); sys.Pgid == 0 {
			return nil, syscall.EPERM
		}
	}
	return real, nil
}

// ownTemp returns the real directory in which a machine has its temporary files.
func (t *tree) ownTemp() (string, error) {
	p, err := t.f.lookup(atCWD, path.Clean(t.temp), followed)
	if err == nil {
		err = t.f.claim(&p)
	}
	return p.real, err
}

// environment leaves out the variables that make this process a simulation or a machine: a child
// is an ordinary process, also if it is the same program. What the program has set itself stays.
func environment(env []string) []string {
	used, _ := syscall.Getenv(abi.EnvUsed) // the seed of the tests, which may not be the inherited one
	return slices.DeleteFunc(slices.Clone(env), func(v string) bool {
		name, value, _ := strings.Cut(v, "=")
		ours := name == abi.EnvSeed && (value == used || slices.Contains(env, abi.EnvUsed+"="+value))
		return ours || name == abi.EnvUsed || slices.Contains(inherited, v)
	})
}

// inherited are those variables, as the process got them. The runtime hides the others.
// Each lookup takes simulated time, so a change of the list changes the hash of every recorded run.
var inherited = func() (list []string) {
	for _, name := range []string{abi.EnvSeed, abi.EnvWorld, abi.EnvDisk, abi.EnvRun, abi.EnvSource, abi.EnvSigns, abi.EnvProgram, envUnset, abi.EnvRecovery} {
		if value, ok := syscall.Getenv(name); ok {
			list = append(list, name+"="+value)
		}
	}
	return list
}()

// envUnset is a variable that nobody sets. Its lookup takes the time that recorded runs have spent on it.
const envUnset = abi.EnvPrefix + "UNSET"

// child returns the child with a number, which may have been waited for, or nil.
func (f *family) child(pid int) *child {
	if f == nil || pid <= f.pid || pid > f.pid+len(f.children) {
		return nil
	}
	return f.children[pid-f.pid-1]
}

// all returns the children.
func (f *family) all() []*child {
	if f == nil {
		return nil
	}
	return f.children
}

// realProcess is the real number of a process that the program has started, or 0. Those that
// its children have started have their real numbers, which a program reads from a file or a pipe.
func (f *family) realProcess(pid int) int {
	if c := f.child(pid); c != nil {
		if c.reaped {
			return 0
		}
		return c.real
	}
	if f != nil && pid > 0 && f.procfs.tagged(pid, f.guard.tag) {
		return pid
	}
	return 0
}

// realGroup is the real number of a process group that the program or one of its descendants
// leads or has led, or 0.
func (k *Kernel) realGroup(pgid int) int {
	f := k.family
	if pgid == k.pid {
		return realID(syscall.SYS_GETPGID, 0)
	}
	if c := f.child(pgid); c != nil {
		return c.real
	}
	return f.realProcess(pgid)
}

// realID is the process group or the session of a real process, by the call for it, or 0.
func realID(trap uintptr, pid int) int {
	id, _ := raw(Args{Trap: trap, A: uintptr(pid)}) // the process is gone
	return id
}

// seenID is realID as the program knows it.
func (k *Kernel) seenID(trap uintptr, pid int) int {
	id := realID(trap, pid)
	if id == realID(trap, 0) {
		return k.pid
	}
	for _, c := range slices.Backward(k.family.all()) {
		if c.real == id {
			return c.pid
		}
	}
	return id
}

// endChildren kills all that the program has started, and returns when its children are gone.
func (k *Kernel) endChildren() {
	f := k.family
	if f == nil {
		return
	}
	if k.files.TryLock() { // whoever has the lock is the caller, or will not run again
		defer k.files.Unlock()
	}
	f.procfs.killAll(f.guard.tag)
	for _, c := range f.children {
		if !c.reaped {
			killAndReap(c.real)
			c.exited, c.reaped = true, true
		}
		for _, b := range c.bridges {
			b.closeReal()
		}
	}
	f.guard.stop()
	f.jail.close()
	k.family = nil
}

// killAndReap ends a real child of this process.
func killAndReap(pid int) {
	raw(Args{Trap: syscall.SYS_KILL, A: uintptr(pid), B: uintptr(syscall.SIGKILL)})
	for err := error(syscall.EINTR); err == syscall.EINTR; {
		_, err = raw(Args{Trap: syscall.SYS_WAIT4, A: uintptr(pid)})
	}
}
