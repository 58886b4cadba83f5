//go:build go1.27

package player

import (
	"bytes"
	"runtime"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// The clients' machine never stands still at a trigger, as it is the one that answers. A goroutine
// that runs only the code of a library waits for the answer alone. One that runs the harness's own
// code goes on: that is promised to run until it blocks.

// A waiter is a goroutine of a client library that waits for the answer to its visit.
type waiter chan abi.Resume

// ask reports a visit of the trigger on the clients' machine.
func (r *reporter) ask(s visitReport) {
	if s.waits = inLibrary(); !s.waits {
		s.report()
		return
	}
	w := make(waiter, 1)
	r.waiters = append(r.waiters, w)
	s.report()
	own := currentRequest()
	resume := <-w
	workFor(own) // the answer is no new work
	sleepUntil(time.Duration(resume.At + resume.Delay))
}

// waiterOf returns the goroutine that waits for the answer to a report, or nil. Reports come in order.
func (r *reporter) waiterOf(v *visitReport) (w waiter) {
	if v.waits {
		w, r.waiters = r.waiters[0], r.waiters[1:]
	}
	return w
}

// traceback is memory for inLibrary, which a steered run calls more often than its replay. That
// rules out runtime.Callers, whose frames cannot be named without allocating.
var traceback [32 << 10]byte

// inLibrary reports whether the caller's goroutine has none of the harness's own code on its stack.
func inLibrary() bool {
	n := runtime.Stack(traceback[:], false)
	return n < len(traceback) && onlyLibraries(traceback[:n], probe.HarnessPackages())
}

// ownModule begins the functions of this module, such as those of stock workloads.
const ownModule = "github.com/ijongo/ijongo/runtime"

// onlyLibraries reports whether a traceback has no function of the harness's packages, and those
// of this module only at its top, where they report the visit.
func onlyLibraries(trace []byte, harness []string) bool {
	reporting := true
	for _, trace = cutLine(trace); len(trace) > 0; {
		var line []byte
		switch line, trace = cutLine(trace); {
		case hasPrefix(line, "\t"): // a position
		case hasPrefix(line, "created by "):
			return true
		case hasPrefix(line, "..."), inPackages(line, harness): // frames that are left out may be anyone's
			return false
		case !hasPrefix(line, ownModule):
			reporting = false
		case !reporting:
			return false
		}
	}
	return true
}

func cutLine(text []byte) (line, rest []byte) {
	line, rest, _ = bytes.Cut(text, []byte("\n"))
	return line, rest
}

func hasPrefix(line []byte, prefix string) bool {
	return len(line) >= len(prefix) && string(line[:len(prefix)]) == prefix
}

func inPackages(function []byte, packages []string) bool {
	return slices.ContainsFunc(packages, func(p string) bool {
		return hasPrefix(function, p) && hasPrefix(function[len(p):], ".")
	})
}
