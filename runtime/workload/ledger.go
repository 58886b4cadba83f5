//go:build go1.27

package workload

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A ledger follows unique values from their writes to the reads that return them. Sets,
// lists and queues have one.
type ledger struct {
	*driver
	entries []*entry // in the order of their calls
	acked   []*entry // those whose write was acknowledged
	byValue map[string]*entry
}

type entry struct {
	value       string
	write       *op
	first, last *op // the reads that have returned it
	removals    int // that were not rejected
	removed     *op // the first of them to be acknowledged
}

func newLedger(d *driver) *ledger { return &ledger{driver: d, byValue: map[string]*entry{}} }

// writer returns the action that writes a new value.
func (l *ledger) writer(verb string, write func(machine, value string) error) action {
	return func(at route) *op {
		e := &entry{value: l.newValue()}
		e.write = l.begin(at, verb+" "+e.value)
		l.entries, l.byValue[e.value] = append(l.entries, e), e
		if l.attempt(e.write, func() error { return write(at.machine, e.value) }) {
			l.acked = append(l.acked, e)
		}
		l.violated(checkWritten, l.resurrected(e))
		l.writables.note(e.write, verb, l.writer(verb, write))
		return e.write
	}
}

// resurrected reports a value that was both rejected and read, in either order.
func (l *ledger) resurrected(e *entry) error {
	if e.first == nil || !e.write.rejected() {
		return nil
	}
	summary := fmt.Sprintf("#%d has %s, which was rejected", e.first.number, e.value)
	return l.about(conflictOf(summary, e.write, e.first), wire.Unexpected, e.first, e)
}

// saw notes that a read has returned a value. The entry is nil if nobody wrote it.
func (l *ledger) saw(read *op, value string) *entry {
	e := l.byValue[value]
	if e == nil {
		l.violated(checkWritten, conflictOf(fmt.Sprintf("#%d has %q, which no client wrote", read.number, clip(value)), read))
		return nil
	}
	if e.last == read {
		summary := fmt.Sprintf("#%d has %s twice", read.number, value)
		l.violated(checkOnce, l.about(conflictOf(summary, e.write, read), wire.Duplicated, read, e))
	}
	if e.last = read; e.first == nil {
		e.first = read
		l.violated(checkWritten, l.resurrected(e))
	}
	return e
}

// stale reports a value that a read has in spite of its removal, or else one that it lacks.
// The read must be the last one seen.
func (l *ledger) stale(read *op, monotonic bool) error {
	for _, e := range l.entries {
		if e.last == read && e.removed != nil && e.removed.precedes(read) {
			summary := fmt.Sprintf("#%d has %s, which was removed", read.number, e.value)
			return l.about(conflictOf(summary, e.write, e.removed, read), wire.Unexpected, read, e)
		}
	}
	return l.lacks(read, monotonic)
}

// lacks reports the first value that was acknowledged before a read and is not in it. With
// monotonic, so does one that an earlier read had.
func (l *ledger) lacks(read *op, monotonic bool) error {
	var missing []*entry
	var witness *op
	for _, e := range l.entries {
		seen := monotonic && e.first != nil && e.first.precedes(read)
		if e.last == read || e.removals > 0 || !seen && !e.write.precedes(read) {
			continue
		}
		if missing = append(missing, e); len(missing) == 1 && seen {
			witness = e.first
		}
	}
	if len(missing) == 0 {
		return nil
	}
	summary := fmt.Sprintf("#%d lacks %s%s", read.number, missing[0].value, andMore(len(missing)-1))
	return l.about(conflictOf(summary, missing[0].write, witness, read), wire.Lost, read, missing...)
}

func andMore(n int) string {
	if n == 0 {
		return ""
	}
	return " and " + count(n, "other value")
}

// A collection is a ledger that is read as a whole.
type collection struct {
	*ledger
	read     func(machine string) ([]string, error)
	eventual bool
	forgets  bool                             // an eventual collection may lose a value that it has shown, and not acknowledged
	inspect  func(read *op, entries []*entry) // further checks, or nil
}

// attach adds the readers and the checks, which make a final write.
func (c *collection) attach(write action) {
	read := func(at route) *op {
		o, values := c.fetch(at)
		if o.ok() && c.afford(len(values)+len(c.entries)) {
			c.check(o, values)
		}
		return o
	}
	c.readers(read).offer(c.stepOf("read", read))
	complete := func() error { return c.everywhere(c.complete) }
	c.alsoBeforeWrites(checkDurable, complete)
	c.finallyWrites(write)
	c.finally(checkDurable, complete)
	c.declare(checkWritten, checkOnce)
	c.declareIf(!c.eventual, checkFresh)
	c.conclude()
}

func (c *collection) fetch(at route) (*op, []string) {
	var values []string
	o := c.begin(at, "read")
	if !c.perform(o, func() (_ string, err error) {
		values, err = c.read(at.machine)
		return count(len(values), "value"), err
	}) {
		return o, nil
	}
	return o, values
}

func (c *collection) check(read *op, values []string) {
	entries := make([]*entry, 0, len(values))
	for _, value := range values {
		if e := c.saw(read, value); e != nil {
			entries = append(entries, e)
		}
	}
	if !c.eventual {
		c.violated(checkFresh, c.stale(read, true))
	}
	if c.inspect != nil {
		c.inspect(read, entries)
	}
}

// complete makes a final read.
func (c *collection) complete(at route) (*op, error) {
	o, values := c.fetch(at)
	if !o.ok() {
		return o, nil
	}
	c.check(o, values)
	return o, c.stale(o, !c.forgets)
}

// anyReceived reports whether any operation has returned a value that was written.
func (l *ledger) anyReceived() bool {
	return slices.ContainsFunc(l.entries, func(e *entry) bool { return e.first != nil })
}
