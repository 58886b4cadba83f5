//go:build go1.27

package isolation

import (
	"cmp"
	"math"
	"slices"
)

// A chain is a run of versions of a key with no other version between them. The first chain of a
// key starts with the initial version, and precedes the others.
//
// Real time orders the other chains of a register: a precedes b if a.first.time < b.last.time.
// These are the zones of Gibbons and Korach ("Testing shared memories", 1997).
type chain struct {
	versions []*version
	first    access // the one that returned first
	last     access // the one that was called last

	// In the graph being built, the writers of this chain and of those that are known to follow it.
	writers, later node
}

// An access is a transaction that has read or written a version, with its call or return.
type access struct {
	txn     int
	version *version
	time    int64
}

func newChain(v *version) *chain {
	ch := &chain{first: access{time: math.MaxInt64}, last: access{time: math.MinInt64}}
	ch.add(v)
	return ch
}

func (ch *chain) add(v *version) {
	v.chain, v.index = ch, len(ch.versions)
	ch.versions = append(ch.versions, v)
}

// next returns the version that follows v in its chain, or nil.
func (v *version) next() *version {
	if v.index+1 == len(v.chain.versions) {
		return nil
	}
	return v.chain.versions[v.index+1]
}

// splitChains gives a chain of its own to each committed version that no list shows in its place.
func (c *checker) splitChains() {
	for _, k := range c.keys {
		for _, v := range k.versions {
			if v.chain == nil && c.committed[v.txn] {
				k.chains = append(k.chains, newChain(v))
			}
		}
	}
}

// joinChains puts each version directly after the one that its transaction has read, as snapshot
// isolation demands. The history must be free of lost updates and G1c.
func (c *checker) joinChains() {
	for _, k := range c.keys {
		successor := map[*version]*version{}
		heads := k.chains[:1]
		for _, ch := range k.chains[1:] {
			// A list may show another version after the base: that is a cycle, which the graph has.
			if v := ch.versions[0]; v.base != nil && v.base.next() == nil {
				successor[v.base] = v
			} else {
				heads = append(heads, ch)
			}
		}
		for _, ch := range heads {
			for v := successor[ch.versions[len(ch.versions)-1]]; v != nil; v = successor[v] {
				v.joined = true
				ch.add(v)
			}
		}
		k.chains = heads
	}
}

// orderChains finds the zones of the chains of each register, and sorts them by last.time.
func (c *checker) orderChains() {
	for _, k := range c.keys {
		if k.list {
			continue
		}
		for _, v := range k.versions {
			if c.committed[v.txn] {
				c.widenZone(v.txn, v)
			}
		}
		for _, r := range k.reads {
			if r.saw != nil {
				c.widenZone(r.txn, r.saw)
			}
		}
		chains := k.chains[1:]
		slices.SortStableFunc(chains, func(a, b *chain) int { return cmp.Compare(a.first.time, b.first.time) })
		breakCycles(chains)
		slices.SortStableFunc(chains, func(a, b *chain) int { return cmp.Compare(a.last.time, b.last.time) })
	}
}

// widenZone records that transaction t has read or written v.
func (c *checker) widenZone(t int, v *version) {
	txn, ch := &c.history[t], v.chain
	if txn.Outcome == Committed && txn.Return < ch.first.time {
		ch.first = access{t, v, txn.Return}
	}
	if txn.Call > ch.last.time {
		ch.last = access{t, v, txn.Call}
	}
}

// breakCycles makes the order of chains, which are sorted by first.time, acyclic. Where real time
// puts a before b and also b before a, it keeps the former. The late access to a then closes a
// cycle of transactions, most often as a stale read, which is plainer than a cycle of versions.
func breakCycles(chains []*chain) {
	for i, a := range chains {
		for _, b := range chains[i+1:] {
			if b.first.time >= a.last.time {
				break
			}
			if a.first.time < b.last.time {
				a.last.time = b.first.time
				break
			}
		}
	}
}
