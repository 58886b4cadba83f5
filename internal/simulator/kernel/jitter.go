//go:build linux

package kernel

import "github.com/ijongo/ijongo/internal/simulator/abi"

// packetCounts holds, by the index of a fault, how many packets were sent to one machine while that fault applied.
type packetCounts [abi.MaxFaults]int32

// jitter returns the delay that Jitter and SlowPacket faults give to the packet that is now sent to machine r. It also
// stores the packet's number and delay in n.wire, for describePacket. It is called only for what a program sends: data,
// and requests for a connection. The other packets of a stream are late only if they wait for data.
func (r *remote) jitter() (late instant) {
	n := r.k.net
	now := n.present()
	n.wire.nth = 0 // the packet has no number unless a fault applies to it
	for i := range n.Faults {
		f := &n.Faults[i] // f.To has a bit for each receiving machine, and its top bit is the flag abi.Selective
		kind := abi.FaultKind(f.Kind)
		if kind != abi.Jitter && kind != abi.SlowPacket {
			continue
		}
		if f.To>>uint(r.number)&1 == 0 || !f.appliesTo(f.Kind, n.Number, now) {
			continue // r is not among the receivers of f, or f does not apply to this sender at this time
		}
		n.wire.nth = r.count(i) // each fault numbers the packets separately; n.wire keeps the last fault's number
		delay := abi.Lateness(f.Arg).Delay(kind, n.Number, r.number, int(n.wire.nth))
		spared := f.To&abi.Selective != 0 && !n.selected()
		if delay == 0 || spared {
			continue // the packet is on time, or f is limited to selected system calls and this call is not selected
		}
		onFelt(i)                        // record that the fault has affected a packet
		late = max(late, instant(delay)) // not the sum, which could outlast each of the faults
	}
	n.wire.late = late
	return late
}

// count increments the number of packets sent to r under the fault with the given index, and returns the new number.
func (r *remote) count(fault int) int32 {
	if r.met == nil {
		r.met = new(packetCounts)
	}
	r.met[fault]++
	return r.met[fault]
}
