package campaign

import (
	"fmt"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"syscall"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// died returns the outcome of a run that ended the target. Its text begins at the
// fault, and its key is the same for equal faults.
func died(state *os.ProcessState, printed string) wire.Outcome {
	report := faultReport(printed)
	if report == "" {
		return silent(state, printed)
	}
	if outOfMemory.MatchString(report) {
		return wire.Outcome{Fault: wire.Memory, Key: memoryKey(report), Text: steady(report)}
	}
	o := wire.Outcome{Fault: wire.Crash, Key: crashKey(report), Text: steady(report)}
	if m := violation.FindStringSubmatch(report); m != nil {
		o.Oracle, o.Key = m[1], m[1]
		o.Text = "violated: " + strings.TrimPrefix(o.Text, "panic: ijon: violated: ")
	}
	return o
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
		o.Text += "\nit had printed:\n" + steady(printed)
	}
	return o
}

var (
	faultLine = regexp.MustCompile(`(?m)^(panic: |fatal error: |SIG[A-Z]+: |runtime: goroutine stack exceeds|WARNING: DATA RACE)`)
	// The Go runtime prints this when the kernel gives it no more memory. Its garbage
	// collector uses what it got for a queue without a look.
	outOfMemory = regexp.MustCompile(`^fatal error: .*(out of memory|cannot allocate memory)|` +
		`^SIGSEGV: .*\nPC=.* addr=0x[0-9a-f]{1,4}\n\ngoroutine 0 .*\nruntime\.\(\*spanQueue\)`)

	// An annotation that fails on a goroutine of its own ends the process.
	violation = regexp.MustCompile(`^panic: ijon: violated: (.+?)(?: \(\S+:[0-9]+:[0-9]+\))?(?: \[recovered\])?\n`)

	address   = regexp.MustCompile(`0x[0-9a-f]{2,}\??`)
	number    = regexp.MustCompile(`[0-9]+`)
	routine   = regexp.MustCompile(`(?m)^goroutine [0-9]+ (gp=\S+ m=\S+ (mp=\S+ )?)?\[`)
	running   = regexp.MustCompile(`(?m)^goroutine [1-9]`) // not the stack of the Go runtime itself
	creator   = regexp.MustCompile(`(?m)^(created by .* in goroutine )[0-9]+$`)
	arguments = regexp.MustCompile(`(?m)^(\S.*)\((?:[^()\n]|\{[^}\n]*\})*\)$`)
	register  = regexp.MustCompile(`(?m)^[a-z][a-z0-9]{1,5} +0x[0-9a-f]+\n`)
	ours      = regexp.MustCompile(`(?m)^(created by )?(testing|runtime/debug|github\.com/ijongo/ijongo/runtime|github\.com/ijongo/ijongo/runtime/cluster\.(Fuzz|stop|observe|\(\*Cluster\)\.serve)|\S+\.[Ii]jongo[0-9]*_\w+(\.func[0-9]+)*)\b[.(].*\n\t.*\n?`)
	frame     = regexp.MustCompile(`(?m)^(\S+)\(.*\)\n\t(\S+):([0-9]+)`)
)

// faultReport returns the part of the output in which the Go runtime says why it ends
// the process. A program may also print panics that it recovered, so the part begins
// with the last such line above the stack of a goroutine.
func faultReport(printed string) string {
	starts := faultLine.FindAllStringIndex(printed, -1)
	if len(starts) == 0 {
		return ""
	}
	for i := len(starts) - 1; i >= 0; i-- {
		if routine.MatchString(printed[starts[i][0]:]) {
			return printed[starts[i][0]:]
		}
	}
	return printed[starts[0][0]:]
}

// crashKey returns the first line of a report without its numbers, and the first
// function of the user on the stack.
func crashKey(report string) string {
	line, _, _ := strings.Cut(report, "\n")
	line = strings.TrimSuffix(line, " [recovered]")
	key := number.ReplaceAllString(address.ReplaceAllString(line, "N"), "N")
	if where := userFrame(report); where != "" {
		key += " at " + where
	}
	return key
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
	"github.com/ijongo/ijongo/runtime/fuzz.", "github.com/ijongo/ijongo/runtime/fuzz/mutate.", "github.com/ijongo/ijongo/runtime/fuzz/args.", "github.com/ijongo/ijongo/runtime.",
}

func userFrame(report string) string {
	at := running.FindStringIndex(report)
	if at == nil {
		return ""
	}
	stack, _, _ := strings.Cut(report[at[0]:], "\n\n") // of the first goroutine
	for _, f := range frame.FindAllStringSubmatch(stack, -1) {
		if !slices.ContainsFunc(notUsers, func(begin string) bool { return strings.HasPrefix(f[1], begin) }) {
			return fmt.Sprintf("%s (%s:%s)", f[1], path.Base(f[2]), f[3])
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
