//go:build go1.27

package workload

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A written is a unique value, and the operation that has written it.
type written struct {
	value string
	write *op
}

// A finding is what a read has found wrong with a value.
type finding struct {
	fate wire.Fate
	read *op // nil if no single one has
}

// evidence is a conflict about values, which ijongo explain follows through the run.
type evidence struct {
	error
	*driver
	all      func() []written
	findings func() map[string]finding // by value; few runs ask for them
}

// Values makes it a player.Evidence.
func (e *evidence) Values() (values []wire.Value) {
	findings, ambiguous := e.findings(), e.inside != nil && e.inside.ValueMakers > 1
	for _, w := range e.all() {
		v := wire.Value{Text: w.value, Began: w.write.began, Ended: w.write.ended, Result: w.write.outcome()}
		if f, ok := findings[w.value]; ok {
			v.Fate, v.Write, v.Ambiguous = f.fate, w.write.title(), ambiguous
			if f.read != nil {
				v.Read, v.Reader, v.Noticed = f.read.title(), f.read.machine, f.read.ended
			}
		}
		values = append(values, v)
	}
	return values
}

// Facts makes it a player.Factual.
func (e *evidence) Facts() wire.Facts {
	findings := e.findings()
	return wire.Facts{Missing: slices.ContainsFunc(e.all(), func(w written) bool { return findings[w.value].fate == wire.Lost && w.write.ok() })}
}

// about makes a conflict evidence that a read has found some values with a fate.
func (l *ledger) about(conflict error, fate wire.Fate, read *op, entries ...*entry) error {
	return &evidence{conflict, l.driver, l.written, func() map[string]finding {
		findings := map[string]finding{}
		for _, e := range entries {
			findings[e.value] = finding{fate, read}
		}
		return findings
	}}
}

func (l *ledger) written() (all []written) {
	for _, e := range l.entries {
		all = append(all, written{e.value, e.write})
	}
	return all
}

// aboutStates makes a conflict evidence of the values that only one of two reads has among its words.
func (l *ledger) aboutStates(conflict error, a, b *op) error {
	return &evidence{conflict, l.driver, l.written, func() map[string]finding {
		findings, inA, inB := map[string]finding{}, wordsOf(a.result), wordsOf(b.result)
		for _, e := range l.entries {
			if inA[e.value] && !inB[e.value] {
				findings[e.value] = finding{wire.Lost, b}
			} else if inB[e.value] && !inA[e.value] {
				findings[e.value] = finding{wire.Lost, a}
			}
		}
		return findings
	}}
}

func wordsOf(text string) map[string]bool {
	words := map[string]bool{}
	for _, word := range strings.FieldsFunc(text, endsWord) {
		words[word] = true
	}
	return words
}

func endsWord(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }

// about makes a conflict evidence of the values that the reads of a history have missed.
func (r *register) about(conflict error, writes map[string]*access, history accesses) error {
	return &evidence{conflict, r.driver, r.written, func() map[string]finding { return history.missed(writes) }}
}

func (r *register) written() (all []written) {
	for _, k := range r.keys {
		for _, a := range k.history {
			if a.value != "" {
				all = append(all, written{a.value, a.op})
			}
		}
	}
	return all
}

// missed finds the reads of a history that return a value which had been replaced before they
// began, or whose write was rejected.
func (all accesses) missed(writes map[string]*access) map[string]finding {
	findings := map[string]finding{}
	for _, read := range all {
		old := writes[read.old]
		switch {
		case !read.reads || !read.ok() || old == nil && read.old != "":
			continue
		case old != nil && old.rejected():
			findings[read.old] = finding{wire.Unexpected, read.op}
			continue
		}
		for _, a := range all {
			newer := cmp.Or(a.value, a.old)
			if _, known := findings[newer]; !known && newer != read.old && a.precedes(read.op) && (old == nil || old.precedes(a.op)) {
				findings[newer] = finding{wire.Lost, read.op}
			}
		}
	}
	if len(findings) == 0 {
		return all.unread()
	}
	return findings
}

// unread finds the acknowledged values that no operation has read, though one has ended later. In a
// minimal history that is not linearizable, no order has a place for them.
func (all accesses) unread() map[string]finding {
	findings, read := map[string]finding{}, map[string]bool{}
	var last *op
	for _, a := range all {
		if read[a.old] = true; a.reads && a.ok() && (last == nil || a.ack > last.ack) {
			last = a.op
		}
	}
	for _, a := range all {
		if a.value != "" && !read[a.value] && last != nil && a.ack < last.ack {
			findings[a.value] = finding{wire.Lost, last}
		}
	}
	return findings
}
