package engine

import (
	"context"
	"fmt"
	"slices"
	"sort"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// traceBytes replaces the quiet phase of a substitute by the fatal event. The lines are those of package sim, and any
// other timeline stays as it is.
func (f Failure) traceBytes(ctx context.Context) (wire.Outcome, error) {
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

// complete takes the outcome of a run with a timeline. If the process has died, the timeline is lost. Then complete
// finds the longest prefix that the target survives, which has n events, and lets substitute give o a timeline from
// that run.
func (f Failure) complete(ctx context.Context, o wire.Outcome, substitute func(o *wire.Outcome, survived wire.Outcome, n int)) (_ wire.Outcome, err error) {
	if !repro.Fatal(o.Ending) || f.Record == 0 {
		return o, nil
	}
	survived := o
	n := sort.Search(f.Len(f.in), func(n int) bool {
		if err != nil {
			return true
		}
		var p wire.Outcome
		p, err = f.Run(ctx, f.Prefix(f.in, n+1), true)
		if err == nil && !repro.Fatal(p.Ending) {
			survived = p
		}
		return repro.Fatal(p.Ending)
	})
	substitute(&o, survived, n)
	o.Events = uint32(n)
	return o, err
}
