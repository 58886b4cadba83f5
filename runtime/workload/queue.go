//go:build go1.27

package workload

import (
	"errors"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Queue enqueues unique values and dequeues them. After the faults it is drained at every
// machine. Each value that was acknowledged must be delivered, and each delivered value must have
// been enqueued.
type Queue struct {
	Enqueue func(machine, value string) error

	// Dequeue receives one value and acknowledges it. It returns "" and no error if there is none. If
	// only the acknowledgment fails, it returns the value with the error. A call that never returns may
	// have taken a value, so the run is not decided if one value is missing.
	Dequeue func(machine string) (string, error)

	// AtMostOnce is for a queue that removes a value as it delivers it. No value may be delivered twice
	// then. Each indeterminate Dequeue may have taken a value, so a loss fails the run only if more
	// values are missing than there were such calls. Otherwise the run is not decided.
	AtMostOnce bool

	// FIFO checks the order: if v1 was acknowledged before the Enqueue of v2 began, v1 must be
	// delivered first. Each indeterminate Dequeue may hold one value back. If that could explain a
	// wrong order, the run is not decided.
	FIFO bool

	Options Options
}

// Attach adds the clients and checks to a cluster. It panics if a function is missing.
func (s Queue) Attach(c Cluster) {
	l := newLedger(newDriver(c, "Queue", s.Options))
	l.require(s.Enqueue != nil && s.Dequeue != nil, "a function is missing (set Enqueue and Dequeue)")
	q := &queue{Queue: s, ledger: l}
	enqueue := l.writer("enqueue", s.Enqueue)
	dequeue := func(at route) *op {
		o, _ := q.dequeue(at)
		return o
	}
	l.writers(enqueue).offer(l.stepOf("enqueue", enqueue))
	l.readers(dequeue).offer(l.stepOf("dequeue", dequeue))
	l.alsoBeforeWrites(checkDelivered, func() error {
		if len(q.missing()) == 0 {
			return nil
		}
		return q.drain()
	})
	l.finallyWrites(func(at route) *op {
		o := enqueue(at)
		if !o.ok() { // a bounded queue may be full
			q.dequeue(at)
		}
		return o
	})
	l.finally(checkDelivered, q.drain)
	if s.FIFO {
		l.finally(checkRealTime, q.settleOrder)
	}
	l.declare(checkWritten)
	l.declareIf(s.AtMostOnce, checkOnce)
	l.conclude()
}

type queue struct {
	Queue
	*ledger
	holders     []*holder    // in the order of their calls
	overtakings []overtaking // that a holder may explain
}

// A holder is a dequeue that may have taken one value without returning it: it has failed, or is
// running, perhaps beyond its timeout.
type holder struct {
	*op
	running bool
}

// dequeue also reports whether it has received a value.
func (q *queue) dequeue(at route) (o *op, received bool) {
	var got bool
	o = q.begin(at, "dequeue")
	h := &holder{op: o, running: true}
	q.holders = append(q.holders, h)
	ok := q.perform(o, func() (string, error) {
		value, err := q.Dequeue(at.machine)
		q.returned(h, value, err) // here, as it counts even after the timeout
		if got = value != ""; !got {
			return "empty", err
		}
		if err != nil {
			err = fmt.Errorf("received %s: %v", value, err) // never a rejection
		}
		return value, err
	})
	return o, ok && got
}

// returned records the result of a call of Dequeue.
func (q *queue) returned(h *holder, value string, err error) {
	if h.running = false; value != "" || err == nil || errors.Is(err, ErrRejected) {
		q.dismiss(h)
	}
	if value != "" {
		q.delivered(h.op, value)
	}
}

func (q *queue) dismiss(h *holder) {
	for i, other := range slices.Backward(q.holders) {
		if other == h {
			q.holders = slices.Delete(q.holders, i, i+1)
			return
		}
	}
}

func (q *queue) delivered(o *op, value string) {
	o.result = value
	var before *op
	if e := q.byValue[value]; e != nil {
		before = e.last
	}
	e := q.saw(o, value)
	q.explain(e, o)
	switch {
	case e == nil:
	case before == nil:
		if q.FIFO && q.afford(len(q.entries)) {
			q.checkOrder(e)
		}
	case q.AtMostOnce && before.err == nil: // or its acknowledgment has failed
		q.violated(checkOnce, q.about(conflictOf(value+" is delivered twice", e.write, before, o), wire.Duplicated, o, e))
	}
}

// keepers returns the dequeues that may have a value which will not be delivered again.
func (q *queue) keepers() (ops []*op) {
	for _, h := range q.holders {
		if h.running || q.AtMostOnce {
			ops = append(ops, h.op)
		}
	}
	return ops
}

// missing returns the acknowledged values that no dequeue has returned.
func (q *queue) missing() (all []*entry) {
	for _, e := range q.acked {
		if e.first == nil {
			all = append(all, e)
		}
	}
	return all
}

// drain dequeues until the machines have no more, and reports what is missing.
func (q *queue) drain() error {
	var last []*op
	for _, machine := range q.machines() {
		at := route{q.checker, machine}
		o, more := q.dequeue(at)
		for n := 0; more && n < len(q.entries); n++ { // a queue may redeliver without end
			o, more = q.dequeue(at)
		}
		last = append(last, o)
	}
	missing := q.missing()
	if len(missing) == 0 {
		return nil
	}
	summary := "no dequeue has returned " + missing[0].value + andMore(len(missing)-1)
	keepers := q.keepers()
	if len(missing) <= len(keepers) && slices.ContainsFunc(last, (*op).ok) && (q.AtMostOnce || q.lastAttempt()) {
		q.cannotDecide(fmt.Sprintf("%s, but %s may have taken as many (%s)", summary, count(len(keepers), "indeterminate dequeue"), fewerIndeterminate))
		return nil
	}
	return q.about(conflictOf(summary, append(append(last, keepers...), missing[0].write)...), wire.Lost, nil, missing...)
}

const fewerIndeterminate = "return workload.Rejected for an error that cannot have taken a value, or raise Options.Timeout"
