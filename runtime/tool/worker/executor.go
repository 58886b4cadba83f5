//go:build go1.26

package worker

import (
	"strings"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
)

// HookExecutor is [Hook] for a target whose runs an executor makes. It is for package cluster.
func HookExecutor(f *testing.F, e run.Executor) {
	Charge(e.CPU)
	hook(f, e, nil, e.Config())(func(t *testing.T, input []byte) { // without a campaign, an outcome is a test's
		r := newRunner(nil, e, nil)
		r.execute(input)
		if r.aborted != nil {
			Fatal(t, r.aborted.Error())
		}
		if failure := r.outcome.Failure; failure != nil {
			Fatal(t, failure.Text)
		}
	})
}

// execute lets the executor make a run.
func (r *runner) execute(input []byte) {
	r.request.Input, r.request.Trace = input, ijon.Tracing()
	r.outcome, r.aborted = r.executor.Run(&r.request)
	for _, record := range r.outcome.Timeline {
		for _, line := range strings.Split(record.String(), "\n") {
			ijon.Logf("%s", line)
		}
	}
}
