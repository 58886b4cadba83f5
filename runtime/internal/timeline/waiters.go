package timeline

import (
	"fmt"
	"path"
	"sort"
	"strings"

	"github.com/ijongo/ijongo/runtime/fuzz/crash"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// How many stacks of a machine's waiters a timeline shows, and how many calls of each.
const (
	waiterStacks = 6
	waiterCalls  = 3
)

// waiters adds a remark for each stack in a control.RecordWaiters. Those of the fewest goroutines come
// first: requests queue up behind a deadlock, and do not take part in it.
func (t *transcript) waiters(r wire.Record) {
	var stacks []string
	count := map[string]int{}
	for _, traceback := range crash.Stacks(r.Text) {
		stack := innermost(t.census.ofSystem(crash.Frames(traceback)))
		if count[stack]++; count[stack] == 1 && stack != "" {
			stacks = append(stacks, stack)
		}
	}
	sort.Strings(stacks)
	sort.SliceStable(stacks, func(i, j int) bool { return count[stacks[i]] < count[stacks[j]] })
	remark := func(format string, args ...interface{}) {
		t.Records = append(t.Records, wire.Record{At: r.At, Kind: wire.Remark, Text: fmt.Sprintf(format, args...)})
	}
	for i, stack := range stacks {
		switch {
		case i == waiterStacks:
			remark("(more goroutines of %s wait for locks)", r.Machine)
			return
		case count[stack] == 1:
			remark("(a goroutine of %s waits for a lock in %s)", r.Machine, stack)
		default:
			remark("(%d goroutines of %s wait for a lock in %s)", count[stack], r.Machine, stack)
		}
	}
}

// innermost returns the first calls of a stack as one line.
func innermost(stack []wire.Frame) string {
	var calls []string
	for i := 0; i < len(stack) && i < waiterCalls; i++ {
		calls = append(calls, path.Base(stack[i].Func)+" at "+path.Base(stack[i].Pos))
	}
	return strings.Join(calls, ", from ")
}
