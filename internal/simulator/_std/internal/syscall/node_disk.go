package kernel

import (
	"errors"
	abi "internal/runtime"
	"math"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
	"unsafe"
)

//go:linkname simSetNodeDisks runtime.simSetNodeDisks
func simSetNodeDisks(on bool)

//go:linkname simRunsIn runtime.simRunsIn
func simRunsIn(group unsafe.Pointer) bool

//go:linkname simSetMachine runtime.simSetMachine
func simSetMachine(machine unsafe.Pointer)

// nodeDiskCalls gives its value to a variable of runtime/internal/nodes/goroutines, which describes the fields.
//
//go:linkname nodeDiskCalls github.com/ijongo/ijongo/runtime/internal/goroutines.disks
var nodeDiskCalls = struct {
	mount  func(id int, group unsafe.Pointer, parent string, hooks nodeHooks) (string, error)
	crash  func(id, loss int, file string, seed uint64) []string
	remove func()
}{mountNode, crashNode, removeNodeDisks}

type nodeHooks struct {
	before func(sync bool, file string)
	wait   func(time.Duration)
	fails  func() bool
}

// A nodeDisk is the disk of a hosted node. Its kernel is the page cache, so it lasts until the power fails.
type nodeDisk struct {
	member // k is nil after a power cut, and group while the node is down
	nodeHooks
	dir   string // as the node knows it
	boots uint64
}

// hosted has the disks of the current run.
var hosted struct {
	prefix string          // of top, from the first mount of the process on
	told   map[string]bool // the refusals that the process has printed
	top    string          // the real directory of the disks, or ""
	disks  []*nodeDisk

	// Killed nodes keep these until the run ends, because their objects may still be in use.
	closed   []int
	retained []mapping

	access    access // of the call that is in the kernel
	unwinding bool   // a hook has panicked
}

func diskOfNode(id int) *nodeDisk {
	for _, n := range hosted.disks {
		if n.number == id {
			return n
		}
	}
	return nil
}

func mountNode(id int, group unsafe.Pointer, parent string, hooks nodeHooks) (string, error) {
	defer Leave(Enter())
	n := diskOfNode(id)
	if n != nil && n.group != nil {
		n.nodeHooks = hooks
		return n.dir, nil
	}
	if !simRunsIn(group) {
		return "", errors.New("the caller is not a goroutine of the node")
	}
	if hosted.prefix == "" {
		beginHosting(parent)
	}
	if hosted.top == "" {
		top := hosted.prefix + decimal(realPID())
		if err := mkdir(top, 0o700); err != nil {
			return "", errors.New(top + ": " + err.Error())
		}
		hosted.top = top
		simSetNodeDisks(true)
	}
	if n == nil {
		n = &nodeDisk{dir: "/var/lib/ijongo-node-" + decimal(id)}
		n.number = id
		hosted.disks = append(hosted.disks, n)
	}
	if n.k == nil {
		if err := n.powerOn(); err != nil {
			return "", errors.New(hosted.top + ": " + err.Error())
		}
	}
	n.group = group
	n.nodeHooks = hooks
	simSetMachine(unsafe.Pointer(n))
	return n.dir, nil
}

func realPID() int { return orPanic(raw(Args{Trap: syscall.SYS_GETPID})) }

// beginHosting prepares the kernel for a process that is not simulated, and removes the disks of dead processes.
func beginHosting(parent string) {
	Locate = simLocate
	sleep = sleepInNode
	peekClock = func() int64 { return time.Now().UnixNano() }
	onDiskError = func() {}
	onFelt = func(int) {}
	hostLacks = func(e syscall.Errno) { abortPanic("the disks of nodes in " + parent + ": " + e.Error()) }
	simSetKernel(callInNode, startInNode)
	hosted.told = map[string]bool{}

	// Containers may share the parent, and a process ID means nothing outside its namespace.
	hosted.prefix = parent + "/ijongo-nodes-" + strings.Trim(readlink("/proc/self/ns/pid"), "pid:[]") + "-"
	fd, err := open(parent, syscall.O_DIRECTORY, 0)
	if err != nil {
		return // a directory may be writable and not readable
	}
	defer closeRaw(fd)
	var l listing
	panicIf(l.read(fd))
	for _, e := range l.entries {
		name := parent + "/" + entryName(e)
		pid, err := strconv.Atoi(strings.TrimPrefix(name, hosted.prefix))
		if err != nil {
			continue
		}
		if _, err := raw(Args{Trap: syscall.SYS_KILL, A: uintptr(pid)}); err == syscall.ESRCH || pid == realPID() {
			removeAll(name)
		}
	}
}

