//go:build go1.27

package worker

import (
	"math/bits"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// mutate gives a target without an executor its switch, if it has mutants. On is as in wire.Config.
func (r *runner) mutate(on int) {
	if m := (&probe.Mutants{On: on}); len(m.Uses()) > 0 {
		r.mutants = m
		probe.Run{}.Mutate(m)
	}
}

// A mutantCount counts the runs that have visited a mutant, and those in which it differs.
type mutantCount struct{ visited, differs uint64 }

// reportMutants reports the run in hand if it is among those to try some mutant with.
func (w *Worker) reportMutants(o *wire.Outcome) {
	ran := &w.run.outcome
	if len(ran.Mutants) == 0 || w.Config.Mutant != 0 || o.Ending != wire.OK || ran.Withdrawn != nil || ran.Overrun != nil {
		return
	}
	if w.reaches == nil {
		w.reaches = make([]mutantCount, len(ran.Mutants))
	}
	var reached []wire.ReachedMutant
	for number, use := range ran.Mutants {
		count := &w.reaches[number].visited
		if use.Differs {
			count = &w.reaches[number].differs
		} else if !use.Visited || w.reaches[number].differs > 0 {
			continue
		}
		if *count++; isReported(*count) {
			reached = append(reached, wire.ReachedMutant{Number: number, Differs: use.Differs, Step: int(use.Step)})
		}
	}
	if len(reached) > 0 {
		w.link.send(&wire.Message{Reach: &wire.MutantReach{Input: w.Input(), Work: probe.Run{}.Work(), Mutants: reached}})
	}
}

// isReported reports whether the nth run that reaches a mutant is reported. Those are the first 16, and
// eight in each doubling after that.
func isReported(n uint64) bool { return bits.Len64(n)-bits.TrailingZeros64(n) <= 4 }
