//go:build go1.27

package course

import (
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Step is one action of a run.
type Step struct {
	Verb  Verb
	Nodes Set // the nodes on which the step acts, or the senders of its links
	To    Set // the receivers of its links

	// A role other than Named replaces Nodes or To during the run; see [Step.Resolve].
	NodesAre, ToAre Role

	// If Ends is set, the fault ends by itself once the time For has passed in Wait and When steps.
	Ends bool
	For  time.Duration

	// Trigger is the visit for which a When step waits. Only visits by Nodes count.
	Trigger Trigger

	// AtVisit marks the action in "when ...: kill it", if its verb [Verb.Interrupts]. It takes effect from the visit on,
	// in the middle of the node's work. Other steps act only after the node has returned.
	AtVisit bool

	// Kind, if set, makes Lose and Postpone take every message of that kind, until a Release or Heal.
	Kind string

	// Meets, if set, is the kind of message on which the step is meant to act. The messages that are ahead of it on
	// the link are delivered first.
	Meets string

	Callback string        // on which Stall and Fail act
	By       time.Duration // how long Delay holds a goroutine, and SlowDisk a sync

	Time  time.Duration // how long Wait and Advance last, in whole milliseconds; for When, see Patience
	All   bool          // Deliver and Lose take all messages that wait, and not only the first of each link
	Crash Crash         // how Kill crashes the nodes
	Op    int           // the operation that Do calls, as an index into Setup.Ops
	Args  int           // the arguments of that call; see Op.Value

	Lie *scenario.Lie // for a verb that is one; it is shared, and never changed
}

// A Verb is a kind of step.
type Verb uint8

// The verbs.
const (
	Nothing   Verb = iota // an event whose fault or operation this run does not have
	Wait                  // time passes for all nodes, and messages arrive
	Advance               // time passes for some nodes, and no message arrives
	Deliver               // messages arrive, and no time passes
	Lose                  // messages are lost
	Duplicate             // the first message of a link is sent again
	Reorder               // the first message of a link becomes the last
	Postpone              // the first message of a link is put aside until Release or Heal
	Hold                  // links deliver nothing, but lose nothing
	Block                 // links deliver nothing, and lose new messages
	Partition             // Block in both directions
	Release               // ends Postpone, Hold and Block on some links
	Heal                  // ends all faults, but nodes that are down stay down
	Pause                 // nodes do not run, while their clocks do
	Resume                // ends Pause
	Kill                  // nodes crash
	Start                 // nodes that are down start
	Do                    // an operation is called
	When                  // like Wait, until a node visits a state
	Delay                 // the goroutine that has reached a trigger waits
	Stall                 // a callback waits
	Fail                  // a callback returns an error
	SlowDisk              // syncs take longer
	FailDisk              // writes and syncs in the node's directory fail
	Expire                // one of these five faults ends, or a lie; only the world takes this step
	Reset                 // the TCP connections between nodes break

	// The remaining verbs are lies; package scenario documents them.
	Change
	Omit
	Repeat
	Withhold
	Replay
	Forward
	Impersonate
)

// Interrupts reports whether a step with the verb can act at the visit of its trigger; see [Step.AtVisit].
func (v Verb) Interrupts() bool { return v == Kill || v == Delay || v == Stall || v == Fail }

// A Crash says how a node crashes.
type Crash struct {
	Loses   Loss
	File    string // if set, only this file has the loss
	Restart bool   // the node starts again at once
	Before  Call   // the crash waits for this call of the node
	Nth     int    // the number of the call that the crash prevents, from 1 to MaxNth
}

// MaxNth bounds [Crash.Nth].
const MaxNth = 8

// A Loss is what a crash loses of the records that are not synced.
type Loss uint8

// The losses.
const (
	LosesAll     Loss = iota // a power cut
	LosesTail                // a power cut that loses the last record of each file
	LosesNothing             // only the process ends
	LosesSome                // a power cut in which the seed decides what each file keeps
)

// A Call is something that a node asks of the world, and before which it can crash.
type Call uint8

// The calls.
const (
	NoCall Call = iota
	Send
	Sync
	Write
)

func (c Call) String() string { return [...]string{"", "send", "sync", "write"}[c] }

// Faults is a set of kinds of fault. Package nodes documents them.
type Faults uint

// The faults.
const (
	Losses Faults = 1 << iota
	Duplicates
	Reorderings
	Partitions
	Pauses
	Crashes
	Drift
	DiskErrors

	// Callbacks is always allowed. A harness asks for these faults at each callback.
	Callbacks

	Resets

	DefaultFaults = Drift<<1 - 1 | Resets
)

// Needs returns the fault that a harness has to allow for the step, or 0.
func (s Step) Needs(nodes int) Faults {
	switch s.Verb {
	case Lose:
		return Losses
	case Duplicate:
		return Duplicates
	case Reorder, Postpone:
		return Reorderings
	case Hold, Block, Partition:
		return Partitions
	case Pause, Delay, SlowDisk:
		return Pauses
	case Stall, Fail:
		return Callbacks
	case FailDisk:
		return DiskErrors
	case Reset:
		return Resets
	case Kill:
		return Crashes
	case Advance:
		if s.Nodes != AllOf(nodes) {
			return Drift
		}
	}
	return kindOfLie(s.Verb, s.Lie)
}

// Disturbs reports whether the verb begins a fault or makes messages late. A lie does not count, because no bound on
// faults applies to it.
func (v Verb) Disturbs() bool {
	switch v {
	case Nothing, Wait, When, Deliver, Do, Release, Heal, Resume, Start, Expire:
		return false
	}
	return !v.IsLie()
}

// Patience returns for how long a When step waits for its trigger. Its Time can only shorten that.
func (s *Step) Patience(timeout time.Duration) time.Duration {
	if s.Time > 0 {
		return min(s.Time, Patience*timeout)
	}
	return Patience * timeout
}
