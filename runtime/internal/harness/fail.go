package harness

import (
	"fmt"
	"os"
	"reflect"
	"runtime"
	"strings"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/crash"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/control"
	"github.com/ijongo/ijongo/runtime/internal/locks"
	"github.com/ijongo/ijongo/runtime/internal/logline"
	"github.com/ijongo/ijongo/runtime/internal/spec"
)

// checkTimeout is for checks that do not return.
const checkTimeout = time.Minute

// Fail ends the run, unless the failure is known. The state, if there is one, tells the failures
// of one check apart. The causes, of which the detail is made, may be [Evidence]. Any process of
// the run may call it.
func Fail(c *spec.Spec, check, state, detail string, causes ...interface{}) {
	if text := check + ": " + detail; c.IsKnown(text) || state != "" && knownIn(c, check, state) {
		record(abi.Record{Kind: abi.RecordSaid}, "", "known: "+text)
		ownBlock().Status.Passed.Add(control.Failure{Check: check, State: state, Detail: detail})
		return
	}
	journalValues(causes)
	aside(func() {
		if m, _ := Machine(); m == 0 && !c.OneProcess && ownBlock().Status.Healed {
			detail += clientWaiters()
		}
	})
	end(control.Failure{Check: check, State: state, Detail: detail})
}

func (h *Harness) fail(check, detail string) { Fail(h.Spec, check, "", detail) }

// knownIn reports whether the key of a failure is known, also as earlier releases had it.
func knownIn(c *spec.Spec, check, state string) bool {
	return c.Known != nil && (c.IsKnown(ijon.ViolationKey(check, state)) || c.IsKnown(ijon.ViolationKey(check, logline.FormerKey(state, c.Roster()))))
}

// end ends the run with a failure.
func end(f control.Failure) {
	record(abi.Record{Kind: abi.RecordViolation}, "", f.Check+": "+f.Detail)
	must(control.OwnDir().SetFailure(f))
	os.Exit(1)
}

// giveUp ends a run that the harness cannot finish.
func giveUp(format string, args ...interface{}) {
	end(control.Failure{Check: control.HarnessCheck, Detail: fmt.Sprintf(format, args...)})
}

// stuck ends a run that does not end by itself.
func (h *Harness) stuck() {
	what := "a client or check"
	if h.doing != "" {
		what = "the check " + h.doing
	} else if len(h.Setup) > 0 && !h.begun {
		what = "the set-up"
	} else if len(h.running) > 0 {
		what = "the move " + h.running[0].Name
	}
	giveUp("%s has not returned for %v (give it a timeout)\n%s", what, checkTimeout, stacksIn((*Harness).await, (*Harness).check, (*Harness).work, (*Harness).setUp, (*Harness).call))
}

// stacksIn returns those of the goroutines that are in one of some functions.
func stacksIn(functions ...interface{}) string {
	var found []string
	for _, stack := range locks.Stacks() {
		for _, f := range functions {
			if strings.Contains(stack, runtime.FuncForPC(reflect.ValueOf(f).Pointer()).Name()+"(") {
				found = append(found, stack)
				break
			}
		}
	}
	return strings.TrimSpace(strings.Join(found, "\n\n"))
}

// clientWaiters records which goroutines of the harness wait for a lock of the clients or their
// libraries, and returns a line about them, or "". To a check, a client that is stuck looks like a
// server that does not answer.
func clientWaiters() string {
	var waiters locks.Waiters
	for _, stack := range locks.Own() {
		for _, f := range crash.Frames(stack) {
			if f.Standard() {
				continue
			}
			if !f.Own() && !f.Creator {
				waiters = append(waiters, stack)
			}
			break
		}
	}
	if waiters == nil {
		return ""
	}
	record(abi.Record{Kind: control.RecordWaiters}, "", waiters.String())
	return fmt.Sprintf("\n(the client may be stuck: it waits for a lock in %s)", waiters.Culprit())
}

// recordWaiters records which goroutines of an ending server wait for locks, if the run has failed.
// A deadlock has no other sign than that the server does not answer.
func recordWaiters(dir control.Dir) {
	aside(func() {
		if m, _ := Machine(); m > 0 && dir.Failed() {
			record(abi.Record{Kind: control.RecordWaiters}, "", locks.Own().String())
		}
	})
}

// must ends a run that cannot go on because of the simulation itself.
func must(err error) {
	if err != nil {
		panic(crash.Prefix + err.Error())
	}
}
