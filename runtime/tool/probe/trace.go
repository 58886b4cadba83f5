//go:build go1.27

package probe

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
)

// trace receives the timeline of the run while it is not nil.
var trace func(line string)

// Trace sends the timeline of the runs that follow to f, one line a call,
// without a newline: what the harness logs, and under it, indented, the
// annotations that fired. A nil f ends it. Call it between runs.
func Trace(f func(line string)) {
	trace, noting = f, f != nil || wanted.texts
	notes.text, notes.firsts = nil, nil
}

// noting is whether notes are taken.
var noting bool

// notes remembers what was hashed while there is a timeline, because a set or inc
// gets only the hash.
var notes struct {
	sync.Mutex
	text   map[uint64]hashed
	firsts map[[2]uint64]string // the first values of [Agree], by key and hash
}

// A hashed is the text of a tuple.
type hashed struct {
	plain      string // with numbers for enumerations, as scenarios have it
	named      string // with their names instead; "" if that is the same
	head, last string // as the timeline has it: all values but the last, and that one
}

func (t hashed) String() string { return t.head + t.last }

func hashedText(text string) hashed { return hashed{plain: text, last: text} }

// maxNotes bounds the notes of a run that hashes much else.
const maxNotes = 1 << 16

// note remembers that out is the hash h with v folded in.
func note(h, out uint64, v any) { asideUnlessHeard(func() { takeNote(h, out, v) }) }

func takeNote(h, out uint64, v any) {
	notes.Lock()
	defer notes.Unlock()
	if notes.text == nil || len(notes.text) == maxNotes {
		notes.text = make(map[uint64]hashed)
	}
	t := hashedText(fmt.Sprint(v))
	if before, ok := notes.text[h]; ok && h != Hash {
		if before.named != "" {
			t.named = before.named + ", " + t.plain
		}
		t.plain, t.head = before.plain+", "+t.plain, before.String()+", "
	}
	notes.text[out] = t
}

// noteName gives the last value of a tuple, which is a number, a name.
func noteName(hash uint64, name string) {
	notes.Lock()
	defer notes.Unlock()
	if t, ok := notes.text[hash]; ok && name != "" && name != t.last && !strings.HasSuffix(t.last, ")") {
		if t.named == "" {
			t.named = t.plain
		}
		t.named = strings.TrimSuffix(t.named, t.last) + name
		t.last = name + " (" + t.last + ")"
		notes.text[hash] = t
	}
}

// noteKey remembers that out is the hash of a tuple for a key.
func noteKey(hash, out, by uint64) {
	asideUnlessHeard(func() { noteAround(hash, out, "["+keyText(by)+"] ", "") })
}

// noteContext remembers that out is the hash of a tuple in a context.
func noteContext(hash, out, context uint64) {
	asideUnlessHeard(func() { noteAround(hash, out, "", fmt.Sprintf(" in context #%04x", uint16(context))) })
}

// noteOfGroup remembers a tuple for the later lines of a group.
func noteOfGroup(group ID, hash uint64, action bool) {
	aside(func() { noteAround(hash, ofGroup(group, some(hash), action), "", "") })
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

func valuesOf(hash uint64) string { return hashedOf(hash).String() }

func namedValuesOf(hash uint64) (named string) {
	aside(func() { named = hashedOf(hash).named })
	return named
}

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

// shown has the operands of the condition of an always that is about to fail.
var shown struct {
	sync.Mutex
	list []string
}

// Show notes the value of an operand, by its hash, for the message of the next [Always] that fails. It is
// called only while there is a timeline, and returns true.
func Show(operand string, hash uint64) bool {
	text := operand + " = " + valuesOf(hash)
	shown.Lock()
	defer shown.Unlock()
	if !slices.Contains(shown.list, text) {
		shown.list = append(shown.list, text)
	}
	return true
}

// takeShown returns a line with the operands that Show has noted, or "".
func takeShown() string {
	shown.Lock()
	defer shown.Unlock()
	if len(shown.list) == 0 {
		return ""
	}
	text := "\nhere " + strings.Join(shown.list, ", ")
	shown.list = nil
	return text
}

// Tracing reports whether [Logf] has any effect, so that a harness can skip
// formatting.
func Tracing() bool { return trace != nil }

// Logf adds a line to the timeline.
func Logf(format string, args ...any) {
	if trace != nil {
		tracef(format, args...)
	}
}

func tracef(format string, args ...any) {
	if raceEnabled {
		defer Hide()()
	}
	aside(func() { trace(fmt.Sprintf(format, args...)) })
}

// traceValue shows what an annotation has, for a key or for 0.
func traceValue(id ID, by uint64, value func(a Annotation) string) {
	aside(func() {
		a := describe(id)
		trace(fmt.Sprintf("    ijon %s %s%s: %s", a.Verb, a.Name, bracketed(by), value(a)))
	})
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
	traceValue(id, 0, func(Annotation) (text string) {
		if before != 0 {
			text = valuesOf(ofGroup(id, before, false)) + " => "
		}
		text += valuesOf(now)
		if action != 0 {
			text += " by " + valuesOf(ofGroup(id, action, true))
		}
		return text
	})
}

func traceSlot(id ID, by, ord uint64) {
	traceValue(id, by, func(a Annotation) string { return a.Format(ord) })
}

func traceTuple(id ID, by, hash uint64) {
	traceValue(id, by, func(Annotation) string { return valuesOf(hash) })
}

func traceHit(id ID) { traceValue(id, 0, func(Annotation) string { return "true" }) }

// traceBin shows a bin of a group that is new in the run. A property shows
// itself, when it is true.
func traceBin(bin uint32) {
	aside(func() {
		if item, info := program.find(bin); item.Group != "" && info.Kind != Info {
			trace(fmt.Sprintf("    ijon %s %s: %s", item.Kind, item.Title(), info.Name))
		}
	})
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
	case VerbAlways, VerbAgree, VerbEventually:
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
