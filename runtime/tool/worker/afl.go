//go:build go1.27

package worker

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/afl"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// aflMode makes the runs that a tool of AFL++ asks for.
type aflMode struct {
	nodes run.Nodes // or nil
	child *afl.Child
	area  *feedback.AFLMap
	gauge gauge
	runs  int
}

// briefStack is maxStack where a run may take no second: to fill more takes too
// long, and would be a hang.
const briefStack = 64 << 20

// weighEvery is the runs between two looks at the memory, of which one takes a
// microsecond.
const weighEvery = 16

// isAFLTarget reports whether f is what a tool of AFL++ wants to run.
func isAFLTarget(f *testing.F) bool {
	c := afl.Current()
	return c != nil && (c.Target == "" || c.Target == f.Name())
}

// hostAFL makes the runs of a tool of AFL++ in the call for the first seed.
func hostAFL(f *testing.F, fn any, signature args.Signature, e Engine) {
	c := afl.Current()
	tune(briefStack)
	if err := limitMemory(c.MemLimit); err != nil {
		f.Fatal(err)
	}
	atFirstSeed(f, fn, func(t *testing.T) {
		probe.Enable()
		d := &aflMode{child: c, nodes: e.Nodes, area: feedback.NewAFLMap(c), gauge: newGauge(c.MemLimit)}
		r := newRunner(caller(fn, signature), e, nil)
		if err := r.loop(t, d); err != nil {
			c.Fail(probe.Event(), err.Error()) // afl-fuzz ignores exit codes; the campaign reruns crashes, and gets the error
		}
	})
}

func (d *aflMode) next() ([]byte, bool) {
	input, more := d.child.Next()
	if d.nodes != nil && d.nodes.IsText(input) { // afl-fuzz imports the entries of other queues, and cannot mutate a scenario
		return nil, more
	}
	return input, more
}

func (d *aflMode) done(_ []byte, o *wire.Outcome) {
	d.runs++
	d.area.Fill()
	if o.Ending != "" {
		d.child.Fail(probe.Event(), o.Text)
	}
	if d.runs >= leakRuns && d.runs%weighEvery == 0 && d.gauge.full() {
		d.child.Leave(probe.Event())
	}
	d.child.Done(probe.Event())
}

func (d *aflMode) err() error { return nil }
