package workload

// A Set adds unique values to one set, and reads it. A read must have every value that
// was acknowledged or read before it began, each once, and none that was not added. It is
// the simplest test for lost writes.
type Set struct {
	Add  func(machine, value string) error
	Read func(machine string) ([]string, error) // in any order

	// Eventual allows stale reads. In the end every machine must have what was acknowledged.
	Eventual bool

	Options Options
}

// Attach adds the clients and checks to a cluster. It panics if a function is missing.
func (s Set) Attach(c Cluster) {
	l := newLedger(newDriver(c, "Set", s.Options))
	l.require(s.Add != nil && s.Read != nil, "a function is missing (set Add and Read)")
	(&collection{ledger: l, read: s.Read, eventual: s.Eventual}).attach(l.writer("add", s.Add))
}
