package kernel

import "time"

// reportPacket notes a packet with data, or the port that a stream is for. The stream of a
// datagram is 0.
func (m *member) reportPacket(to int, at time.Duration, p packet) {
	numbers := [...]uint64{uint64(m.number), uint64(to), uint64(at), p.stream, uint64(p.from), uint64(p.to)}
	switch p.kind {
	case packetConnect:
		simReportFields("connect", "", "", "", numbers[:])
	case packetData, packetDatagram:
		simReportPacket(numbers[:], p.data)
	}
}

// reportDisk notes what a fault has to do with an operation.
func (m *member) reportDisk(fate string, op Operation) {
	numbers := [...]uint64{uint64(m.number), uint64(simNow()), uint64(op.At), uint64(op.Size)}
	simReportFields(fate, op.Call, op.Name, op.To, numbers[:])
}
