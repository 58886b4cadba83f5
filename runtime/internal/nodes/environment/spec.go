//go:build go1.27

package environment

import (
	"github.com/ijongo/ijongo/runtime/internal/nodes/migrate"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/tamper"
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

	Checks check.Declared
	Mild   Mild

	Late error // the harness has declared something during the run
}

// LatencyAt returns the latency in a run with some pace.
func (s *Spec) LatencyAt(pace course.Pace) time.Duration {
	if s.Latency > 0 {
		return s.Latency
	}
	return min(s.Timeout/20, migrate.RulesOf(pace).MostLatency)
}
