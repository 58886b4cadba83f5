//go:build go1.26

package mutator

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/generate"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A draft is the steps of a feature's scenario while a mutator edits them. The last one is the feature's cue.
type draft struct {
	Input
	steps []generate.Step
	same  int // so many steps at the beginning are as they were
}

// triggerPatience is added to the time that a planned step waits for its trigger, beyond twice what it took.
const triggerPatience = 300 * time.Millisecond

func newDraft(in Input) *draft {
	e := in.From.Entry
	d := &draft{Input: in, same: e.Length}
	for i, step := range append(e.Steps[:e.Length:e.Length], in.From.Cue()) {
		step.At, step.Relative = e.After(i), true
		if step.When.Window() { // its times are absolute
			step.When, step.Action = nil, scenario.Action{For: scenario.Open}
		} else if step.When != nil {
			step.At = 2*step.At + triggerPatience
		}
		d.steps = append(d.steps, generate.Step{Step: step})
	}
	return d
}

// touch notes that a step and all after it may differ from the feature's scenario.
func (d *draft) touch(i int) {
	d.same = min(d.same, i)
}

// plan returns the plan of the draft. It keeps the steps before the first edit as a prefix, and that edit's cue.
func (d *draft) plan() *generate.Plan {
	e, cue := d.From.Entry, d.steps[d.same].Step
	cue.Action, cue.Delay = scenario.Action{For: scenario.Open}, 0
	steps := d.steps[d.same:]
	if cue.When != nil { // after an edit it may not come, so the generator has to wait for it
		steps = append([]generate.Step{{Step: scenario.Step{Action: cue.Action}}}, steps...)
		cue.When, cue.At = nil, time.Microsecond
	}
	if d.same == 0 {
		cue.At, cue.Relative = e.After(0), false
	}
	p := &generate.Plan{Prefix: e.Until(d.same, cue), Unplayed: e.Unplayed, Steps: steps}
	p.Scenes, p.Related = []generate.Scene{generate.FewCalls}, true
	if d.Intn(2) == 0 {
		p.Watch, p.Injections = generate.RareStates, 1
	}
	if e.Waits && d.From.Topic != nil && d.Intn(2) == 0 {
		p.At = d.From
	}
	return p
}

// remove removes a step. While a fault lasts the next step keeps its time, so that it stays within the fault.
func (d *draft) remove(i int) {
	d.touch(i)
	if next := &d.steps[i+1]; next.When != nil || d.steps[i].When == nil && d.duringFault(i) {
		next.At += d.steps[i].At
	} else if i > 0 && d.steps[i].When == nil && d.steps[i-1].Verb == scenario.Do {
		next.At = d.steps[i].At // the time that the call before has needed
	}
	d.steps = slices.Delete(d.steps, i, i+1)
}

// duringFault reports whether a fault that has begun before a step lasts until about then.
func (d *draft) duringFault(i int) bool {
	const aftermath = 2 * time.Second
	since := time.Duration(0)
	for ; i > 0; i-- {
		since += d.steps[i].At
		if s := &d.steps[i-1]; s.Verb != scenario.Do && s.Verb != scenario.Wait && since < s.For+s.By+aftermath {
			return true
		}
	}
	return false
}

// insert inserts a step before another one. It takes over that one's cue, and the other follows at once. A
// step with a trigger must follow the call that leads to it, so the new step goes before that call.
func (d *draft) insert(i int, step generate.Step) {
	for i > 0 && d.steps[i].When != nil {
		i--
	}
	if d.steps[i].When != nil {
		return
	}
	d.touch(i)
	step.When, step.Delay, step.At, step.Relative = nil, 0, d.steps[i].At, true
	d.steps[i].At = time.Millisecond
	if step.Edit == generate.Same {
		d.steps[i].At += 10 * time.Millisecond
	}
	d.steps = slices.Insert(d.steps, i, step)
}

// position draws a step that acts. The later ones are likelier: they are nearer to the feature.
func (d *draft) position() int {
	const near = 12
	n := len(d.steps) - 1
	if n > near && d.Intn(4) > 0 {
		return n - 1 - d.Intn(near)
	}
	return d.Intn(n)
}

// edits are those that vary draws from, with their weights.
var edits = []struct {
	weight int
	apply  func(d *draft, i int)
}{
	{6, func(d *draft, i int) { d.insert(i+d.Intn(2), generate.Step{Edit: generate.NewCall}) }},
	{1, func(d *draft, i int) { d.insert(i+d.Intn(2), generate.Step{Edit: generate.NewFault}) }},
	{3, func(d *draft, i int) {
		d.touch(i)
		d.steps[i].Edit = generate.Varied
	}},
	{2, func(d *draft, i int) { d.insert(d.position(), d.steps[i]) }}, // a copy
	{3, func(d *draft, i int) { // a copy of a call, on another object
		if step := d.steps[i]; step.Verb == scenario.Do {
			step.Edit = generate.Moved
			d.insert(d.position()+d.Intn(2), step)
		}
	}},
	{1, func(d *draft, i int) { // a pause before the step
		if d.steps[i].When == nil && i > 0 {
			d.touch(i)
			d.steps[i].At += fault.Times(10*time.Millisecond, time.Second).Time(d)
		}
	}},
	{1, func(d *draft, i int) { // a move
		if step := d.steps[i]; len(d.steps) > 2 && step.When == nil {
			d.remove(i)
			d.insert(d.position(), step)
		}
	}},
	{1, func(d *draft, i int) {
		if len(d.steps) > 2 {
			d.remove(i)
		}
	}},
}

// vary makes a few edits anywhere in the scenario of a feature: it inserts, changes, copies, moves, postpones or removes steps.
func vary(in Input) *generate.Plan {
	d := newDraft(in)
	for n := []int{1, 2, 4, 8}[d.Intn(4)]; n > 0; n-- {
		sum, chosen := 0, 0
		for i, e := range edits {
			sum += e.weight
			if d.Intn(sum) < e.weight {
				chosen = i
			}
		}
		edits[chosen].apply(d, d.position())
	}
	return d.plan()
}
