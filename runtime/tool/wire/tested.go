//go:build go1.27

package wire

import (
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// An ErrorCount counts the errors that have one cause; see [CauseOf].
type ErrorCount struct {
	Cause string // as the first of them has it
	Count uint64
}

// MaxErrors bounds the causes in an Account. Further ones are counted as OtherErrors.
const MaxErrors = 64

// OtherErrors is the cause of the errors for which a list has no room.
const OtherErrors = "other errors"

// CauseOf returns the end of an error's message, where Go puts the error that the others wrap. It takes
// enough to have two words, so that a key or an address alone is no cause. It does not allocate.
func CauseOf(message string) string {
	if end := strings.IndexByte(message, '\n'); end > 0 {
		message = message[:end]
	}
	message = strings.TrimRight(message, ": ") // it may have wrapped the empty body of a response
	for end := len(message); ; {
		end = strings.LastIndex(message[:end], ": ")
		if end < 0 {
			return message
		}
		if cause := message[end+len(": "):]; cause == "EOF" || strings.Contains(cause, " ") {
			return cause
		}
	}
}

// SameCause reports whether two causes differ at most in their numbers.
func SameCause(a, b string) bool {
	const digits = "0123456789"
	for {
		if a, b = strings.TrimLeft(a, digits), strings.TrimLeft(b, digits); a == "" || b == "" || a[0] != b[0] {
			return a == "" && b == ""
		}
		a, b = a[1:], b[1:]
	}
}

// AddError counts some errors.
func (a *Account) AddError(e ErrorCount) {
	for i := range a.Errors {
		if SameCause(a.Errors[i].Cause, e.Cause) {
			a.Errors[i].Count += e.Count
			return
		}
	}
	if len(a.Errors) >= MaxErrors && e.Cause != OtherErrors {
		a.AddError(ErrorCount{OtherErrors, e.Count})
		return
	}
	a.Errors = append(a.Errors, e)
}

// A Check is one of Always, Finally or WithoutOne.
type Check struct {
	Name  string `sum:"key"`
	Final bool   `json:",omitempty"` // it is made after the faults
	Runs  uint64 `json:",omitempty"` // in which a final check, or any check of nodes, was made

	Occasional bool `json:",omitempty"` // it applies only in some runs, such as those with a long fault

	// Answered has, for each server, the runs in which that has sent data to the clients during the check.
	Answered map[string]uint64 `json:",omitempty"`
}

// DecidedCheck is the last check of a workload, which says whether the others could tell.
const DecidedCheck = "the history is decided"

// Reads reports whether a check hears from a server. In a few runs the late answer to a client comes
// during a check, which does not count.
func (c *Check) Reads(machine string) bool {
	const leastShare = 20
	return c.Answered[machine]*leastShare > c.Runs
}

// Check is like PartOf for a check.
func (a *Account) Check(name string) *Check {
	return findOrAdd(&a.Checks, Check{Name: name, Answered: map[string]uint64{}}, func(c Check) bool { return c.Name == name })
}

// MaxOutage is the longest outage that a harness can allow. Feedback counts the time of a run in
// microseconds, in 32 bits.
const MaxOutage = time.Hour

// A Timer is a timer, sleep or deadline of a server. It stands for all that are about as long.
type Timer struct {
	Lasts time.Duration
	Func  string // that has set it
}

// AddTimer adds a timer, unless its function has one that is about as long.
func (a *Account) AddTimer(t Timer) {
	for _, old := range a.Timers {
		if old.Func == t.Func && t.Lasts < old.Lasts*5/4 && old.Lasts < t.Lasts*5/4 {
			return
		}
	}
	a.Timers = append(a.Timers, t)
	slices.SortStableFunc(a.Timers, ordered.By(func(t Timer) time.Duration { return t.Lasts }))
}
