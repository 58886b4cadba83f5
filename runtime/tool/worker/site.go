//go:build go1.27

package worker

import (
	"fmt"
	"path"
	"regexp"
	"runtime"
	"strings"
)

// unknownSite is the place of a failure without a known one.
const unknownSite = "somewhere"

// ours are the packages whose frames say nothing about the code under test.
var ours = []string{
	"runtime.", "testing.", "reflect.", "runtime/debug.",
	"github.com/ijongo/ijongo/runtime.",
	"github.com/ijongo/ijongo/runtime/tool/probe.",
	"github.com/ijongo/ijongo/runtime/tool/worker.",
	"github.com/ijongo/ijongo/runtime/sim.",
	"github.com/ijongo/ijongo/runtime/nodes.",
	"github.com/ijongo/ijongo/runtime/cluster.",
	"github.com/ijongo/ijongo/runtime/internal/",
	"pgregory.net/rapid.", "github.com/stretchr/testify/",
}

// userSite is the innermost frame of a stack that belongs to the user.
func userSite(callers []uintptr) string {
	frames := runtime.CallersFrames(callers)
	for {
		frame, more := frames.Next()
		if frame.Function != "" && !isOurs(&frame) {
			return fmt.Sprintf("%s (%s:%d)", frame.Function, path.Base(frame.File), frame.Line)
		}
		if !more {
			return unknownSite
		}
	}
}

func isOurs(f *runtime.Frame) bool {
	for _, prefix := range ours {
		if strings.HasPrefix(f.Function, prefix) {
			return true
		}
	}
	return strings.Contains(f.File, "pgregory.net/rapid@") // a closure has the name of its caller
}

var location = regexp.MustCompile(`(?m)^\s*([^\s:]+\.go:\d+): (\[rapid\])?`)

// failSite is the place of a failure: where the test ended itself or else,
// for t.Error, the first line that it logged. What package rapid logs by itself does not count.
func failSite(exit, output string) string {
	if strings.Contains(output, "race detected during execution of test") {
		return "data race"
	}
	if exit != "" && exit != unknownSite {
		return exit
	}
	for _, at := range location.FindAllStringSubmatch(output, -1) {
		if at[2] == "" {
			return at[1]
		}
	}
	return unknownSite
}

// logged is what a test has logged, without the frame that testing puts round
// the output of a failed subtest.
func logged(output string) string {
	if output == "" {
		return ""
	}
	lines := strings.SplitAfter(output, "\n")
	if !strings.HasPrefix(strings.TrimSpace(lines[0]), "--- FAIL: ") {
		return output
	}
	indent := lines[0][:strings.Index(lines[0], "-")] + "    "
	for i := range lines {
		lines[i] = strings.TrimPrefix(lines[i], indent)
	}
	return strings.Join(lines[1:], "")
}

// describePanic is the text of a panic value, as the runtime prints it.
func describePanic(value any) (text string) {
	defer func() {
		if recover() != nil {
			text = fmt.Sprintf("(%T)", value) // its own method panics
		}
	}()
	switch v := value.(type) {
	case error:
		return v.Error()
	case fmt.Stringer:
		return v.String()
	}
	return fmt.Sprintf("%v", value)
}
