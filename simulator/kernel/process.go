//go:build linux

package kernel

import (
	"strings"
	"syscall"
	"time"
	"unsafe"
)

// PID is the number of every simulated process, as it sees itself.
const PID = 1000

// A child is a real process that the program has started. The simulation stands
// still until it has ended, so that the program sees the same each time if the
// child does the same. One that runs for long, or waits for input that the
// program does not write, goes on beside the simulation: the next run may differ.
type child struct {
	name  string
	pid   int // as the program knows it
	real  int
	pipes []*bridge
	done  chan struct{}
	info  [128]byte        // for waitid
	rest  syscall.Timespec // for nanosleep
}

const (
	childPatience = 3 * time.Second        // real time for which the simulation stands still
	childTakes    = 10 * time.Millisecond  // simulated time that a child seems to have taken
	inputPause    = 100 * time.Millisecond // simulated time after which it seems to wait for input
)

// Start starts a process. The function start, which does it, gets real
// descriptors and the real names of files.
func (k *Kernel) Start(name string, args []string, attr *syscall.ProcAttr, start func(string, []string, *syscall.ProcAttr) (int, error)) (pid int, err error) {
	if attr == nil {
		attr = new(syscall.ProcAttr)
	}
	c := &child{name: name, done: make(chan struct{})}
	real := *attr
	var ends []int // of real pipes, for the child
	real.Files, ends, err = c.connect(k, attr.Files)
	if err == nil {
		k.files.Lock()
		t := k.files.tree
		real.Dir, real.Env, args = t.translate(attr.Dir), t.translateAll(environment(attr.Env)), t.translateAll(args)
		k.files.Unlock()
		c.real, err = start(t.translate(name), args, &real)
	}
	for _, fd := range ends {
		closeRaw(fd)
	}
	if err != nil {
		for _, b := range c.pipes {
			b.close(k)
		}
		return 0, err
	}
	k.files.Lock()
	k.children = append(k.children, c)
	c.pid = PID + len(k.children)
	k.files.Unlock()
	go c.serve(k)
	return c.pid, nil
}

// environment is that of the program without the reports, which are its own.
func environment(env []string) (left []string) {
	for _, v := range env {
		if !strings.HasPrefix(v, "IJONGO_REPORT=") && !strings.HasPrefix(v, "IJONGO_TRACE=") {
			left = append(left, v)
		}
	}
	return left
}

// connect replaces the simulated pipes among the files of a child by real ones.
func (c *child) connect(k *Kernel, files []uintptr) (real []uintptr, ends []int, err error) {
	made := map[uintptr]uintptr{}
	for _, fd := range files {
		if Simulated(int(fd)) && made[fd] == 0 {
			b, end, err := k.newBridge(int(fd))
			if err != nil {
				return nil, ends, err
			}
			c.pipes, ends = append(c.pipes, b), append(ends, end)
			made[fd] = uintptr(end)
		}
		if Simulated(int(fd)) {
			fd = made[fd]
		}
		real = append(real, fd)
	}
	return real, ends, nil
}

// serve is a goroutine that plays the part of the child in the simulation.
func (c *child) serve(k *Kernel) {
	if c.feed(k) && c.run() {
		for _, b := range c.pipes {
			b.deliver(k)
		}
		time.Sleep(childTakes)
	} else {
		k.net.leak("runs " + c.name + " in real time")
		c.accompany(k)
	}
	for _, b := range c.pipes {
		b.close(k)
	}
	close(c.done)
}

// feed collects the input of the child. It reports false if more may come, but does not.
func (c *child) feed(k *Kernel) bool {
	for _, b := range c.pipes {
		for b.input && !b.over {
			if k.SetDeadline(b.fd, Read, inputPause) != nil || k.Wait(b.fd, Read) != nil {
				return false
			}
			b.take(k)
		}
	}
	return true
}

