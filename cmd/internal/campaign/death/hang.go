package death

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// HangKey is the key of all hangs.
const HangKey = "hang"

// Hang returns the outcome of a run that was ended after the timeout.
func Hang(timeout time.Duration, printed string) wire.Outcome {
	stacks := stacksOfRun(printed)
	if stacks == "" { // a cluster prints only the relevant stacks
		stacks = Steady(printed)
	}
	text := fmt.Sprintf("the run takes longer than %v; the target's goroutines are:\n%s", timeout, stacks)
	return wire.Outcome{Ending: wire.Hang, Key: HangKey, Text: text}
}

// stacksOfRun returns the stack of the run in a dump of all goroutines, or "". The distinct stacks of the
// user's other goroutines follow, because the run may be waiting for one of them.
func stacksOfRun(dump string) string {
	const engine = "\ngithub.com/ijongo/ijongo/runtime/tool/worker."
	stacks := []string{""} // the first is reserved for the run
	for _, stack := range crash.Stacks(dump) {
		calls := userCalls(stack)
		isRun := strings.Contains(stack, engine+"(*runner).invoke(")
		if isRun {
			stacks[0] = calls
			continue
		}
		isFramework := strings.Contains(stack, engine) || strings.Contains(stack, "\ntesting.(*M).Run(")
		if calls != "" && !isFramework && !slices.Contains(stacks, calls) {
			stacks = append(stacks, calls)
		}
	}
	if stacks[0] == "" {
		return ""
	}
	return strings.Join(stacks, "\n")
}

// userCalls returns a stack without the calls of the standard library and of ijongo, or "" if it has no
// other calls. Its header says what the goroutine waits for.
func userCalls(stack string) string {
	var calls string
	for _, f := range crash.Frames(stack) {
		if !f.Standard() && !f.Own() && !f.Creator {
			calls += f.Func + "(...)\n\t" + f.Pos + "\n"
		}
	}
	if calls == "" {
		return ""
	}
	header, _, _ := strings.Cut(stack, "\n")
	return tidy(header + "\n" + calls)
}
