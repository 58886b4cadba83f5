//go:build go1.27

package compiled

import (
	"bytes"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Script is a scenario in which every name is replaced by a number or a hash. The executor writes it into the control
// block, and the harness plays it from there. That block is memory that two processes share, so a Script has no
// pointers.
type Script struct {
	Settings
	Length int // how many of Steps are in use
	Steps  [scenario.MaxSteps]Step
}

// Settings apply to a whole run.
type Settings struct {
	// These come from the lines of the scenario that have the same names. See [scenario.Scenario].
	Seed                  uint64
	Think, Until, Timeout time.Duration
	Ready                 time.Duration // when the cluster became ready in the recorded run, or 0

	Recovery time.Duration // if not 0, it shortens the time to recover; see wire.Shortcut
	Watch    abi.Watch     // what the machines report of their annotations
	Chosen   Packed        // the values of the settings that the harness declares with Choose

	Names        bool // a step names a value that may be the name of an enum constant, so machines look up such names
	Callers      bool // machines report the callers of their disk calls
	Budgeted     bool // each step allows only so many visits of the states that ijongo has guessed
	Spans        bool // the run records operations and changes of states
	NearSteps    bool // clients work around the time of each step, and little in between
	Sticky       bool // clients remember the server that has answered them
	QuietOutages bool // clients begin no operation during an outage

	Views       view.Change // the changes that the run makes at its end, between two views
	EndsAtPause bool        // the run ends when the executor lets it go on from a pause, without the recovery

	// Withheld is the time from which the run injects no crashes, or 0. Such a run only checks that the goroutines
	// that wait at that time stop waiting.
	Withheld time.Duration
}

// A Step is a compiled [scenario.Step]. It says when to act, and what to do. For example, in
//
//	when elected on a: kill it for 1s
//
// Cue is Triggered, Trigger has the hash of "elected", On has machine a, Verb is Kill, and Lasts is one second.
type Step struct {
	Number   int           // its index in the scenario, or -1 for an action of the harness's own
	At       time.Duration // the time that the scenario gives it
	Relative bool          // At counts from the previous step, and not from the start of the run

	// A scenario has no words for these two. Only an executor sets them.
	Pause bool // when the cue has come, the run waits for the executor
	Open  bool // the step acts at its time, or sooner if its trigger or a wanted state comes; see monitor.Monitor

	// When it acts.
	Cue     cue
	Trigger abi.Trigger
	Sites   SiteRange     // the places in the code that the trigger stands for
	Callers monitor.Text  // the callers that the trigger names, if it is a system call
	On      Target        // the machines on which the trigger counts
	Nth     int           // which occurrence of the trigger it waits for
	Closes  time.Duration // when its window ends, if the cue is a window
	Delay   time.Duration // from the cue to the action

	// What it does.
	Verb          scenario.Verb
	Target, Other Target           // Other is the far end, for a fault of links
	Amount        int64            // by the verb: nanoseconds, packets of 256, an abi.Loss seed, or an operation's index
	name          [MaxText]byte    // see [Step.Text]
	Args          Packed           // the arguments of the operation
	Lasts         time.Duration    // how long the fault lasts, or scenario.Open or scenario.Ever
	Outage        bool             // the fault is an outage
	Packet        uint16           // the number of the only packet that is slow, or 0 if all are
	Achieved      scenario.Effects // what the step achieved in the recorded run
	Seed          uint64           // seeds all that is random from this step on
}

// MaxText is the most bytes that the file pattern, version or operation of a step may have.
const MaxText = spec.MaxText

// A cue says what a step waits for before it acts.
type cue int

// The cues. A window is a period in which the kernel injects the fault after some event, if that comes at all.
const (
	Timed       cue = iota // its time
	Triggered              // a state, a place in the code or a system call
	RareWindow             // a rare operation of the disk, within a window
	AimedWindow            // the code at which the search is aimed, within a window
)

// A Target is a compiled [scenario.Target]. It selects machines.
type Target struct {
	Kind scenario.TargetKind

	// If Kind is scenario.Named, Machines are those that the step names, as in "kill a b".
	Machines spec.Set

	// If Kind is scenario.Holder, the target is whoever is in some state when the step acts.
	// Name and Value identify that state, each by its [monitor.Key].
	Name, Value uint64
}

// Action returns the row for the step's verb in the table of actions.
func (s *Step) Action() *fault.Action { return &fault.Actions[s.Verb] }

// Text returns the file pattern, the version or the operation that the step names.
func (s *Step) Text() string { return TextOf(s.name[:]) }

// TextOf returns the text in an array of bytes, without the zero bytes that fill the rest of it.
func TextOf(b []byte) string { return string(bytes.TrimRight(b, "\x00")) }
