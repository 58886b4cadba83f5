//go:build go1.26

package compiled

import (
	"bytes"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Script is a scenario whose names have been looked up, as the harness plays it from the
// control block. It has no pointers.
type Script struct {
	Settings
	Length int
	Steps  [scenario.MaxSteps]Step
}

// Settings are those of a whole run.
type Settings struct {
	Seed                  uint64
	Think, Until, Timeout time.Duration
	Ready                 time.Duration // in the recorded run, or 0
	Recovery              time.Duration // see wire.Shortcut
	Watch                 abi.Watch
	Chosen                Packed      // the settings of the harness
	Names                 bool        // a step has a value that may be the name of an enum
	Callers               bool        // machines report the callers of their disk calls
	Budgeted              bool        // guessed states have a budget of visits in each step
	Spans                 bool        // operations and changes of states are recorded
	NearSteps             bool        // clients work near the steps, and little in between
	Sticky                bool        // clients remember the server that has answered
	QuietOutages          bool        // clients begin nothing during an outage
	Views                 view.Change // at the end of the run
	Cut                   bool        // the run ends when the pause does

	// Withheld is the time from which the run has no crashes, or 0. Such a run only checks that the waits of that
	// time end.
	Withheld time.Duration
}

// A Step is a scenario.Step.
type Step struct {
	Number   int // in the scenario, or -1 for what the harness does itself
	At       time.Duration
	Relative bool

	// Only an executor sets these; a scenario has no words for them.
	Pause bool // the run waits for the executor when the cue has come
	Open  bool // it acts at its time, unless its trigger or a wanted state comes before; see monitor.Monitor

	Cue     cue
	Trigger abi.Trigger
	Sites   SiteRange    // that the trigger stands for
	Callers monitor.Text // that it names of a system call
	On      Target
	Nth     int
	Closes  time.Duration // the window
	Delay   time.Duration

	Verb          scenario.Verb
	Target, Other Target
	Amount        int64 // nanoseconds, packets of 256, the seed of an abi.Loss, or the index of an operation
	name          [MaxText]byte
	Args          Packed
	Lasts         time.Duration
	Outage        bool
	Packet        uint16           // the only one that is slow, or 0
	Achieved      scenario.Effects // in the recorded run
	Seed          uint64
}

// MaxText bounds the file pattern or version of a step.
const MaxText = spec.MaxText

// A cue is what a step waits for.
type cue int

const (
	Timed cue = iota
	Triggered
	RareWindow
	AimedWindow
)

// A Target is a scenario.Target.
type Target struct {
	Kind        scenario.TargetKind
	Machines    spec.Set // of Named
	Name, Value uint64   // of Holder
}

// stepSeed returns what seeds the cluster from a step on.
func stepSeed(run, step uint64) uint64 { return ijon.HashUint(run, step) }

// Key returns what stands for the name or value of a state.
func Key(text string) uint64 { return monitor.Key(text) }

// Move returns the row of its verb.
func (s *Step) Move() *fault.Move { return &fault.Moves[s.Verb] }

// Text returns its file pattern, version or operation.
func (s *Step) Text() string { return TextOf(s.name[:]) }

// TextOf returns the text in an array, which ends at a zero byte if it is shorter.
func TextOf(b []byte) string { return string(bytes.TrimRight(b, "\x00")) }
