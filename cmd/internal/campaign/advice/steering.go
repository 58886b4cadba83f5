package advice

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// creditSteering tells of each annotation that was a place for injections what came of that. The
// channels of the engine know nothing of it: for them it only observes.
func (w *Why) creditSteering(s *wire.Steering) {
	if s == nil {
		return
	}
	if w.Nodes = engines.OfSearch(s).Style().Shows(engine.Injections); w.Nodes {
		w.dropNamesakes()
	}
	topics := map[string]wire.Topic{}
	for _, t := range slices.Backward(s.Topics) {
		topics[t.Name] = t
	}
	for i := range w.Yields {
		y := &w.Yields[i]
		t, ok := topics[y.state]
		if !ok {
			continue
		}
		y.Observe = false
		y.Admitted = uint64(t.States)
		y.Led = t.Led
		y.Runs = t.Strikes
		if w.Nodes {
			y.Cost = float64(t.Cost)
			y.Share = y.Cost / max(w.Cost, 1)
		} else if t.Strikes > 0 {
			y.Share = float64(t.Strikes) / float64(s.Strikes)
		}
		if !y.isCheck() {
			y.Advice, y.Reason = y.judgeTopic(s, t)
		}
	}
	slices.SortStableFunc(w.Yields, func(a, b Yield) int { return cmp.Compare(b.Share, a.Share) })
}

// judgeTopic gives advice on a place for injections. Only a failure can prove its worth; see creditNeeds.
func (y *Yield) judgeTopic(s *wire.Steering, t wire.Topic) (Advice, string) {
	strikes := fmt.Sprintf("%s at %d of its %s", plural.Of(t.Strikes, injection(s)), t.Struck, plural.Of(t.States, "state"))
	switch {
	case t.Strikes > 0 && t.Retired:
		return unproven, strikes + "; its until has been true"
	case t.Strikes > 0:
		return unproven, strikes
	case t.Retired:
		return unproven, "its until has been true"
	case !y.Reached():
		return unreached, "it was never visited"
	case s.IgnoresStates():
		return unused, "this search injects nothing at states"
	}
	return unproven, "it was visited, but has had no " + injection(s) + " yet"
}

// dropNamesakes leaves one row for a point and its transitions, which share their strikes. Edges guide no search of
// nodes.
func (w *Why) dropNamesakes() {
	var rows []Yield
	listed := map[[2]string]bool{}
	for _, y := range w.Yields {
		if key := [2]string{y.state, y.Pos}; !listed[key] && y.Verb != "edges" {
			listed[key], rows = true, append(rows, y)
		}
	}
	w.Yields = rows
}

// injection returns what reports call an action of a search at a state.
func injection(s *wire.Steering) string { return engines.OfSearch(s).Scenarios().Words().Injection }
