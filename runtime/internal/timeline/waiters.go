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
	waiterCalls  = 8
)

// waiters adds a remark for each stack in a control.RecordWaiters. Those of the fewest goroutines come
// first: requests queue up behind a deadlock, and do not take part in it.
func (t *transcript) waiters(r wire.Record) {
	var stacks []string
	count := map[string]int{}
	for _, traceback := range crash.Stacks(r.Text) {
		stack := t.waiting(traceback)
		if count[stack]++; count[stack] == 1 && stack != "" {
			stacks = append(stacks, stack)
		}
	}
	sort.Strings(stacks)
	sort.SliceStable(stacks, func(i, j int) bool { return count[stacks[i]] < count[stacks[j]] })
	remark := func(format string, args ...interface{}) {
		t.Records = append(t.Records, wire.Record{At: r.At, Kind: wire.Remark, Name: wire.RemarkWaiters, Text: fmt.Sprintf(format, args...)})
	}
	for i, stack := range stacks {
		switch {
		case i == waiterStacks:
			remark("(more goroutines of %s wait for locks)", r.Machine)
			return
		case count[stack] == 1:
			remark("(a goroutine of %s waits for %s)", r.Machine, stack)
		default:
			remark("(%d goroutines of %s wait for %s)", count[stack], r.Machine, stack)
		}
	}
}

// waiting returns for what and where a goroutine waits, or "" if it runs no code of the system.
func (t *transcript) waiting(traceback string) string {
	stack := t.census.ofSystem(crash.Frames(traceback))
	if len(stack) == 0 {
		return ""
	}
	lock := "a lock"
	if strings.Contains(traceback, " [sync.RWMutex.RLock") {
		lock = "a read lock"
	}
	var calls []string
	for i := 0; i < len(stack) && i < waiterCalls; i++ {
		calls = append(calls, path.Base(stack[i].Func))
	}
	return fmt.Sprintf("%s at %s, in %s", lock, path.Base(stack[0].Pos), strings.Join(calls, " from "))
}