// run waits in real time until the child has ended and reports whether it has.
func (c *child) run() bool {
	const step = 200 * time.Microsecond
	for waited := time.Duration(0); waited < childPatience; waited += step {
		for _, b := range c.pipes {
			b.push()
		}
		if c.ended() {
			return true
		}
		c.pause(step)
	}
	return false
}

// accompany lets simulated and real time pass alike until the child has ended.
func (c *child) accompany(k *Kernel) {
	for ended := false; !ended; {
		ended = c.ended()
		for _, b := range c.pipes {
			b.take(k)
			b.push()
			b.deliver(k) // if the program does not read any more, the child will not hear of it
		}
		c.pause(time.Millisecond)
		time.Sleep(time.Millisecond)
	}
}

// pause lets real time pass. Nobody runs meanwhile.
func (c *child) pause(d time.Duration) {
	c.rest.Nsec = int64(d)
	raw(Args{Trap: syscall.SYS_NANOSLEEP, A: uintptr(unsafe.Pointer(&c.rest))})
}

// ended reports whether the child has ended. The program can still wait for it.
func (c *child) ended() bool {
	c.info[0] = 0
	const pid, exited, noHang, noWait = 1, 4, 1, 0x1000000 // P_PID, WEXITED, WNOHANG, WNOWAIT
	_, err := raw(Args{Trap: syscall.SYS_WAITID, A: pid, B: uintptr(c.real), C: address(&c.info[0]), D: exited | noHang | noWait})
	return err != nil || c.info[0] != 0
}

// find is the child that the program knows by a number; -1 is any.
func (k *Kernel) find(pid int) *child {
	for _, c := range k.children {
		if c.pid == pid || pid == -1 {
			return c
		}
	}
	return nil
}

// wait waits for a child, if it is to. The files are locked, except meanwhile.
func (k *Kernel) wait(pid int, dontWait bool) (c *child, ended bool, err error) {
	if c = k.find(pid); c == nil {
		return nil, false, syscall.ECHILD
	}
	if dontWait {
		select {
		case <-c.done:
			return c, true, nil
		default:
			return c, false, nil
		}
	}
	k.files.Unlock()
	<-c.done
	k.files.Lock()
	return c, true, nil
}

func (k *Kernel) callWait4(a Args) (int, error) {
	c, ended, err := k.wait(int(int32(a.A)), a.C&syscall.WNOHANG != 0)
	if err != nil || !ended {
		return 0, err
	}
	a.A, a.D = uintptr(c.real), 0
	if _, err := raw(a); err != nil {
		return 0, err
	}
	for i, o := range k.children {
		if o == c {
			k.children = append(k.children[:i:i], k.children[i+1:]...)
		}
	}
	return c.pid, nil
}

// callWaitid is how package os waits before it calls wait4.
func (k *Kernel) callWaitid(a Args) (int, error) {
	if a.A != 1 {
		return 0, syscall.EINVAL
	}
	c, ended, err := k.wait(int(int32(a.B)), a.D&syscall.WNOHANG != 0)
	if err != nil || !ended {
		return 0, err
	}
	a.B, a.E = uintptr(c.real), 0
	return raw(a)
}

// callKill sends a signal to a child, or to the program itself.
func (k *Kernel) callKill(a Args) (int, error) {
	if c := k.find(int(int32(a.A))); c != nil && int32(a.A) > 0 {
		a.A = uintptr(c.real)
		return raw(a)
	}
	if a.A != PID {
		k.net.leak("sends a signal to process " + decimal(int(int32(a.A))))
		return 0, errPass
	}
	if a.B == 0 {
		return 0, nil
	}
	if k.Signal != nil {
		k.files.Unlock()
		handled := k.Signal(syscall.Signal(a.B))
		k.files.Lock()
		if handled {
			return 0, nil
		}
	}
	self, err := raw(Args{Trap: syscall.SYS_GETPID})
	a.A = uintptr(self)
	if err == nil {
		_, err = raw(a)
	}
	return 0, err
}
