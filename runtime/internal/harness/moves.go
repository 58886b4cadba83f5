package harness

import (
	"os"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/control"
	"github.com/ijongo/ijongo/runtime/internal/script"
	"github.com/ijongo/ijongo/runtime/internal/spec"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// setupCheck fails if a function of Setup has not returned nil by the end of the recovery.
const setupCheck = "the set-up succeeds"

// moves is where the set-up and the calls of operations are.
type moves struct {
	begun    bool  // the machines have been ready, and the set-up is done
	setupErr error // of its latest attempt
	running  []*spec.Operation
}

// Chosen returns the settings of the current run.
func Chosen() scenario.Choices {
	plan, err := share(nil)
	must(err)
	return control.BlockOf(control.HeadOf(plan)).Script.Chosen.Unpack()
}

// setUp calls each function of Setup until it succeeds.
func (h *Harness) setUp() {
	h.awaitReady()
	for _, do := range h.Setup {
		for h.setupErr = do(); h.setupErr != nil; h.setupErr = do() {
			time.Sleep(retryPause)
		}
	}
	h.begun = true
	h.notify()
}

// awaitSetup holds back a client or a move until it may begin.
func (h *Harness) awaitSetup() {
	if len(h.Setup) == 0 && !h.begun {
		h.awaitReady()
		h.begun = true
	}
	for !h.begun {
		h.awaitChange(script.Forever)
	}
}

// do is the effect of a step that calls an operation.
func (h *Harness) do(s *script.Step, at time.Duration, on spec.Set) {
	o := &h.Operations[s.Amount]
	for _, machine := range h.names.Of(on) {
		machine := machine
		if !o.Searched {
			time.AfterFunc(at-Now(), func() { o.Do(machine, nil) })
			continue
		}
		h.running = append(h.running, o)
		time.AfterFunc(at-Now(), func() { h.call(o, s, machine) })
	}
}

// call makes the call of a move, and leaves its result for the search.
func (h *Harness) call(o *spec.Operation, s *script.Step, machine string) {
	h.awaitSetup()
	err := o.Do(machine, s.Args.Unpack())
	text := o.Name + " on " + machine + " returns"
	if err != nil {
		message := err.Error()
		h.block.Status.Results[s.Number].Fail(message)
		text += ": " + message
	} else {
		h.block.Status.Results[s.Number].Succeed()
	}
	record(abi.Record{Kind: abi.RecordLifecycle}, "", text)
	h.finished(o)
	h.check(h.Always)
}

// finished notes that a call of a move has returned.
func (m *moves) finished(o *spec.Operation) {
	for i := range m.running {
		if m.running[i] == o {
			m.running = append(m.running[:i], m.running[i+1:]...)
			return
		}
	}
}

// awaitMoves waits for the set-up, and for the moves that are still running. The final checks
// could not tell what those have done.
func (h *Harness) awaitMoves() {
	for len(h.Setup) > 0 && !h.begun {
		if h.setupErr != nil && Now() >= h.end+h.recovery() {
			h.fail(setupCheck, h.setupErr.Error())
			os.Exit(0) // the failure is known, and no check can do without the set-up
		}
		time.Sleep(retryPause)
	}
	for len(h.running) > 0 {
		time.Sleep(retryPause) // until the harness is stuck
	}
}
