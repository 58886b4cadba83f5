package campaign

import (
	"cmp"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A suspect is a failing run on its way from a worker to a report. The triage confirms it and records its failure
// (triage.go). The refiner then shrinks that (refine.go) and classifies it (bugs.go). A further run with the key of
// a failure goes to the refiner alone.
type suspect struct {
	wire.Outcome
	order     int // the place of the run among those that the campaign has heard of
	foundIn   repro.RunNumber
	size      int         // the size of the input, if the run waits for the refiner
	isNovel   bool        // no earlier run that has waited there had its message
	isCounted bool        // the tally has it as an unfinished run
	died      bool        // the run has ended its process
	pending   bool        // the run does not come from this search; its key says why it is here
	keep      bool        // its file stays in suspects/ if the input does no harm
	excuse    string      // the outage that may explain the run, unless a known scenario does
	causes    []ijon.ID   // the annotations that have led to a run that died; other runs are credited by their process
	stop      chan<- bool // the answer for a worker that waits, or nil
	record    *Failure    // the failure that an earlier campaign has left unconfirmed, or nil
	stored    *Failure    // an earlier failure that is to run first; the outcome then has only its key and a new input

	// The triage sets these fields.
	failure *Failure
	others  []suspect   // the runs and earlier failures to compare with that failure
	note    string      // why there is no failure
	aside   *wire.Aside // the class of a run that has a note
	err     error
}

// costlyTurns are the scheduling steps of a run that takes seconds. Failing once more confirms it.
const costlyTurns = wire.CostlyTurns

// answer lets the worker that waits for the triage go on, or end.
func (s suspect) answer(stop bool) {
	if s.stop != nil {
		select {
		case s.stop <- stop:
		default: // it has its answer
		}
	}
}

// affords returns how often a suspect may run again. The runs that confirm a costly one have its
// limit of cost together, but there is always one.
func (s suspect) affords() int {
	if s.Played == nil || s.Played.Cost == nil {
		return confirmRuns
	}
	cost := s.Played.Cost
	if cost.Turns < costlyTurns || cost.Limit == 0 {
		return confirmRuns
	}
	return int(min(max(cost.Limit/cost.Turns, 1), confirmRuns))
}

// mayBeHarmless reports whether the suspect may be no failure if it does not happen again; see [triage.harmless].
func (s suspect) mayBeHarmless() bool { return s.died || s.pending || s.Oracle == wire.NodeHangCheck }

// title names a suspect for the progress line. It is "" unless the suspect is a run of this search.
func (s suspect) title() string {
	if s.pending {
		return ""
	}
	return cmp.Or(s.foundIn.String(), "a run")
}

// isRun reports whether the suspect is only a failing run of the search, whose cause is to be found.
func (s suspect) isRun() bool { return s.failure == nil && s.stored == nil }

// left returns what becomes of the run if its cause is not found.
func (s suspect) left(why string) wire.Aside {
	if s.excuse != "" {
		return aside(wire.Excused, s.excuse, s.Outcome)
	}
	return aside(wire.Unexamined, why, s.Outcome)
}
