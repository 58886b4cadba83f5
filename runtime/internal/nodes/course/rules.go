//go:build go1.27

package course

import "time"

// Rules are the limits and origins under which a run is played. A world reads them, and does not know where they come
// from.
type Rules struct {
	EarlyDates bool // the run begins in 2025, and not in 2100
	SameOrigin bool // the clocks of all nodes begin at the same nanosecond

	MostLatency time.Duration // bounds the default latency, since a protocol with a long timeout often has shorter deadlines too
	MostHeap    uint64        // the bytes of messages and records at which the run ends

	SparesStateless bool // no more nodes without files crash than the protocol tolerates
	RecoveryGrows   bool // the recovery may wait for a timeout that has grown during a fault
	EndsSpins       bool // a goroutine that stays busy lets the others go on
	DeadlockFirst   bool // a deadlock ends the run even if its scenario expects another failure
}

// UsualRules returns the rules of every run that a search makes.
func UsualRules() Rules {
	return Rules{
		EarlyDates: true, SameOrigin: true, MostLatency: 100 * time.Millisecond, MostHeap: 256 << 20,
		SparesStateless: true, RecoveryGrows: true, EndsSpins: true, DeadlockFirst: true,
	}
}
