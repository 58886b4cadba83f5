//go:build go1.27

package player

import (
	"fmt"
	"time"
)

const (
	// retryPause is the least time between two attempts of a final check, or of the set-up.
	retryPause = 200 * time.Millisecond

	// After steadyAttempts that have failed in the recovery, each pause is a third longer than the last.
	steadyAttempts = 60

	// The attempts of the last finalSpurt before the deadline have the least pause again. They are for a
	// check that succeeds only now and then, or that wants several good answers in a row.
	finalSpurt = 5 * time.Second
)

// A backoff spaces the attempts of a final check, or of the set-up. The zero value is before the first.
type backoff struct {
	failures int
	pause    time.Duration // the latest, if it has grown
	extra    time.Duration // by which the latest pause has exceeded the usual one
	began    time.Duration // the latest attempt, if a longer pause was due before it
}

// fail counts an attempt that has failed, and reports whether the next pause is a longer one.
func (b *backoff) fail() bool {
	b.failures++
	return b.failures > steadyAttempts
}

// next returns the pause in place of the usual one, when some time is left until the deadline.
func (b *backoff) next(usual, left time.Duration) time.Duration {
	b.pause = max(b.pause, retryPause) * 4 / 3
	b.pause = min(b.pause, left-finalSpurt)
	b.extra = max(b.pause-usual, 0)
	return usual + b.extra
}

// owesLastTry reports whether a check that has backed off has made no attempt from its deadline on.
func (b *backoff) owesLastTry(deadline time.Duration) bool { return b.began != 0 && b.began < deadline }

// pauseAfter waits after an attempt that has failed, and returns for how long.
func (rv *recovery) pauseAfter(b *backoff, usual time.Duration) time.Duration {
	if rv.block.Status.Healed && b.fail() {
		now := Now()
		usual = b.next(usual, rv.Deadline()-now)
		b.began = now + usual
	}
	time.Sleep(usual)
	return usual
}

// explain tells the timeline how often a check that has backed off was called. A check that needs
// more calls would otherwise look like a fault of the servers.
func (b *backoff) explain(check string) {
	if b.began != 0 {
		lifecycle(fmt.Sprintf("%s: c.Recovery is over, and all %d attempts of this check have failed", check, b.failures+1))
	}
}

// makeUp is called when an attempt has succeeded. Without the back-off an earlier one might have, so
// the later checks get that time in addition.
func (rv *recovery) makeUp(b *backoff) {
	if b.extra > 0 {
		rv.overslept += b.extra
		rv.watchdog.Reset(rv.untilStuck())
	}
}
