package repro

import (
	"context"
	"sort"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// CompleteTimeline takes the outcome of a run with a timeline. If the process has died, the timeline is lost. Then it
// finds the longest prefix that the target survives, which has n events, and lets substitute give o a timeline from
// that run.
func (h Harness) CompleteTimeline(ctx context.Context, in Input, o wire.Outcome, substitute func(o *wire.Outcome, survived wire.Outcome, n int)) (_ wire.Outcome, err error) {
	if !Fatal(o.Ending) || h.Record == 0 {
		return o, nil
	}
	survived := o
	n := sort.Search(h.Len(in), func(n int) bool {
		if err != nil {
			return true
		}
		var p wire.Outcome
		p, err = h.Run(ctx, h.Prefix(in, n+1), true)
		if err == nil && !Fatal(p.Ending) {
			survived = p
		}
		return Fatal(p.Ending)
	})
	substitute(&o, survived, n)
	o.Events = uint32(n)
	return o, err
}
