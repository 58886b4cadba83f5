//go:build go1.26

package waits

import (
	"cmp"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/crash"
	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// An Examination is the text of an abi.MailExamined.
type Examination struct {
	Locks []*Wait // the waits for locks, the longest first

	waits  map[int]*Wait  // those and all others, by goroutine
	stacks map[int]string // likewise
}

// A Wait is that of one goroutine for a lock, a channel, a WaitGroup or a Cond.
type Wait struct {
	Goroutine int
	Since     time.Duration
	Owes      bool // it has read a request, and has not answered
	Abandoned bool // it is in a request whose client has gone
	Leaked    bool // no other goroutine can reach what it waits for
	Partners  []Partner
}

// A Partner is a goroutine that holds a lock, or may be able to end another wait.
type Partner struct {
	Goroutine int    // 0 if it has ended
	Role      string // roleHolds, or one of package abi
	InCycle   bool   // it waits, through others, for a lock that it holds itself
	Signal    bool   // another goroutine may be meant to release the lock

	Calls []crash.Frame // where it has taken that role, innermost first
}

const roleHolds = "holds"

// Read parses an examination. It ignores a last line that is cut short.
func Read(text string) *Examination {
	e := &Examination{waits: map[int]*Wait{}, stacks: map[int]string{}}
	var w *Wait
	for _, line := range strings.Split(text, "\n") {
		switch words := strings.SplitN(line, " ", 5); {
		case len(words) == 3 && words[0] == "waiter", len(words) == 4 && words[0] == "blocked":
			w = &Wait{Goroutine: int(number(words[1])), Since: time.Duration(number(words[2])), Owes: words[len(words)-1] == "true"}
			if e.waits[w.Goroutine] = w; words[0] == "waiter" {
				e.Locks = append(e.Locks, w)
			}
		case len(words) == 2 && w != nil && (words[0] == "abandoned" || words[0] == "leaked"):
			w.Abandoned, w.Leaked = w.Abandoned || words[0] == "abandoned", w.Leaked || words[0] == "leaked"
		case len(words) == 5 && w != nil && (words[0] == "holder" || words[0] == "partner"):
			w.add(words[0] == "holder", int(number(words[1])), words[2], crash.Frame{Func: words[3], Pos: words[4]})
		}
	}
	for _, stack := range crash.Stacks(text) {
		e.stacks[GoroutineOf(stack)] = strings.TrimSpace(stack)
	}
	sort.Slice(e.Locks, func(i, j int) bool { return e.Locks[i].before(e.Locks[j]) })
	return e
}

// add takes the line of a holder or a partner.
func (w *Wait) add(holds bool, goroutine int, word string, call crash.Frame) {
	switch last := len(w.Partners) - 1; {
	case holds:
		w.Partners = append(w.Partners, Partner{goroutine, roleHolds, word == abi.LockInCycle, word == abi.LockIsSignal, []crash.Frame{call}})
	case word != abi.RoleCaller:
		w.Partners = append(w.Partners, Partner{goroutine, word, false, false, []crash.Frame{call}})
	case last >= 0:
		w.Partners[last].Calls = append(w.Partners[last].Calls, call)
	}
}

func (w *Wait) before(other *Wait) bool {
	return w.Since < other.Since || w.Since == other.Since && w.Goroutine < other.Goroutine
}

// number returns 0 for a text that is none.
func number(text string) int64 {
	n, _ := strconv.ParseInt(text, 10, 64)
	return n
}

// Keep leaves out the waits for locks that a function rejects.
func (e *Examination) Keep(keep func(*Wait) bool) {
	e.Locks = slices.DeleteFunc(slices.Clone(e.Locks), func(w *Wait) bool { return !keep(w) })
}

// KeepCycles leaves out the waits for locks that only queue up behind a cycle. It reports whether there is one,
// and otherwise changes nothing.
func (e *Examination) KeepCycles() bool {
	members := map[int]bool{}
	for _, w := range e.Locks {
		for _, h := range w.Partners {
			if h.InCycle && h.Goroutine != 0 {
				members[h.Goroutine] = true
			}
		}
	}
	if len(members) > 0 {
		e.Keep(func(w *Wait) bool { return members[w.Goroutine] })
	}
	return len(members) > 0 && len(e.Locks) > 0
}

// Culprit returns the function that most likely takes part in a deadlock, and does not merely
// wait behind it: of those that wait for a lock, one that the fewest goroutines are in.
func (e *Examination) Culprit() string {
	var functions []string
	count := map[string]int{}
	for _, w := range e.Locks {
		if stack := e.stacks[w.Goroutine]; stack != "" {
			f := lockedBy(stack)
			functions = append(functions, f)
			count[f]++
		}
	}
	if len(functions) == 0 {
		return ""
	}
	slices.Sort(functions)
	slices.SortStableFunc(functions, func(a, b string) int { return cmp.Compare(count[a], count[b]) })
	return functions[0]
}

// Stack returns that of a goroutine, or "".
func (e *Examination) Stack(goroutine int) string { return e.stacks[goroutine] }

// AtLocks returns the goroutines of Locks.
func (e *Examination) AtLocks() (goroutines []int) {
	for _, w := range e.Locks {
		goroutines = append(goroutines, w.Goroutine)
	}
	return goroutines
}

// Select returns the goroutines that a function accepts, those that have waited longest first. The wait of a
// goroutine that sleeps or runs is nil.
func (e *Examination) Select(accept func(stack string, w *Wait) bool) (goroutines []int) {
	for g, stack := range e.stacks {
		if accept(stack, e.waits[g]) {
			goroutines = append(goroutines, g)
		}
	}
	sort.Slice(goroutines, func(i, j int) bool {
		a, b := e.waits[goroutines[i]], e.waits[goroutines[j]]
		if a == nil || b == nil {
			return a != nil || b == nil && goroutines[i] < goroutines[j]
		}
		return a.before(b)
	})
	return goroutines
}

// Shutdown returns the goroutines that seem to shut the process down. The deepest comes
// first, since the others mostly wait for it. The main goroutine is last, unless it is one of them.
func (e *Examination) Shutdown() (goroutines []int) {
	depth := map[int]int{}
	for g, stack := range e.stacks {
		if depth[g] = shutdownDepth(stack); depth[g] > 0 {
			goroutines = append(goroutines, g)
		}
	}
	slices.SortFunc(goroutines, func(a, b int) int { return cmp.Or(depth[b]-depth[a], a-b) })
	return goroutines
}
