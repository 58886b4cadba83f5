//go:build go1.27

package environment

import (
	"github.com/ijongo/ijongo/runtime/internal/common/narrate"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Statements passes on to the checks what a process states about its decisions and its answers.
type Statements struct{ p *Process }

// Proposed notes that a value may be decided.
func (s *Statements) Proposed(value any) {
	if s.p.mayAct() {
		s.p.tell(check.Event{Kind: check.Proposed, Value: value})
	}
}

// Decide notes that a slot has its final value.
func (s *Statements) Decide(slot uint64, value any) {
	if !s.p.isJudged() {
		return
	}
	s.p.machine.w.current.deeds++
	record := 0
	if probe.Tracing() {
		record = s.p.machine.traceStatement("decides slot %d: %v", slot, described{value})
	}
	s.p.tell(check.Event{Kind: check.Decided, Slot: slot, Value: value, Record: record})
}

// described puts a value into words only when it is formatted, where that cannot change the run.
type described struct{ value any }

func (d described) String() string { return narrate.Describe(d.value) }

// Restored notes that the node has the effect of all decisions up to a slot.
func (s *Statements) Restored(slot uint64) {
	if !s.p.isJudged() {
		return
	}
	if probe.Tracing() {
		s.p.machine.tracef("restores the slots up to %d", slot)
	}
	s.p.tell(check.Event{Kind: check.Restored, Slot: slot})
}

// Agree notes the value that the node gives a key.
func (s *Statements) Agree(name string, key, value any) {
	if s.p.isJudged() {
		s.p.tell(check.Event{Kind: check.Agreed, Name: name, Key: key, Value: value})
	}
}

// Answer answers a request as of a slot.
func (s *Statements) Answer(id, slot uint64) {
	s.respond(check.Event{Kind: check.Answered, Request: id, Slot: slot})
}

// Wrote answers a request that has stored its ID under a key.
func (s *Statements) Wrote(id uint64, key string) {
	s.respond(check.Event{Kind: check.Wrote, Request: id, Name: key})
}

// Read answers a request with the value of a key.
func (s *Statements) Read(id uint64, key string, value uint64) {
	s.respond(check.Event{Kind: check.Read, Request: id, Name: key, Slot: value})
}

// Reject notes that a request has ended with an error.
func (s *Statements) Reject(id uint64) { s.respond(check.Event{Kind: check.Rejected, Request: id}) }

// respond passes on the response to a request, unless that has had one. A client takes only the first.
func (s *Statements) respond(e check.Event) {
	w := s.p.machine.w
	requests := w.checks.History.Requests
	if e.Request == 0 || e.Request > uint64(len(requests)) {
		s.p.Refuse("there is no request %d (pass the ID of a Request)", e.Request)
		return
	}
	r := &requests[e.Request-1]
	if !s.p.isJudged() || r.Response != 0 {
		return
	}
	if e.Kind == check.Rejected {
		w.Tally.Ops[r.Op].Rejected++
	} else {
		w.Tally.Ops[r.Op].Answered++
		w.passages.noteRequest(probe.PlaceAnswer, s.p.ID(), e.Request)
	}
	if probe.Tracing() {
		s.p.machine.traceResponse(&e)
	}
	s.p.tell(e)
}
