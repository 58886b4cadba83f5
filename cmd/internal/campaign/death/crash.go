package death

import (
	"os"
	"regexp"
	"strings"
	"syscall"

	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// LastWords returns why a program says that it ends: the message of its panic, or its last
// line. Errors before that may have been handled.
func LastWords(printed string) string {
	if report := crash.Report(printed); report != "" {
		message, _, _ := strings.Cut(report, "\n\n")
		return message
	}
	printed = strings.TrimSpace(printed)
	return printed[strings.LastIndexByte(printed, '\n')+1:]
}

// Outcome returns the outcome of a run that ended the target. Its text begins at the
// fault, and its key is the same for equal faults.
func Outcome(state *os.ProcessState, printed string) wire.Outcome {
	report := crash.Report(printed)
	if report == "" {
		return silent(state, printed)
	}
	if crash.OutOfMemory(report) {
		return wire.Outcome{Ending: wire.Memory, Key: memoryKey(report), Text: Steady(report)}
	}
	o := wire.Outcome{Ending: wire.Crash, Key: crashKey(report), Text: tidy(report)}
	if m := violation.FindStringSubmatch(report); m != nil {
		o.Check, o.Key = m[1], m[1]
		if m[3] != "" { // earlier releases took the whole line
			o.Former = m[1] + m[2] + m[3]
		}
		o.Text = "violated: " + strings.TrimPrefix(o.Text, symptom.ViolationPanic)
	} else if strings.HasPrefix(report, "panic: ") {
		blameCulprit(&o, crashLine(report), report)
	}
	return o
}

// blameCulprit names an outcome after what has happened and the code that has given up, if the report shows that code.
func blameCulprit(o *wire.Outcome, what, report string) {
	where := crash.Culprit(report)
	if key := what + " at " + where; where != "" && key != o.Key {
		o.Former = o.Key
		o.Key = key
	}
}

// silent returns the outcome if the Go runtime printed nothing: after os.Exit or a
// signal.
func silent(state *os.ProcessState, printed string) wire.Outcome {
	o := wire.Outcome{Ending: wire.Exit, Key: state.String()}
	if status, ok := state.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		o.Ending = wire.Crash
	}
	o.Text = "the target ended: " + o.Key
	if printed = strings.TrimSpace(printed); printed != "" {
		o.Text += "\nit had printed:\n" + tidy(printed)
	}
	if stacks := crash.Stacks(printed); len(stacks) > 0 && logFatal.MatchString(stacks[len(stacks)-1]) {
		blameCulprit(&o, o.Key, stacks[len(stacks)-1])
	}
	return o
}

var (
	// An annotation that fails on a goroutine of its own ends the process.
	violation = regexp.MustCompile(`^` + symptom.ViolationPanic + `(.+?)(?:( \(\S+:[0-9]+:[0-9]+\))(: .*?)?)?(?: \[recovered\])?\n`)

	// The engine makes log.Fatal print its stack.
	logFatal = regexp.MustCompile(`(?m)^log\.(\(\*Logger\)\.)?Fatal`)

	// The calls by which the engine starts a run and sees its end.
	engineCalls = regexp.MustCompile(`(?m)^(?:(?:reflect\..*\n\t.*\n)*github\.com/ijongo/ijongo/runtime/(?:` +
		searchPackages + `|sim|nodes|internal/common/run|internal/nodes/\w+)\.|panic\().*\n\t.*\n?`)
	// What precedes the name of a file that is unchanged in the copy, and so has no line directive.
	copyDir    = regexp.MustCompile(`(?m)^\t/.*/(?:build|(?:slots|ijongo)/[-0-9a-f]+)/copy/(?:_ijongo/)?`)
	callOffset = regexp.MustCompile(`(?m) \+0x[0-9a-fN]+$`)

	address   = regexp.MustCompile(`0x[0-9a-f]{2,}\??`)
	number    = regexp.MustCompile(`[0-9]+`)
	creator   = regexp.MustCompile(`(?m)^(created by .* in goroutine )[0-9]+$`)
	arguments = regexp.MustCompile(`(?m)^(\S.*)\((?:[^()\n]|\{[^}\n]*\})*\)$`)
	register  = regexp.MustCompile(`(?m)^[a-z][a-z0-9]{1,5} +0x[0-9a-f]+\n`)
	ours      = regexp.MustCompile(`(?m)^(created by )?(testing|iter|runtime/debug|internal/syscall|github\.com/ijongo/ijongo/runtime|github\.com/ijongo/ijongo/runtime/(cluster\.Fuzz|internal/clusters/player)|\S+\.[Ii]jongo[0-9]*_\w+(\.func[0-9]+)*)\b[.(].*\n\t.*\n?`)
)

// crashKey returns the first line of a report without its numbers, and the first
// function of the user on the stack.
func crashKey(report string) string {
	key := crashLine(report)
	if where := UserFrame(report); where != "" {
		key += " at " + where
	}
	return key
}

// crashLine returns the first line of a report without its numbers.
func crashLine(report string) string {
	line, _, _ := strings.Cut(report, "\n")
	line = strings.TrimSuffix(line, " [recovered]")
	return number.ReplaceAllString(address.ReplaceAllString(line, "N"), "N")
}

// memoryKey returns a key with the function that asked for memory. It has no line,
// because a function that grows without limit may do so in several lines.
func memoryKey(report string) string {
	const key = "out of memory"
	if where, _, ok := strings.Cut(UserFrame(report), " ("); ok {
		return key + " in " + where
	}
	return key
}

// IsKilled reports whether another program may have ended the process.
func IsKilled(o wire.Outcome) bool {
	return o.Ending == wire.Crash && (o.Key == "signal: killed" || o.Key == "signal: terminated")
}
