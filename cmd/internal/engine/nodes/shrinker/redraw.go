package shrinker

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// In a long run, nearly every step influences which node leads later, so hardly any step can be removed. A new search
// may then be faster, because it uses the settings and the kinds of step that are known to cause the failure.

const (
	redrawnSteps = 150  // the greatest length of the runs that are drawn first
	redrawRuns   = 2000 // after this many runs in vain, they get twice as long if the scenario is longer still
)

// redrawing is the state of that search.
type redrawing struct {
	request    wire.Request // repeating it continues the search, which learns the states meanwhile
	drawn      int          // the runs of that request
	hasStopped bool         // a run has ended the process, and the search would begin again with the same runs
}

// hopeOfRedraw is 0 for a scenario that edits can shorten, because a new run may have another bug of the same check.
func (t *thinner) hopeOfRedraw() float64 {
	if t.steps() <= mostEdited || t.hasStopped {
		return 0
	}
	const chance = 1.0 / 4 // divided by the runs in vain; a search has found the failure before, so it is not very rare
	return chance * float64(t.steps()-min(t.steps(), redrawnSteps)*3/5)
}

// redraw draws one new run, and tries it if it has the failure.
func (t *thinner) redraw() {
	// The search counts a trigger or a wait as a step of its own, so its scenarios are shorter than this length.
	length := t.request.Redraw
	switch {
	case length == 0 || t.steps() < length*2/3:
		t.redrawing = redrawing{request: wire.Request{Input: t.Best.Data, Redraw: min(t.steps(), redrawnSteps)}}
	case t.drawn >= redrawRuns && t.steps() > 2*length:
		t.redrawing = redrawing{request: wire.Request{Input: t.Best.Data, Redraw: 2 * length}}
	}
	o, fails := t.NoteRun(repro.AskOne(t.Ctx, t, t.request))
	t.drawn++
	t.hasStopped = repro.Fatal(o.Ending)
	t.tasks += runTasks + t.typical*min(t.request.Redraw, len(t.pieces))/len(t.pieces) // a drawn run reports no tasks
	t.isNew = fails && !t.hasStopped && t.tryRedrawn(o.Input)
}

// tryRedrawn tries the seed and the steps of a new run, if it is shorter. It reports whether that run is now the best.
func (k *shrinker) tryRedrawn(input []byte) bool {
	in, err := repro.ParseReport(string(input))
	drawn := in.Scenario
	k.Err = err
	if drawn == nil || len(drawn.Steps) >= len(k.Best.Steps) {
		return false
	}
	c := k.Best.Clone()
	c.Seed = drawn.Seed
	c.Steps = drawn.Steps
	return k.try(c)
}
