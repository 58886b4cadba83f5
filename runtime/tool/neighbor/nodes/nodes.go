//go:build go1.27

package nodes

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
)

// This file has the changes that let the steps of a scenario act on other nodes.

// swaps returns a change for each pair of nodes that exchanges their names, because another node may lead now. Unless
// the scenario records the effects of its steps, nothing can confirm that a swap is right.
func (s *search) swaps() (all []change) {
	names := s.best.played.Machines
	for i, a := range names {
		for _, b := range names[:i] {
			all = append(all, change{how: "other nodes", speculative: !recordsEffects(s.Scenario), apply: func(t *trial) { t.swap(a, b) }})
		}
	}
	return all
}

// swap exchanges the nodes a and b throughout the scenario.
func (t *trial) swap(a, b string) {
	edit.SwapTargets(a, b, &t.Without)
	for i := range t.Steps {
		edit.SwapTargets(a, b, t.Steps[i].Targets()...)
		edit.SwapArgs(a, b, &t.Steps[i])
	}
}

// moreLinks returns two changes for a harness that has gained nodes, which may carry messages around a fault. With a
// new node c, "block b to a" becomes "block b to a c" or "block b c to a".
func moreLinks(t *trial) []change {
	newNodes := slices.DeleteFunc(slices.Clone(t.played.Machines), t.mentionsInLink)
	receivers := func(s *scenario.Step) *scenario.Target { return &s.Other }
	senders := func(s *scenario.Step) *scenario.Target { return &s.Target }
	return []change{addToLinks(newNodes, receivers), addToLinks(newNodes, senders)}
}

// hasNamedReceivers reports whether a step acts on links, and lists their receivers by name, as "block b to a" does.
func hasNamedReceivers(s *scenario.Step) bool { return s.Other.Kind == scenario.Named }

// mentionsInLink reports whether a node is a sender or a receiver in any step with named receivers.
func (t *trial) mentionsInLink(node string) bool {
	return slices.ContainsFunc(t.Steps, func(s scenario.Step) bool {
		isMentioned := slices.Contains(s.Target.Names, node) || slices.Contains(s.Other.Names, node)
		return hasNamedReceivers(&s) && isMentioned
	})
}

// addToLinks adds nodes to one end of the links of every step with named receivers. EndOf selects that end.
func addToLinks(nodes []string, endOf func(*scenario.Step) *scenario.Target) change {
	return change{how: "more links", speculative: true, apply: func(t *trial) {
		for i := range t.Steps {
			s := &t.Steps[i]
			end := endOf(s)
			if hasNamedReceivers(s) && end.Kind == scenario.Named {
				end.Names = slices.Concat(end.Names, nodes)
			}
		}
	}}
}
