//go:build go1.27

package generate

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
)

// leader follows which server leads. Nobody has to say that: a leader sends to all other servers and they
// only answer it, so it is the one that has sent clearly more packets than any other of late.
type leader struct {
	machine int // its index, or -1
	changes []time.Duration

	sent   [scope.MaxMachines]uint64  // until the last stop
	recent [scope.MaxMachines]float64 // earlier packets count less
}

const (
	// Packets count half as much after halfLife further ones.
	halfLife = 16

	// A server leads if it has sent leadFactor times as much as any other, and at least leastPackets.
	leadFactor   = 1.4
	leastPackets = 4
)

func (l *leader) note(stop *Stop) {
	if len(stop.Sent) < 3 { // of two servers each sends as much as the other
		return
	}
	packets := 0.0
	for m, sent := range stop.Sent {
		packets += float64(sent - l.sent[m])
	}
	first, second := 0, 0.0
	for m, sent := range stop.Sent {
		l.recent[m] = l.recent[m]*halfLife/(halfLife+packets) + float64(sent-l.sent[m])
		l.sent[m] = sent
		if l.recent[m] > l.recent[first] {
			first = m
		}
	}
	for m := range stop.Sent {
		if m != first {
			second = max(second, l.recent[m])
		}
	}
	if first == l.machine || l.recent[first] < leastPackets || l.recent[first] < leadFactor*second {
		return
	}
	if l.machine >= 0 {
		l.changes = append(l.changes, stop.Now)
	}
	l.machine = first
}
