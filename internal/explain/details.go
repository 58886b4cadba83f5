package explain

import (
	"context"
	"time"

	"github.com/ijongo/ijongo/internal/repro/stored"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// Details are what a page and a bug report have beyond the text.
type Details struct {
	Origin

	// Of a cluster:
	Machines []string        // without that of the clients
	Acted    []time.Duration // when each step did
	Spans    []wire.Span
	Changes  []wire.Record // of states: those of kind Changed, and Capped where they end
	Missing  []string      // sentences on what could not be recorded
}

// AddDetails makes the runs for the details, and replaces a shortened timeline by the whole.
// Tool is the version of the command.
func (r *Report) AddDetails(ctx context.Context, in *stored.Input, tool string) (err error) {
	if in.IsCluster() && len(r.Records) > 0 { // a run that hangs has none
		if err := r.addSpans(ctx, in); err != nil {
			return err
		}
	}
	r.Origin, err = r.origin(ctx, in, tool)
	return err
}

func (r *Report) addSpans(ctx context.Context, in *stored.Input) error {
	o, err := in.Spans(ctx)
	if err != nil {
		return err
	}
	if !o.FailsWith(r.Key) || o.Played == nil {
		r.Missing = append(r.Missing, "The run did not fail again in the same way, so faults, states and operations are not plotted, and a long timeline is shortened.")
		return nil
	}
	r.Records, r.Timeline = o.Records(), o.Timeline
	r.Machines, r.Acted, r.Spans = o.Played.Machines, o.Played.Acted, o.Played.Spans
	if len(in.Annotations) == 0 && len(in.Items) == 0 {
		return nil
	}
	census, err := in.Census(ctx, in.Data)
	if err != nil {
		return err
	}
	if census.Played == nil || census.Played.Hash != o.Played.Hash {
		r.Missing = append(r.Missing, "Recording the changes of states changes this run, so they are not plotted.")
		return nil
	}
	r.Changes = changesOf(census.Records())
	return nil
}

// changesOf returns the changes of states in a census. It caps visits and changes apart, with the
// same record, which is of the changes if there were no fewer of those.
func changesOf(census []wire.Record) (changes []wire.Record) {
	type state struct{ name, value string }
	lead := map[string]map[state]int{} // of changes over other visits, in the process of a machine
	for _, rec := range census {
		if lead[rec.Machine] == nil || rec.Kind == wire.Restarted {
			lead[rec.Machine] = map[state]int{}
		}
		switch counts, s := lead[rec.Machine], (state{rec.Name, rec.Text}); {
		case rec.Kind == wire.Visited:
			counts[s]--
		case rec.Kind == wire.Changed:
			counts[s]++
			changes = append(changes, rec)
		case rec.Kind == wire.Capped && counts[s] >= 0:
			changes = append(changes, rec)
		}
	}
	return changes
}
