//go:build go1.27

package nodes

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file proposes repairs. A repair is a change to a scenario that may give a step back the effect that it has lost
// through an edit of the code. For example, if a message is now sent later, the step that loses it has to come later.

// repairSeeds is how many other seeds are tried as repairs. If edited code draws one more random number, the old seed
// may elect another leader, while a new seed may elect the old leader again.
const repairSeeds = 6

// These delays are tried as repairs. They are multiples of the protocol's timeout.
var (
	startDelays = []float64{0.25, 0.5, 1, 2, 3, 5, 10, 20, 50} // before the first step
	stepDelays  = []float64{0.25, 0.5, 1, 2, 5, 20}            // before the step that has lost its effect
)

// repairsOf returns the repairs for the first step of a trial that has lost its effect, the likeliest repair first.
func (s *search) repairsOf(t *trial) (all []change) {
	if t == s.written { // the recorded time of the first message applies only to the unchanged steps
		all = followFirstSend(t)
	}
	if len(t.losses) == 0 {
		return all
	}
	i := t.losses[0].Step
	all = append(all, s.renames(t, i)...)
	// Move the step to the nearest messages on its links, by changing a wait at the step, before it or at the start.
	for _, by := range slices.Backward(t.played.Misses) { // the distance to the next message, then to the previous
		all = append(all, delayAction(i, by), delay(t.lastWaitUpTo(i), by), delay(0, by))
	}
	awaitsValueInVain := t.missedTrigger(i) && t.Steps[i].When.Value != ""
	if awaitsValueInVain {
		all = append(all, asSpeculative(anyValues(t.Steps[i].When.State))...)
	}
	for range repairSeeds {
		all = append(all, s.otherSeed())
	}
	all = append(all, s.delaysInTimeouts(0, startDelays...)...)
	all = append(all, s.delaysInTimeouts(i, stepDelays...)...)
	return append(all, s.changesAt(t, i)...)
}

// followFirstSend returns repairs for nodes that send their first message at another time than the scenario records. If
// their start has moved, all steps have to shift. If a timeout has changed, all waits have to scale.
func followFirstSend(t *trial) (all []change) {
	recorded := t.Ready
	actual := t.played.Ready
	if actual == recorded {
		return nil
	}
	all = append(all, delay(0, actual-recorded))
	if actual > 0 && recorded > 0 {
		all = append(all, scale(func() float64 { return float64(actual) / float64(recorded) }))
	}
	return all
}

// delaysUntilSends delays each of the last steps of a run until one of the next messages is sent.
func delaysUntilSends(p *wire.Played) (all []change) {
	const lastSteps = 6
	const sendsPerStep = 4
	first := max(len(p.Acted)-lastSteps, 0)
	for nth := range sendsPerStep {
		for i := len(p.Acted) - 1; i >= first; i-- {
			sends := timesAfter(p.Sends, p.Acted[i])
			if nth < len(sends) {
				all = append(all, delayAction(i, sends[nth]-p.Acted[i]))
			}
		}
	}
	return all
}

// timesAfter returns the part of a sorted list that is later than t.
func timesAfter(times []time.Duration, t time.Duration) []time.Duration {
	first, _ := slices.BinarySearch(times, t+time.Nanosecond)
	return times[first:]
}

// lastWaitUpTo returns the index of the latest step up to step i that waits for a time or a trigger, or else 0.
func (t *trial) lastWaitUpTo(i int) int {
	for i > 0 && t.Steps[i].AtOnce {
		i--
	}
	return i
}

// renames returns repairs for step i if it names a kind of message or a file that the nodes no longer use. Each name
// that has appeared since the scenario was recorded may be the new name.
func (s *search) renames(t *trial, i int) (all []change) {
	old := nameIn(&t.Steps[i])
	if old == "" || s.namesInUse[old] || t.Steps[i].Verb.IsLie() {
		return nil
	}
	recordedNames := t.Scenario.Saw
	currentNames := t.played.Saw
	for _, name := range currentNames {
		if slices.Contains(recordedNames, name) {
			continue
		}
		c := renameInSteps(old, name)
		c.speculative = !slices.Contains(recordedNames, old) // nothing shows that the old name was ever in use
		all = append(all, c)
	}
	return all
}

func renameInSteps(old, name string) change {
	return change{how: inPlaceOf(name, old), apply: func(t *trial) {
		t.replaced = append(t.replaced, old)
		for i := range t.Steps {
			edit.Exchange(&t.Steps[i].Met, old, name)
			edit.Exchange(&t.Steps[i].Every, old, name)
			if actsOnCallback(&t.Steps[i]) {
				edit.Exchange(&t.Steps[i].Name, old, name)
			}
		}
	}}
}

// nameIn returns the kind of message, its field, the file or the callback that a step names, or "".
func nameIn(s *scenario.Step) string {
	if actsOnCallback(s) {
		return s.Name
	}
	return cmp.Or(s.Every, s.Met, s.Lie.Subject())
}

func actsOnCallback(s *scenario.Step) bool {
	return s.Verb == scenario.Stall || s.Verb == scenario.Fail
}

func inPlaceOf(name, old string) string { return fmt.Sprintf("%q in place of %q", name, old) }
