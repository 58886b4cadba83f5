//go:build go1.27

package workload

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/isolation"
)

// Transactions runs transactions of one to four reads and writes on a few keys, and checks that
// they have the isolation that the system promises. It infers their dependencies from what they
// read, and looks for cycles, as Elle does (Kingsbury and Alvaro, VLDB 2020).
//
// Each key holds a list, to which transactions append unique values. As a read of a list shows the
// order of all its writes, this finds more than [Transactions.Registers] does. Writers make write-only
// and read-write transactions, and readers read-only ones. A key is replaced by a new one after
// about 16 writes, so reads stay short.
//
// # Failures
//
// Each anomaly is a check of its own, so -known 'no G2-item anomaly' ignores only that anomaly and
// the reads that show it. A failure has a shortest cycle, which ijongo explain draws:
//
//	there is no G2-item anomaly: several transactions missed writes, as in write skew, ...
//	#4 -rw-> #5: #4 did not see v3, which #5 appended to list0
//	#5 -rw-> #4: #5 did not see v2, which #4 appended to list1
//	#4 read-write (read list0, append v2 to list1) at a: list0=[v1] (1.204s to 1.207s)
//	#5 read-write (read list1, append v3 to list0) at b: list1=[] (1.205s to 1.208s)
//
// The history is checked whenever it has grown by a quarter, and before and after the final
// operations. The final operations are a write, and reads of all keys at every machine. At every
// level the reads are retried until each list has all that was acknowledged or read, and no
// register has a value that is known to be overwritten.
//
// There are no reads of ranges or by predicates, and so no check for phantoms.
//
// # Steps
//
//	transact op1=w0 op2=none op3=none op4=none
//	read op1=r0 op2=none op3=none op4=none
//
// An operation is r or w, and the number of one of the keys in use. Two steps that overlap, with
// "op1=r0 op2=w1" and "op1=r1 op2=w0", provoke a write skew.
type Transactions struct {
	// Transact runs the operations in order, as one transaction, sets the Value of each read, and
	// commits. After an abort that is certain, as for a conflict, it returns an error made by
	// [Rejected]. It may retry only after such an abort.
	Transact func(machine string, ops []*MicroOp) error

	// Level is what the system promises. It has no default.
	Level Level

	// Registers makes each key a single value that transactions overwrite, for a system that cannot
	// append. The order of two writes is then known only if the later transaction has read the earlier
	// write, or from real time at the levels that respect it.
	Registers bool

	// Keys is the number of keys in use at a time. Fewer keys cause more conflicts. The default is 4.
	Keys int

	Options Options
}

// A MicroOp is one operation of a transaction. It can be sent as JSON, and the answer decoded into it.
type MicroOp struct {
	Kind OpKind
	Key  string // "list7" or "reg7"

	// Value is what is appended or written. For a read, Transact sets it to the key's value, or to ""
	// if the key was never written. A list is a JSON array, or its values with spaces, commas,
	// semicolons or bars between them.
	Value string
}

// An OpKind says what a [MicroOp] does.
type OpKind string

const (
	// OpRead reads a whole list, or a register.
	OpRead OpKind = "read"
	// OpAppend adds to the end of a list, as put(key, get(key)+" "+value) does. At [ReadCommitted] that
	// needs a lock or a single statement, or else the harness itself loses updates.
	OpAppend OpKind = "append"
	// OpWrite sets a register.
	OpWrite OpKind = "write"
)

// A Level is an isolation level, after Adya ("Weak Consistency", 1999). Only
// StrongSnapshotIsolation and StrictSerializable forbid stale reads. The weaker levels allow them
// even within a session.
type Level int

const (
	// ReadCommitted forbids cycles of writes (G0) and of writes and reads (G1c), reads of aborted
	// (G1a) and intermediate (G1b) values, and what no database may do: "garbage read", "duplicate
	// element", "incompatible order", "reordered appends", and missing one's own writes ("internal").
	ReadCommitted = Level(isolation.ReadCommitted)

	// SnapshotIsolation also forbids non-repeatable reads ("internal"), "lost update", and cycles in which
	// no anti-dependency follows another (G-single, such as read skew, and G-nonadjacent).
	SnapshotIsolation = Level(isolation.SnapshotIsolation)

	// StrongSnapshotIsolation is SnapshotIsolation in which a transaction follows all that were
	// acknowledged before it began. Anomalies that need this have names such as G-single-realtime.
	StrongSnapshotIsolation = Level(isolation.StrongSnapshotIsolation)

	// Serializable forbids what SnapshotIsolation does, and all other cycles (G2-item, such as write skew).
	Serializable = Level(isolation.Serializable)

	// StrictSerializable is Serializable in which a transaction follows all that were acknowledged
	// before it began.
	StrictSerializable = Level(isolation.StrictSerializable)
)

// String returns a name such as "snapshot isolation".
func (l Level) String() string { return isolation.Level(l).String() }

