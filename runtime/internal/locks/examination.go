package locks

import (
	"fmt"
	"path"
	"sort"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/crash"
)

// An Examination is the text of an abi.MailExamined.
type Examination struct {
	Waits  []Wait         // the longest first
	stacks map[int]string // by goroutine
}

// A Wait is that of one goroutine for a lock.
type Wait struct {
	Goroutine int
	Since     time.Duration
	Holders   []Holder
}

// A Holder is a goroutine that has taken a lock.
type Holder struct {
	Goroutine   int  // 0 if it has ended
	InCycle     bool // it waits, through others, for a lock that it holds itself
	crash.Frame      // where it has taken the lock
}

// Read parses an examination. It ignores a last line that is cut short.
func Read(text string) *Examination {
	e := &Examination{stacks: map[int]string{}}
	for _, line := range strings.Split(text, "\n") {
		switch words := strings.SplitN(line, " ", 5); {
		case len(words) == 3 && words[0] == "waiter":
			e.Waits = append(e.Waits, Wait{Goroutine: int(number(words[1])), Since: time.Duration(number(words[2]))})
		case len(words) == 5 && words[0] == "holder" && len(e.Waits) > 0:
			w := &e.Waits[len(e.Waits)-1]
			w.Holders = append(w.Holders, Holder{int(number(words[1])), words[2] == "true", crash.Frame{Func: words[3], Pos: words[4]}})
		}
	}
	for _, stack := range crash.Stacks(text) {
		e.stacks[GoroutineOf(stack)] = strings.TrimSpace(stack)
	}
	sort.Slice(e.Waits, func(i, j int) bool {
		a, b := e.Waits[i], e.Waits[j]
		return a.Since < b.Since || a.Since == b.Since && a.Goroutine < b.Goroutine
	})
	return e
}

// number returns 0 for a text that is none.
func number(text string) int64 {
	n, _ := strconv.ParseInt(text, 10, 64)
	return n
}

// GoroutineOf returns the number of the goroutine whose stack a text is, or 0.
func GoroutineOf(stack string) int {
	head, _ := cutLine(stack)
	if words := strings.Fields(head); len(words) > 1 {
		return int(number(words[1]))
	}
	return 0
}

// Keep leaves out the waits that a function rejects.
func (e *Examination) Keep(keep func(Wait) bool) {
	var kept []Wait
	for _, w := range e.Waits {
		if keep(w) {
			kept = append(kept, w)
		}
	}
	e.Waits = kept
}

// KeepCycles leaves out the waits that only queue up behind a cycle. It reports whether there is one,
// and otherwise changes nothing.
func (e *Examination) KeepCycles() bool {
	members := map[int]bool{}
	for _, w := range e.Waits {
		for _, h := range w.Holders {
			if h.InCycle && h.Goroutine != 0 {
				members[h.Goroutine] = true
			}
		}
	}
	if len(members) > 0 {
		e.Keep(func(w Wait) bool { return members[w.Goroutine] })
	}
	return len(members) > 0 && len(e.Waits) > 0
}

// Waiters returns the stacks of the goroutines that wait.
func (e *Examination) Waiters() (all Waiters) {
	for _, w := range e.Waits {
		if stack := e.stacks[w.Goroutine]; stack != "" {
			all = append(all, stack)
		}
	}
	return all
}

// String says who waits for whom, in a sentence each. The stacks follow, first those of holders that wait for no lock.
func (e *Examination) String() string {
	var sentences, stacks []string
	shown := map[int]bool{}
	for _, w := range e.Waits {
		shown[w.Goroutine] = true
	}
	for _, w := range e.Waits {
		waits := fmt.Sprintf("goroutine %d waits %s", w.Goroutine, Where(e.stacks[w.Goroutine]))
		if len(w.Holders) == 0 {
			sentences = append(sentences, waits)
		}
		for _, h := range w.Holders {
			sentences = append(sentences, fmt.Sprintf("%s for a lock that %s has taken %s", waits, h.who(w), at(h.Frame)))
			if stack := e.stacks[h.Goroutine]; stack != "" && !shown[h.Goroutine] {
				stacks, shown[h.Goroutine] = append(stacks, stack), true
			}
		}
	}
	return strings.Join(append([]string{strings.Join(sentences, "\n")}, append(stacks, e.Waiters()...)...), "\n\n")
}

func (h Holder) who(w Wait) string {
	switch h.Goroutine {
	case 0:
		return "a goroutine that has ended"
	case w.Goroutine:
		return "it"
	}
	return fmt.Sprint("goroutine ", h.Goroutine)
}

// Innermost returns the latest call in a stack that is neither of the standard library nor of ijongo,
// and reports whether there is one.
func Innermost(stack string) (crash.Frame, bool) {
	for _, f := range crash.Frames(stack) {
		if !f.Standard() && !f.Own() && !f.Creator && f.Func != "panic" {
			return f, true
		}
	}
	return crash.Frame{}, false
}

// Where returns the place of [Innermost] in words: "in kv.(*DB).Close (db.go:71)".
func Where(stack string) string {
	if f, ok := Innermost(stack); ok {
		return at(f)
	}
	return "in the standard library"
}

func at(f crash.Frame) string { return fmt.Sprintf("in %s (%s)", f.Short(), path.Base(f.Pos)) }

// The names of functions that shut a server down have one of these words, and the main function of a
// machine has one of these callers.
var (
	shutdownWords = []string{"shutdown", "stop", "close", "drain", "terminat", "graceful", "halt"}
	mainFunctions = []string{"main.main", "/harness.MainOf", "/harness.Serve"}
)

// Shutdown returns the stacks of the goroutines that seem to shut the process down. The deepest comes
// first, since the others mostly wait for it. The main goroutine is last, unless it is one of them.
func (e *Examination) Shutdown() (stacks []string) {
	var goroutines []int
	depth := map[int]int{}
	for g, stack := range e.stacks {
		if depth[g] = shutdownDepth(stack); depth[g] > 0 {
			goroutines = append(goroutines, g)
		}
	}
	sort.Slice(goroutines, func(i, j int) bool {
		a, b := goroutines[i], goroutines[j]
		return depth[a] > depth[b] || depth[a] == depth[b] && a < b
	})
	for _, g := range goroutines {
		stacks = append(stacks, e.stacks[g])
	}
	return stacks
}

// shutdownDepth counts 2 for each function of a stack that is named like a shutdown, and 1 for a main function.
func shutdownDepth(stack string) (depth int) {
	isMain := false
	for _, f := range crash.Frames(stack) {
		short := f.Short()
		name := strings.ToLower(short[strings.LastIndexByte(short, ')')+1:]) // a receiver such as Stopper runs any task
		if !f.Creator && !f.Own() && containsAny(name, shutdownWords) {
			depth += 2
		}
		isMain = isMain || !f.Creator && containsAny(f.Func, mainFunctions) && !strings.HasPrefix(f.Pos, "_testmain.go")
	}
	if isMain {
		depth++
	}
	return depth
}

func containsAny(text string, parts []string) bool {
	for _, part := range parts {
		if strings.Contains(text, part) {
			return true
		}
	}
	return false
}
