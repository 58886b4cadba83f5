//go:build go1.27

package player

import (
	"testing"
	"time"
)

// attemptTimes returns when a check is made that fails until a deadline, and takes no time.
func attemptTimes(deadline time.Duration) (times []time.Duration) {
	var b backoff
	for now := time.Duration(0); ; {
		if times = append(times, now); now >= deadline {
			return times
		}
		pause := retryPause
		if b.fail() {
			pause = b.next(pause, deadline-now)
		}
		now += pause
	}
}

func TestAttemptsBackOff(t *testing.T) {
	const deadline = 3 * time.Minute
	times := attemptTimes(deadline)
	if n := len(times); n > 110 || times[n-1] != deadline || times[n-1-int(finalSpurt/retryPause)] != deadline-finalSpurt {
		t.Errorf("%d attempts: %v", n, times)
	}
	for i, at := range times[:1+steadyAttempts] {
		if at != time.Duration(i)*retryPause {
			t.Errorf("attempt %d is at %v", i, at)
		}
	}
}
