package explain

import (
	"context"

	"github.com/ijongo/ijongo/cmd/internal/command/explain/life"
	"github.com/ijongo/ijongo/cmd/internal/command/stored"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// follow adds the lives of the values that the failure of a cluster is about, and its cycle. They
// come from a further run, which should be the same as the failing one.
func (r *Report) follow(ctx context.Context, in *stored.Input, failing wire.Outcome) error {
	o, err := in.Journal(ctx)
	if err != nil {
		return err
	}
	if !o.FailsWith(failing.Key) || o.Played == nil {
		r.Summary = append(r.Summary, "No value can be followed: a run that records its messages and files does not fail like this one.")
		return nil
	}
	r.Lives = life.Of(o.Played.Journal)
	other := failing.Played == nil || o.Played.Hash != failing.Played.Hash
	if j := o.Played.Journal; j != nil && j.Cycle != nil {
		r.Cycle, r.OtherCycle = j.Cycle, other && o.Text != failing.Text
	}
	r.OtherLives = len(r.Lives) > 0 && other
	if r.OtherLives {
		r.Lives[0].Doubts = append(r.Lives[0].Doubts, "Values and times are of another failing run: recording messages and files changes this one.")
	}
	return nil
}
