//go:build go1.27

package course

import (
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// kindOfLie is [Step.Needs] for a lie that changes or omits something.
func kindOfLie(v nemesis.Verb, l *scenario.Lie) nemesis.Faults {
	switch {
	case v == nemesis.Omit && strings.HasSuffix(l.Field, "]"):
		return nemesis.DroppedElement
	case v == nemesis.Omit:
		return nemesis.MissingPart
	case l.To == "":
		return nemesis.OffByOne
	case l.To == scenario.ToZero:
		return nemesis.Zero
	case l.To == scenario.ToEarlier:
		return nemesis.EarlierValue
	}
	return nemesis.Limit
}

// Identities returns the number of nodes without the twins, which come last.
func (s *Setup) Identities() int { return s.Nodes - s.Twins }

// IsTwin reports whether a node is the second instance of a faulty node.
func (s *Setup) IsTwin(node int) bool { return node >= s.Identities() }

// Identity returns the ID that a node has in the protocol. That of a twin is the number of its faulty node.
func (s *Setup) Identity(node int) int {
	if !s.IsTwin(node) {
		return node
	}
	return s.Faulty.Nth(node - s.Identities()).First()
}

// WithTwins returns some nodes together with their twins.
func (s *Setup) WithTwins(nodes Set) Set {
	for twin := s.Identities(); twin < s.Nodes; twin++ {
		if nodes.Has(s.Identity(twin)) {
			nodes |= Only(twin)
		}
	}
	return nodes
}

// Count returns the number of nodes in a set, in which a node and its twin are one.
func (s *Setup) Count(nodes Set) int {
	var identities Set
	for node := range nodes.Each {
		identities |= Only(s.Identity(node))
	}
	return identities.Len()
}

// Tolerates reports whether the protocol can do without some nodes, beside the faulty ones.
func (s *Setup) Tolerates(nodes Set) bool {
	return s.Count(nodes|s.Faulty) <= s.Tolerated
}
