//go:build go1.27

package control

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// Readings says which servers have sent data to the clients during each final check of a run. It has no
// pointers, and does not allocate.
type Readings struct {
	before [abi.Machines]uint64 // Credit.Answers when the attempt in hand began
	used   int
	checks [64]reading
}

type reading struct {
	check    uint64 // the monitor.Key of its name
	answered spec.Set
	began    time.Duration // its latest attempt
}

// Begin is called before an attempt of a check. The check counts as made from here on, because a
// violation may end the run before the attempt returns.
func (r *Readings) Begin(check string, c *abi.Credit, now time.Duration) {
	r.before = c.Answers
	r.End(check, c)
	if own := r.find(check); own != nil {
		own.began = now
	}
}

// Began returns when the latest attempt of a check has begun, or 0.
func (r *Readings) Began(check string) time.Duration {
	if own := r.find(check); own != nil {
		return own.began
	}
	return 0
}

// End is called after it.
func (r *Readings) End(check string, c *abi.Credit) {
	own := r.find(check)
	if own == nil && r.used == len(r.checks) {
		return
	}
	if own == nil {
		own = &r.checks[r.used]
		own.check = monitor.Key(check)
		r.used++
	}
	for machine := range c.Answers {
		if c.Answers[machine] != r.before[machine] {
			own.answered |= spec.Only(machine)
		}
	}
}

// Of returns the servers that have answered during a check, and reports whether that was made.
func (r *Readings) Of(check string) (answered spec.Set, made bool) {
	if own := r.find(check); own != nil {
		return own.answered, true
	}
	return 0, false
}

func (r *Readings) find(check string) *reading {
	key := monitor.Key(check)
	for i := range r.checks[:r.used] {
		if r.checks[i].check == key {
			return &r.checks[i]
		}
	}
	return nil
}
