package cluster

import (
	"bytes"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/steer"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A script is a scenario whose names have been looked up, as the harness plays it from the
// desk. It has no pointers.
type script struct {
	settings
	length int
	steps  [scenario.MaxSteps]step
}

type settings struct {
	seed                  uint64
	think, until, timeout time.Duration
	watch                 abi.Watch
	names                 bool // a step has a value that may be the name of an enum
	cut                   bool // the run ends when the pause does
}

// A step is a scenario.Step.
type step struct {
	number   int // in the scenario, or -1 for what the harness does itself
	at       time.Duration
	relative bool

	// Only a runner sets these; a scenario has no words for them.
	pause bool // see live
	open  bool // it acts at its time, unless its trigger or a wanted state comes before; see steer.Monitor

	cue      cue
	trigger  abi.Trigger
	function int // 1 + the index of the one whose entry the trigger is, or 0
	on       target
	nth      int
	closes   time.Duration // the window
	delay    time.Duration

	verb          scenario.Verb
	target, other target
	amount        int64 // nanoseconds, packets of 256, or the index of an operation
	name          [maxText]byte
	lasts         time.Duration
	seed          uint64
}

// maxText bounds the file pattern or version of a step.
const maxText = 128

// A cue is what a step waits for.
type cue int

const (
	timed cue = iota
	triggered
	rareWindow
	aimedWindow
)

// A target is a scenario.Target.
type target struct {
	kind        scenario.TargetKind
	machines    set    // of Named
	name, value uint64 // of Holder
}

// stepSeed returns what seeds the cluster from a step on.
func stepSeed(run, step uint64) uint64 { return ijon.HashUint(run, step) }

// keyOf returns what stands for the name or value of a state.
func keyOf(text string) uint64 { return steer.Key(text) }

func (s *step) move() *fault.Move { return &fault.Moves[s.verb] }

func (s *step) text() string { return textOf(s.name[:]) }

// textOf returns the text in an array, which ends at a zero byte if it is shorter.
func textOf(b []byte) string { return string(bytes.TrimRight(b, "\x00")) }
