//go:build go1.27

package isolation

import "fmt"

// A Level is what a database promises of its transactions. Zero is not a level.
type Level int

const (
	// ReadCommitted forbids G0, G1a, G1b, G1c, and what no database may do: garbage reads,
	// duplicate elements, incompatible orders, and not reading one's own writes.
	ReadCommitted Level = 1 + iota
	// SnapshotIsolation also forbids non-repeatable reads, lost updates, G-single and G-nonadjacent.
	SnapshotIsolation
	// StrongSnapshotIsolation is SnapshotIsolation with real-time edges.
	StrongSnapshotIsolation
	// Serializable forbids what SnapshotIsolation does, and G2-item.
	Serializable
	// StrictSerializable is Serializable with real-time edges.
	StrictSerializable
)

var levels = [...]struct {
	name     string
	worst    class // the least severe class of cycles that it forbids
	realTime bool
}{
	ReadCommitted:           {"read committed", g1c, false},
	SnapshotIsolation:       {"snapshot isolation", gNonadjacent, false},
	StrongSnapshotIsolation: {"strong snapshot isolation", gNonadjacent, true},
	Serializable:            {"serializable", g2Item, false},
	StrictSerializable:      {"strict serializable", g2Item, true},
}

func (l Level) valid() bool { return l > 0 && int(l) < len(levels) }

func (l Level) String() string {
	if !l.valid() {
		return fmt.Sprintf("Level(%d)", int(l))
	}
	return levels[l].name
}

// Anomalies returns the names of the anomalies that the level forbids. A name may be there twice.
func (l Level) Anomalies() []string {
	names := []string{"internal", "garbage read", "G1a", "G1b", "duplicate element", "incompatible order", "reordered appends"}
	if l != ReadCommitted {
		names = append(names, "lost update")
	}
	for _, c := range classes[:levels[l].worst+1] {
		names = append(names, c.name)
		if levels[l].realTime {
			names = append(names, c.name+"-realtime")
		}
	}
	return names
}

// A Kind is what an operation does. A key is either a register or a list.
type Kind uint8

const (
	Read     Kind = iota // of a register
	Write                // to a register
	ReadList             // of a whole list
	Append               // to a list
)

func (k Kind) writes() bool { return k == Write || k == Append }
func (k Kind) onList() bool { return k == ReadList || k == Append }

// An Op is one operation of a transaction.
type Op struct {
	Kind  Kind
	Key   string
	Value string   // written, appended or read; "" is a register that was never written
	List  []string // what a ReadList has returned
}

// An Outcome is what the client has learnt of a transaction.
type Outcome uint8

const (
	Committed Outcome = iota
	Aborted
	Indeterminate // it may take effect at any time after its call, or never
)

// A Txn is a transaction as its client saw it.
type Txn struct {
	Number       int  // what reports call it: #12
	Ops          []Op // the results of reads count only if it is Committed
	Outcome      Outcome
	Call, Return int64 // T precedes U in real time if T is Committed and T.Return < U.Call
}

// An Anomaly is evidence that a history violates a level.
type Anomaly struct {
	Name    string // "G-single", "G1a", "lost update", "internal", "G2-item-realtime", ...
	Summary string // one sentence; for a cycle, what the name means in plain terms
	Txns    []int  // indexes into the history of all that are involved, those of Cycle first
	Cycle   []Edge // a shortest cycle, in order; nil if the anomaly is not a cycle
}

// An Edge says that one transaction must precede another.
type Edge struct {
	From, To int    // indexes into the history
	Kind     string // "ww", "wr", "rw" or "rt"
	Key      string // "" for rt
	Why      string // "#4 did not see v7, which #9 appended to key1"
}

// Check returns an anomaly that the level forbids, or nil.
//
// It panics at a mistake of the caller: an unknown level, a value that is empty or is written to a
// key twice, a key that is both a register and a list, or a commit that returns before its call.
func Check(history []Txn, level Level) *Anomaly {
	return newChecker(history).check(level)
}

// check looks for the anomalies of the weaker levels first. The later steps rely on their absence.
func (c *checker) check(level Level) *Anomaly {
	if !level.valid() {
		panic(fmt.Sprintf("isolation: %v is not a level", level))
	}
	if a := c.resolveReads(); a != nil {
		return a
	}
	c.splitChains()
	if a := c.findCycle(ww|wr, g0, g1c); a != nil || level == ReadCommitted {
		return a
	}
	if a := c.firstOf(c.nonRepeatableRead, c.lostUpdate); a != nil {
		return a
	}
	c.joinChains()
	if a := c.findCycle(ww|wr|forced|rw, gForced, levels[level].worst); a != nil || !levels[level].realTime {
		return a
	}
	c.orderChains()
	return c.findCycle(ww|wr|forced|rw|rt, g0, levels[level].worst)
}
