//go:build go1.27

package nodes

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file has the stronger changes that let steps act on more nodes, in case the code only keeps one more copy, or
// the harness has gained nodes.

const moreNodes = "faults on more nodes"

// mayWiden reports whether a step may act on more nodes. The world lets no more nodes without files crash than the
// harness tolerates, but only in a scenario with the line "work".
func (s *search) mayWiden(t *trial, step scenario.Step) bool {
	isUnguarded := t.Work == 0 && s.limits().Tolerated > 0 && !s.limits().Files
	return step.Verb != scenario.Delay && !(step.IsCrash() && isUnguarded)
}

// interrupts reports whether a step acts at the visit of its trigger, which it does only on "it".
func interrupts(s *scenario.Step) bool { return isAtVisit(s) && (s.IsCrash() || actsOnCallback(s)) }

// onAllNodes returns a change for each fault and each operation that lets it act on all nodes.
func (s *search) onAllNodes(t *trial) (all []change) {
	everyNode := scenario.Target{Kind: scenario.All}
	for _, i := range t.lastSteps(isFault) {
		if !s.mayWiden(t, t.Steps[i]) {
			continue
		}
		all = append(all, change{how: moreNodes, apply: func(t *trial) {
			switch step := &t.Steps[i]; {
			case interrupts(step):
				t.alsoOn(i, scenario.Target{Kind: scenario.Peers})
			case step.Other.Kind != scenario.None:
				step.Target = everyNode
				step.Other = everyNode
			default:
				step.Target = everyNode
			}
		}})
	}
	for _, i := range t.lastSteps(scenario.Step.IsRequest) {
		all = append(all, editStep("an operation on all nodes", i, func(step *scenario.Step) { step.Target = everyNode }))
	}
	return all
}

// alsoOn repeats step i, which interrupts a node, on other nodes.
func (t *trial) alsoOn(i int, others scenario.Target) {
	again := atOnce(t.Steps[i])
	again.Target = others
	again.Before = scenario.Call{}
	t.insertCopies(i, 1, again)
}

// A twin is a node that suffers the faults of another node.
type twin struct{ node, of string }

// onOneMoreNode returns a change for each way to give a twin to a node that suffers a fault.
func (s *search) onOneMoreNode(t *trial) []change {
	var lists [][]change
	for _, victim := range t.victims() {
		var list []change
		for _, node := range t.played.Machines {
			if node != victim {
				list = append(list, s.withTwins(t, twin{node, victim}))
			}
		}
		lists = append(lists, list)
	}
	return ordered.InTurns(lists...)
}

// onAddedNodes returns changes for a harness that has gained two or four nodes, and so needs a larger majority. A
// scenario does not record its number of nodes, but added nodes have the last names, and suffer no fault. Each half of
// them follows one of the other nodes.
func (s *search) onAddedNodes(t *trial) (all []change) {
	victims := t.victims()
	nodes := t.played.Machines
	for _, count := range []int{2, 4} {
		added := nodes[max(len(nodes)-count, 0):]
		if slices.ContainsFunc(added, func(node string) bool { return slices.Contains(victims, node) }) {
			break
		}
		for i, first := range victims {
			for _, second := range victims[i:] {
				var twins []twin
				for j := 0; j+1 < len(added); j += 2 {
					twins = append(twins, twin{added[j], first}, twin{added[j+1], second})
				}
				all = append(all, s.withTwins(t, twins...))
			}
		}
	}
	return all
}

// victims returns the nodes that the faults of a trial name, or have met as "it" in its run.
func (t *trial) victims() (names []string) {
	for _, i := range t.lastSteps(isFault) {
		names = slices.Concat(names, t.namesOf(i, t.Steps[i].Target), t.namesOf(i, t.Steps[i].Other))
	}
	return ordered.Distinct(names)
}

// namesOf returns the nodes of a target of step i in the trial's run. It returns none for "all" and "peers".
func (t *trial) namesOf(i int, target scenario.Target) []string {
	if target.Kind != scenario.It {
		return target.Names
	}
	if node := t.played.Came[t.lastTriggerUpTo(i)]; node != "" {
		return []string{node}
	}
	return nil
}

// withTwins lets all steps but operations also act on the twins of their nodes. It applies only to the trial from.
func (s *search) withTwins(from *trial, twins ...twin) change {
	twinsOf := func(names []string) (added []string) {
		for _, t := range twins {
			if slices.Contains(names, t.of) && !slices.Contains(names, t.node) {
				added = append(added, t.node)
			}
		}
		return added
	}
	return change{how: moreNodes, apply: func(t *trial) {
		for i, step := range slices.Backward(from.Steps) {
			if step.IsRequest() || !s.mayWiden(from, step) {
				continue
			}
			for _, target := range []*scenario.Target{&t.Steps[i].Other, &t.Steps[i].Target} {
				names := from.namesOf(i, *target)
				switch added := twinsOf(names); {
				case added == nil:
				case interrupts(&step):
					t.alsoOn(i, scenario.Machines(added...))
				default:
					*target = scenario.Machines(slices.Concat(names, added)...)
				}
			}
		}
	}}
}

// nodesAway returns changes that keep as many nodes out of the recovery as the harness tolerates.
func (s *search) nodesAway() (all []change) {
	tolerated := s.limits().Tolerated
	if tolerated == 0 {
		return nil
	}
	nodes := s.best.played.Machines
	twice := slices.Concat(nodes, nodes)
	for i := range nodes {
		away := scenario.Machines(twice[i : i+tolerated]...)
		all = append(all, change{how: "nodes away", apply: func(t *trial) { t.Without = away }})
	}
	return all
}
