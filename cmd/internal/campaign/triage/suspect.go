package triage

import (
	"cmp"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Suspect is a failing run on its way from a worker to a report. The triage confirms it and records its failure.
// Package refine then shrinks that, and compares it with other bugs. A further run with the key of a failure goes to
// package refine alone.
type Suspect struct {
	wire.Outcome
	Parsed    repro.Input // its input, once it has been queued
	Order     int         // the place of the run among those that the campaign has heard of
	FoundIn   repro.RunNumber
	Size      int             // the size of the input, if the run waits for the refiner
	IsNovel   bool            // no earlier run that has waited there had its message
	IsCounted bool            // the tally has it as an unfinished run
	Died      bool            // the run has ended its process
	Pending   bool            // the run does not come from this search; its key says why it is here
	Keep      bool            // its file stays in suspects/ if the input does no harm
	Outage    string          // the outage that may explain the run, unless a known scenario does
	Causes    []probe.ID      // the annotations that have led to a run that died; other runs are credited by their process
	Stop      chan<- bool     // the answer for a worker that waits, or nil
	Record    *folder.Failure // the failure that an earlier campaign has left unconfirmed, or nil
	Stored    *folder.Failure // an earlier failure that is to run first; the outcome then has only its key and a new input

	// The triage sets these fields.
	Failure *folder.Failure
	Others  []Suspect   // the runs and earlier failures to compare with that failure
	Note    string      // why there is no failure
	Aside   *wire.Aside // the class of a run that has a note
	Err     error
}

// costlyTurns are the scheduling steps of a run that takes seconds. Failing once more confirms it.
const costlyTurns = wire.CostlyTurns

// Answer lets the worker that waits for the triage go on, or end.
func (s Suspect) Answer(stop bool) {
	if s.Stop != nil {
		select {
		case s.Stop <- stop:
		default: // it has its answer
		}
	}
}

// affords returns how often a suspect may run again. The runs that confirm a costly one have its
// limit of cost together, but there is always one.
func (s Suspect) affords() int {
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
func (s Suspect) mayBeHarmless() bool { return s.Died || s.Pending || s.Check == wire.NodeHangCheck }

// Title names a suspect for the progress line. It is "" unless the suspect is a run of this search.
func (s Suspect) Title() string {
	if s.Pending {
		return ""
	}
	return cmp.Or(s.FoundIn.String(), "a run")
}

// IsRun reports whether the suspect is only a failing run of the search, whose cause is to be found.
func (s Suspect) IsRun() bool { return s.Failure == nil && s.Stored == nil }

// Left returns what becomes of the run if its cause is not found.
func (s Suspect) Left(why string) wire.Aside {
	if s.Outage != "" {
		return AsideOf(wire.AfterOutage, s.Outage, s.Outcome)
	}
	return AsideOf(wire.Unexamined, why, s.Outcome)
}

// AsideOf returns the count of one failing run, which is its example.
func AsideOf(class wire.Class, why string, o wire.Outcome) wire.Aside {
	return wire.Aside{Class: class, Key: o.Key, Why: why, Runs: 1, Example: &wire.Example{Outcome: o}}
}
