//go:build go1.27

package workload

import "fmt"

// A Counter increments a number that starts at 0, and reads it. A read must return at least the
// number of increments acknowledged before it began, and no less than any earlier read. It must be
// at most the number of increments that may have happened.
type Counter struct {
	Increment func(machine string) error
	Read      func(machine string) (int, error)

	// Eventual allows stale reads. In the end every machine must count what was acknowledged.
	Eventual bool

	Options Options
}

// Attach adds the clients and checks to a cluster. It panics if a function is missing.
func (s Counter) Attach(c Cluster) {
	d := newDriver(c, "Counter", s.Options)
	d.require(s.Increment != nil && s.Read != nil, "a function is missing (set Increment and Read)")
	n := &counter{Counter: s, driver: d}
	read := func(at route) *op {
		o, _ := n.read(at)
		return o
	}
	d.writers(n.increment).offer(d.stepOf("increment", n.increment))
	d.readers(read).offer(d.stepOf("read", read))
	complete := func() error { return d.everywhere(n.read) }
	d.alsoBeforeWrites(checkDurable, complete)
	d.finallyWrites(n.increment)
	d.finally(checkDurable, complete)
	d.declare(checkWritten)
	d.declareIf(!s.Eventual, checkFresh)
	d.conclude()
}

type counter struct {
	Counter
	*driver
	acked, highest bound // by increments, and by reads
	possible       int   // increments that were not rejected
	latest         *op   // increment
}

// A bound is a value that the counter has reached, with the operation that shows it.
type bound struct {
	n  int
	by *op
}

func (c *counter) increment(at route) *op {
	o := c.begin(at, "increment")
	c.possible, c.latest = c.possible+1, o
	if c.attempt(o, func() error { return c.Increment(at.machine) }) {
		c.acked = bound{c.acked.n + 1, o}
	} else if o.rejected() {
		c.possible--
	}
	c.writables.note(o, "increment", c.increment)
	return o
}

// read returns an error if the answer lacks an acknowledged increment. Its checks take
// constant time, and need no budget.
func (c *counter) read(at route) (o *op, stale error) {
	var n int
	acked, highest := c.acked, c.highest
	o = c.begin(at, "read")
	if !c.perform(o, func() (_ string, err error) {
		n, err = c.Read(at.machine)
		return fmt.Sprint(n), err
	}) {
		return o, nil
	}
	if n < 0 || n > c.possible {
		c.violated(checkWritten, conflictOf(fmt.Sprintf("read %d after at most %s", n, count(c.possible, "increment")), highest.by, c.latest, o))
		return o, nil
	}
	if n > c.highest.n {
		c.highest = bound{n, o}
	}
	if n < acked.n {
		stale = conflictOf(fmt.Sprintf("read %d after %s", n, count(acked.n, "acknowledged increment")), acked.by, o)
	}
	switch {
	case c.Eventual:
	case n < highest.n:
		c.violated(checkFresh, conflictOf(fmt.Sprintf("read %d after %d", n, highest.n), highest.by, o))
	default:
		c.violated(checkFresh, stale)
	}
	return o, stale
}
