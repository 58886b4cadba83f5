package death

import (
	"fmt"
	"path"
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// searchPackages matches the packages of the runtime that make up a worker, and so call the user's code.
const searchPackages = `tool/worker|internal/(?:bytes/search|nodes/runner|clusters/driver|common/feedback)`

// notUsers matches the functions that do not belong to the user.
var notUsers = regexp.MustCompile(`^(?:panic|(?:runtime|sync)[./]|internal/|(?:testing|syscall|os|reflect)\.|` +
	`github\.com/ijongo/ijongo/runtime(?:/(?:` + searchPackages +
	`|tool/(?:probe|mutate|args)|nodes|internal/(?:nodes/environment|nodes/check|nodes/course|common/deep)))?\.)`)

// UserFrame returns the first function of the user on the first stack of a report, with its position, or "".
func UserFrame(report string) string {
	stacks := crash.Stacks(report)
	if len(stacks) == 0 {
		return ""
	}
	for _, f := range crash.Frames(stacks[0]) {
		if !f.Creator && !notUsers.MatchString(f.Func) {
			return fmt.Sprintf("%s (%s)", f.Func, path.Base(f.Pos))
		}
	}
	return ""
}

// Steady removes from a stack everything that differs between equal runs: addresses,
// arguments, registers, and the numbers of goroutines. It also leaves out calls that only
// start the program, or report an annotation.
func Steady(text string) string {
	text = ours.ReplaceAllString(text, "")
	text = register.ReplaceAllString(text, "")
	text = withoutNumbers(text)
	text = creator.ReplaceAllString(text, "${1}N")
	text = arguments.ReplaceAllStringFunc(text, func(line string) string {
		if !strings.Contains(line, "(0x") && !strings.Contains(line, "({0x") {
			return line
		}
		return arguments.ReplaceAllString(line, "$1(...)")
	})
	return address.ReplaceAllString(text, "0xN")
}

// withoutNumbers replaces the number in the header of each stack by N.
func withoutNumbers(text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if h, ok := crash.ParseHeader(line); ok && (h.Number() > 0 || h.Name == "0") {
			lines[i] = h.Named("N")
		}
	}
	return strings.Join(lines, "\n")
}

// tidy is steady for the stack of a run in the target's own process. It also leaves out the engine's calls,
// and names a file of the copy by its path in the module.
func tidy(text string) string {
	text = engineCalls.ReplaceAllString(Steady(text), "")
	text = copyDir.ReplaceAllString(text, "\t")
	return callOffset.ReplaceAllString(text, "")
}

// testLine matches the line of package testing for a failed test. It has the number of
// the run, and how long it took.
var testLine = regexp.MustCompile(`(?m)^\s*--- FAIL: \S+ \([0-9.]+s\)\n`)

// Settled returns an outcome without anything that differs between equal runs.
func Settled(o wire.Outcome) wire.Outcome {
	o.Text = testLine.ReplaceAllString(o.Text, "")
	hasStack := o.Ending == wire.Panic || o.Ending == wire.Violated && withoutNumbers(o.Text) != o.Text
	if hasStack && !engines.OfRun(o).RunsInWorker() {
		o.Text = Steady(o.Text)
	} else if hasStack {
		o.Text = tidy(o.Text)
	}
	return o
}
