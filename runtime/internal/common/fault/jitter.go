//go:build go1.27

package fault

import "time"

// Timeouts is a bit set of the durations of the servers' timers. Bit n stands for 2ⁿ to 2ⁿ⁺¹ nanoseconds.
type Timeouts uint64

// DrawJitter draws the longest delay of a jitter fault, up to limit. It picks one of the timers and returns a multiple
// of it, so that packets arrive both before and after that timeout.
//
// It ignores timers that are longer than limit, or too short to be waiting for a packet. If no timer is left, the delay
// is of any magnitude, since a server may also detect a timeout by comparing times.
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
		if timer <= longestTick { // probably a ticker, and the timeout may be ten or twenty ticks
			amounts = Times(8*timer, min(32*timer, time.Second))
		}
	}
	return min(amounts.Time(from), limit)
}
