package shrinker

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// If no other seed makes a scenario fail, its small edits all look alike, and comparing them only costs runs. But
// many such failures need just one crash and much luck, such as a torn write. So this edit starts from nothing.
var fromNothing = proposer{"trying the last crashes alone", (*shrinker).crashesAlone, false}

// mostAlone is how many of the last crashes are tried alone.
const mostAlone = 2

// crashesAlone proposes scenarios that only repeat one of the last crashes, at its own state or at one that came
// shortly before it. Each repetition is another chance, so a few runs tell whether the crash can do the harm.
func (k *shrinker) crashesAlone(w witness, _ int) (all []*scenario.Scenario) {
	add := func(s scenario.Step) {
		if !edit.Triggered(s) || onlyOnce(s) {
			return
		}
		c := w.Clone()
		c.Steps, c.Until = slices.Repeat([]scenario.Step{s}, mostSteps), 0
		c = c.Clone() // the steps get triggers of their own
		eachStep(func(s *scenario.Step) { s.When.Nth = 1 })(c)
		all = append(all, c)
	}
	l := k.visits()
	for i, left := w.reached()-1, mostAlone; i >= 0 && left > 0; i-- {
		if !w.Steps[i].IsCrash() || !l.DidSomething(i, w.Steps[i]) {
			continue
		}
		left--
		add(w.Steps[i])
		for _, a := range k.anchors(w, l, i) {
			add(l.Cued(w.Steps[i], a, 0, true))
		}
	}
	return all
}
