//go:build go1.27

package environment

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/tamper"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Spec is a harness with one choice of its settings. Package nodes documents its parts.
type Spec struct {
	course.Setup
	Latency       time.Duration // or 0 for the default
	Recovery      time.Duration
	RecoveryGrows bool // Recovery is the default, which long faults and timers extend

	Start    func(*Process) (node any)
	Receive  func(node any, from int, message any)
	Do       []func(node any, r Request) // for each of Ops
	Copy     func(message any) any       // or nil
	Describe func(message any) string    // or nil

	Sealed tamper.Sealed
	Sign   func(liar, message any) any    // or nil; like Encode, it returns nil if it cannot take the message
	Decode func(message any) (any, error) // or nil
	Encode func(decoded any) any

	IsMessage func(value any) bool // it has the type that Copy and Describe take
	Window    int
	Shared    []string

	Member func(node any, id int) bool        // or nil
	Quorum func(node any, present []int) bool // or nil

	Demands          // of c.Progress and c.Answers together
	First   *Demands // a part of those that the recovery checks alone before it checks all, or nil

	Durable bool
	State   func(node any) string // on which the members have to converge, or nil
	Always  []Check
	Finally []Check

	Silences []SilenceCheck
	Accepts  []AcceptCheck

	Returning    []int // the operations whose calls have to return
	Returns      bool  // so does Start
	InOrder      bool
	OnlyProposed bool
	Unproposed   []any // the values that may be decided although nobody has proposed them
	Quiet        Quiet
	Stop         func(node any) // or nil
	Mild         Mild

	Late error // the harness has declared something during the run
}

// Demands are the checks for which the recovery makes requests.
type Demands struct {
	Progress bool
	Repeated []int // the operations that the recovery calls
	Answered []int // the repeated operations that need an answer
}

// usualLatency bounds the default latency. A protocol with a long timeout often has shorter deadlines too.
const usualLatency = 100 * time.Millisecond

// LatencyAt returns the latency in a run with some pace.
func (s *Spec) LatencyAt(pace course.Pace) time.Duration {
	switch {
	case s.Latency > 0:
		return s.Latency
	case pace.TakesTime():
		return min(s.Timeout/20, usualLatency)
	}
	return s.Timeout / 20
}

// A Check is a condition of the user on the nodes that are up.
type Check struct {
	Name  string
	Holds func(nodes []any) error
}

// The names of the stock checks. Scenarios expect them, so they cannot change.
const (
	checkAgreed    = wire.SameDecisionCheck
	checkKey       = wire.AgreeCheck
	checkDurable   = wire.DurableCheck
	checkFresh     = "reads never go back"
	checkLinear    = "the history is linearizable"
	checkProgress  = wire.ProgressCheck
	checkAnswered  = wire.AnsweredCheck
	checkConverged = wire.ConvergedCheck
	checkReturned  = wire.ReturnedCheck
	checkStream    = "a stream delivers what was written"
	checkHungUp    = "a close delivers what was written"
	checkAccepted  = "a healthy node accepts requests"
	checkInOrder   = "slots are decided in order and once"
	checkProposed  = "only proposed values are decided"
	checkQuiet     = "an idle cluster goes quiet"
	checkStopped   = wire.StoppedCheck
	checkMild      = "nothing gives up after mild faults"
	checkStorm     = "messages do not multiply"
	checkStarts    = "every member starts again"
	checkTest      = "no node fails its test"
)

// AppendChecks appends the names of the declared checks.
func (s *Spec) AppendChecks(names []string) []string {
	names = s.AppendRecoveryChecks(names)
	if s.InOrder {
		names = append(names, checkInOrder)
	}
	if s.OnlyProposed {
		names = append(names, checkProposed)
	}
	for _, c := range s.Always {
		names = append(names, c.Name)
	}
	return names
}

// AppendStandingChecks appends the names of the checks that need no declaration, and that a correct node may never
// come to.
func AppendStandingChecks(names []string) []string {
	return append(names, checkMild, checkStorm, checkStarts, checkTest)
}

// AppendRecoveryChecks appends the names of the checks that the recovery makes.
func (s *Spec) AppendRecoveryChecks(names []string) []string {
	if s.Progress {
		names = append(names, checkProgress)
	}
	if len(s.Answered) > 0 {
		names = append(names, checkAnswered)
	}
	if s.Durable {
		names = append(names, checkDurable)
	}
	if s.State != nil {
		names = append(names, checkConverged)
	}
	if s.Returns {
		names = append(names, checkReturned)
	}
	if s.Quiet.Period > 0 {
		names = append(names, checkQuiet)
	}
	if s.Stop != nil {
		names = append(names, checkStopped)
	}
	for _, c := range s.Finally {
		names = append(names, c.Name)
	}
	return names
}
