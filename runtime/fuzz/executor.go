package fuzz

import (
	"strings"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/run"
)

// HookExecutor is [Hook] for a target whose runs an executor makes. It is for package cluster.
func HookExecutor(f *testing.F, e run.Executor) {
	Charge(e.CPU)
	hook(f, e)(func(t *testing.T, input []byte) { // without a campaign, an outcome is a test's
		r := newRunner(nil, nil)
		if r.execute(e, input); r.aborted != nil {
			Fatal(t, r.aborted.Error())
		}
		if failure := r.outcome.Failure; failure != nil {
			Fatal(t, failure.Text)
		}
	})
}

// use makes an executor the function under test.
func (r *runner) use(e run.Executor) {
	r.searcher, r.call = e.Searcher(), func(_ *testing.T, input []byte) { r.execute(e, input) }
	r.reader, _ = e.(run.Reader)
}

func (r *runner) execute(e run.Executor, input []byte) {
	r.request.Input, r.request.Trace = input, ijon.Tracing()
	r.outcome, r.aborted = e.Run(&r.request)
	o := &r.outcome
	for _, record := range o.Timeline {
		for _, line := range strings.Split(record.String(), "\n") {
			ijon.Logf("%s", line)
		}
	}
	if o.Unstable != "" {
		Unstable(o.Unstable)
	}
	if o.Failure != nil {
		ijon.ViolatedIn(o.Failure.Check, o.Failure.State)
	}
}

// note counts what an executor says of a run.
func (s *stats) note(o *run.Outcome) {
	if s.steps, s.idle = s.steps+uint64(o.Steps), s.idle+uint64(o.Idle); s.excused == "" {
		s.excused = o.Excused
	}
	if s.leftOut == "" {
		s.leftOut = o.LeftOut
	}
	if s.unsimulated == "" {
		s.unsimulated = o.Unsimulated
	}
	s.workloads = s.workloads.Plus(o.Workloads)
}
