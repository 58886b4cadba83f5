//go:build go1.27

package workload

import "fmt"

// A List appends unique values to one list, such as a replicated log, and reads it. It
// has the checks of a [Set]. Moreover, of any two reads one must be a prefix of the other,
// and a value must follow all that were acknowledged before its append began.
type List struct {
	Append func(machine, value string) error
	Read   func(machine string) ([]string, error) // from the first value on

	// Eventual allows a read to be a stale prefix. In the end every machine must have what
	// was acknowledged, and what any read has shown.
	Eventual bool

	// MayForget lets an eventual list lose a value that a read has shown, if its Append was not acknowledged.
	MayForget bool

	Options Options
}

// Attach adds the clients and checks to a cluster. It panics if a function is missing.
func (s List) Attach(c Cluster) {
	l := newLedger(newDriver(c, "List", s.Options))
	l.require(s.Append != nil && s.Read != nil, "a function is missing (set Append and Read)")
	l.require(s.Eventual || !s.MayForget, "MayForget is about stale reads (set Eventual too)")
	l.declare(checkOrder, checkRealTime)
	var longest order
	inspect := func(read *op, entries []*entry) {
		l.violated(checkOrder, longest.extend(read, entries))
		l.violated(checkRealTime, reordered(read, entries))
	}
	write := l.writer("append", s.Append)
	l.writers(write).offer(l.stepOf("append", write))
	(&collection{ledger: l, read: s.Read, eventual: s.Eventual, forgets: s.MayForget, inspect: inspect}).attach(write)
}

// An order is the longest list that was read.
type order []*entry

// extend compares a read with the order, and adds what is new in it.
func (o *order) extend(read *op, entries []*entry) error {
	for i, e := range entries {
		if i == len(*o) {
			*o = append(*o, e)
		}
		if had := (*o)[i]; had != e {
			summary := fmt.Sprintf("at index %d, #%d has %s and #%d has %s", i, had.first.number, had.value, read.number, e.value)
			return conflictOf(summary, had.write, had.first, e.write, read)
		}
	}
	return nil
}

// reordered reports a value that stands after one whose append began after its acknowledgment.
func reordered(read *op, entries []*entry) error {
	var latest *entry // by the call of its append
	for _, e := range entries {
		switch {
		case latest == nil || e.write.call > latest.write.call:
			latest = e
		case e.write.precedes(latest.write):
			return conflictOf(fmt.Sprintf("#%d has %s before %s", read.number, latest.value, e.value), e.write, latest.write, read)
		}
	}
	return nil
}
