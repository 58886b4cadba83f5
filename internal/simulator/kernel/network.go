//go:build linux

package kernel

import (
	"net/netip"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// A Network joins machines. One lock protects all that happens on it.
type Network struct {
	// Latency is the most that a packet takes from one socket to another. Each
	// connection draws its own from the seed, and each packet a little more.
	Latency time.Duration

	// Start is when the world began, which is now unless somebody says so.
	// Instants are counted from then.
	Start time.Time

	// Number is by which machines in other processes know the first one here.
	Number int

	// Faults happen to machines, also to others. Each is looked at only while it is in force:
	// during a run faults may be appended, and Until changed as long as it has not passed.
	Faults []Fault

	// Wire carries a packet to a machine in another process, where [Network.Deliver]
	// gets it. It arrives at a time since Start, at least Least from now. Wire
	// must copy the packet, and not call the Network.
	Wire  func(to int, at time.Duration, packet []byte)
	Least time.Duration

	// Spend makes simulated time pass for the caller, who goes on running: a
	// system call costs that much. Nil: system calls cost nothing.
	Spend func(time.Duration)

	// Leak hears of what makes a run differ from the next one. It may be nil.
	Leak func(what string)

	// Refuse hears of what a program asks for and the simulation does not have. It may be nil.
	Refuse func(what string)

	// Label begins each line that a program prints with the time and the name of its
	// machine, for many machines that print to one file.
	Label bool

	mu       sync.Mutex
	seed     uint64
	latest   atomic.Int64 // reading of the clock
	machines []*Kernel
	wire     wire
	futexes  []*futex
	telling  sync.Mutex      // may be locked while mu is
	told     map[string]bool // what Leak and Refuse have heard
}

// NewNetwork makes a network without machines. All that it draws follows from the seed.
func NewNetwork(seed uint64) *Network {
	return &Network{seed: seed, Start: time.Now(), told: map[string]bool{}}
}

// An instant is a time since the world began. Zero means never.
type instant time.Duration

// passed reports whether something has happened by now.
func (at instant) passed(now instant) bool { return at != 0 && at <= now }

func (n *Network) now() instant {
	now := time.Since(n.Start) + 1
	n.latest.Store(int64(now))
	return instant(now)
}

// present is what now has returned last, for code that runs in the same call: each
// reading of the clock costs simulated time.
func (n *Network) present() instant { return instant(n.latest.Load()) }

// leak notes that the next run may differ.
func (n *Network) leak(what string) { n.tell(n.Leak, what) }

// refuse says why a call has failed.
func (n *Network) refuse(what string) { n.tell(n.Refuse, what) }

// unreachable is why nothing can be sent to an address. Outside of the simulation is nothing.
func (n *Network) unreachable(a Addr) error {
	n.refuse("machine with the address " + a.IP.String())
	return syscall.ENETUNREACH
}

// tell says each thing once.
func (n *Network) tell(f func(string), what string) {
	n.telling.Lock()
	known := n.told[what]
	n.told[what] = true
	n.telling.Unlock()
	if !known && f != nil {
		f(what)
	}
}

// Machine adds a machine with an address of its own.
func (n *Network) Machine(name string, ip netip.Addr) *Kernel {
	n.mu.Lock()
	defer n.mu.Unlock()
	k := &Kernel{net: n, since: n.now(), pid: PID, procFiles: procFiles, name: name, ip: ip, bound: map[port][]*socket{}, random: n.seed ^ uint64(len(n.machines))}
	k.ports = newEphemeralPorts(n, k.since)
	k.files = newFiles(k)
	k.limits.init()
	n.machines = append(n.machines, k)
	return k
}

// to finds the machine that has an address, as seen from k. It is nil if there is none.
func (n *Network) to(k *Kernel, a Addr) *Kernel {
	if k.has(a.IP) || a.Path != "" {
		return k
	}
	return n.at(a.IP)
}

// at is the machine with an address, or nil.
func (n *Network) at(ip netip.Addr) *Kernel {
	for _, o := range n.machines {
		if o.ip == ip {
			return o
		}
	}
	return nil
}

// draw is the next number of a splitmix64 generator.
func draw(state *uint64) uint64 {
	*state += 0x9e3779b97f4a7c15
	z := *state
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// A Kernel is that of one machine: system calls in, results out.
type Kernel struct {
	// Signal hands a signal to the program that it has sent to itself. It
	// reports false if the program does not handle it. It may be nil.
	Signal func(syscall.Signal) bool

	// Rare is called after an operation of the disk that is rare, such as a rename. It may be nil.
	Rare func()

	// Did is called after a system call with the Call of its last [Operation], if it had one. It may be nil.
	Did func(call string)

	// Report is told by PowerCut which operation was the "last", and which are "lost" or "torn". It may be nil.
	Report func(fate string, op Operation)

	// Spared returns the faults that the current system call is spared. It may be nil.
	Spared func() abi.Spare

	// Journal is told of all bytes that go to another machine or to the disk, and of what becomes of
	// them. It must not keep the Data. It may be nil.
	Journal func(abi.Entry)

	net       *Network
	remote    *remote // if this one only stands in for it
	since     instant // when it was started
	booted    instant // when the machine last got power, or 0 for the start of the run
	pid       int
	procFiles []pseudoFile // with that number
	name      string
	ip        netip.Addr
	open      []*descriptor // less firstFD
	bound     map[port][]*socket
	taken     int    // so many at the beginning of open are in use
	inodes    uint64 // of sockets and devices so far
	ports     ephemeralPorts
	names     int          // that unix sockets were given
	groups    []netip.Addr // that sockets have joined, once for each
	discarded rights
	files     *files
	limits    limits
	family    *family // nil until it starts a child
	parent    bool    // it has started one; unlike family, this outlasts the end of the program
	random    uint64  // for calls that draw
}

// firstFD is the first descriptor of simulated sockets and pipes. Those below are files.
const firstFD = 1 << 20

const mostDescriptors = 1 << 20

// Simulated reports whether a descriptor is one of a socket or pipe of a Kernel.
func Simulated(fd int) bool { return uint(fd)-firstFD < mostDescriptors }

// add gives s the lowest free descriptor.
func (k *Kernel) add(s *socket) int {
	if s.refs++; s.inode == 0 {
		k.inodes++
		s.inode = k.inodes
	}
	for k.taken < len(k.open) && k.open[k.taken] != nil {
		k.taken++
	}
	if k.taken == len(k.open) {
		k.open = append(k.open, nil)
	}
	k.open[k.taken] = &descriptor{socket: s}
	k.limits.descriptors.Add(1)
	return firstFD + k.taken
}

// get locks the network and finds a descriptor. The caller unlocks, also after an error.
func (k *Kernel) get(fd int) (*descriptor, error) {
	k.net.mu.Lock()
	if d := k.descriptor(fd); d != nil {
		return d, nil
	}
	return nil, syscall.EBADF
}

// descriptor finds one that is open, or nil. The network is locked.
func (k *Kernel) descriptor(fd int) *descriptor {
	if i := fd - firstFD; i >= 0 && i < len(k.open) {
		return k.open[i]
	}
	return nil
}

// has reports whether ip is an address of this machine.
func (k *Kernel) has(ip netip.Addr) bool {
	return ip.IsLoopback() || ip.IsUnspecified() || ip == k.ip
}

// Exit tidies up when the program ends.
func (k *Kernel) Exit() {
	k.endChildren()
	k.files.stamp()
	k.files.tree.remove()
}
