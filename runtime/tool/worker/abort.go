//go:build go1.27

package worker

import (
	"fmt"
	"runtime/debug"

	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// ownFault returns an error if the run that has just been settled has failed because of ijongo
// or the host.
func (r *runner) ownFault() error {
	if r.aborted != nil {
		return r.aborted
	}
	if r.exit.panicked {
		if err := (crash.Process{Output: panicReport(r.exit.value, r.exit.stack)}).Err(); err != nil {
			return err
		}
	}
	if r.res.Ending == wire.OK || probe.Declared().Scenarios { // the errors that a simulated machine sees are injected
		return nil
	}
	return crash.Behind(r.res.Text)
}

// catch, deferred, turns a panic between two runs into an error. Package testing would recover
// from it, and fail the next run.
func catch(err *error) {
	value := recover()
	if value == nil {
		return
	}
	report := panicReport(describePanic(value), debug.Stack())
	if *err = (crash.Process{Output: report}).Err(); *err == nil {
		*err = fmt.Errorf("the search has panicked between two runs:\n%s", report)
	}
}

func panicReport(value string, stack []byte) string {
	return fmt.Sprintf("panic: %s\n\n%s", value, stack)
}
