//go:build go1.26

package seeded

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/draw"
)

// Now replaces time.Now.
func (p *Place) Now() time.Time {
	if !p.inRun() {
		return time.Now()
	}
	if draw.Scheduled() {
		return time.Now().UTC()
	}
	return p.stream.Now()
}

// Since replaces time.Since.
func (p *Place) Since(t time.Time) time.Duration {
	if !draw.KeepsTime() {
		return time.Since(t)
	}
	return p.stream.Now().Sub(p.fromReal(t))
}

// Until replaces time.Until.
func (p *Place) Until(t time.Time) time.Duration {
	if !draw.KeepsTime() {
		return time.Until(t)
	}
	return p.fromReal(t).Sub(p.stream.Now())
}

func (p *Place) fromReal(t time.Time) time.Time {
	own, deterministic := draw.FromReal(t)
	if !deterministic {
		p.cause.Ran()
	}
	return own
}

// Time returns a value whose methods replace those of t that compare it with another time. If only one of
// the two times is of the run, the other may be real, and then lies decades earlier.
func (p *Place) Time(t time.Time) instant { return instant{p, t} }

type instant struct {
	place *Place
	t     time.Time
}

func (i instant) Sub(u time.Time) time.Duration { return time.Time.Sub(i.onOneClock(u)) }
func (i instant) After(u time.Time) bool        { return time.Time.After(i.onOneClock(u)) }
func (i instant) Before(u time.Time) bool       { return time.Time.Before(i.onOneClock(u)) }
func (i instant) Compare(u time.Time) int       { return time.Time.Compare(i.onOneClock(u)) }

func (i instant) onOneClock(u time.Time) (time.Time, time.Time) {
	if !draw.KeepsTime() || draw.IsOwn(i.t) == draw.IsOwn(u) {
		return i.t, u
	}
	return i.place.fromReal(i.t), i.place.fromReal(u)
}

// Timer returns d, which is the duration of a real timer.
func (*Place) Timer(d time.Duration) time.Duration {
	draw.Timer(d)
	return d
}

// Deadline returns the real time for a timer that is to fire at t.
func (*Place) Deadline(t time.Time) time.Time {
	if draw.KeepsTime() {
		t = draw.ToReal(t)
		draw.Timer(time.Until(t))
	}
	return t
}