// powerOn gives the node a new kernel.
func (n *nodeDisk) powerOn() error {
	seed, _, _ := simNetwork()
	seed ^= uint64(n.number)<<32 ^ n.boots
	net := NewNetwork(draw(&seed))
	net.told = hosted.told
	net.Refuse = func(what string) { println("ijongo: a node with a disk has no " + what) }
	k := net.Machine("node", machineAddr(n.number+1))
	if err := k.Root(hosted.top + "/" + decimal(n.number)); err != nil {
		return err
	}
	t := k.files.tree
	t.hidden[n.dir] = true // the host may have one too
	if n.boots == 0 {
		for _, dir := range [...]string{"/var", "/var/lib", n.dir} {
			if err := mkdir(t.place(dir), 0o755); err != nil {
				return err
			}
		}
	}
	n.boots++
	n.k = k
	return nil
}

// setFailing asks the hook whether the disk fails now.
func (n *nodeDisk) setFailing() {
	fails := false
	callHook(func() { fails = n.fails() })
	net := n.k.net
	net.Faults = net.Faults[:0]
	if fails {
		net.Faults = append(net.Faults, Fault{Kind: DiskError, From: 1, At: math.MinInt64, Until: forever})
	}
}

func crashNode(id, loss int, file string, seed uint64) (lost []string) {
	defer Leave(Enter())
	n := diskOfNode(id)
	if n == nil || n.k == nil {
		return nil
	}
	n.closeFiles()
	const loseNothing, loseAll, loseTail = 0, 1, 2
	switch loss {
	case loseNothing:
		return nil
	case loseAll:
		seed = abi.LoseAll.Seed(file)
	case loseTail:
		seed = abi.LoseTail.Seed(file)
	default:
		seed = draw(&seed) >> 1 // the seeds of the other losses have the highest bit
	}
	var words []string
	n.k.Report = func(fate string, op Operation) {
		if fate != "last" {
			words = append(words, fate+" "+n.inWords(op))
		}
	}
	n.k.PowerCut(seed)
	n.powerOff()
	return words
}

func (n *nodeDisk) inWords(op Operation) string {
	words := op.Call + " of " + strings.TrimPrefix(op.Name, n.dir+"/")
	switch {
	case op.To != "":
		words += " to " + strings.TrimPrefix(op.To, n.dir+"/")
	case op.Size > 0:
		words += " (" + decimal(int(op.Size)) + " bytes at " + decimal(int(op.At)) + ")"
	case op.Call == "truncate":
		words += " to " + decimal(int(op.At)) + " bytes"
	}
	return words
}

// closeFiles does what Linux does when a process ends. The numbers of its descriptors stay taken.
func (n *nodeDisk) closeFiles() {
	n.group = nil
	f := n.k.files
	f.retain(0, math.MaxInt)
	if len(f.open) == 0 {
		return
	}
	inert := orPanic(open("/", pathOnly, 0))
	defer closeRaw(inert)
	for fd := range f.open {
		f.closed(fd)
		panicIf(replaceDescriptor(fd, inert))
		hosted.closed = append(hosted.closed, fd)
	}
}

// retain ends the mappings of files between two addresses, but leaves a copy of their contents there.
// Unlike a mapping, a copy holds no lock, and stays readable when its file shrinks.
func (f *files) retain(from, to uintptr) {
	for _, m := range slices.Clone(f.mappings) {
		m.offset += int64(max(from, m.from) - m.from)
		m.from = max(from, m.from)
		m.to = min(to, m.to)
		if m.from >= m.to {
			continue
		}
		size := m.to - m.from
		if held := m.inode.held; held != 0 { // or the file is the host's, which does not change
			const flags = syscall.MAP_FIXED | syscall.MAP_PRIVATE | syscall.MAP_ANON | syscall.MAP_NORESERVE
			orPanic(raw(Args{Trap: syscall.SYS_MMAP, A: m.from, B: size, C: syscall.PROT_READ | syscall.PROT_WRITE, D: flags}))
			for _, e := range extents(held, span{m.offset, m.offset + int64(size)}) {
				copy(memory(m.from, size)[e.at-m.offset:], e.data)
			}
		}
		f.unmap(m.from, m.to)
		hosted.retained = append(hosted.retained, mapping{from: m.from, to: m.to})
	}
}

// powerOff releases the kernel.
func (n *nodeDisk) powerOff() {
	n.k.Release()
	for _, known := range n.k.files.inodes {
		closeOnce(&known.inode.held) // see holdMapped
	}
	n.k = nil
}

func removeNodeDisks() {
	defer Leave(Enter())
	if hosted.top == "" {
		return
	}
	simSetNodeDisks(false)
	for _, n := range hosted.disks {
		if n.k != nil {
			n.powerOff()
		}
	}
	for _, fd := range hosted.closed {
		closeRaw(fd)
	}
	for _, m := range hosted.retained {
		orPanic(raw(Args{Trap: syscall.SYS_MUNMAP, A: m.from, B: m.to - m.from}))
	}
	removeAll(hosted.top)
	hosted.top = ""
	hosted.disks = nil
	hosted.closed = nil
	hosted.retained = nil
}
