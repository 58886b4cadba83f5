package cluster

import (
	"hash/fnv"
	"io"
	"os"
	"time"
	"unsafe"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A script is a scenario whose names have been looked up, as the harness plays it. It has
// no pointers and always the same size, so that neither the text of a scenario nor its later
// steps change the addresses in the harness.
type script struct {
	seed                  uint64
	think, until, timeout time.Duration
	watch                 abi.Watch
	length                int
	steps                 [scenario.MaxSteps]step
}

// A step is a scenario.Step.
type step struct {
	number   int // in the scenario, or -1 for what the harness does itself
	at       time.Duration
	relative bool

	cue     cue
	trigger abi.Trigger
	on      target
	nth     int
	closes  time.Duration // the window
	delay   time.Duration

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

// keyOf returns what stands for the name or value of a state. That of "" is 0, which is any.
func keyOf(text string) uint64 {
	if text == "" {
		return 0
	}
	h := fnv.New64a()
	h.Write([]byte(text))
	return h.Sum64() | 1
}

func (s *step) text() string {
	n := 0
	for n < len(s.name) && s.name[n] != 0 {
		n++
	}
	return string(s.name[:n])
}

func (s *script) bytes() []byte { return (*[unsafe.Sizeof(*s)]byte)(unsafe.Pointer(s))[:] }

// save writes the part of the script that is in use. Only this program reads it.
func (s *script) save(name string) error {
	used := unsafe.Offsetof(s.steps) + uintptr(s.length)*unsafe.Sizeof(step{})
	return os.WriteFile(name, s.bytes()[:used], 0o600)
}

// loadScript makes the same calls for a script of any length.
func loadScript(name string) (*script, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	s := new(script)
	_, err = io.ReadAtLeast(file, s.bytes(), int(unsafe.Offsetof(s.steps)))
	return s, err
}
