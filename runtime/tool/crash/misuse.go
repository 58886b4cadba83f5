//go:build go1.27

package crash

import (
	"path"
	"strings"
)

// misuses begin the messages of the panics by which ijongo reports a wrong use of its API.
var misuses = [...]string{"panic: cluster: ", "panic: cluster.Fuzz: ", "panic: workload."}

// misuse returns the message of such a panic, after the position of the harness's call if that is on
// the stack. For any other report it returns "".
func misuse(report string) string {
	stacks := Stacks(report)
	if len(stacks) == 0 || !hasPrefix(report, misuses[:]...) {
		return ""
	}
	frames := belowPanic(Frames(stacks[0]))
	if len(frames) == 0 || !strings.HasPrefix(frames[0].Func, module+"/") {
		return "" // a server may have a package cluster too
	}
	message := before(strings.TrimPrefix(firstLine(report), "panic: "), " [recovered")
	for _, f := range frames {
		if f.owner() == user {
			return path.Base(f.Pos) + ": " + message
		}
	}
	return message
}
