package locks

import (
	"runtime"
	"sort"
	"strings"
)

// Port is where a server answers. It lies above the ephemeral ports.
const Port = 65099

// Env is set for a machine with a program of its own, if that is to call [Serve].
const Env = "IJONGO_LOCKS"

// Waiters are the stacks of goroutines that wait for locks, as Go prints them.
type Waiters []string

// Parse returns the waiters among the stacks of some goroutines.
func Parse(stacks string) (all Waiters) {
	for _, stack := range strings.Split(strings.TrimSpace(stacks), "\n\n") {
		if head, _ := cutLine(stack); strings.Contains(head, " [sync.Mutex.") || strings.Contains(head, " [sync.RWMutex.") {
			all = append(all, stack)
		}
	}
	return all
}

// Own returns the waiters of this process.
func Own() Waiters {
	for size := 1 << 18; ; size *= 4 {
		buf := make([]byte, size)
		if n := runtime.Stack(buf, true); n < size {
			return Parse(string(buf[:n]))
		}
	}
}

func (all Waiters) String() string { return strings.Join(all, "\n\n") }

// Still returns those that are at the same place in a later list.
func (all Waiters) Still(later Waiters) (still Waiters) {
	for _, a := range all {
		for _, b := range later {
			if identity(a) == identity(b) {
				still = append(still, b)
			}
		}
	}
	return still
}

// identity returns a stack without the state of its goroutine, which may say for how long it waits.
func identity(stack string) string {
	head, frames := cutLine(stack)
	return head[:strings.Index(head, " [")] + frames
}

// Culprit returns the function that most likely takes part in the deadlock, and does not merely
// wait behind it: of those that wait, one that the fewest goroutines are in.
func (all Waiters) Culprit() string {
	var functions []string
	count := map[string]int{}
	for _, stack := range all {
		f := caller(stack)
		functions = append(functions, f)
		count[f]++
	}
	sort.Strings(functions)
	sort.SliceStable(functions, func(i, j int) bool { return count[functions[i]] < count[functions[j]] })
	return functions[0]
}

// caller returns the function that has asked for the lock, without the path of its package.
func caller(stack string) string {
	lines := strings.Split(stack, "\n")
	for i := 1; i < len(lines); i += 2 {
		if f := lines[i]; !strings.HasPrefix(f, "sync.") && !strings.HasPrefix(f, "internal/") && !strings.HasPrefix(f, "runtime.") {
			if args := strings.LastIndexByte(f, '('); args > 0 {
				f = f[:args]
			}
			return f[strings.LastIndexByte(f, '/')+1:]
		}
	}
	return ""
}

func cutLine(text string) (first, rest string) {
	if i := strings.IndexByte(text, '\n'); i >= 0 {
		return text[:i], text[i:]
	}
	return text, ""
}
