package explain

import (
	"context"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/command/stored"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Details are what a page and a bug report have beyond the text.
type Details struct {
	Origin

	// Of a cluster:
	Machines []string        // the servers, without the machine of the clients
	Acted    []time.Duration // when each step acted
	Spans    []wire.Span
	Missing  []string // sentences on what could not be recorded
}

// AddDetails makes the runs for the details, and replaces a shortened timeline by the whole.
// Tool is the version of the command. If ctx ends, it adds the details that need no run.
func (r *Report) AddDetails(ctx context.Context, in *stored.Input, tool string) (err error) {
	if r.HasLines() {
		if err := r.addSpans(ctx, in); err != nil {
			return err
		}
	}
	r.Origin, err = r.origin(context.WithoutCancel(ctx), in, tool)
	return err
}

const withoutSpans = "faults, states and operations are not plotted, and a long timeline is shortened."

func (r *Report) addSpans(ctx context.Context, in *stored.Input) error {
	o, err := in.Spans(ctx)
	if err != nil && ctx.Err() != nil {
		r.Missing = append(r.Missing, "The command was interrupted, so "+withoutSpans)
		return nil
	}
	if err != nil {
		return err
	}
	if !o.FailsWith(r.Key) || o.Played == nil {
		r.Missing = append(r.Missing, "The run did not fail again in the same way, so "+withoutSpans)
		return nil
	}
	r.Records, r.Timeline = o.Records(), o.Timeline
	r.Machines, r.Acted, r.Spans = o.Played.Machines, o.Played.Acted, o.Played.Spans
	return nil
}
