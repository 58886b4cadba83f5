package campaign

import (
	"fmt"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"syscall"

	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// ownFault returns an error if a target has ended because of ijongo or the host.
func (p *process) ownFault() error {
	if p.sacrificed != nil {
		return p.sacrificed
	}
	printed := p.output.String()
	if err := (crash.Process{Output: printed, State: p.cmd.ProcessState, MemLimit: p.memLimit, OOMKills: p.oomKills}).Err(); err != nil {
		return err
	}
	return crash.Behind(lastWords(printed))
}

// lastWords returns why a program says that it ends: the message of its panic, or its last
// line. Errors before that may have been handled.
func lastWords(printed string) string {
	if report := crash.Report(printed); report != "" {
		message, _, _ := strings.Cut(report, "\n\n")
		return message
	}
	printed = strings.TrimSpace(printed)
	return printed[strings.LastIndexByte(printed, '\n')+1:]
}

// died returns the outcome of a run that ended the target. Its text begins at the
// fault, and its key is the same for equal faults.
func died(state *os.ProcessState, printed string) wire.Outcome {
	report := crash.Report(printed)
	if report == "" {
		return silent(state, printed)
	}
	if crash.OutOfMemory(report) {
		return wire.Outcome{Fault: wire.Memory, Key: memoryKey(report), Text: steady(report)}
	}
	o := wire.Outcome{Fault: wire.Crash, Key: crashKey(report), Text: tidy(report)}
	if m := violation.FindStringSubmatch(report); m != nil {
		o.Oracle, o.Key = m[1], m[1]
		if m[3] != "" { // earlier releases took the whole line
			o.Former = m[1] + m[2] + m[3]
		}
		o.Text = "violated: " + strings.TrimPrefix(o.Text, violationPanic)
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
	o := wire.Outcome{Fault: wire.Exit, Key: state.String()}
	if status, ok := state.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		o.Fault = wire.Crash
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

// violationPanic begins the report of a violated annotation.
const violationPanic = symptom.ViolationPanic

var (
	// An annotation that fails on a goroutine of its own ends the process.
	violation = regexp.MustCompile(`^` + violationPanic + `(.+?)(?:( \(\S+:[0-9]+:[0-9]+\))(: .*?)?)?(?: \[recovered\])?\n`)

	// The engine makes log.Fatal print its stack.
	logFatal = regexp.MustCompile(`(?m)^log\.(\(\*Logger\)\.)?Fatal`)

	// The calls by which the engine starts a run and sees its end.
	engineCalls = regexp.MustCompile(`(?m)^(?:(?:reflect\..*\n\t.*\n)*github\.com/ijongo/ijongo/runtime/(?:tool/worker|sim|nodes|internal/common/run|internal/nodes/\w+)\.|panic\().*\n\t.*\n?`)
	// What precedes the name of a file that is unchanged in the copy, and so has no line directive.
	copyDir    = regexp.MustCompile(`(?m)^\t/.*/(?:build|slots/[-0-9a-f]+)/copy/(?:_ijongo/)?`)
	callOffset = regexp.MustCompile(`(?m) \+0x[0-9a-fN]+$`)

	address   = regexp.MustCompile(`0x[0-9a-f]{2,}\??`)
	number    = regexp.MustCompile(`[0-9]+`)
	routine   = regexp.MustCompile(`(?m)^goroutine [0-9]+ (gp=\S+ m=\S+ (mp=\S+ )?)?\[`)
	creator   = regexp.MustCompile(`(?m)^(created by .* in goroutine )[0-9]+$`)
	arguments = regexp.MustCompile(`(?m)^(\S.*)\((?:[^()\n]|\{[^}\n]*\})*\)$`)
	register  = regexp.MustCompile(`(?m)^[a-z][a-z0-9]{1,5} +0x[0-9a-f]+\n`)
	ours      = regexp.MustCompile(`(?m)^(created by )?(testing|iter|runtime/debug|internal/syscall|github\.com/ijongo/ijongo/runtime|github\.com/ijongo/ijongo/runtime/(cluster\.Fuzz|internal/clusters/player)|\S+\.[Ii]jongo[0-9]*_\w+(\.func[0-9]+)*)\b[.(].*\n\t.*\n?`)
)

// crashKey returns the first line of a report without its numbers, and the first
// function of the user on the stack.
func crashKey(report string) string {
	key := crashLine(report)
	if where := userFrame(report); where != "" {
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
	if where, _, ok := strings.Cut(userFrame(report), " ("); ok {
		return key + " in " + where
	}
	return key
}

// notUsers are the beginnings of functions that do not belong to the user.
var notUsers = []string{
	"panic", "runtime.", "runtime/", "testing.", "internal/", "sync.", "sync/", "syscall.", "os.", "reflect.",
	"github.com/ijongo/ijongo/runtime/tool/worker.", "github.com/ijongo/ijongo/runtime/tool/mutate.", "github.com/ijongo/ijongo/runtime/tool/args.", "github.com/ijongo/ijongo/runtime.",
	"github.com/ijongo/ijongo/runtime/internal/bytes/", "github.com/ijongo/ijongo/runtime/internal/common/feedback.",
	"github.com/ijongo/ijongo/runtime/nodes.", "github.com/ijongo/ijongo/runtime/internal/nodes/environment.",
	"github.com/ijongo/ijongo/runtime/internal/nodes/course.", "github.com/ijongo/ijongo/runtime/internal/common/deep.",
}

func userFrame(report string) string {
	stacks := crash.Stacks(report)
	if len(stacks) == 0 {
		return ""
	}
	for _, f := range crash.Frames(stacks[0]) {
		if !f.Creator && !slices.ContainsFunc(notUsers, func(begin string) bool { return strings.HasPrefix(f.Func, begin) }) {
			return fmt.Sprintf("%s (%s)", f.Func, path.Base(f.Pos))
		}
	}
	return ""
}

// steady removes from a stack everything that differs between equal runs: addresses,
// arguments, registers, and the numbers of goroutines. It also leaves out calls that only
// start the program, or report an annotation.
func steady(text string) string {
	text = ours.ReplaceAllString(text, "")
	text = register.ReplaceAllString(text, "")
	text = routine.ReplaceAllString(text, "goroutine N [")
	text = creator.ReplaceAllString(text, "${1}N")
	text = arguments.ReplaceAllStringFunc(text, func(line string) string {
		if !strings.Contains(line, "(0x") && !strings.Contains(line, "({0x") {
			return line
		}
		return arguments.ReplaceAllString(line, "$1(...)")
	})
	return address.ReplaceAllString(text, "0xN")
}

// tidy is steady for the stack of a run in the target's own process. It also leaves out the engine's calls,
// and names a file of the copy by its path in the module.
func tidy(text string) string {
	text = engineCalls.ReplaceAllString(steady(text), "")
	text = copyDir.ReplaceAllString(text, "\t")
	return callOffset.ReplaceAllString(text, "")
}
