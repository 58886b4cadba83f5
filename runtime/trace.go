package ijon

import (
	"fmt"
	"math"
	"strings"
	"sync"
)

// trace receives the timeline of the run while it is not nil.
var trace func(line string)

// Trace sends the timeline of the runs that follow to f, one line a call,
// without a newline: what the harness logs, and under it, indented, the
// annotations that fired. A nil f ends it. Call it between runs.
func Trace(f func(line string)) {
	trace, noting = f, f != nil || observer.Values
	notes.text = nil
}

// noting is whether notes are taken.
var noting bool

// notes remembers what was hashed while there is a timeline, because a set or inc
// gets only the hash.
var notes struct {
	sync.Mutex
	text map[uint64]hashed
}

// A hashed is the text of a tuple.
type hashed struct {
	plain      string // with numbers for enumerations, as scenarios have it
	head, last string // as the timeline has it: all values but the last, and that one
}

func (t hashed) String() string { return t.head + t.last }

func hashedText(text string) hashed { return hashed{plain: text, last: text} }

// maxNotes bounds the notes of a run that hashes much else.
const maxNotes = 1 << 16

// note remembers that out is the hash h with v folded in.
func note(h, out uint64, v interface{}) {
	notes.Lock()
	defer notes.Unlock()
	if notes.text == nil || len(notes.text) == maxNotes {
		notes.text = make(map[uint64]hashed)
	}
	t := hashedText(fmt.Sprint(v))
	if before, ok := notes.text[h]; ok && h != Hash {
		t.plain, t.head = before.plain+", "+t.plain, before.String()+", "
	}
	notes.text[out] = t
}

// noteName gives the last value of a tuple, which is a number, a name.
func noteName(hash uint64, name string) {
	notes.Lock()
	defer notes.Unlock()
	if t, ok := notes.text[hash]; ok && name != "" && name != t.last && !strings.HasSuffix(t.last, ")") {
		t.last = name + " (" + t.last + ")"
		notes.text[hash] = t
	}
}

// noteKey remembers that out is the hash of a tuple for a key.
func noteKey(hash, out, by uint64) {
	noteAround(hash, out, "["+keyText(by)+"] ", "")
}

// noteContext remembers that out is the hash of a tuple in a context.
func noteContext(hash, out, context uint64) {
	noteAround(hash, out, "", fmt.Sprintf(" in context #%04x", uint16(context)))
}

func noteAround(hash, out uint64, before, after string) {
	t := hashedOf(hash)
	notes.Lock()
	defer notes.Unlock()
	if notes.text != nil && len(notes.text) < maxNotes {
		notes.text[out] = hashed{plain: before + t.plain + after, last: before + t.String() + after}
	}
}

// hashedOf is the tuple that was hashed, or the hash if that is not known.
func hashedOf(hash uint64) hashed {
	notes.Lock()
	defer notes.Unlock()
	if t, ok := notes.text[hash]; ok {
		return t
	}
	return hashedText(fmt.Sprintf("#%04x", uint16(hash)))
}

func valuesOf(hash uint64) string      { return hashedOf(hash).String() }
func plainValuesOf(hash uint64) string { return hashedOf(hash).plain }

// keyText is the key of a clause by: an integer, which is small, or something that was hashed.
func keyText(by uint64) string {
	notes.Lock()
	defer notes.Unlock()
	if t, ok := notes.text[by]; ok {
		return t.String()
	}
	if !isInteger(by) {
		return fmt.Sprintf("#%04x", uint16(by))
	}
	return fmt.Sprint(by)
}

// bracketed is the key of an annotation that has one, after its name.
func bracketed(by uint64) string {
	if by == 0 {
		return ""
	}
	return " [" + keyText(by) + "]"
}

// Tracing reports whether [Logf] has any effect, so that a harness can skip
// formatting.
func Tracing() bool { return trace != nil }

func tracing() bool { return trace != nil }

// Logf adds a line to the timeline. ijongo explain draws these as machines and messages:
//
//	3->1 MsgApp Term:2            a message from 3 arrives at 1
//	lost 3->1 MsgApp Term:2       or never does
//	node 1: Follower, leader 3    what 1 believes from now on
//	node 1 restarts               what it does
func Logf(format string, args ...interface{}) {
	if trace != nil {
		trace(fmt.Sprintf(format, args...))
	}
}

func traceSet(id ID, hash uint64) {
	a := describe(id)
	trace(fmt.Sprintf("    ijon %s %s: %s", a.Verb, a.Name, valuesOf(hash)))
}

// ofGroup is the key of a note that is shown later, when another enumeration may have had
// the same number.
func ofGroup(group ID, hash uint64, action bool) uint64 {
	if action {
		group = ^group
	}
	return fold(hash, uint64(group)<<32|0x67726F75)
}

func traceState(id ID, before, now, action uint64) {
	a := describe(id)
	line := fmt.Sprintf("    ijon %s %s: ", a.Verb, a.Name)
	if before != 0 {
		line += valuesOf(ofGroup(id, before, false)) + " => "
	}
	line += valuesOf(now)
	if action != 0 {
		line += " by " + valuesOf(ofGroup(id, action, true))
	}
	trace(line)
}

func traceSlot(id ID, by, ord uint64) {
	a := describe(id)
	trace(fmt.Sprintf("    ijon %s %s%s: %s", a.Verb, a.Name, bracketed(by), a.Format(ord)))
}

func traceAgreed(id ID, by, hash uint64) {
	a := describe(id)
	trace(fmt.Sprintf("    ijon %s %s%s: %s", a.Verb, a.Name, bracketed(by), valuesOf(hash)))
}

func traceHit(id ID) {
	a := describe(id)
	trace(fmt.Sprintf("    ijon %s %s: true", a.Verb, a.Name))
}

// traceBin shows a bin of a group that is new in the run. A property shows
// itself, when it is true.
func traceBin(bin uint32) {
	item, info := program.find(bin)
	if item.Group != "" && info.Kind != Info {
		trace(fmt.Sprintf("    ijon %s %s: %s", item.Kind, item.Title(), info.Name))
	}
}

// Format shows the value of a slot of annotation a, given in its ordered
// encoding, as the program saw it.
func (a Annotation) Format(ord uint64) string {
	if ord == 0 {
		return "never"
	}
	if ord != ^uint64(0) {
		ord--
	}
	switch a.Verb {
	case VerbCmp:
		return fmt.Sprint(64 - ord)
	case VerbBits, VerbStrDist:
		return fmt.Sprint(ord)
	case VerbAlways, VerbAgree:
		return fmt.Sprint(farthest - ord)
	case VerbSometimes:
		return fmt.Sprintf("gap %d", ^ord)
	case VerbDist:
		if a.Kind != KindFloat {
			return fmt.Sprint(^ord)
		}
	}
	if a.Verb == VerbMin || a.Verb == VerbStackMin || a.Verb == VerbDist {
		ord = ^ord
	}
	switch a.Kind {
	case KindInt:
		return fmt.Sprint(int64(ord ^ 1<<63))
	case KindFloat:
		if ord>>63 != 0 {
			return fmt.Sprint(math.Float64frombits(ord &^ (1 << 63)))
		}
		return fmt.Sprint(math.Float64frombits(^ord))
	}
	return fmt.Sprint(ord)
}
