//go:build go1.27

package isolation

import "slices"

// resolveReads finds the version that each read saw, or the reason why there is none.
func (c *checker) resolveReads() *Anomaly {
	return c.firstOf(c.ownWrites, c.elements, c.appendOrder, c.versionsRead)
}

// external returns what a read shows of other transactions: a list without the reader's own
// appends, or the value of a register unless the reader has written it.
func (r read) external() []string {
	if r.op.Kind == ReadList {
		return r.op.List[:len(r.op.List)-len(r.before)]
	}
	if r.op.Value == "" || len(r.before) > 0 {
		return nil
	}
	return []string{r.op.Value}
}

// ownWrites checks that each read of k shows the earlier writes of its own transaction.
func (c *checker) ownWrites(k *key) *Anomaly {
	for _, r := range k.reads {
		n := len(r.before)
		switch list := r.op.List; {
		case n == 0:
		case !k.list && r.op.Value != r.before[n-1]:
			return report("internal", []int{r.txn}, "%s wrote %s to %s, and then read %s",
				c.name(r.txn), r.before[n-1], k.name, r.result())
		case k.list && (len(list) < n || !slices.Equal(list[len(list)-n:], r.before)):
			return report("internal", []int{r.txn}, "%s appended %s to %s, and then read %s, which does not end with that",
				c.name(r.txn), excerpt(r.before, n), k.name, r.result())
		}
	}
	return nil
}

// elements checks that each read of k returns only values that were written and not aborted, and
// that all reads of a list are prefixes of the longest.
func (c *checker) elements(k *key) *Anomaly {
	if !k.list {
		for _, r := range k.reads {
			if a := c.observe(k, r); a != nil {
				return a
			}
		}
		return nil
	}
	k.longest = read{op: &Op{Kind: ReadList}}
	for _, r := range k.reads {
		if len(r.external()) > len(k.longest.external()) {
			k.longest = r
		}
	}
	if a := c.observe(k, k.longest); a != nil {
		return a
	}
	for _, r := range k.reads {
		n := commonPrefix(r.external(), k.longest.external())
		if n == len(r.external()) {
			continue
		}
		if a := c.observe(k, r); a != nil {
			return a
		}
		return report("incompatible order", []int{k.longest.txn, r.txn}, "%s read %s from %s and %s read %s, and neither is a prefix of the other",
			c.name(k.longest.txn), excerpt(k.longest.op.List, n), k.name, c.name(r.txn), excerpt(r.op.List, n))
	}
	return nil
}

// observe marks the writers of all that r has returned as committed.
func (c *checker) observe(k *key, r read) *Anomaly {
	seen := map[string]bool{}
	for _, value := range r.external() {
		w, ok := k.writes[value]
		switch {
		case !ok:
			return report("garbage read", []int{r.txn}, "%s read %s from %s, which no transaction %s to it",
				c.name(r.txn), value, k.name, k.wrote())
		case c.history[w.txn].Outcome == Aborted:
			return report("G1a", []int{r.txn, w.txn}, "%s read %s from %s, although %s, which %s it, was aborted",
				c.name(r.txn), value, k.name, c.name(w.txn), k.wrote())
		case seen[value]:
			return c.duplicate(k, r, value)
		}
		seen[value], c.committed[w.txn] = true, true
	}
	return nil
}

func (c *checker) duplicate(k *key, r read, value string) *Anomaly {
	w := k.writes[value]
	return report("duplicate element", []int{r.txn, w.txn}, "%s read %s twice in the list %s, to which %s appended it once",
		c.name(r.txn), value, k.name, c.name(w.txn))
}

// appendOrder checks that the appends of each transaction are adjacent and in order in the longest
// read of a list, and makes the first chain of them.
func (c *checker) appendOrder(k *key) *Anomaly {
	k.chains = []*chain{newChain(k.initial)}
	if !k.list {
		return nil
	}
	var previous write
	for _, value := range k.longest.external() {
		w := k.writes[value]
		due := 0
		if w.version == previous.version {
			due = previous.nth + 1
		} else if previous.version != nil && !previous.final() && w.nth == 0 {
			return c.interleaved(k, previous, w)
		}
		if w.nth != due {
			return report("reordered appends", []int{k.longest.txn, w.txn}, "%s appended %s to %s before %s, but %s read %s without %[2]s before it",
				c.name(w.txn), w.values[due], k.name, value, c.name(k.longest.txn), value)
		}
		if w.nth == 0 {
			k.chains[0].add(w.version)
		}
		previous = w
	}
	return nil
}

// versionsRead checks that each read of k returns the final write of another transaction.
func (c *checker) versionsRead(k *key) *Anomaly {
	for i := range k.reads {
		r := &k.reads[i]
		if !k.list && len(r.before) > 0 {
			continue
		}
		w := write{k.initial, -1}
		if values := r.external(); len(values) > 0 {
			w = k.writes[values[len(values)-1]]
		}
		r.saw = w.version
		if r.own != nil {
			r.own.base = r.saw
		}
		switch {
		case r.own != nil && r.saw.includes(r.own) && len(r.before) > 0:
			return c.duplicate(k, *r, r.own.first())
		case r.own != nil && r.saw.includes(r.own):
			value := r.op.Value
			if k.list {
				value = r.own.first()
			}
			return report("internal", []int{r.txn}, "%s read %s from %s, which it %s only later", c.name(r.txn), value, k.name, k.wrote())
		case !w.final():
			return report("G1b", []int{r.txn, w.txn}, "%s read %s as %s, an intermediate state of %s, which then %s %s",
				c.name(r.txn), k.name, r.result(), c.name(w.txn), k.wrote(), w.values[w.nth+1])
		}
	}
	return nil
}

// includes reports whether v is u, or follows it in a chain.
func (v *version) includes(u *version) bool {
	return v == u || v.chain != nil && v.chain == u.chain && u.index < v.index
}

// nonRepeatableRead checks that no transaction sees two versions of k.
func (c *checker) nonRepeatableRead(k *key) *Anomaly {
	for i := 1; i < len(k.reads); i++ {
		if p, r := k.reads[i-1], k.reads[i]; p.txn == r.txn && r.saw != nil && r.saw != p.saw {
			return report("internal", []int{r.txn}, "%s read %s as %s and then as %s, a change that it did not make itself",
				c.name(r.txn), k.name, p.result(), r.result())
		}
	}
	return nil
}

// lostUpdate checks that no two transactions read the same version of k and both write it.
func (c *checker) lostUpdate(k *key) *Anomaly {
	successor := map[*version]*version{}
	for _, v := range k.versions {
		if v.base == nil {
			continue
		}
		if u := successor[v.base]; u != nil {
			a := report("lost update", nil, "%s and %s both read the same version of %s and both %s to it, so one did not see the other's update",
				c.name(u.txn), c.name(v.txn), k.name, k.wrote())
			return c.explain(a, []step{{u.txn, v.txn, rw, k}, {v.txn, u.txn, rw, k}})
		}
		successor[v.base] = v
	}
	return nil
}

func commonPrefix(a, b []string) int {
	n := 0
	for n < len(a) && n < len(b) && a[n] == b[n] {
		n++
	}
	return n
}
