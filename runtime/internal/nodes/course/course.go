//go:build go1.26

package course

import "github.com/ijongo/ijongo/runtime/scenario"

// A Course is the complete input of a run. Playing the same course again gives the same run.
type Course struct {
	Seed     uint64
	Settings scenario.Choices // a setting that it lacks has the value of -set, or else its first
	Away     Set              // the nodes that stay cut off in the first phase of the recovery
	Steps    []Step
}

// A Trigger is the visit of a protocol state for which a [When] step waits, as in "when role becomes Leader, 2nd time".
// Visits count from the end of the previous Wait or When step.
type Trigger struct {
	Name    string // the full name of a states.Topic
	Value   string // "" matches any value
	Becomes bool   // a visit counts only if the node's value has changed
	Nth     int    // the number of the awaited visit, counted from 1
}

// Patience is how many timeouts a step waits for its trigger.
const Patience = 20

// A Role says how a step selects nodes.
type Role uint8

// The roles. It and Peers select no node unless the latest trigger has come.
const (
	Named Role = iota // the nodes in Step.Nodes or Step.To
	It                // the node of the latest trigger
	Peers             // all other nodes
)

// IsCue reports whether the step is a cue: a step that only waits, for a time or for a trigger.
func (s *Step) IsCue() bool { return s.Verb == Wait || s.Verb == When }

// Resolve replaces the roles of a step by sets of nodes. The set it has the node of the latest trigger, and is empty if
// that trigger has not come.
func (s *Step) Resolve(it, all Set) {
	s.Nodes = s.NodesAre.selects(s.Nodes, it, all)
	s.To = s.ToAre.selects(s.To, it, all)
	s.NodesAre = Named
	s.ToAre = Named
}

func (r Role) selects(named, it, all Set) Set {
	switch {
	case r == Named:
		return named
	case it == 0:
		return 0
	case r == It:
		return it
	}
	return all &^ it
}

// Endings yields the steps that end the fault s. A partition needs a Release for each direction.
func (s *Step) Endings(yield func(Step) bool) {
	switch s.Verb {
	case Kill:
		yield(Step{Verb: Start, Nodes: s.Nodes})
	case Pause:
		yield(Step{Verb: Resume, Nodes: s.Nodes})
	default:
		more := yield(Step{Verb: Release, Nodes: s.Nodes, To: s.To, Kind: s.Kind})
		if more && s.Verb == Partition {
			yield(Step{Verb: Release, Nodes: s.To, To: s.Nodes})
		}
	}
}