// Attach adds the clients and checks to a cluster. It panics if Transact or Level is missing. A run
// panics if Transact succeeds but leaves a read without a value, or changes anything else.
func (s Transactions) Attach(c Cluster) {
	d := newDriver(c, "Transactions", s.Options)
	d.require(s.Transact != nil, "a function is missing (set Transact)")
	d.require(ReadCommitted <= s.Level && s.Level <= StrictSerializable, "Level is missing or unknown (write what the system promises: "+
		"workload.ReadCommitted, SnapshotIsolation, StrongSnapshotIsolation, Serializable or StrictSerializable)")
	d.require(s.Keys >= 0, "Keys is negative (write 0 for the default)")
	t := &transactor{Transactions: s, driver: d, byName: map[string]*object{}}
	for range cmp.Or(s.Keys, 4) {
		t.live = append(t.live, t.newObject())
	}
	d.writers(func(at route) *op { return t.run(at, t.anyUpdate()) }).offer(t.planned("transact", true))
	d.readers(func(at route) *op { return t.run(at, t.anyQuery()) }).offer(t.planned("read", false))
	d.beforeWrites(checkIsolated, t.beginFinals)
	d.alsoBeforeWrites(checkDurable, func() error {
		err := t.readAll()
		if err == nil {
			t.settled = 0 // for the reads after the write
		}
		return err
	})
	d.finallyWrites(func(at route) *op { return t.run(at, []intent{{t.live[0], true}}) })
	d.finallyTries("read-write", func(at route) *op { return t.run(at, []intent{{t.live[0], false}, {t.live[0], true}}) })
	d.finally(checkDurable, t.readAll)
	d.finally(checkIsolated, func() error { t.check(); return nil })
	t.declareAnomalies()
	d.conclude()
}

// A transactor runs transactions, and keeps their history.
type transactor struct {
	Transactions
	*driver

	objects []*object // in the order of their creation
	live    []*object // those in use
	byName  map[string]*object
	settled int // objects that have had their final reads

	history []isolation.Txn
	calls   []*op // of each transaction in the history
	due     int   // the length at which that is checked next
}

// run makes a transaction, and records it.
func (t *transactor) run(at route, plan []intent) *op {
	asked := t.microOps(plan)
	given := make([]*MicroOp, len(asked)) // the function may outlive its timeout
	for i, m := range asked {
		given[i] = &m
	}
	ops := t.parseOps(asked)
	o, index := t.begin(at, describeTxn(ops)), len(t.history)
	t.calls = append(t.calls, o)
	t.history = append(t.history, isolation.Txn{Number: o.number, Ops: ops, Outcome: isolation.Indeterminate, Call: o.call, Return: never})
	t.noteWrites(o, ops)

	var answered []isolation.Op
	committed := t.perform(o, func() (string, error) {
		if err := t.Transact(at.machine, given); err != nil {
			return "", err
		}
		filled, err := answers(asked, given)
		answered = t.parseOps(filled)
		return describeReads(answered), err
	})
	if m, ok := o.err.(misuse); ok {
		t.require(false, string(m)+": "+o.title())
	}
	switch txn := &t.history[index]; {
	case committed:
		txn.Ops, txn.Outcome, txn.Return = answered, isolation.Committed, o.ack
		t.noteReads(o, answered)
	case o.rejected():
		txn.Outcome = isolation.Aborted
	}
	if !o.rejected() {
		t.wear(plan)
	}
	t.noteWritable(o, plan)
	if n := len(t.history); n >= t.due {
		t.due = n + n/4
		t.check()
	}
	return o
}

// unanswered is the Value of a read until the harness sets it.
const unanswered = "(unanswered)"

func (t *transactor) microOps(plan []intent) []MicroOp {
	ops := make([]MicroOp, len(plan))
	for i, in := range plan {
		switch {
		case !in.writes:
			ops[i] = MicroOp{OpRead, in.name, unanswered}
		case t.Registers:
			ops[i] = MicroOp{OpWrite, in.name, t.newValue()}
		default:
			ops[i] = MicroOp{OpAppend, in.name, t.newValue()}
		}
	}
	return ops
}

// A misuse is what a harness has done wrong with a transaction.
type misuse string

func (m misuse) Error() string { return string(m) }

// answers returns the operations of a transaction that has committed, or a misuse.
func answers(asked []MicroOp, given []*MicroOp) ([]MicroOp, error) {
	ops := make([]MicroOp, len(asked))
	for i, want := range asked {
		switch got := given[i]; {
		case got == nil || got.Kind != want.Kind || got.Key != want.Key || want.Kind != OpRead && got.Value != want.Value:
			return nil, misuse(fmt.Sprintf("Transact has changed ops[%d] (set nothing but the Value of each read)", i))
		case strings.Contains(got.Value, unanswered):
			return nil, misuse(fmt.Sprintf(`Transact has not set the Value of the read ops[%d] (set it to "" if the key was never written)`, i))
		}
		ops[i] = *given[i]
	}
	return ops, nil
}
