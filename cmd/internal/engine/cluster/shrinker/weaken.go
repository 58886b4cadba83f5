package shrinker

import (
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// A reader takes each word of a scenario for a condition of the failure: a power cut for a missing fsync, and a
// trigger for a window. So a step gives way to a weaker one that fails as often.
var (
	weakerFaults = proposer{"weakening faults", (*shrinker).weaker, true}
	plainTimes   = proposer{"moving crashes to plain times", (*shrinker).atPlainTime, true}
)

// weakerVerbs has the plain restart that may be all that a fault amounts to. A server may exit at a disk error.
var weakerVerbs = map[scenario.Verb]scenario.Verb{
	scenario.PowerCut: scenario.Kill, scenario.Wipe: scenario.Kill, scenario.Corrupt: scenario.Kill,
	scenario.FailDisk: scenario.Kill, scenario.FillDisk: scenario.Kill, scenario.FillBlocks: scenario.Kill,
	scenario.Upgrade: scenario.Stop,
}

// weaken takes the weaker action for a step, if there is one.
func weaken(s *scenario.Step) {
	if verb, ok := weakerVerbs[s.Verb]; ok {
		s.Action = scenario.Action{Verb: verb, Target: s.Target, For: s.For}
	}
}

// repeatsOf returns the steps with the same action and trigger as step i, including i.
func repeatsOf(s *scenario.Scenario, i int) []int {
	text := func(s scenario.Step) string { return scenario.Step{When: s.When, Action: s.Action}.String() }
	return edit.Where(s, func(step scenario.Step) bool { return text(step) == text(s.Steps[i]) })
}

// weaker proposes a weaker action for step i. Its repetitions change too, or they would hide the difference.
func (k *shrinker) weaker(w witness, i int) []*scenario.Scenario {
	if _, ok := weakerVerbs[w.Steps[i].Verb]; !ok {
		return nil
	}
	return []*scenario.Scenario{edit.Steps(w.Scenario, weaken, repeatsOf(w.Scenario, i)...)}
}

// aside is how long after its state a crash is tried. At the state's own time it might hit the same window with every
// seed, and miss it after an edit.
const aside = 337 * time.Millisecond

// atPlainTime proposes that the crash at step i wait for no state.
func (k *shrinker) atPlainTime(w witness, i int) []*scenario.Scenario {
	s := w.Steps[i]
	if s.When == nil || !s.IsCrash() && s.Verb != scenario.Stop || i >= w.reached() || len(repeatsOf(w.Scenario, i)) > 1 {
		return nil
	}
	if s.IsWindow() {
		s.Target = s.When.On
	}
	s = k.visits().Untriggered(s, w.acted[i], edit.Round(w.span(i, i+1)+aside))
	return []*scenario.Scenario{w.changed(i, func(to *scenario.Step) { *to = s })}
}
