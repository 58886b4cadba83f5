//go:build go1.27

package worker

import (
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/counts"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// HookExecutor is [Hook] for an engine that has an executor.
func HookExecutor(f *testing.F, e Engine) {
	Charge(e.Executor.CPU)
	hook(f, e, e.Executor.Config())(func(t *testing.T, input []byte) { // without a campaign, an outcome is a test's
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
	r.request.Input, r.request.Trace = input, probe.Tracing()
	r.outcome, r.aborted = r.executor.Run(&r.request)
	for _, record := range r.outcome.Timeline {
		for line := range strings.SplitSeq(record.String(), "\n") {
			probe.Logf("%s", line)
		}
	}
}

// adviseExecutor tells the executor what its limit of cost depends on, after a run that has ended as o says.
func (w *Worker) adviseExecutor(o *wire.Outcome) {
	request := &w.run.request
	request.Usual = w.usual.mean
	if o.Ending == wire.Violated && w.class(o) == "" && w.Config.Which.Settles(o.Text) {
		counts.Add(&request.Reported, &[]string{o.Check})
	}
}
