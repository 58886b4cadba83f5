//go:build go1.26

package step

import "github.com/ijongo/ijongo/runtime/scenario"

// A Course is all that decides a run.
type Course struct {
	Seed     uint64
	Settings scenario.Choices // a setting that it lacks has the value of -set, or else its first
	Away     Set              // stay away in the first phase of the recovery
	Steps    []Step
}

// A Trigger is the visit for which a step [When] waits. Visits count from the end of the previous cue.
type Trigger struct {
	Name    string // of a topic of package states, in full
	Value   string // "" is any
	Becomes bool   // a visit counts only if the node's value has changed
	Nth     int    // from 1
}

// Patience is how many timeouts a step waits for its trigger.
const Patience = 20

// A Role says how a step selects nodes.
type Role uint8

// The roles. It and Peers select no node unless the latest trigger has come.
const (
	Named Role = iota // by the step's set
	It                // the node of the latest trigger
	Peers             // all other nodes
)

// IsCue reports whether the step only lets time pass.
func (s *Step) IsCue() bool { return s.Verb == Wait || s.Verb == When }

// Resolve replaces the roles of a step by sets.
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
	case r == It || it == 0:
		return it
	}
	return all &^ it
}

// Endings yields the steps that end a fault.
func (s *Step) Endings(yield func(Step) bool) {
	switch s.Verb {
	case Kill:
		yield(Step{Verb: Start, Nodes: s.Nodes})
	case Pause:
		yield(Step{Verb: Resume, Nodes: s.Nodes})
	default:
		if yield(Step{Verb: Release, Nodes: s.Nodes, To: s.To, Kind: s.Kind}) && s.Verb == Partition {
			yield(Step{Verb: Release, Nodes: s.To, To: s.Nodes})
		}
	}
}
