//go:build go1.27

package player

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Fail ends the run, unless the failure is known. The state, if there is one, tells the failures
// of one check apart. The causes, of which the detail is made, may be [Evidence], [Factual] or
// wire.Facts. Any process of the run may call it.
func Fail(c *spec.Spec, check, state, detail string, causes ...any) {
	if isKnown(c, check, state, detail) {
		record(abi.Record{Kind: abi.RecordSaid}, "", check+": "+detail)
		passed := &ownBlock().Status.Passed
		passed.Checks++
		passed.Add(run.Failure{Check: check, State: state, Text: detail})
		return
	}
	detail += c.Hint
	journalValues(causes)
	var facts wire.Facts
	aside(func() {
		facts = factsOf(check, causes)
		if m, _ := Machine(); m == 0 && ownBlock().Status.Healed {
			stuck := clientWaiters()
			detail, facts.Stalled = detail+stuck, facts.Stalled || stuck != ""
		}
	})
	end(run.Failure{Check: check, State: state, Text: detail, Facts: &facts})
}

// Factual is an error that knows facts of the failure which it causes.
type Factual interface {
	error
	Facts() wire.Facts
}

// timedChecks are those that fail when something takes too long.
var timedChecks = []string{spec.AnswersCheck, spec.ProgressCheck, spec.ReadyCheck, answeredCheck, shutdownCheck, startsCheck}

func factsOf(check string, causes []any) (facts wire.Facts) {
	for _, cause := range causes {
		switch cause := cause.(type) {
		case wire.Facts:
			facts = cause
		case error:
			if f, ok := errors.AsType[Factual](cause); ok {
				facts = f.Facts()
			}
		}
	}
	facts.Stalled = facts.Stalled || slices.Contains(timedChecks, check)
	return facts
}

func isKnown(c *spec.Spec, check, state, detail string) bool {
	return c.IsKnown(check+": "+detail) || state != "" && c.IsKnown(probe.ViolationKey(check, state))
}

// end ends the run with a failure.
func end(f run.Failure) {
	text := f.Text
	if f.Facts.Panicked {
		text = f.Facts.Machine + " panics" + strings.TrimPrefix(text, f.Facts.Lead)
	}
	record(abi.Record{Kind: abi.RecordViolation}, "", f.Check+": "+text)
	must(control.OwnDir().SetFailure(f))
	os.Exit(1)
}

// giveUp ends a run that the harness cannot finish.
func giveUp(format string, args ...any) {
	end(run.Failure{Check: control.HarnessCheck, Text: fmt.Sprintf(format, args...), Facts: new(wire.Facts)})
}

// must ends a run that cannot go on because of the simulation itself.
func must(err error) {
	if err != nil {
		panic(crash.Prefix + err.Error())
	}
}
