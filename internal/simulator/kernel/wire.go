//go:build linux

package kernel

import (
	"encoding/binary"
	"net/netip"
	"sort"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// A remote machine runs in another process. Here a Kernel stands in for it that
// has no program, only the far ends of our connections. What we do to a far end
// goes out as a packet, and what a packet says is done by the far end:
//
//	process of machine 1                           process of machine 2
//	our socket <-> its far end  <--- packets --->  its far end <-> our socket
//
// So a stream is the same within a process and between two.
type remote struct {
	k      *Kernel // that stands in
	number int
	line   line      // for packets of no stream
	mail   *socket   // gets the datagrams that are for the machine
	open   []*socket // the far ends of its streams
	since  instant   // when it was started, or has ended
	down   bool      // its program has ended
	off    bool      // it has lost power

	met *packetCounts // nil until a packet meets jitter
}

// wire is what a Network needs for remote machines.
type wire struct {
	streams map[uint64]*socket // the far ends, by number
	last    uint64             // number of a stream
	waiting []*sender          // those with a queue
	packet  []byte             // memory for one

	resending bool    // what a selected call has sent is being sent again
	nth       int32   // the number of the latest packet in a fault that counts packets, or 0
	late      instant // the jitter of that packet
	addressee *Kernel // the machine of the latest datagram, or nil
}

// Remote adds a machine that runs in another process. Before it comes
// [Network.Machine], for the one that runs in this process.
func (n *Network) Remote(number int, name string, ip netip.Addr) {
	n.mu.Lock()
	defer n.mu.Unlock()
	own := n.machines[0]
	if n.wire.streams == nil {
		n.wire.streams = map[uint64]*socket{}
		n.wire.last = uint64(n.Number)<<56 | uint64(own.since) // greater than all before the machine was started
	}
	r := &remote{number: number}
	r.k = &Kernel{net: n, remote: r, name: name, ip: ip}
	r.mail = &socket{k: r.k, family: syscall.AF_INET, kind: syscall.SOCK_DGRAM, far: &far{remote: r}}
	n.machines = append(n.machines, r.k)
	r.line = n.line(Addr{IP: own.ip}, Addr{IP: ip})
	r.greet(n.now())
}

// started is when the machine was started that has numbered a stream, give or take
// a nanosecond for each stream before it.
func started(stream uint64) instant { return instant(stream & (1<<56 - 1)) }

// greet tells the machine since when this one is up.
func (r *remote) greet(now instant) { r.notify(packetUp, r.k.net.machines[0].since, now) }

// notify tells the machine what has happened to this one, and when.
func (r *remote) notify(kind packetKind, when, leaves instant) {
	r.wire(packet{kind: kind, n: uint64(when)}, leaves+r.line.healthy())
}

// remote finds the remote machine with an address, or nil.
func (n *Network) remote(ip netip.Addr) *remote {
	if k := n.at(ip); k != nil {
		return k.remote
	}
	return nil
}

// Deliver takes a packet from a machine in another process. It may be called
// before the time at which the packet arrives. Packets with the same time come in
// the order in which they were sent.
func (n *Network) Deliver(from int, at time.Duration, b []byte) {
	n.mu.Lock()
	defer n.mu.Unlock()
	p, arrives, now := parsePacket(b), instant(at), n.now()
	on, calls := n.machines[0].since, p.kind == packetConnect || p.kind == packetDatagram
	switch {
	case calls && arrives < on: // the machine was off
		return
	case calls && arrives > now+instant(n.Latency+n.Least): // until then somebody may listen
		b = append([]byte(nil), b...)
		startAlarm(n, arrives, func() { n.Deliver(from, at, b) })
		return
	case p.stream != 0 && arrives < on: // it was retransmitted until now
		arrives = reaches(arrives, on)
	}
	arrives = max(arrives, now)
	for _, k := range n.machines {
		switch r := k.remote; {
		case r == nil || r.number != from:
		case p.orphan != 0:
			r.inherit(p, arrives)
		default:
			r.receive(p, arrives)
		}
	}
}

// post sends a packet that arrives at an instant. A machine without a program
// answers from here.
func (r *remote) post(p packet, at instant) {
	if !r.down {
		r.wire(p, at)
		return
	}
	o, a := r.k.net.wire.streams[p.stream], p.answer()
	switch {
	case a.kind == 0 || p.orphan != 0:
	case a.kind == packetReset && o != nil:
		o.far.inbound.send(a, at)
	case !r.line.losesBack():
		r.receive(a, at+r.line.takes())
	}
}

// wire hands a packet to the process of the machine.
func (r *remote) wire(p packet, at instant) {
	n := r.k.net
	n.wire.packet = p.appendTo(n.wire.packet[:0])
	n.Wire(r.number, time.Duration(at), n.wire.packet)
}

// receive does what a packet says, or answers that nobody is there.
func (r *remote) receive(p packet, at instant) {
	switch a := p.answer(); {
	case r.take(p, at) || a.kind == 0:
	case a.kind == packetReset:
		r.reset(p.stream, at)
	case !r.line.loses():
		r.post(a, at+r.line.takes())
	}
}

// reset tells the machine that a stream is not known here. Linux does not retransmit a reset,
// but sends another one for each retransmission of the other side, which comes to the same.
func (r *remote) reset(stream uint64, leaves instant) {
	t := &sender{line: &r.line}
	t.send(packet{kind: packetReset, stream: stream}, leaves)
}

// take reports whether somebody is there for whom a packet is.
func (r *remote) take(p packet, at instant) bool {
	o := r.k.net.wire.streams[p.stream]
	switch p.kind {
	case packetConnect:
		return r.asked(o, p, at)
	case packetDatagram:
		return r.letter(p, at)
	case packetUnreachable:
		k := r.k.net.machines[0]
		k.bounce(Addr{IP: k.ip, Port: p.to}, Addr{IP: r.k.ip, Port: p.from}, at)
	case packetUp:
		r.up(instant(p.n), at)
	case packetDown:
		r.ended(instant(p.n), at)
	case packetOff:
		r.lostPower(instant(p.n), at)
	case packetAccept:
		return o != nil && o.accepted(p.n, at)
	case packetRefuse:
		if o != nil {
			o.refused(at)
		}
	default:
		return o != nil && o.in != nil && o.act(p, at)
	}
	return true
}

// up is called when the machine has started again. It knows no stream from before.
func (r *remote) up(since, at instant) {
	if since <= r.since { // it has ended already
		return
	}
	r.since, r.down, r.off = since, false, false
	r.greet(at) // it may hear later that an earlier program of ours has ended
	r.probeWindows(at)
}

// lostPower is called when the machine is off. Until it is up again all packets are lost.
func (r *remote) lostPower(when, at instant) {
	if when >= r.since {
		r.since, r.off = when, true
		r.probeWindows(at)
	}
}

// probeWindows sends a probe on each stream whose writer waits for room. Linux does so
// periodically, but it matters only when the other machine has forgotten the stream.
func (r *remote) probeWindows(at instant) {
	for _, o := range r.streams() {
		if o.in != nil && !o.in.roomy() {
			o.far.outbound.send(packet{kind: packetProbe, stream: o.far.stream}, at)
		}
	}
}

// ended is called when the program of the machine has ended. Its kernel has closed
// all sockets, and what arrives there since then finds nobody.
func (r *remote) ended(ended, at instant) {
	if ended < r.since { // it is up again
		return
	}
	r.since, r.down = ended, true
	for _, o := range r.streams() {
		if o.in != nil {
			o.settle(at)
		} else if o.connected > ended && !r.line.losesBack() {
			o.refused(at)
		}
	}
}

// streams are the far ends on the machine, in the order of their numbers.
func (r *remote) streams() []*socket {
	all := append([]*socket(nil), r.open...)
	sort.Slice(all, func(i, j int) bool { return all[i].far.stream < all[j].far.stream })
	return all
}

// CloseAll is what a kernel does when the program ends: it closes all sockets.
// Other machines learn that nobody is there until the machine starts again.
func (k *Kernel) CloseAll() {
	k.endChildren()
	k.files.stamp()
	for i, d := range k.open {
		if d != nil {
			k.Close(firstFD + i)
		}
	}
	n := k.net
	n.mu.Lock()
	defer n.mu.Unlock()
	for len(n.wire.waiting) > 0 {
		n.wire.waiting[0].bequeath(n.now())
	}
	n.farewell(packetDown, instant(n.Latency)) // after the last packets of streams
}

// powerOff is a power cut, apart from the files: the boot ends, and what has not left is lost.
func (n *Network) powerOff() {
	n.machines[0].endBoot()
	n.mu.Lock()
	defer n.mu.Unlock()
	for len(n.wire.waiting) > 0 {
		n.wire.waiting[0].discard()
	}
	n.farewell(packetOff, 0)
}

// farewell tells all remote machines, after a delay, how this one has ended.
func (n *Network) farewell(kind packetKind, delay instant) {
	for _, o := range n.machines {
		if r := o.remote; r != nil {
			now := n.now()
			r.notify(kind, now, now+delay)
		}
	}
}

// mailbox is a socket of the machine that gets datagrams for an address.
func (r *remote) mailbox(to Addr) *socket {
	r.mail.local = to
	return r.mail
}

// forwardMail sends the datagrams that have come for a remote machine.
func (o *socket) forwardMail() {
	r, m := o.far.remote, &o.mail
	for _, l := range m.letters {
		late := r.jitter()
		if r.line.loses() {
			r.journalDatagram(abi.EntryDrop, l.data)
			continue
		}
		r.journalDatagram(abi.EntrySend, l.data)
		p := packet{kind: packetDatagram, from: l.from.Port(), to: o.local.Port, request: l.request, data: l.data}
		if o.local.IP != r.k.ip {
			p.n = uint64(binary.BigEndian.Uint32(o.local.IP.AsSlice()))
		}
		r.post(p, l.at+late)
		if r.line.loses() { // as many come twice
			r.post(p, l.at+r.line.takes())
		}
	}
	m.letters, m.size = m.letters[:0], 0
}

// letter gives a datagram to the sockets that it is for.
func (r *remote) letter(p packet, at instant) bool {
	k := r.k.net.machines[0]
	from, to := Addr{IP: r.k.ip, Port: p.from}, Addr{IP: k.ip, Port: p.to}
	if p.n != 0 {
		to.IP, _ = netip.AddrFromSlice(binary.BigEndian.AppendUint32(nil, uint32(p.n)))
		for _, s := range k.audience(to, from) {
			s.offer(p.data, from, at, p.request)
		}
		return true
	}
	s := k.receiver(syscall.SOCK_DGRAM, to, from)
	if s != nil {
		s.offer(p.data, from, at, p.request)
	}
	return s != nil
}
