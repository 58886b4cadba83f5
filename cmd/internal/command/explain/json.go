package explain

import (
	"github.com/ijongo/ijongo/cmd/internal/command/explain/life"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Record is what ijongo explain -json prints. Its steps count from 0.
type Record struct {
	// The fuzz function, and the failure's key, first line and message.
	Test, Key, Headline, Text string

	// Unfinished is nil unless explain has stopped early. It says whether explain was Interrupted, whether the
	// failure was Reproduced, and which work is Untried.
	Unfinished *Unfinished `json:",omitempty"`

	Scenario string   `json:",omitempty"` // the text of the scenario
	Steps    []string `json:",omitempty"` // the text of each step
	Needed   []int    `json:",omitempty"` // the steps without which the run lacks this failure
	Needless []int    `json:",omitempty"` // the steps without which it still fails

	// Each cause has Kind, Step, Sentence, Places, Control and Confirmed. With and Without count the failing runs
	// of its experiment. A place has Role, At, Machine, What and Stack.
	//
	// The kinds are "loss", "error", "crash", "delay", "message", "slow fsync", "argument" and "restart". A restart
	// is a crash that also does harm at other moments, so it has no place in the code, and is never confirmed.
	Causes []experiment.Cause `json:",omitempty"`

	// Controls are sentences on the weaker faults that were tried, such as a kill in place of a power cut.
	Controls []string `json:",omitempty"`

	// Each suspect has At, Machine, Func, Pos and Text, and the numbers of Failing and Passing runs that have it.
	// An error has the error paths of its callers in Onward.
	Suspects []trait.Shared `json:",omitempty"`

	LastWords *experiment.Place `json:",omitempty"` // where a machine has printed the line that the failure quotes
	Waits     []string          `json:",omitempty"` // who waits for whom
	Lives     []life.Life       `json:",omitempty"` // where each value has been; a lost value has Gone
	Cycle     *wire.Cycle       `json:",omitempty"` // the cycle of transactions

	// For a cluster, these fields need -long.
	Summary []string `json:",omitempty"` // the conclusions, as sentences
	Chances []int    `json:",omitempty"` // Chances[n] of Runs runs fail if they share the first n steps or events
	Runs    int      `json:",omitempty"`
}

// Record returns the report for programs.
func (r *Report) Record() Record {
	rec := Record{
		Test: r.Test, Key: r.Key, Headline: r.Headline(), Text: r.Text, Unfinished: r.Unfinished,
		Suspects: r.Shared, Waits: r.Waits(), Lives: r.Lives, Cycle: r.Cycle, Summary: append(r.Conclusion(), r.Summary...), Chances: r.Chances,
	}
	if len(r.Chances) > 0 {
		rec.Runs = r.Runs
	}
	if r.Scenario != nil {
		rec.Scenario = string(r.Scenario.Format())
		for _, step := range r.Scenario.Steps {
			rec.Steps = append(rec.Steps, step.String())
		}
	}
	if d := r.Diagnosis; d != nil {
		rec.Needed, rec.Needless, rec.Causes, rec.Controls, rec.LastWords = d.Needed, d.Needless, d.Causes, d.Controls, d.LastWords
	}
	return rec.mapPositions(r.Sources.Localize)
}

// mapPositions returns the record with another text for each one that has positions. It leaves the report as it is.
func (rec Record) mapPositions(to func(string) string) Record {
	stack := func(frames []wire.Frame) []wire.Frame {
		return ordered.Map(frames, func(f wire.Frame) wire.Frame { f.Pos = to(f.Pos); return f })
	}
	place := func(p experiment.Place) experiment.Place { p.Stack = stack(p.Stack); return p }
	sighting := func(s trait.Sighting) trait.Sighting { s.Pos, s.Callers = to(s.Pos), stack(s.Callers); return s }
	rec.Text, rec.Waits = to(rec.Text), ordered.Map(rec.Waits, to)
	rec.Causes = ordered.Map(rec.Causes, func(c experiment.Cause) experiment.Cause { c.Places = ordered.Map(c.Places, place); return c })
	rec.Suspects = ordered.Map(rec.Suspects, func(s trait.Shared) trait.Shared {
		s.Sighting, s.Onward = sighting(s.Sighting), ordered.Map(s.Onward, sighting)
		return s
	})
	rec.Lives = ordered.Map(rec.Lives, func(l life.Life) life.Life {
		l.Events = ordered.Map(l.Events, func(e life.Event) life.Event { e.Callers = stack(e.Callers); return e })
		return l
	})
	if rec.LastWords != nil {
		rec.LastWords = new(place(*rec.LastWords))
	}
	return rec
}
