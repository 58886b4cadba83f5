//go:build linux

package kernel

import (
	"net/netip"
	"sync"
	"syscall"
	"time"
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

	// Faults are all that will happen to machines, also to others.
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
	machines []*Kernel
	wire     wire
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

func (n *Network) now() instant { return instant(time.Since(n.Start)) + 1 }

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
	k := &Kernel{net: n, since: n.now(), name: name, ip: ip, bound: map[port][]*socket{}, nextPort: firstEphemeral, random: n.seed ^ uint64(len(n.machines))}
	k.files = newFiles(k)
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

// A line is one direction of one connection. It draws its own latencies, so
// that one packet more on one line changes nothing on the others.
type line struct {
	net          *Network
	base, spread time.Duration
	state        uint64
	last         instant // when the latest packet arrives
	to           *remote // that it leads to, or nil
	again        instant // when what was lost is sent again, with success
	free         instant // when all that was written before is on the wire
}

func (n *Network) line(from, to Addr) line {
	l := line{net: n, state: n.seed ^ uint64(from.Port)<<32 ^ uint64(to.Port)<<16, spread: 1}
	if from.Path != "" || to.Path != "" || n.remote(from.IP) != nil { // what comes from there has an instant already
		return l
	}
	if n.Latency > 0 {
		most := n.Latency / 2
		l.base = 1 + time.Duration((draw(&l.state)^n.salt())%uint64(most))
		l.spread = 1 + l.base/4
	}
	if l.to = n.remote(to.IP); l.to != nil {
		l.base += n.Least
	}
	return l
}

// takes draws how long a packet is on its way that is sent now.
func (l *line) takes(now instant) instant {
	if l.base == 0 {
		return 0
	}
	return instant(l.base) + instant((draw(&l.state)^l.net.salt())%uint64(l.spread)) + l.slower(now)
}

// arrival is when a packet of a stream arrives that is sent now: in order with
// those before it, and sent again if it is lost.
func (l *line) arrival(now instant) instant {
	now = l.through(now)
	if at := now + l.takes(now); at > l.last {
		l.last = at
	}
	return l.last
}

// Between two machines a connection has a gigabit a second. One that is slower by some time
// needs that for each slowBytes too.
const (
	perByte   = 8
	slowBytes = 64 << 10
)

// sent is when so many bytes are on the wire that are written now. A connection does not share
// its wire with others: one packet more on one changes nothing on the others.
func (l *line) sent(bytes int, now instant) instant {
	if l.to == nil {
		return now
	}
	if l.free < now {
		l.free = now
	}
	l.free += instant(bytes) * (perByte + l.slower(now)/slowBytes)
	return l.free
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

	net      *Network
	remote   *remote // if this one only stands in for it
	since    instant // when it was started
	name     string
	ip       netip.Addr
	open     []*descriptor // less firstFD
	bound    map[port][]*socket
	nextPort uint16
	files    *files
	children []*child
	random   uint64 // for calls that draw
}

// firstFD is the first descriptor of simulated sockets and pipes. Those below are files.
const firstFD = 1 << 20

// Simulated reports whether a descriptor is one of a socket or pipe of a Kernel.
func Simulated(fd int) bool { return uint(fd)-firstFD < 1<<20 }

// add gives s the lowest free descriptor.
func (k *Kernel) add(s *socket) int {
	s.refs++
	for i, d := range k.open {
		if d == nil {
			k.open[i] = &descriptor{socket: s}
			return firstFD + i
		}
	}
	k.open = append(k.open, &descriptor{socket: s})
	return firstFD + len(k.open) - 1
}

// get locks the network and finds a descriptor. The caller unlocks, also after an error.
func (k *Kernel) get(fd int) (*descriptor, error) {
	k.net.mu.Lock()
	if i := fd - firstFD; i >= 0 && i < len(k.open) && k.open[i] != nil {
		return k.open[i], nil
	}
	return nil, syscall.EBADF
}

// has reports whether ip is an address of this machine.
func (k *Kernel) has(ip netip.Addr) bool {
	return ip.IsLoopback() || ip.IsUnspecified() || ip == k.ip
}

// Exit tidies up when the program ends.
func (k *Kernel) Exit() {
	k.files.stamp()
	k.files.tree.remove()
}
