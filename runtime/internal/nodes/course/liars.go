//go:build go1.27

package course

import (
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// The kinds of lie. Package nodes documents them.
const (
	OffByOne Faults = 1 << (16 + iota)
	Zero
	Limit
	EarlierValue
	MissingPart
	DroppedElement
	RepeatedElement
	Silence
	Replays
	Forwarding
	Twins
	OtherAuthor
	Impersonation

	DefaultLies = Impersonation - OffByOne
	AllLies     = DefaultLies | Impersonation
)

// IsLie reports whether only a faulty node can take a step with the verb.
func (v Verb) IsLie() bool { return v >= Change }

// InScenario returns the verb of a scenario.
func (v Verb) InScenario() scenario.Verb { return verbs[v] }

// kindOfLie is [Step.Needs] for a lie. Without details it returns all kinds that have the verb.
func kindOfLie(v Verb, l *scenario.Lie) Faults {
	switch {
	case l == nil || v != Change && v != Omit:
		return liesByVerb[v]
	case v == Omit && strings.HasSuffix(l.Field, "]"):
		return DroppedElement
	case v == Omit:
		return MissingPart
	case l.To == "":
		return OffByOne
	case l.To == scenario.ToZero:
		return Zero
	case l.To == scenario.ToEarlier:
		return EarlierValue
	}
	return Limit
}

var liesByVerb = [Verbs]Faults{
	Change: OffByOne | Zero | Limit | EarlierValue, Omit: MissingPart | DroppedElement, Repeat: RepeatedElement,
	Withhold: Silence, Replay: Replays, Forward: Forwarding, Impersonate: Impersonation,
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
