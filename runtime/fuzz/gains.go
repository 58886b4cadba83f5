package fuzz

import (
	"strings"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// gains finds what each run of a library adds to the reports. Unlike a channel it sees every run, also a random
// or failing one, and guides nothing.
type gains struct {
	annotations []ijon.Annotation
	watched     []ijon.ID // the annotations that have a reading
	ranks       []uint64  // of the record of each annotation
	panicked    []bool    // by annotation
	readings    []wire.Reading
	sent        bool // a gain has been sent
}

func newGains() *gains {
	all := ijon.Annotations()
	g := &gains{annotations: all, ranks: make([]uint64, len(all)), panicked: make([]bool, len(all))}
	var withValues []ijon.ID
	for id := range all {
		if !hasReading(&all[id]) {
			continue
		}
		g.watched = append(g.watched, ijon.ID(id))
		if !hasRecord(all[id].Verb) {
			withValues = append(withValues, ijon.ID(id))
		}
	}
	ijon.Run{}.ListValues(withValues, wire.MaxValues+1) // one more shows that the list is not complete
	return g
}

func hasRecord(v ijon.Verb) bool {
	switch v {
	case ijon.VerbMax, ijon.VerbMin, ijon.VerbStackMax, ijon.VerbStackMin, ijon.VerbDist, ijon.VerbCmp, ijon.VerbBits, ijon.VerbStrDist:
		return true
	}
	return false
}

// hasReading reports whether an annotation has no bins, and is not one of those that aim a search.
func hasReading(a *ijon.Annotation) bool {
	if a.Goal == ijon.ChangeGoal || a.Goal == ijon.MutantGoal {
		return false
	}
	switch a.Verb {
	case ijon.VerbSet, ijon.VerbInc, ijon.VerbState, ijon.VerbBuggify:
		return true
	case ijon.VerbAction, ijon.VerbCtx, ijon.VerbXor:
		return a.Pos != "" // the functions that a harness calls do not take their ID
	}
	return hasRecord(a.Verb)
}

func emptyReading(a *ijon.Annotation) wire.Reading {
	return wire.Reading{Verb: a.Verb, Package: a.Package, Name: a.Name, Key: a.Key, Expr: a.Expr, Pos: a.Pos, Goal: a.Goal, Kind: a.Kind}
}

// emptyReadings returns the readings of a library before its first run.
func emptyReadings(all []ijon.Annotation) (list []wire.Reading) {
	for i := range all {
		if hasReading(&all[i]) {
			list = append(list, emptyReading(&all[i]))
		}
	}
	return list
}

// noteRecords notes the records of the run in hand.
func (g *gains) noteRecords(f *feedback) {
	for _, t := range f.maps[ijon.Slots] {
		if int(t.ID) >= len(g.ranks) || t.Value <= g.ranks[t.ID] {
			continue
		}
		g.ranks[t.ID] = t.Value
		if a := &g.annotations[t.ID]; hasReading(a) {
			r := g.change(t.ID)
			r.Rank = t.Value
			r.Record = a.Format(t.Value)
		}
	}
}

// change adds an empty reading of an annotation to the next gain.
func (g *gains) change(id ijon.ID) *wire.Reading {
	g.readings = append(g.readings, emptyReading(&g.annotations[id]))
	return &g.readings[len(g.readings)-1]
}

// send reports the gain of the run in hand, if it has one, and returns its size. It may change the edge counters;
// see [ijon.Run.NewValues].
func (g *gains) send(to *link, c *coverage, runs uint64, causes []ijon.ID) finds {
	found := finds{channelEdges: len(c.newEdges), channelBins: len(c.newBins), channelMax: len(g.readings)}
	ijon.Run{}.NewValues(func(id ijon.ID, text string) { g.change(id).Values = []string{strings.ToValidUTF8(text, "?")} })
	found[channelSet] = len(g.readings) - found[channelMax]
	for _, id := range g.watched {
		if !g.panicked[id] && (ijon.Run{}).Skipped(id) > 0 {
			g.panicked[id] = true
			g.change(id).Panicked = true
		}
	}
	if g.sent && len(g.readings)+len(c.newEdges)+len(c.newBins) == 0 {
		return found
	}
	to.send(&wire.Message{Gain: &wire.Gain{Runs: runs, Edges: c.newEdges, Bins: c.newBins, Readings: g.readings, Causes: causes}})
	g.readings = nil
	g.sent = true
	return found
}
