//go:build go1.27

package driver

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// reached has the edges, values and records that the runs have reached. They are for reports, and guide nothing.
type reached struct {
	edges               []bool
	values              [1 << 16]bool
	numEdges, numValues int
	best                []probe.Touch // of each annotation such as max that has no key
}

// add adds a run. It counts new values in the notes too.
func (r *reached) add(f *feedback.Run, notes *feedback.Notes) {
	for at := range feedback.Counted(f.Counters) {
		if !r.edges[at] {
			r.edges[at] = true
			r.numEdges++
		}
	}
	for _, t := range f.Maps[probe.Values] {
		if !r.values[t.Element] {
			r.values[t.Element] = true
			r.numValues++
			notes.Source(t.ID).Values++
		}
	}
	for _, t := range f.Maps[probe.Slots] {
		if t.Element != 0 {
			continue
		}
		if i := slices.IndexFunc(r.best, func(b probe.Touch) bool { return b.ID == t.ID }); i < 0 {
			r.best = append(r.best, t)
		} else if b := &r.best[i]; !b.Retired {
			b.Value, b.Retired = max(b.Value, t.Value), t.Retired
		}
	}
}

func (r *reached) describe(report *wire.Stats, notes *feedback.Notes) {
	report.Edges, report.Values = r.numEdges, r.numValues
	for _, b := range r.best {
		report.Best = append(report.Best, wire.Best{ID: int32(b.ID), Value: notes.Annotation(b.ID).Format(b.Value)})
	}
}
