//go:build linux

package kernel

import "github.com/ijongo/ijongo/simulator/abi"

// packetCounts says how many packets to one machine have met each fault.
type packetCounts [abi.MaxFaults]int32

// jitter counts a packet that is sent to the machine now, and returns the delay that faults give to this packet
// alone. It is called for what a program sends: data, and requests for a connection. The other packets of a
// stream are late only if they wait for data.
func (r *remote) jitter() (late instant) {
	n := r.k.net
	now := n.present()
	n.wire.nth = 0
	for i := range n.Faults {
		f := &n.Faults[i]
		kind := abi.FaultKind(f.Kind)
		if kind != abi.Jitter && kind != abi.SlowPacket {
			continue
		}
		if f.To>>uint(r.number)&1 == 0 || !f.appliesTo(f.Kind, n.Number, now) {
			continue
		}
		n.wire.nth = r.count(i)
		delay := abi.Lateness(f.Arg).Delay(kind, n.Number, r.number, int(n.wire.nth))
		spared := f.To&abi.Selective != 0 && !n.selected()
		if delay == 0 || spared {
			continue
		}
		onFelt(i)
		late = max(late, instant(delay)) // a sum could outlast each of the faults
	}
	n.wire.late = late
	return late
}

// count returns the number of the next packet to the machine that meets a fault.
func (r *remote) count(fault int) int32 {
	if r.met == nil {
		r.met = new(packetCounts)
	}
	r.met[fault]++
	return r.met[fault]
}
