//go:build go1.27

package course

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Step is one action of a run.
type Step struct {
	Verb  nemesis.Verb
	Nodes Set // the nodes on which the step acts, or the senders of its links
	To    Set // the receivers of its links

	// A role other than Named replaces Nodes or To during the run; see [Step.Resolve].
	NodesAre, ToAre Role

	// If Ends is set, the fault ends by itself once the time For has passed in Wait and When steps.
	Ends bool
	For  time.Duration

	// Trigger is the visit for which a When step waits. Only visits by Nodes count.
	Trigger Trigger

	// AtVisit marks the action in "when ...: kill it", if its verb has [nemesis.Interrupts]. It takes effect from the
	// visit on, in the middle of the node's work. Other steps act only after the node has returned.
	AtVisit bool

	// Kind, if set, makes Lose and Postpone take every message of that kind, until a Release or Heal.
	Kind string

	// Meets, if set, is the kind of message on which the step is meant to act. The messages that are ahead of it on
	// the link are delivered first.
	Meets string

	Callback string        // on which Stall and Fail act
	By       time.Duration // by how much Delay delays a goroutine, and SlowDisk a sync

	Time  time.Duration // how long Wait and Advance last, in whole milliseconds; for When, see Patience
	All   bool          // Deliver and Lose take all messages that wait, and not only the first of each link
	Crash Crash         // how Kill crashes the nodes
	Op    int           // the operation that Do calls, as an index into Setup.Ops
	Args  int           // the arguments of that call; see Op.Value

	Lie *scenario.Lie // for a verb that is one; it is shared, and never changed
}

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

// Needs returns the fault that a harness has to allow for the step, or 0.
func (s Step) Needs(nodes int) nemesis.Faults {
	switch {
	case s.Verb == nemesis.Advance && s.Nodes == AllOf(nodes): // no clock drifts
		return 0
	case s.Lie != nil && (s.Verb == nemesis.Change || s.Verb == nemesis.Omit):
		return kindOfLie(s.Verb, s.Lie)
	}
	return s.Verb.Row().Needs
}

// Patience returns for how long a When step waits for its trigger. Its Time can only shorten that.
func (s *Step) Patience(timeout time.Duration) time.Duration {
	if s.Time > 0 {
		return min(s.Time, Patience*timeout)
	}
	return Patience * timeout
}
