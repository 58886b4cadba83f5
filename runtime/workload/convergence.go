//go:build go1.27

package workload

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/internal/common/consistency"
)

// Convergence checks that after the faults all machines come to the same state, as a gossip
// protocol or a CRDT promises. Any common state passes, so add a [Set] to check for lost writes.
//
// With [Options.Progress] the machines of a majority have to agree within that time of the last
// write, also while the others are down.
type Convergence struct {
	// Write, if not nil, changes the state at a machine, using a unique value.
	Write func(machine, value string) error

	// Read returns the state of one machine as text. Equal states must give equal text, so sort
	// anything unordered, such as the keys of a map. A failure quotes the first line that differs.
	Read func(machine string) (string, error)

	Options Options
}

// Attach adds the clients and checks to a cluster. It panics if Read is missing.
func (s Convergence) Attach(c Cluster) {
	d := newDriver(c, "Convergence", s.Options)
	d.require(s.Read != nil, "a function is missing (set Read)")
	l := newLedger(d)
	agreement := &demand{lacks: "the machines have not agreed"}
	if s.Write != nil {
		write := agreement.postponedBy(l.writer("write", s.Write), c)
		d.writers(write).offer(d.stepOf("write", write))
		d.alsoBeforeWrites(checkConverged, func() error { _, err := s.compare(l, l.checker, l.machines()); return err })
		d.finallyWrites(write)
	}
	if d.Progress > 0 {
		reader := &client{demand: agreement}
		agreement.try = func(machines []string) error {
			_, err := s.compare(l, reader, machines)
			return err
		}
		d.demands = append(d.demands, agreement)
	}
	d.finally(checkConverged, func() error { return s.settle(l) })
	d.conclude()
}

// settle is the final check. Equal states show nothing if there is only one, or if all are empty
// after a write.
func (s Convergence) settle(l *ledger) error {
	answers, err := s.compare(l, l.checker, l.machines())
	if err != nil {
		return err
	}
	if l.needTwo(len(answers)); len(l.acked) > 0 && answers[0].result == "" {
		l.cannotDecide("every machine has an empty state after " + count(len(l.acked), "write") + " (let Read return what Write changes)")
	}
	return nil
}

// compare reads some machines, and returns their equal answers. It makes one pass over them, and needs no budget.
func (s Convergence) compare(l *ledger, c *client, machines []string) (answers []*op, err error) {
	err = c.everywhere(machines, func(at route) (*op, error) {
		o := l.begin(at, "read")
		o.incidental = true
		if !l.perform(o, func() (string, error) { return s.Read(at.machine) }) {
			return o, nil
		}
		if answers = append(answers, o); o.result != answers[0].result {
			first := answers[0]
			a, b := consistency.FirstDifference(first.result, o.result)
			summary := fmt.Sprintf("%s has %q where %s has %q", first.machine, a, at.machine, b)
			return o, l.aboutStates(conflictOf(summary, first, o), first, o)
		}
		return o, nil
	})
	return answers, err
}
