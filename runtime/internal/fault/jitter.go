//go:build go1.26

package fault

import "time"

// Timeouts has the magnitudes of the servers' timers, as in abi.Credit.
type Timeouts uint64

// DrawJitter returns a longest delay with which some packets come before one of the timeouts, and others after it.
// It leaves out timers that are too short to wait for a packet, or longer than a limit. If none is left, the delay
// is of any magnitude, since a server may also just compare times.
func (t Timeouts) DrawJitter(from Source, limit time.Duration) time.Duration {
	const shortest, longestTick = 4 * ms, 100 * ms
	var timers []time.Duration
	for d := time.Duration(1); d <= limit; d *= 2 {
		if d >= shortest && t&Timeouts(d) != 0 {
			timers = append(timers, d)
		}
	}
	amounts := drawnJitter
	if len(timers) > 0 {
		timer := timers[from.Intn(len(timers))] // the real timer is up to twice as long
		amounts = Times(2*timer, 8*timer)
		if timer <= longestTick { // the timeout may be ten or twenty ticks
			amounts = Times(8*timer, min(32*timer, time.Second))
		}
	}
	return min(amounts.Time(from), limit)
}
