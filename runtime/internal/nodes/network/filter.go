//go:build go1.27

package network

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// A Filter loses or postpones each message of one kind that is sent on some links.
type Filter struct {
	Verb      nemesis.Verb
	Kind      string
	Receivers [course.MaxNodes]course.Set // by sender
	Step      int                         // the index of the step that has added the filter
}

// AnyKind stands for all kinds of message.
const AnyKind = ""

// FilterOf returns the filter of the step at an index.
func FilterOf(s *course.Step, index int) Filter {
	f := Filter{Verb: s.Verb, Kind: s.Kind, Step: index}
	for from := range s.Nodes.Each {
		f.Receivers[from] = s.To &^ course.Only(from)
	}
	return f
}

// HasFilterOf reports whether the filter of the step at an index is in force on some link.
func (n *Network) HasFilterOf(step int) bool {
	return slices.ContainsFunc(n.Filters, func(f Filter) bool { return f.Step == step })
}

// RemoveFilters stops filtering a kind of message on the links from the senders to the receivers. The kind may be
// AnyKind. It reports whether any of these links had such a filter.
func (n *Network) RemoveFilters(senders, receivers course.Set, kind string) (changed bool) {
	for i := range n.Filters {
		f := &n.Filters[i]
		if kind != AnyKind && f.Kind != kind {
			continue
		}
		for from := range senders.Each {
			changed = changed || f.Receivers[from]&receivers != 0
			f.Receivers[from] &^= receivers
		}
	}
	hasNoLinks := func(f Filter) bool { return f.Receivers == [course.MaxNodes]course.Set{} }
	n.Filters = slices.DeleteFunc(n.Filters, hasNoLinks)
	return changed
}
