//go:build go1.27

package environment

import (
	"cmp"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/deep"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Request is one call of an operation.
type Request struct {
	ID uint64 // counts from 1

	w    *World
	op   int
	args int
}

// Arg returns an argument and the index of its value. It reports whether the operation has that argument.
func (r Request) Arg(name string) (arg course.Arg, value int, ok bool) {
	op := r.w.spec.Ops[r.op]
	for i, a := range op.Args {
		if a.Name == name {
			return a, op.Value(r.args, i), true
		}
	}
	r.Refuse("the operation %s has no argument %q (declare it in the call of c.Op)", op.Name, name)
	return course.Arg{}, 0, false
}

// Refuse ends the run with a mistake of the harness.
func (r Request) Refuse(format string, args ...any) { r.w.Refuse(Mistakef(format, args...)) }

// clients is what the callers of operations have seen.
type clients struct {
	requests []request // indexed by ID-1
	newest   answer    // the answer with the highest slot so far
}

type request struct {
	op      int
	node    int
	callee  *Process // that has got the request
	server  *Process // the same, until the function of the operation has returned
	before  answer   // the value of clients.newest when the request was made
	outcome outcome
	access  access

	madeAt time.Duration // on the network's clock
	due    *AcceptCheck  // by which the node has to accept it, or nil

	achievement *Achievement // the ledger's entry for the step that has made the request, or nil
	hasActed    bool         // the node has done something when it got the request
}

// An answer says as of which slot of the replicated log a request was answered.
type answer struct {
	request uint64
	slot    uint64
}

type outcome uint8

const (
	pending outcome = iota
	rejected
	answered
)

// Callees returns the nodes on which a step can call an operation now. The recovery ignores the limit of calls.
func (w *World) Callees(op int) course.Set {
	o := &w.spec.Ops[op]
	if o.Most > 0 && w.Tally.Ops[op].Called >= o.Most && !w.recovery.begun {
		return 0
	}
	return cmp.Or(o.On, w.all())
}

// WasRejected reports whether a request has been rejected. The requests of a run are numbered from 0.
func (w *World) WasRejected(request int) bool { return w.clients.requests[request].outcome == rejected }

// request calls an operation, and reports whether the node was there to take it.
func (w *World) request(m *machine, op, args int) bool {
	if !m.serves() || !w.Callees(op).Has(m.id) {
		return false
	}
	c := &w.clients
	c.requests = append(c.requests, request{
		op: op, node: m.id, callee: m.process, server: m.process, before: c.newest, achievement: w.achievement(),
		madeAt: w.network.clock, due: m.dueCheck(op),
	})
	w.Tally.Ops[op].Called++
	r := Request{ID: uint64(len(c.requests)), w: w, op: op, args: args}
	if w.spec.OnlyProposed {
		w.proposed[deep.TypedHash(r.ID)] = true
	}
	if w.guide != nil && !w.recovery.begun {
		w.guide.Call(op, m.id)
	}
	if probe.Tracing() {
		m.traceRequest(r)
	}
	w.noteRequest(probe.PlaceRequest, m.id, r.ID)
	if m.isBusy() || len(m.backlog) > 0 {
		m.backlog = append(m.backlog, backlogged{at: m.clock, request: r})
	} else {
		m.serve(r)
	}
	return true
}

func (m *machine) serve(r Request) {
	w := m.w
	before := w.activity()
	m.run(task{kind: serving, request: r})
	served := &w.clients.requests[r.ID-1]
	served.hasActed = w.activity() > before
	if served.achievement != nil && len(m.holds) > 0 {
		served.achievement.HeldUp = true
	}
}

// pendingRequest returns the request with an ID, or nil if it has had a response. A client takes only the first.
func (p *Process) pendingRequest(id uint64) *request {
	requests := p.machine.w.clients.requests
	if id == 0 || id > uint64(len(requests)) {
		p.Refuse("there is no request %d (pass the ID of a Request)", id)
		return nil
	}
	r := &requests[id-1]
	if p.isJudged() && r.outcome == pending {
		return r
	}
	return nil
}

// markAnswered is like pendingRequest, but also counts the request as answered.
func (p *Process) markAnswered(id uint64) *request {
	r := p.pendingRequest(id)
	if r != nil {
		r.outcome = answered
		p.machine.w.Tally.Ops[r.op].Answered++
		p.machine.w.noteRequest(probe.PlaceAnswer, p.ID(), id)
	}
	return r
}

// Answer answers a request as of a slot. The run fails if a client had seen a later slot before the request was made.
func (p *Process) Answer(id, slot uint64) {
	r := p.markAnswered(id)
	if r == nil {
		return
	}
	w := p.machine.w
	if probe.Tracing() {
		p.machine.tracef("answers %s as of slot %d", w.requestName(id), slot)
	}
	if slot > 0 || r.before.slot > 0 { // among answers that all have the slot 0, none can go back
		w.Tally.subjects.hasSlot = true
		w.Tally.noteCheck(checkFresh, "")
	}
	if slot < r.before.slot {
		w.fail(checkFresh, "", "%s answers %s as of slot %d, but %s was answered as of slot %d before that request was made",
			course.Name(p.ID()), w.requestName(id), slot, w.requestName(r.before.request), r.before.slot)
	}
	if slot > w.clients.newest.slot {
		w.clients.newest = answer{id, slot}
	}
}

// Reject notes that a request has ended with an error.
func (p *Process) Reject(id uint64) {
	r := p.pendingRequest(id)
	if r == nil {
		return
	}
	w := p.machine.w
	r.outcome = rejected
	w.Tally.Ops[r.op].Rejected++
	if probe.Tracing() {
		p.machine.tracef("rejects %s", w.requestName(id))
	}
	p.checkRejection(id, r)
}

// responses returns the nodes whose requests for an operation were answered, and the nodes whose requests were
// rejected. It ignores the first skip requests of the run.
func (c *clients) responses(op, skip int) (answeredAt, rejectedAt course.Set) {
	for _, r := range c.requests[skip:] {
		if r.op != op {
			continue
		}
		switch r.outcome {
		case answered:
			answeredAt |= course.Only(r.node)
		case rejected:
			rejectedAt |= course.Only(r.node)
		}
	}
	return answeredAt, rejectedAt
}
