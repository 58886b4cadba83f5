//go:build go1.27

package waits

import (
	"cmp"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// An Examination is the text of an abi.MailExamined.
type Examination struct {
	Locks []*Wait // the waits for locks, the longest first

	waits  map[int]*Wait  // those and all others, by goroutine
	stacks map[int]string // likewise

	uses map[string]map[int]use // what goroutines do with connections, by the first word of the line
}

// A Wait is that of one goroutine for a lock, a channel, a WaitGroup or a Cond.
type Wait struct {
	Goroutine int
	Since     time.Duration
	Owes      bool // it has read a request, and has not answered
	Abandoned bool // it is in a request whose client has gone
	Leaked    bool // no other goroutine can reach what it waits for
	Partners  []Partner

	adders []Partner // the living goroutines that have added to its WaitGroup
}

// A Partner is a goroutine that holds a lock, or may be able to end another wait.
type Partner struct {
	Goroutine int    // 0 if it has ended
	Role      string // one of those below, or of package abi
	InCycle   bool   // it waits, through others, for a lock that it holds itself
	Signal    bool   // another goroutine may be meant to release the lock

	Calls []crash.Frame // where it has taken that role, innermost first

	heir int // the goroutine that has started a holder which has ended, or 0
}

const (
	roleHolds   = "holds"
	roleQueued  = "queued"  // it waits for the same RWMutex as a writer
	roleHeir    = "heir"    // it has started the holder, which has ended
	roleAdds    = "adds"    // it has called Add
	roleServes  = "serves"  // it has a request of the connection
	roleAccepts = "accepts" // it would have to accept the connection
)

// perMachine sets the goroutines of several machines apart: their numbers begin at its multiples.
const perMachine = 1 << 25

// Read parses the examinations of some machines. It ignores a last line that is cut short, and panics with an error
// of ijongo if a stack has an unknown format.
func Read(texts ...string) *Examination {
	e := &Examination{waits: map[int]*Wait{}, stacks: map[int]string{}}
	e.uses = map[string]map[int]use{reads: {}, wrote: {}, serves: {}, accepts: {}}
	for m, text := range texts {
		e.read(text, m*perMachine)
	}
	sort.Slice(e.Locks, func(i, j int) bool { return e.Locks[i].before(e.Locks[j]) })
	return e
}

func (e *Examination) read(text string, base int) {
	w := new(Wait)
	for line := range strings.SplitSeq(text, "\n") {
		if line == "" { // the stacks follow
			break
		}
		words, g := strings.SplitN(line, " ", 5), 0
		if len(words) > 1 && words[1] != "0" {
			g = base + int(number(words[1]))
		}
		switch kind := words[0]; {
		case len(words) == 3 && kind == "waiter", len(words) == 4 && kind == "blocked":
			w = &Wait{Goroutine: g, Since: time.Duration(number(words[2])), Owes: words[len(words)-1] == "true"}
			e.waits[g] = w
			if kind == "waiter" {
				e.Locks = append(e.Locks, w)
			}
		case len(words) == 2 && (kind == "abandoned" || kind == "leaked"):
			w.Abandoned, w.Leaked = w.Abandoned || kind == "abandoned", w.Leaked || kind == "leaked"
		case len(words) == 2 && kind == "heir" && len(w.Partners) > 0:
			w.Partners[len(w.Partners)-1].heir = g
		case len(words) == 5 && (kind == "holder" || kind == "partner" || kind == "adder"):
			w.add(kind, g, words[2], frameOf(words[3]+" "+words[4]))
		case len(words) > 2 && e.uses[kind] != nil:
			e.uses[kind][g] = useOf(kind, strings.Fields(line)[2:])
		}
	}
	_, stacks, _ := strings.Cut("\n"+text, "\n\n")
	for _, stack := range readStacks(stacks) {
		e.stacks[base+GoroutineOf(stack)] = stack
	}
}

// frameOf splits a function from the position after it. Type arguments may have spaces, and so may a path.
func frameOf(text string) crash.Frame {
	for i, c := range text {
		if c == ' ' && strings.Count(text[:i], "[") == strings.Count(text[:i], "]") {
			return crash.Frame{Func: text[:i], Pos: text[i+1:]}
		}
	}
	return crash.Frame{Func: text}
}

// add takes the line of a holder, a partner or an adder.
func (w *Wait) add(kind string, goroutine int, word string, call crash.Frame) {
	list, p := &w.Partners, Partner{Goroutine: goroutine, Role: word, InCycle: word == abi.LockInCycle, Signal: word == abi.LockIsSignal, Calls: []crash.Frame{call}}
	switch kind {
	case "holder":
		p.Role = roleHolds
	case "adder":
		list, p.Role = &w.adders, roleAdds
	}
	if word != abi.RoleCaller {
		*list = append(*list, p)
	} else if last := len(*list) - 1; last >= 0 {
		(*list)[last].Calls = append((*list)[last].Calls, call)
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

// Leaker returns a function that has taken a lock for which others wait, and whose goroutine has ended, or "".
func (e *Examination) Leaker() string {
	for _, w := range e.Locks {
		for _, p := range w.Partners {
			if p.Role == roleHolds && p.Goroutine == 0 {
				return p.Calls[0].Short()
			}
		}
	}
	return ""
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
