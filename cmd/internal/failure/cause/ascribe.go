package cause

import (
	"cmp"
	"context"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An Ascription says which cause a failing run has. It is empty if the run does not end in order.
type Ascription struct {
	Cause *Cause

	// The other fields are set if the run has none of the causes.
	Rest    *scenario.Scenario // a scenario that still fails; unless Foreign is set, it lacks the moves of the causes
	Foreign []trait.Sighting   // the run needs the moves of an accepted cause, which never reaches this code

	// Place is where the failure of Rest loses a write or leaves a goroutine, if none of the causes does so there.
	Place string

	// Leak is set if the run leaks goroutines of the causes, and another one. Rest still leaks that one, and may have
	// another key than the run.
	Leak *Leak
}

// Ascribe finds which of the causes explains an input that fails with key. [Cause.Detail] must have been
// called for each cause. It makes further tests of a run that has shown enough, but only until spare ends.
func Ascribe(ctx, spare context.Context, h repro.Harness, causes []*Cause, input repro.Input, key string) (Ascription, error) {
	causes = slices.Clone(causes)
	slices.SortStableFunc(causes, func(a, b *Cause) int { return cmp.Compare(b.specificity(), a.specificity()) })
	rest, err := engine.FailureOf(h, input).Steps(ctx)
	if rest == nil {
		return Ascription{}, err
	}
	l := lab.New(ctx, h, func(o wire.Outcome) bool { return o.FailsWith(key) })
	return methodFor(rest).ascribe(ctx, spare, h, l, causes, rest)
}

// specificity scores c. The higher the score, the fewer runs make the moves of c by chance.
func (c *Cause) specificity() int {
	return len(c.Moves) + len(c.Settings) + len(c.waits) + 2*ordered.Count(c.Moves, func(m Move) bool { return m.When != nil })
}
