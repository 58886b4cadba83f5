//go:build go1.27

package seeded

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/background"
	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// Now replaces time.Now.
func (p *Place) Now() time.Time {
	if !draw.On() {
		if now, ok := draw.Early(0); ok {
			return now
		}
		p.cause.Ran() // later runs may depend on the value
		return time.Now()
	}
	if draw.Scheduled() { // the node's goroutines are simulated, and so is time.Now
		return time.Now().UTC()
	}
	return p.stream.Now()
}

// Lasting returns what replaces time.Now in a sync.Once of the harness. Its value serves all later runs, so it has to
// lie before each of them. Call it while the package is initialized.
func (p *Place) Lasting() func() time.Time {
	if now, ok := draw.Early(0); ok {
		return func() time.Time { return now }
	}
	return p.Now
}

// nowFor returns the time outside a run, by the clock from which t comes.
func nowFor(t time.Time) time.Time {
	if !draw.IsReal(t) {
		if now, ok := draw.Early(0); ok {
			return now
		}
	}
	return time.Now()
}

// Since replaces time.Since.
func (p *Place) Since(t time.Time) time.Duration {
	if draw.Scheduled() {
		return p.Time(time.Now()).Sub(t)
	}
	if !draw.On() {
		return nowFor(t).Sub(t)
	}
	return p.stream.Now().Sub(p.fromReal(t))
}

// Until replaces time.Until.
func (p *Place) Until(t time.Time) time.Duration {
	if draw.Scheduled() {
		return p.Time(t).Sub(time.Now())
	}
	if !draw.On() {
		return t.Sub(nowFor(t))
	}
	return p.fromReal(t).Sub(p.stream.Now())
}

// fromReal converts a time of the real clock to the run's clock. If the result does not follow from the input, it
// reports the place as a cause of nondeterminism.
func (p *Place) fromReal(t time.Time) time.Time {
	// Under the scheduler the real clock cannot be read, so only a monotonic reading shows that a time is real.
	if draw.Scheduled() && t == t.Round(0) {
		return t
	}
	own, deterministic := draw.FromReal(t)
	if !deterministic {
		p.cause.Ran()
	}
	return own
}

// Time wraps t, to replace its methods Add, Sub, After, Before and Compare. The run's clock is years from the real
// clock, so a real time has to be converted before it is compared with a time of the run.
func (p *Place) Time(t time.Time) instant { return instant{p, t} }

type instant struct {
	place *Place
	t     time.Time
}

// Add counts a real time from before the run as its start, as Sub does.
func (i instant) Add(d time.Duration) time.Time {
	if start, ok := draw.StartFor(i.t); ok {
		return start.Add(d)
	}
	return i.t.Add(d)
}

func (i instant) Sub(u time.Time) time.Duration { return time.Time.Sub(i.onOneClock(u)) }
func (i instant) After(u time.Time) bool        { return time.Time.After(i.onOneClock(u)) }
func (i instant) Before(u time.Time) bool       { return time.Time.Before(i.onOneClock(u)) }
func (i instant) Compare(u time.Time) int       { return time.Time.Compare(i.onOneClock(u)) }

// onOneClock returns i.t and u. If only one of them is from the run's clock, it converts the other.
func (i instant) onOneClock(u time.Time) (time.Time, time.Time) {
	if !draw.On() || draw.IsOwn(i.t) == draw.IsOwn(u) {
		return i.t, u
	}
	return i.place.fromReal(i.t), i.place.fromReal(u)
}

// Timer notes that the code under test sets a real timer, and returns its duration d unchanged.
func (*Place) Timer(d time.Duration) time.Duration {
	if !background.IsExcluded() {
		draw.Timer(d)
	}
	return d
}

// Deadline returns the real time for a timer that is to fire at t.
func (p *Place) Deadline(t time.Time) time.Time {
	if draw.KeepsTime() {
		t = draw.ToReal(t)
		p.Timer(time.Until(t))
		return t
	}
	return draw.EarlyToReal(t)
}
