package locks

import (
	"runtime"
	"sort"
	"strings"
)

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

// Stacks returns those of all goroutines of this process.
func Stacks() []string {
	for size := 1 << 18; ; size *= 4 {
		buf := make([]byte, size)
		if n := runtime.Stack(buf, true); n < size {
			return strings.Split(strings.TrimSpace(string(buf[:n])), "\n\n")
		}
	}
}

// Own returns the waiters of this process.
func Own() Waiters { return Parse(strings.Join(Stacks(), "\n\n")) }

func (all Waiters) String() string { return strings.Join(all, "\n\n") }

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
	if len(functions) == 0 {
		return ""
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
