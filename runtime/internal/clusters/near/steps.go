//go:build go1.27

package near

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// changeHeader lists the edits of the seed, the load and the settings.
func (n *Neighborhood) changeHeader() {
	const seeds = 4
	for k := uint64(1); k <= seeds; k++ {
		seed := n.base.Seed + k
		n.add(Edit{Kind: otherLine, weight: 1 / float64(k), header: func(s *scenario.Scenario) { s.Seed = seed }}, "write \"seed %d\"", seed)
	}
	for _, think := range []time.Duration{4 * time.Millisecond, time.Second} {
		if n.cluster.Clients && think != n.base.Think {
			n.add(Edit{Kind: otherLine, weight: 0.3, header: func(s *scenario.Scenario) { s.Think = think }}, "write \"think %v\"", think)
		}
	}
	for _, setting := range n.cluster.Settings {
		for _, value := range setting.Values {
			if choice := (scenario.Choice{Name: setting.Name, Value: value}); !setting.Manual && value != setting.Value {
				set := func(s *scenario.Scenario) { s.Set = append(s.Set.Without(choice.Name), choice) }
				n.add(Edit{Kind: otherLine, weight: 0.5, header: set}, "set %v", scenario.Choices{choice})
			}
		}
	}
}

// changeStep lists the edits of step i.
func (n *Neighborhood) changeStep(i int) {
	step := n.base.Steps[i]
	if isFixed(&step) || step.Verb == scenario.Heal || step.Verb == scenario.Start { // those bound another fault
		return
	}
	n.add(Edit{Kind: removedStep, weight: 0.15 * n.placeWeight(i), from: i, to: i + 1}, "remove step %d", i+1)
	n.moveStep(i)
	n.copyStep(i)
	change := func(factor float64, a scenario.Action) {
		step.Action = a
		n.replace(changedStep, 0.4*factor, i, step)
	}
	if step.Verb == scenario.Do {
		n.varyRequest(step.Action, change)
	} else if step.Verb != scenario.Wait {
		n.varyFault(step.Action, change)
	}
}

// varyFault calls a function with each fault that differs in its length, its machine or its kind.
func (n *Neighborhood) varyFault(a scenario.Action, add func(factor float64, a scenario.Action)) {
	other := a
	length := &other.For
	if a.Verb == scenario.Delay {
		length = &other.By
	}
	for _, d := range otherLengths(*length) {
		*length = d
		add(0.5, other)
	}
	if a.Verb == scenario.Jitter {
		other = a
		for _, other.By = range otherLengths(a.By) {
			n.ifAllowed(0.5, other, add)
		}
	}
	if a.Verb == scenario.Delay || a.For <= 0 || a.Target.Kind != scenario.It && len(a.Target.Names) != 1 {
		return
	}
	n.faultsOn(a.Target, min(a.For, longest), func(weight float64, other scenario.Action) {
		if other.Verb != a.Verb {
			add(weight/2, other)
		}
	})
	for _, name := range n.cluster.Machines {
		other = a
		other.Target = scenario.Machines(name)
		if a.Other.Kind != scenario.None {
			other.Other = peers
		}
		n.ifAllowed(0.5, other, add)
	}
}

// otherLengths returns a shorter time and two longer ones, or none if d is next to nothing.
func otherLengths(d time.Duration) []time.Duration {
	if d < 10*time.Microsecond {
		return nil
	}
	return []time.Duration{min(4*d, longest), (d / 4).Round(time.Microsecond), min(32*d, longest)}
}

// moveStep lists the edits that let step i act sooner or later.
func (n *Neighborhood) moveStep(i int) {
	const weight = 0.15
	step := n.base.Steps[i]
	if step.When != nil {
		next, again := step, *step.When
		again.Nth++
		next.When = &again
		n.replace(movedStep, weight, i, next)
		for _, step.Delay = range []time.Duration{0, time.Millisecond, 10 * time.Millisecond} {
			if step.Verb != scenario.Delay {
				n.replace(movedStep, weight, i, step)
			}
		}
		return
	}
	if i+1 < len(n.base.Steps) && n.base.Steps[i+1].When == nil && !isFixed(&n.base.Steps[i+1]) {
		with := []scenario.Step{step, n.base.Steps[i+1]}
		with[0].Action, with[1].Action = with[1].Action, with[0].Action
		n.add(Edit{Kind: movedStep, weight: 2 * weight * n.placeWeight(i), from: i, to: i + 2, with: with}, "swap the actions of steps %d and %d", i+1, i+2)
	}
	for _, step.At = range otherLengths(step.At) {
		n.replace(movedStep, weight, i, step)
	}
}

// copyStep lists the edits that take step i once more, mostly right after it.
func (n *Neighborhood) copyStep(i int) {
	step, kind := n.base.Steps[i], addedFault
	if step.Verb == scenario.Do {
		kind = addedRequest
	}
	if step.Verb == scenario.Wait || fault.Actions[step.Verb].Has(fault.AtStart) {
		return
	}
	for k := 0; k <= len(n.base.Steps); k++ {
		again, weight := step, 0.6/float64(len(n.base.Steps))
		if k == i+1 {
			weight = 1
		}
		if step.When == nil && kind == addedRequest {
			again = n.timed(k, gap, step.Action)
		} else if step.When == nil {
			again = n.timed(k, min(step.At, longest), step.Action)
		}
		if k <= i+1 || kind == addedFault || n.callable(k) != nil {
			n.insert(kind, weight, k, again)
		}
	}
}
