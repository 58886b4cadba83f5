package flake

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/fuzz/crash"
)

// leaked says which goroutines a test has left behind, by who has started them. They are
// at the end of the log, after a line of ijongo.
func (b *Binary) leaked(log string) Failure {
	times := make(map[Frame]int)
	for _, g := range crash.Stacks(log[strings.LastIndex(log, "\nijongo: ")+1:]) {
		times[b.starter(frames(g))]++
	}
	var list []string
	pos := ""
	for f, n := range times {
		list = append(list, fmt.Sprintf("%d of %s", n, f))
		if pos == "" || path.Base(f.Pos) < path.Base(pos) {
			pos = f.Pos
		}
	}
	slices.Sort(list)
	return failureAt(Leak, pos, "goroutines still running: "+strings.Join(list, ", "))
}

// starter is the call that has started a goroutine, the last one of its stack. If that is
// in the standard library, as with sync.WaitGroup.Go, it is the outermost that is not.
func (b *Binary) starter(stack []Frame) Frame {
	if len(stack) == 0 {
		return Frame{}
	}
	slices.Reverse(stack)
	return cmp.Or(b.own(stack), stack[0])
}
