//go:build go1.27

package player

import (
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/common/waits"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file chooses the goroutines that a failure shows as stuck. It decides no verdict.

// checkTimeout is for checks that do not return.
const checkTimeout = time.Minute

// stuck ends a run that does not end by itself.
func (rv *recovery) stuck() {
	what := "a client or check"
	if rv.doing != "" {
		what = "the check " + rv.doing
	} else if len(rv.Setup) > 0 && !rv.requests.begun {
		what = "the set-up"
	} else if len(rv.requests.running) > 0 {
		what = "the operation " + rv.requests.running[0].Name
	}
	e := waits.Read(describeOwn())
	starts := goroutinesIn(e, (*recovery).await, (*recovery).check, (*clients).work, (*requests).setUp, (*requests).call)
	text := fmt.Sprintf("%s has not returned for %v (give it a timeout)\n%v", what, checkTimeout, e.Chain(Now(), starts...))
	end(run.Failure{Check: control.HarnessCheck, Text: text, Facts: &wire.Facts{Stalled: true, Chained: len(starts) > 0}})
}

// goroutinesIn returns those that are in one of some functions, and have called code of the user's from there.
func goroutinesIn(e *waits.Examination, functions ...any) []int {
	return e.Select(func(stack string, _ *waits.Wait) bool {
		_, inUser := waits.Innermost(stack)
		return slices.ContainsFunc(functions, func(f any) bool {
			return inUser && strings.Contains(stack, runtime.FuncForPC(reflect.ValueOf(f).Pointer()).Name()+"(")
		})
	})
}

// clientWaiters records which goroutines of the clients or their libraries are stuck, and returns a line about
// them, or "". To a check, a client that is stuck looks like a server that does not answer.
func clientWaiters() string {
	e, now := waits.Read(describeOwn()), Now()
	starts := e.Select(func(stack string, w *waits.Wait) bool {
		if w == nil || !waitsOutsideIjongo(stack) {
			return false
		}
		return waits.AtLock(stack) || !waits.InSelect(stack) && now-w.Since >= waits.Stuck && isOperation(stack)
	})
	if len(starts) == 0 {
		return ""
	}
	recordChain(spec.HarnessName, e.Chain(now, starts...))
	return fmt.Sprintf("\n(the client may be stuck: it waits %s)", waits.Where(e.Stack(starts[0])))
}

// waitsOutsideIjongo reports whether the innermost call outside the standard library is not one of this module.
func waitsOutsideIjongo(stack string) bool {
	for _, f := range crash.Frames(stack) {
		if !f.Standard() {
			return !f.Own() && !f.Creator
		}
	}
	return false
}

// isOperation reports whether this module has called the code of a goroutine. The others are a library's own.
func isOperation(stack string) bool { return strings.Contains(stack, "\n"+ownModule) }

// recordExamination records the waits of an ending server, if the run has failed. A goroutine that is stuck
// has no other sign than that the server does not answer.
func recordExamination(dir control.Dir) {
	aside(func() {
		if m, _ := Machine(); m > 0 && dir.Failed() {
			record(abi.Record{Kind: control.RecordExamined}, "", describeOwn())
		}
	})
}

// recordChain adds the chain of one machine to the timeline.
func recordChain(machine string, c *waits.Chain) {
	positions, sentences := c.Lines(machine)
	record(abi.Record{Kind: control.RecordWaiters}, positions, sentences)
}
