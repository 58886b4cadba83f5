//go:build go1.27

package isolation

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
)

// A checker holds a history, indexed by key.
type checker struct {
	history   []Txn
	committed []bool // for each transaction: it is Committed, or one that is has read its write
	byCall    []int  // the transactions in the order of their calls
	keys      []*key // in the order of first use
	budget    budget
}

// A key is a register or a list, with all that was done to it.
type key struct {
	name     string
	list     bool
	writes   map[string]write // by value
	initial  *version
	versions []*version // in the order of the history
	reads    []read     // of Committed transactions, in the order of the history
	longest  read       // of a list
	chains   []*chain   // all committed versions; the first chain starts with initial
}

// A version is the state in which a transaction leaves a key.
type version struct {
	txn    int      // -1 for the initial version
	values []string // all that txn wrote to the key, in order
	base   *version // what txn read, if it did

	chain  *chain
	index  int  // in chain
	joined bool // it follows base in chain only because the level forbids lost updates
	later  node // in the graph being built, the writers of the rest of chain
}

// A write is one of the values of a version.
type write struct {
	*version
	nth int
}

func (v *version) first() string { return v.values[0] }
func (v *version) last() string  { return v.values[len(v.values)-1] }
func (w write) value() string    { return w.values[w.nth] }
func (w write) final() bool      { return w.nth == len(w.values)-1 }

// A read is a Read or ReadList of a Committed transaction.
type read struct {
	txn    int
	op     *Op
	own    *version // what txn makes of the key, if it writes it
	before []string // the values of own that were written before the read
	saw    *version // the version of another transaction that it returned; nil if own hides it
}

func newChecker(history []Txn) *checker {
	n := len(history)
	c := &checker{history: history, committed: make([]bool, n), byCall: make([]int, n), budget: defaultBudget}
	byName := map[string]*key{}
	for t := range history {
		txn := &history[t]
		c.byCall[t], c.committed[t] = t, txn.Outcome == Committed
		if c.committed[t] && txn.Return < txn.Call {
			panic(fmt.Sprintf("isolation: #%d returns at %d, before its call at %d", txn.Number, txn.Return, txn.Call))
		}
		for i := range txn.Ops {
			op := &txn.Ops[i]
			k := byName[op.Key]
			if k == nil {
				k = &key{name: op.Key, list: op.Kind.onList(), writes: map[string]write{}, initial: &version{txn: -1}}
				byName[op.Key] = k
				c.keys = append(c.keys, k)
			}
			c.add(k, t, op)
		}
	}
	slices.SortStableFunc(c.byCall, func(a, b int) int { return cmp.Compare(history[a].Call, history[b].Call) })
	return c
}

// add records an operation of transaction t.
func (c *checker) add(k *key, t int, op *Op) {
	if op.Kind.onList() != k.list {
		panic(fmt.Sprintf("isolation: %s is used both as a register and as a list", k.name))
	}
	var own *version
	if n := len(k.versions); n > 0 && k.versions[n-1].txn == t {
		own = k.versions[n-1]
	}
	if !op.Kind.writes() {
		if c.committed[t] {
			r := read{txn: t, op: op, own: own}
			if own != nil {
				r.before = own.values
			}
			k.reads = append(k.reads, r)
		}
		return
	}
	if _, again := k.writes[op.Value]; again || op.Value == "" {
		panic(fmt.Sprintf("isolation: %s writes %q to %s (values must be unique for each key, and not empty)", c.name(t), op.Value, k.name))
	}
	if own == nil {
		own = &version{txn: t}
		k.versions = append(k.versions, own)
		for i := len(k.reads) - 1; i >= 0 && k.reads[i].txn == t; i-- {
			k.reads[i].own = own
		}
	}
	k.writes[op.Value] = write{own, len(own.values)}
	own.values = append(own.values, op.Value)
}

// firstOf applies each check to all keys, and returns the first anomaly.
func (c *checker) firstOf(checks ...func(*key) *Anomaly) *Anomaly {
	for _, check := range checks {
		for _, k := range c.keys {
			if a := check(k); a != nil {
				return a
			}
		}
	}
	return nil
}

// versionBy returns the version that transaction t makes of k, which it must write.
func (k *key) versionBy(t int) *version {
	return k.versions[sort.Search(len(k.versions), func(i int) bool { return k.versions[i].txn >= t })]
}

// readBy returns the first read of k by transaction t, which must have one.
func (k *key) readBy(t int) read {
	return k.reads[sort.Search(len(k.reads), func(i int) bool { return k.reads[i].txn >= t })]
}
