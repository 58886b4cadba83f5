//go:build go1.27

package timeline

import (
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/logline"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/waits"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

var number = regexp.MustCompile(`0x[0-9a-f]+|[0-9]+`)

// LastFault finds why a program has ended, if the Go runtime says it: the first line
// without its numbers, and the report with the first stack.
func LastFault(output []byte) (kind, report string) {
	Frames(output, func(text string) {
		if found := logline.Panic(text); found != "" {
			report = found
		}
	}, func(*abi.Record, string, string) {})
	return number.ReplaceAllString(strings.SplitN(report, "\n", 2)[0], "N"), crash.Brief(report)
}

// RecoveredPanic returns the function that has panicked and its stack, if the line of output that has failed
// the run is about a panic from which a server has recovered.
func RecoveredPanic(output []byte) (function, stack string) {
	var panicked, violated int64
	eachRecord(output, func(r *abi.Record, _, text string) {
		if r.Kind == abi.RecordPanic && violated == 0 {
			panicked, stack = r.At, text
		} else if r.Kind == abi.RecordViolation {
			violated = r.At
		}
	})
	f, ok := waits.Innermost(stack)
	if !ok || violated-panicked > 2*abi.MinLatency { // the harness has not judged the line of that panic
		return "", ""
	}
	return f.Short(), "\nthe goroutine had recovered from a panic:\n" + strings.TrimSpace(stack)
}

// MainOf returns where the main function of a machine was when another goroutine ended its last process, or nil.
func MainOf(output []byte, machine string, names spec.Roster) (stack []wire.Frame) {
	text := ""
	eachRecord(output, func(r *abi.Record, name, _ string) {
		if r.Kind == abi.RecordMain && names[r.Machine] == machine {
			text = name
		} else if r.Kind == abi.RecordLifecycle && r.Count == control.MachineUp && name == machine {
			text = ""
		}
	})
	for _, f := range waits.Calls(text) {
		stack = append(stack, wire.Frame{Func: f.Func, Pos: f.Pos})
	}
	return stack
}

// ownValue matches the message of an agree annotation that has only the value of its own process.
var ownValue = regexp.MustCompile(`violated: (agree .*) \(.*\): another value than .*\n\s*here it is (.*)`)

// WithOtherValue completes the message of an agree annotation with the value that another process had first.
// The records are those of a run with its annotations.
func WithOtherValue(message string, records []wire.Record) string {
	match := ownValue.FindStringSubmatch(message)
	if match == nil {
		return message
	}
	oracle, own, key := "    ijon "+match[1], match[2], ""
	for _, r := range records {
		if r.Kind == wire.Annotation && strings.HasPrefix(r.Text, oracle) && strings.HasSuffix(r.Text, ": "+own) {
			key = strings.TrimSuffix(r.Text, own)
		}
	}
	for _, r := range records {
		if other := strings.TrimPrefix(r.Text, key); r.Kind == wire.Annotation && other != r.Text && other != own {
			return strings.Replace(message, match[0], match[0]+", and there "+other, 1)
		}
	}
	return message
}
