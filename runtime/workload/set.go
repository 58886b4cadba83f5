//go:build go1.27

package workload

import "github.com/ijongo/ijongo/runtime/cluster"

// A Set adds unique values to one set, and reads it. A read must have every value that
// was acknowledged or read before it began, each once, and none that was not added. It is
// the simplest test for lost writes.
type Set struct {
	Add  func(machine, value string) error
	Read func(machine string) ([]string, error) // in any order

	// Remove, if not nil, removes a value, and is called for half of the changes. It gets a value whose
	// Add was acknowledged, and succeeds if that is already gone. No later read may have the value.
	// After an indeterminate Remove any read may have it or not.
	Remove func(machine, value string) error

	// Eventual allows stale reads. In the end every machine must have what was acknowledged, and
	// what any read has shown.
	Eventual bool

	// MayForget lets an eventual set lose a value that a read has shown, if its Add was not acknowledged.
	// Set it for a system whose reads see writes that are not durable or not replicated yet.
	MayForget bool

	Options Options
}

// Attach adds the clients and checks to a cluster. It panics if a function is missing.
func (s Set) Attach(c Cluster) {
	l := newLedger(newDriver(c, "Set", s.Options))
	l.require(s.Add != nil && s.Read != nil, "a function is missing (set Add and Read)")
	l.require(s.Eventual || !s.MayForget, "MayForget is about stale reads (set Eventual too)")
	add := l.writer("add", s.Add)
	change := func(at route) *op {
		if s.Remove != nil && len(l.acked) > 0 && intn(2) == 0 {
			return s.remove(l, at, l.acked[intn(len(l.acked))])
		}
		return add(at)
	}
	writers, adding := l.writers(change), l.stepOf("add", add)
	adding.makes = addedValue
	if writers.offer(adding); s.Remove != nil {
		writers.offer(s.removal(l))
		l.finallyTries("remove", func(at route) *op { return s.remove(l, at, l.acked[0]) })
	}
	(&collection{ledger: l, read: s.Read, eventual: s.Eventual, forgets: s.MayForget}).attach(add)
}

const addedValue = "a value of a workload's set"

// removal is the step "remove". It names its value by age, as the numbers of values change
// when a scenario shrinks.
func (s Set) removal(l *ledger) step {
	choose := func(request cluster.Call, _ *client) action {
		var chosen *entry
		newest := request.Text("value") == "newest"
		for _, e := range l.acked {
			if e.removed == nil && (chosen == nil || newest) {
				chosen = e
			}
		}
		if chosen == nil {
			return nil
		}
		return func(at route) *op { return s.remove(l, at, chosen) }
	}
	return step{
		name: "remove", args: []cluster.Arg{cluster.OneOf("value", "newest", "oldest")}, needs: addedValue,
		choose: choose, lacking: "no acknowledged value is left",
	}
}

func (s Set) remove(l *ledger, at route, e *entry) *op {
	o := l.begin(at, "remove "+e.value)
	e.removals++
	if l.attempt(o, func() error { return s.Remove(at.machine, e.value) }) && e.removed == nil {
		e.removed = o
	} else if o.rejected() {
		e.removals--
	}
	return o
}
