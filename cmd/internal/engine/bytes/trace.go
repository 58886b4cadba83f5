package bytes

import (
	"context"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Trace replaces the quiet phase of a substitute by the fatal event. The lines are those of package sim, and any
// other timeline stays as it is.
func (Engine) Trace(ctx context.Context, h repro.Harness, in repro.Input) (wire.Outcome, error) {
	o, err := h.Run(ctx, in.Data, true)
	if err != nil {
		return o, err
	}
	return h.CompleteTimeline(ctx, in, o, func(o *wire.Outcome, survived wire.Outcome, n int) {
		o.Timeline = survived.Timeline
		quiet := slices.Index(o.Timeline, fmt.Sprintf("%4d quiet phase", n))
		if quiet < 0 || n == h.Len(in) || len(h.Kinds) == 0 {
			return
		}
		record := h.Prefix(in, n+1)[h.Header+n*h.Record:]
		kind := h.Kinds[int(record[0])%len(h.Kinds)]
		o.Timeline = append(o.Timeline[:quiet], fmt.Sprintf("%4d %s % x", n, kind.Name, record[1:]))
	})
}
