//go:build go1.27

package course

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Course is the complete input of a run. Playing the same course again gives the same run.
type Course struct {
	Seed     uint64
	Settings scenario.Choices // a setting that it lacks has the value of -set, or else its first
	Away     Set              // the nodes that stay cut off in the first phase of the recovery
	Pace     Pace
	Steps    []Step
	Expects  Expectation
}

// An Expectation says what kind of failure the scenario of a course expects.
type Expectation uint8

// The values of an Expectation.
const (
	ExpectsNothing Expectation = iota
	ExpectsDeadlock
	ExpectsOther
)

// ExpectationOf returns that of a scenario.
func ExpectationOf(s *scenario.Scenario) Expectation {
	switch {
	case s.Expect == "" && s.Check == "":
		return ExpectsNothing
	case s.Expects(wire.NodeDeadlockCheck):
		return ExpectsDeadlock
	}
	return ExpectsOther
}

// DefersDeadlock reports whether a run looks for a deadlock only after its other checks.
func (e Expectation) DefersDeadlock(r Rules) bool { return e == ExpectsOther && !r.DeadlockFirst }

// A Pace says how the work of nodes unfolds between the steps. In the zero Pace nodes work in no time, and get an event
// only when all their goroutines are blocked. That is the meaning of a scenario without the lines "work" and "preempt".
type Pace struct {
	Work    time.Duration // the longest time that a sync or a restart takes
	Preempt int           // the percentage of locks and channels at which a goroutine lets others run first

	Everywhere bool // it also does so at that percentage of accesses, such as atomics and writes
}

// LeastPace returns the pace of runs that have nothing to gain from slow work, such as those of byte inputs.
func LeastPace() Pace { return Pace{Work: time.Microsecond} }

// TakesTime reports whether nodes need time for their work.
func (p Pace) TakesTime() bool { return p.Work > 0 }

// IsSlow reports whether a sync takes so long that other events come meanwhile.
func (p Pace) IsSlow() bool { return p.Work >= time.Millisecond }

// A Trigger is the visit of a protocol state for which a [When] step waits, as in "when role becomes Leader, 2nd time".
// Visits count from the end of the previous Wait or When step.
type Trigger struct {
	Name    string // the full name of a states.Topic, or with InCode that of a place
	InCode  bool   // the trigger waits for a callback or a statement, and not for an annotation
	Value   string // "" matches any value
	Becomes bool   // a visit counts only if the node's value has changed
	Nth     int    // the number of the awaited visit, counted from 1
}

// CallbackPrefix precedes the name of a callback in the name of its place.
const CallbackPrefix = "callback "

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
func (s *Step) IsCue() bool { return s.Verb == nemesis.Wait || s.Verb == nemesis.When }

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
	switch {
	case s.Verb == nemesis.Kill:
		yield(Step{Verb: nemesis.Start, Nodes: s.Nodes})
	case s.Verb == nemesis.Pause:
		yield(Step{Verb: nemesis.Resume, Nodes: s.Nodes})
	case s.Verb.Is(nemesis.Expires):
		yield(Step{Verb: nemesis.Expire})
	default:
		more := yield(Step{Verb: nemesis.Release, Nodes: s.Nodes, To: s.To, Kind: s.Kind})
		if more && s.Verb == nemesis.Partition {
			yield(Step{Verb: nemesis.Release, Nodes: s.To, To: s.Nodes})
		}
	}
}
