//go:build go1.27

package worker

import (
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// gains finds the edges, bins, values and records that a run in this process is the first to reach, and sends them to
// the campaign as a [wire.Gain]. They serve the reports. Unlike the feedback of a search, gains also sees random and
// failing runs.
type gains struct {
	annotations []probe.Annotation
	ranks       []uint64       // by annotation: the rank of its best value so far
	panicked    []bool         // by annotation: a panic of its expression has been reported
	readings    []wire.Reading // for the next gain
	sent        bool           // a gain has been sent
}

func newGains() *gains {
	all := probe.Annotations()
	g := &gains{annotations: all, ranks: make([]uint64, len(all)), panicked: make([]bool, len(all))}
	var withValues []probe.ID
	for id := range all {
		if hasReading(&all[id]) && !all[id].Verb.HasRecord() {
			withValues = append(withValues, probe.ID(id))
		}
	}
	probe.Run{}.ListValues(withValues, wire.MaxValues+1) // one more shows that the list is not complete
	return g
}

// hasReading reports whether the reports show an annotation's record or values. They do not if it has bins, or if
// ijongo has inserted it to aim the search at changed code or at a mutant.
func hasReading(a *probe.Annotation) bool {
	if a.Goal == probe.ChangeGoal || a.Goal == probe.MutantGoal {
		return false
	}
	switch a.Verb {
	case probe.VerbSet, probe.VerbInc, probe.VerbState, probe.VerbBuggify:
		return true
	case probe.VerbAction, probe.VerbCtx, probe.VerbXor:
		// A harness can also call these verbs as functions. Such a call passes no ID, so its values belong nowhere.
		isComment := a.Pos != ""
		return isComment
	}
	return a.Verb.HasRecord()
}

func emptyReading(a *probe.Annotation) wire.Reading {
	return wire.Reading{Verb: a.Verb, Package: a.Package, Name: a.Name, Key: a.Key, Expr: a.Expr, Pos: a.Pos, Goal: a.Goal, Kind: a.Kind}
}

// emptyReadings returns the readings before the first run.
func emptyReadings(all []probe.Annotation) (list []wire.Reading) {
	for i := range all {
		if hasReading(&all[i]) {
			list = append(list, emptyReading(&all[i]))
		}
	}
	return list
}

// noteRecords adds the records that the current run has broken to the next gain.
func (g *gains) noteRecords(f *feedback.Run) {
	for _, slot := range f.Maps[probe.Slots] { // a slot has the rank of an annotation's best value in the run
		isRecord := int(slot.ID) < len(g.ranks) && slot.Value > g.ranks[slot.ID]
		if !isRecord {
			continue
		}
		g.ranks[slot.ID] = slot.Value
		if a := &g.annotations[slot.ID]; hasReading(a) {
			r := g.addReading(slot.ID)
			r.Rank = slot.Value
			r.Record = a.Format(slot.Value)
		}
	}
}

// addReading adds an empty reading of an annotation to the next gain.
func (g *gains) addReading(id probe.ID) *wire.Reading {
	g.readings = append(g.readings, emptyReading(&g.annotations[id]))
	return &g.readings[len(g.readings)-1]
}

// SendGain reports what the latest run is the first to reach, and returns whether there is any such thing.
// It may change the edge counters; see [probe.Run.NewValues].
func (w *Worker) SendGain() bool {
	n := w.gains.send(w.link, w.cover, w.Counts.Execs, w.attempt.Causes)
	w.Counts.Edges += n[0]
	w.Counts.Values += n[1]
	return n != [4]int{}
}

// send reports the gain of the current run, if there is any. It returns the numbers of new edges, values, records and
// bins.
func (g *gains) send(to *Link, c *coverage, runs uint64, causes []probe.ID) [4]int {
	newRecords := len(g.readings) // from noteRecords
	probe.Run{}.NewValues(func(id probe.ID, text string) {
		g.addReading(id).Values = []string{strings.ToValidUTF8(text, "?")}
	})
	newValues := len(g.readings) - newRecords
	found := [...]int{len(c.newEdges), newValues, newRecords, len(c.newBins)}
	for id := range (probe.Run{}).AllSkipped {
		if int(id) < len(g.panicked) && !g.panicked[id] && hasReading(&g.annotations[id]) {
			g.panicked[id] = true
			g.addReading(id).Panicked = true
		}
	}
	isEmpty := len(g.readings) == 0 && len(c.newEdges) == 0 && len(c.newBins) == 0
	if isEmpty && g.sent { // the first gain is sent even if it is empty
		return found
	}
	to.send(&wire.Message{Gain: &wire.Gain{Runs: runs, Edges: c.newEdges, Bins: c.newBins, Readings: g.readings, Causes: causes}})
	g.readings = nil
	g.sent = true
	return found
}
