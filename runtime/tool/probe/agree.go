//go:build go1.27

package probe

import (
	"cmp"
	"fmt"
)

// Agree reports a value that must be the same for the same key throughout the run,
// such as the leader of a term or the entry at an index. A different value fails the
// run, as [Always] does. Values are compared only under an engine, because each test
// of a package may have its own cluster.
//
// A run may have any number of keys. Only a simulated cluster has a limit, of about 60,000, and a run
// that exceeds it is not decided.
func Agree(id ID, by, hash uint64) {
	if bin := propertyBin[id]; counting && !hitAgain(bin) {
		hitBin(bin)
	}
	if !on || unjudged {
		return
	}
	where, first, again := differs(id, by, some(hash))
	if where != "" || !again {
		for _, l := range wanted.statements.all() {
			l.Statement(keyOf(id, by), statementOf(id, by, some(hash)))
		}
	}
	if where == "" {
		visit(VisitAgreement, id, by, hash)
		nearAgreement(id, by, some(hash), again)
		return
	}
	hitBin(propertyBin[id] + 1)
	a, detail := describe(id), "another value than "+where
	if by != 0 {
		detail += ", by " + keyText(by)
	}
	if Tracing() {
		detail += "\n" + bothValues(keyOf(id, by), some(hash), first)
	}
	fail(&Violation{Oracle: "agree " + a.Name, Pos: a.Pos, Detail: detail})
}

// bothValues returns the line of a violation with the values that disagree. If the first is that of another
// process, the reader of the timeline adds it.
func bothValues(key, own, first uint64) string {
	if first == own || first == 0 {
		return "here it is " + valuesOf(own)
	}
	return "here it is " + valuesOf(own) + ", and there " + firstText(key, first)
}

// noteFirst keeps the text of a key's first value. The note of its hash may change, because true is hashed like 1.
func noteFirst(key, value uint64) {
	text := valuesOf(value)
	notes.Lock()
	defer notes.Unlock()
	if notes.firsts == nil || len(notes.firsts) == maxNotes {
		notes.firsts = make(map[[2]uint64]string)
	}
	notes.firsts[[2]uint64{key, value}] = text
}

func firstText(key, value uint64) string {
	notes.Lock()
	text := notes.firsts[[2]uint64{key, value}]
	notes.Unlock()
	return cmp.Or(text, valuesOf(value))
}

// differs notes the first value of a key. It returns where another one was, or "", the first
// value of this process, and whether that has had the key before.
func differs(id ID, by, value uint64) (where string, firstValue uint64, again bool) {
	first, fresh := agreed(id, by, value)
	if fresh && Tracing() {
		traceTuple(id, by, value)
		aside(func() { noteFirst(keyOf(id, by), value) })
	}
	switch {
	case !fresh && first.value == value:
		return "", value, true
	case wanted.compare != nil:
		return wanted.compare(keyOf(id, by), value), first.value, false
	case fresh:
		return "", value, false
	case first.event > 0:
		return fmt.Sprintf("in event %d", first.event), first.value, true
	}
	return "before", first.value, true
}

// agreed returns what this process has had first for a key. If it has had nothing, the value
// becomes that, and fresh is true.
func agreed(id ID, by, value uint64) (first agreement, fresh bool) {
	switch i := insts.find(id, by); {
	case i < 0 && wanted.compare != nil: // which remembers all keys of the run
		return agreement{}, false
	case i < 0:
		return overflow.note(keyOf(id, by), value)
	case insts.now[i].CompareAndSwap(0, value):
		insts.action[i].Store(uint64(Event()))
		return agreement{value, uint64(Event())}, true
	default:
		return agreement{insts.now[i].Load(), insts.action[i].Load()}, false
	}
}

// statementOf returns a text such as "leader of 3 is 1".
func statementOf(id ID, by, value uint64) string {
	subject := describe(id).Name
	if by != 0 {
		subject += " of " + keyText(by)
	}
	return subject + " is " + valuesOf(value)
}
