//go:build go1.27

package edit

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Exchange replaces the name a by b, and b by a.
func Exchange(name *string, a, b string) {
	switch *name {
	case a:
		*name = b
	case b:
		*name = a
	}
}

// SwapTargets exchanges two machines in some targets. It copies each list first, since scenarios share their lists.
func SwapTargets(a, b string, targets ...*scenario.Target) {
	for _, t := range targets {
		t.Names = slices.Clone(t.Names)
		for i := range t.Names {
			Exchange(&t.Names[i], a, b)
		}
	}
}

// SwapArgs is like [SwapTargets] for the arguments of a step.
func SwapArgs(a, b string, s *scenario.Step) {
	s.Args = slices.Clone(s.Args)
	for i := range s.Args {
		Exchange(&s.Args[i].Value, a, b)
	}
}
