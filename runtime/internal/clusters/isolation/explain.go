//go:build go1.27

package isolation

import (
	"fmt"
	"slices"
	"strings"
)

var relationNames = map[relation]string{ww: "ww", wr: "wr", rw: "rw", rt: "rt"}

func report(name string, txns []int, format string, args ...any) *Anomaly {
	return &Anomaly{Name: name, Summary: fmt.Sprintf(format, args...), Txns: unique(txns)}
}

// cycle reports a cycle, starting from the transaction that is first in the history.
func (c *checker) cycle(steps []step, realTime bool) *Anomaly {
	first := 0
	for i, s := range steps {
		if s.from < steps[first].from {
			first = i
		}
	}
	cl := classes[classify(steps)]
	a := &Anomaly{Name: cl.name, Summary: cl.meaning}
	if realTime {
		a.Name += "-realtime"
		a.Summary += ", given that a transaction comes after all that finished before it began"
	}
	return c.explain(a, slices.Concat(steps[first:], steps[:first]))
}

// interleaved reports that the append w directly follows p, which is not its transaction's last.
func (c *checker) interleaved(k *key, p, w write) *Anomaly {
	a := report(classes[g0].name, []int{p.txn, w.txn, k.longest.txn}, "%s", classes[g0].meaning)
	there, _ := c.appendedAfter(k, w, p)
	back, _ := c.appendedAfter(k, write{p.version, p.nth + 1}, w)
	a.Cycle = []Edge{{p.txn, w.txn, "ww", k.name, there}, {w.txn, p.txn, "ww", k.name, back}}
	return a
}

// explain adds a cycle to a.
func (c *checker) explain(a *Anomaly, steps []step) *Anomaly {
	var witnesses []int
	for _, s := range steps {
		e := Edge{From: s.from, To: s.to, Kind: relationNames[s.kind]}
		var others []int
		switch {
		case s.kind == rt:
			e.Why = fmt.Sprintf("%s finished before %s began", c.name(s.from), c.name(s.to))
		case s.key.list:
			e.Key = s.key.name
			e.Why, others = c.whyList(s)
		default:
			e.Key = s.key.name
			e.Why, others = c.whyRegister(s)
		}
		a.Cycle, a.Txns, witnesses = append(a.Cycle, e), append(a.Txns, s.from), append(witnesses, others...)
	}
	a.Txns = unique(append(a.Txns, witnesses...))
	return a
}

// whyList explains a step, and returns the transactions that show the order of the versions.
func (c *checker) whyList(s step) (string, []int) {
	k, from, to := s.key, c.name(s.from), c.name(s.to)
	switch s.kind {
	case wr:
		return fmt.Sprintf("%s saw %s, which %s appended to %s", to, k.versionBy(s.from).last(), from, k.name), nil
	case rw:
		return fmt.Sprintf("%s did not see %s, which %s appended to %s", from, k.versionBy(s.to).first(), to, k.name), nil
	}
	u, v := k.versionBy(s.from), k.versionBy(s.to)
	return c.appendedAfter(k, write{v, 0}, write{u, len(u.values) - 1})
}

// appendedAfter says that w follows p, and returns the transaction whose read shows it.
func (c *checker) appendedAfter(k *key, w, p write) (string, []int) {
	reader, unless := k.longest.txn, ""
	evidence := fmt.Sprintf("read %s with no %s before it", p.value(), w.value())
	if p.joined {
		reader, evidence = p.txn, fmt.Sprintf("did not see %s, and no append may come between its read and its own", w.value())
	} else if !k.shows(w.value()) {
		unless = ", or else " + w.value() + " is lost"
	}
	return fmt.Sprintf("%s appended %s to %s after %s appended %s (%s %s)%s",
		c.name(w.txn), w.value(), k.name, c.name(p.txn), p.value(), c.name(reader), evidence, unless), []int{reader}
}

// shows reports whether a read of a list has a value.
func (k *key) shows(value string) bool {
	return slices.Contains(k.longest.op.List, value)
}

// whyRegister is whyList for a register.
func (c *checker) whyRegister(s step) (string, []int) {
	k, from, to := s.key, c.name(s.from), c.name(s.to)
	if s.kind == wr {
		return fmt.Sprintf("%s read %s, which %s wrote to %s", to, k.versionBy(s.from).last(), from, k.name), nil
	}
	v := k.versionBy(s.to)
	if s.kind == ww {
		u := k.versionBy(s.from)
		reason, witnesses := c.whyOlder(k, u, v)
		return fmt.Sprintf("%s wrote %s to %s after %s wrote %s (%s)", to, v.last(), k.name, from, u.last(), reason), witnesses
	}
	u := k.readBy(s.from).saw
	if u == k.initial {
		return fmt.Sprintf("%s found %s unwritten, so it did not see %s, which %s wrote", from, k.name, v.last(), to), nil
	}
	reason, witnesses := c.whyOlder(k, u, v)
	return fmt.Sprintf("%s read %s from %s, not the newer %s, which %s wrote (%s)", from, u.last(), k.name, v.last(), to, reason), witnesses
}

// whyOlder says how it is known that version u of a register precedes v.
func (c *checker) whyOlder(k *key, u, v *version) (string, []int) {
	switch {
	case v.base == u:
		return fmt.Sprintf("%s had read %s", c.name(v.txn), u.last()), nil
	case v.chain == u.chain:
		return fmt.Sprintf("read-modify-writes lead from %s to %s", u.last(), v.last()), nil
	case u.chain == k.chains[0]:
		return fmt.Sprintf("read-modify-writes lead from the unwritten %s to %s, and leave no room for %s", k.name, u.last(), v.last()), nil
	}
	a, b := u.chain.first, v.chain.last
	if txn := c.history[u.txn]; txn.Outcome == Committed && txn.Return < c.history[b.txn].Call {
		a = access{u.txn, u, txn.Return}
	}
	if a.time < c.history[v.txn].Call {
		b = access{txn: v.txn, version: v}
	}
	return fmt.Sprintf("%s finished before %s began", c.accessor(a, u), c.accessor(b, v)), []int{a.txn, b.txn}
}

// accessor names the transaction of an access to the chain of v, and what it has to do with v.
func (c *checker) accessor(a access, v *version) string {
	verb, via := "read", ""
	if a.version.txn == a.txn {
		verb = "wrote"
	}
	if a.version != v {
		via = " in one run of read-modify-writes with " + v.last()
	}
	return fmt.Sprintf("%s, which %s %s%s,", c.name(a.txn), verb, a.version.last(), via)
}

func (c *checker) name(t int) string { return fmt.Sprintf("#%d", c.history[t].Number) }

func (k *key) wrote() string {
	if k.list {
		return "appended"
	}
	return "wrote"
}

// result formats what a read has returned.
func (r read) result() string {
	switch {
	case r.op.Kind == ReadList:
		return excerpt(r.op.List, len(r.op.List))
	case r.op.Value == "":
		return "nothing"
	}
	return r.op.Value
}

// excerpt formats the elements of a list that are near index i.
func excerpt(list []string, i int) string {
	const context = 5
	before, after := "", ""
	if i+context < len(list) {
		list, after = list[:i+context], " ..."
	}
	if i > context {
		list, before = list[i-context:], "... "
	}
	return "[" + before + strings.Join(list, " ") + after + "]"
}

// unique removes repetitions from txns, in place.
func unique(txns []int) []int {
	seen := map[int]bool{}
	kept := txns[:0]
	for _, t := range txns {
		if !seen[t] {
			seen[t], kept = true, append(kept, t)
		}
	}
	return kept
}
