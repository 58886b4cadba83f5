package workload

import (
	"errors"
	"fmt"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A Queue enqueues unique values and dequeues them. After the faults it is drained at
// every machine. Each value that was acknowledged must be delivered, and no other than
// those enqueued.
type Queue struct {
	Enqueue func(machine, value string) error

	// Dequeue receives one value and acknowledges it. It returns "" and no error if there is
	// none. If only the acknowledgment fails, it returns the value with the error.
	Dequeue func(machine string) (string, error)

	// AtMostOnce is for a queue that removes a value as it delivers it. No value may be
	// delivered twice then. But an indeterminate Dequeue may have taken one, so a loss is not
	// decided if there were as many of those.
	AtMostOnce bool

	// FIFO requires that a value is not delivered before one that was acknowledged before
	// its Enqueue began. Each indeterminate Dequeue may hold one value back; the order is
	// not decided then.
	FIFO bool

	Options Options
}

// Attach adds the clients and checks to a cluster. It panics if a function is missing.
func (s Queue) Attach(c Cluster) {
	l := newLedger(newDriver(c, "Queue", s.Options))
	l.require(s.Enqueue != nil && s.Dequeue != nil, "a function is missing (set Enqueue and Dequeue)")
	q := &queue{Queue: s, ledger: l, running: map[*op]bool{}}
	enqueue := l.writer("enqueue", s.Enqueue)
	dequeue := func(at route) *op {
		o, _ := q.dequeue(at)
		return o
	}
	l.writers(enqueue).offer(l.stepOf("enqueue", enqueue))
	l.readers(dequeue).offer(l.stepOf("dequeue", dequeue))
	l.finallyWrites(func(at route) *op {
		o := enqueue(at)
		if !o.ok() { // a bounded queue may be full
			q.dequeue(at)
		}
		return o
	})
	l.finally(checkDelivered, q.drain)
	l.conclude()
}

type queue struct {
	Queue
	*ledger
	running  map[*op]bool // calls of Dequeue, also those that have timed out
	doubtful int          // those that have failed, and may have taken a value
	excused  int          // values that one of those may have held back
}

// dequeue also reports whether it has received a value.
func (q *queue) dequeue(at route) (o *op, received bool) {
	var got bool
	o = q.begin(at, "dequeue")
	ok := q.perform(o, func() (string, error) {
		q.running[o] = true
		value, err := q.Dequeue(at.machine)
		delete(q.running, o)
		q.returned(o, value, err) // here, as it counts even after the timeout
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
func (q *queue) returned(o *op, value string, err error) {
	if value == "" {
		if err != nil && !errors.Is(err, ErrRejected) {
			q.doubtful++
		}
		return
	}
	o.result = value
	var before *op
	if e := q.byValue[value]; e != nil {
		before = e.last
	}
	e := q.saw(o, value)
	switch {
	case e == nil:
	case before == nil:
		if q.FIFO && q.afford(len(q.entries)) {
			q.violated(checkRealTime, q.overtaken(e))
		}
	case q.AtMostOnce && before.err == nil: // or its acknowledgment has failed
		q.violated(checkOnce, q.about(conflictOf(value+" is delivered twice", e.write, before, o), wire.Duplicated, o, e))
	}
}

// overtaken reports a value that was enqueued after e, and delivered before the first
// delivery of e began.
func (q *queue) overtaken(e *entry) error {
	for _, later := range q.entries {
		if later.first == nil || !e.write.precedes(later.write) || !later.first.precedes(e.first) {
			continue
		}
		summary := later.value + " is delivered before " + e.value
		if q.excused == q.doubtful && !q.runsSince(later.first) {
			return conflictOf(summary, e.write, later.write, later.first, e.first)
		}
		if q.excused < q.doubtful {
			q.excused++
			q.cannotDecide(summary + ", but an indeterminate dequeue may have held that back")
		}
		break
	}
	return nil
}

// runsSince reports whether a dequeue that began before the end of o is still running.
func (q *queue) runsSince(o *op) bool {
	for other := range q.running {
		if !o.precedes(other) {
			return true
		}
	}
	return false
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
	var missing []*entry
	for _, e := range q.acked {
		if e.first == nil {
			missing = append(missing, e)
		}
	}
	if len(missing) == 0 {
		return nil
	}
	summary := "no dequeue has returned " + missing[0].value + andMore(len(missing)-1)
	if taken := q.doubtful + len(q.running); q.AtMostOnce && len(missing) <= taken && anyOK(last) {
		q.cannotDecide(summary + ", but " + count(taken, "indeterminate dequeue") + " may have taken as many")
		return nil
	}
	return q.about(conflictOf(summary, append(last, missing[0].write)...), wire.Lost, nil, missing...)
}

func anyOK(ops []*op) bool {
	for _, o := range ops {
		if o.ok() {
			return true
		}
	}
	return false
}
