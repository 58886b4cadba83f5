//go:build go1.27

package waits

import (
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// A Blocked is the goroutines of an examination that wait at one place, for anything but a lock.
type Blocked struct {
	Calls      []crash.Frame // of the system, innermost first; there is at least one
	Awaited    string        // such as "a channel"
	Goroutines int
	Longest    time.Duration // for which one of them has waited; 0 for a sleep
	IsIdle     bool          // loops wait like this for work: in a select, a receive, a read or a sleep
}

// Blocked returns the places at which goroutines wait at an instant, those with the longest wait first.
func (e *Examination) Blocked(now time.Duration) (all []Blocked) {
	for _, g := range e.Select(func(stack string, _ *Wait) bool { return !AtLock(stack) && len(Calls(stack)) > 0 }) {
		b := Blocked{Calls: Calls(e.stacks[g]), Awaited: awaited(e.stacks[g]), Goroutines: 1}
		if i := slices.IndexFunc(all, b.SamePlace); i >= 0 {
			all[i].Goroutines++
			continue
		}
		if w := e.waits[g]; w != nil {
			b.Longest = now - w.Since
		}
		b.IsIdle = slices.Contains([]string{"a channel", "a sender", "a timer", theNetwork}, b.Awaited)
		all = append(all, b)
	}
	return all
}

// SamePlace reports whether other goroutines have the same calls.
func (b Blocked) SamePlace(other Blocked) bool { return slices.Equal(b.Calls, other.Calls) }

// Where returns the place with its first callers: "in kv.(*DB).Put (db.go:71) from kv.serve".
func (b Blocked) Where() string { return at(b.Calls[0]) + callersOf(b.Calls) }

func callersOf(calls []crash.Frame) string {
	var text strings.Builder
	for _, f := range calls[min(1, len(calls)):min(1+mostCallers, len(calls))] {
		text.WriteString(" from " + f.Short())
	}
	return text.String()
}

// Alone returns what the goroutine with a stack waits for, if it is blocked and only another goroutine can wake it.
// Otherwise it returns "".
func Alone(stack string) string {
	switch what := awaited(stack); what {
	case "a timer", "a file", "a system call", aConnection, theNetwork:
		return ""
	default:
		return what
	}
}

// IsSystems reports whether the system under test has started the goroutine with a stack.
func IsSystems(stack string) bool {
	return slices.ContainsFunc(crash.Frames(stack), func(f crash.Frame) bool { return f.Creator && !f.Standard() && !f.Own() })
}
