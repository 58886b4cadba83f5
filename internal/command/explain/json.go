package explain

import (
	"github.com/ijongo/ijongo/internal/command/explain/life"
	"github.com/ijongo/ijongo/internal/failure/experiment"
	"github.com/ijongo/ijongo/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A Record is a report for programs. docs/reference/failures.md describes its fields.
type Record struct {
	Test, Key, Headline, Text string

	Unfinished *Unfinished `json:",omitempty"`

	Scenario string   `json:",omitempty"`
	Steps    []string `json:",omitempty"`
	Needed   []int    `json:",omitempty"`
	Needless []int    `json:",omitempty"`

	Causes    []experiment.Cause `json:",omitempty"`
	Controls  []string           `json:",omitempty"`
	Suspects  []trait.Shared     `json:",omitempty"`
	LastWords *experiment.Place  `json:",omitempty"`
	Waits     []string           `json:",omitempty"`
	Lives     []life.Life        `json:",omitempty"`
	Cycle     *wire.Cycle        `json:",omitempty"`

	Summary []string `json:",omitempty"`
	Chances []int    `json:",omitempty"`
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
		return mapped(frames, func(f wire.Frame) wire.Frame { f.Pos = to(f.Pos); return f })
	}
	place := func(p experiment.Place) experiment.Place { p.Stack = stack(p.Stack); return p }
	sighting := func(s trait.Sighting) trait.Sighting { s.Pos, s.Callers = to(s.Pos), stack(s.Callers); return s }
	rec.Text, rec.Waits = to(rec.Text), mapped(rec.Waits, to)
	rec.Causes = mapped(rec.Causes, func(c experiment.Cause) experiment.Cause { c.Places = mapped(c.Places, place); return c })
	rec.Suspects = mapped(rec.Suspects, func(s trait.Shared) trait.Shared {
		s.Sighting, s.Onward = sighting(s.Sighting), mapped(s.Onward, sighting)
		return s
	})
	rec.Lives = mapped(rec.Lives, func(l life.Life) life.Life {
		l.Events = mapped(l.Events, func(e life.Event) life.Event { e.Callers = stack(e.Callers); return e })
		return l
	})
	if rec.LastWords != nil {
		rec.LastWords = new(place(*rec.LastWords))
	}
	return rec
}

func mapped[T any](all []T, to func(T) T) (result []T) {
	for _, v := range all {
		result = append(result, to(v))
	}
	return result
}
