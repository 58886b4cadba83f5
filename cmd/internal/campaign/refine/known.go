package refine

import (
	"context"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/campaign/triage"
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// recoveryChecks are those of package nodes that a system is expected to fail once a known bug has stalled or split it.
var recoveryChecks = []string{wire.ProgressCheck, wire.AnsweredCheck, wire.DurableCheck, wire.ConvergedCheck}

// stallsOrSplits reports whether a failure leaves the nodes in a state from which they cannot be expected to recover.
func stallsOrSplits(o *wire.Outcome) bool {
	return o.Facts != nil && o.Facts.Stalled || o.Check == wire.SameDecisionCheck
}

// goPast makes the remaining checks of a run that has ended with the cause of a known scenario. A worker cannot,
// because it does not know the cause.
func (r *Refiner) goPast(ctx context.Context, known triage.Suspect) error {
	o, err := r.past.Run(ctx, known.Input, false)
	switch {
	case err != nil:
		return err
	case o.Ending == wire.OK:
		isChecked := !o.Skipped && (o.Played == nil || len(o.Played.Excused) == 0)
		r.Events <- Examined{HasPassed: known.IsCounted && isChecked}
	case slices.Contains(recoveryChecks, o.Check) && stallsOrSplits(&known.Outcome): // the run stays unfinished
	case len(r.Known.Causes(o.Key)) == 0 && r.Selects(&o):
		hidden := triage.AsideOf(wire.Unexamined, "after a known failure, as its effect or as another bug (give -known the message of that one to get a report, or of this one to accept it)", o)
		hidden.Example.Before = []string{known.Key}
		r.Events <- Examined{Aside: &hidden}
	}
	return nil
}

// runnerPastKnown returns a Runner whose runs go on past the checks of the known bugs, as with patterns for them.
func (r *Refiner) runnerPastKnown() *process.Runner {
	var patterns []string
	if passes := r.Folder.Info.Passes; passes != "" {
		patterns = append(patterns, passes)
	}
	for _, b := range r.bugs {
		patterns = append(patterns, regexp.QuoteMeta(cause.CheckOf(b.own.Key)))
	}
	t := r.Target
	t.Env = append(slices.Clip(t.Env), wire.EnvKnown+"="+strings.Join(patterns, "|"))
	return process.NewRunner(t, 2*r.Timeout)
}
