package engine

import (
	"context"
	"fmt"
	"math"
	"slices"
	"sort"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A bytes is the failure of a harness that plays only bytes. The other engines embed it, for their byte inputs.
type bytes struct {
	repro.Harness
	in     repro.Input
	key    string // the key of the failure; if it is empty, any failure of the input itself is expected
	anyKey bool
}

func (bytes) Steps(context.Context) (*scenario.Scenario, error) { return nil, nil }

func (f bytes) Shrink(ctx context.Context, l *lab.Lab, g shrink.Goal) (shrink.Result, error) {
	return shrink.Bytes(ctx, f.Harness, l, f.in.Data, g)
}

func (f bytes) Judge(ctx context.Context, n int) (*rules.Verdict, error) {
	o, err := f.Run(ctx, f.in.Data, false)
	v := rules.OfRun(o, f.key)
	if err != nil || v.Failed() || n == 0 {
		return v, err
	}
	for o, err := range f.Similar(ctx, f.in, n) {
		if err != nil {
			return nil, err
		}
		v.Count(o)
		if o.FailsWith(f.key) || f.anyKey && o.Fault != wire.OK { // a mutation with another key has found another bug
			v.Result = rules.Fails
			v.Outcome = o
			break
		}
	}
	return v, nil
}

func (f bytes) Chances(ctx context.Context, key string, runs int) ([]int, error) {
	return f.Harness.Chances(ctx, f.in, key, runs, math.MaxInt)
}

// Trace replaces the quiet phase of a substitute by the fatal event. The lines are those of package sim, and any other
// timeline stays as it is.
func (f bytes) Trace(ctx context.Context) (wire.Outcome, error) {
	o, err := f.Run(ctx, f.in.Data, true)
	if err != nil {
		return o, err
	}
	return f.complete(ctx, o, func(o *wire.Outcome, survived wire.Outcome, n int) {
		o.Timeline = survived.Timeline
		quiet := slices.Index(o.Timeline, fmt.Sprintf("%4d quiet phase", n))
		if quiet < 0 || n == f.Len(f.in) || len(f.Kinds) == 0 {
			return
		}
		record := f.Prefix(f.in, n+1)[f.Header+n*f.Record:]
		kind := f.Kinds[int(record[0])%len(f.Kinds)]
		o.Timeline = append(o.Timeline[:quiet], fmt.Sprintf("%4d %s % x", n, kind.Name, record[1:]))
	})
}

// complete takes the outcome of a run with a timeline. If the process has died, the timeline is lost. Then complete finds
// the longest prefix that the target survives, which has n events, and lets substitute give o a timeline from that run.
func (f bytes) complete(ctx context.Context, o wire.Outcome, substitute func(o *wire.Outcome, survived wire.Outcome, n int)) (_ wire.Outcome, err error) {
	if !repro.Fatal(o.Fault) || f.Record == 0 {
		return o, nil
	}
	survived := o
	n := sort.Search(f.Len(f.in), func(n int) bool {
		if err != nil {
			return true
		}
		var p wire.Outcome
		p, err = f.Run(ctx, f.Prefix(f.in, n+1), true)
		if err == nil && !repro.Fatal(p.Fault) {
			survived = p
		}
		return repro.Fatal(p.Fault)
	})
	substitute(&o, survived, n)
	o.Events = uint32(n)
	return o, err
}
