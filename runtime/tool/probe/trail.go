//go:build go1.27

package probe

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
)

// The trail has the operands that were hashed last. An annotation gets only a hash, and the trail turns the
// hash of a new value back into text. The notes of a timeline do that too, but are too slow for every run.
//
// Like the edge counters, the trail has no lock, which would hide the program's races from the race detector.
// If goroutines overwrite each other's operands, a value is shown as its hash.
var trail struct {
	on       bool
	next     uint32
	operands [trailLength]operand
}

const trailLength = 64

// An operand is one value of a tuple.
type operand struct {
	before, after uint64       // the hash of the tuple without and with the operand
	kind          reflect.Kind // Bool, Int, Uint, Float64, String, or Interface for any other value
	bits          uint64       // the number, or the length of the string
	text          [40]byte     // the start of the string
	enum          bool         // typ has a String method
	boxed         bool         // the hash includes typ
	typ           reflect.Type
}

// leave adds an operand to the trail.
//
//go:norace
func leave(before, after uint64, kind reflect.Kind, bits uint64) *operand {
	trail.next++
	o := &trail.operands[trail.next%trailLength]
	o.before = before
	o.after = after
	o.kind = kind
	o.bits = bits
	o.enum = false
	o.boxed = false
	return o
}

//go:norace
func leaveString(before, after uint64, s string) *operand {
	o := leave(before, after, reflect.String, uint64(len(s)))
	for i := 0; i < len(s) && i < len(o.text); i++ { // the race detector would see a call of copy
		o.text[i] = s[i]
	}
	return o
}

// leaveEnum gives a type to the integer that was hashed last.
//
//go:norace
func leaveEnum(hash uint64, t reflect.Type) {
	if o := &trail.operands[trail.next%trailLength]; o.after == hash {
		o.typ = t
		o.enum = true
	}
}

//go:norace
func leaveAny(before, after uint64, v reflect.Value) {
	var o *operand
	switch kind := v.Kind(); {
	case kind == reflect.Invalid:
		leave(before, after, reflect.Interface, 0)
		return
	case kind == reflect.Bool:
		o = leave(before, after, kind, bitOf(v.Bool()))
	case kind <= reflect.Int64:
		o = leave(before, after, reflect.Int, uint64(v.Int()))
	case kind <= reflect.Uintptr:
		o = leave(before, after, reflect.Uint, v.Uint())
	case kind == reflect.String:
		o = leaveString(before, after, v.String())
	default:
		o = leave(before, after, reflect.Interface, 0)
	}
	o.typ = v.Type()
	o.boxed = true
}

// operandsOf returns the operands of the tuple with a hash, or nil if the trail does not have them all.
func operandsOf(hash uint64) (tuple []operand) {
	all, last := copyTrail()
	for age := uint32(0); age < trailLength && hash != Hash; age++ {
		if o := all[(last-age)%trailLength]; o.after == hash && o.intact() {
			tuple = append([]operand{o}, tuple...)
			hash = o.before
		}
	}
	if hash != Hash {
		return nil
	}
	return tuple
}

//go:norace
//go:noinline
func copyTrail() (all [trailLength]operand, last uint32) { return trail.operands, trail.next }

// intact reports whether the operand gives its hash, as far as the trail has its value.
func (o *operand) intact() bool {
	switch {
	case o.boxed, o.truncated():
		return true
	case o.kind == reflect.String:
		return hashing.Text(o.before, string(o.text[:o.bits])) == o.after
	}
	return o.kind != reflect.Invalid && fold(o.before, o.bits) == o.after
}

func (o *operand) truncated() bool { return o.kind == reflect.String && o.bits > uint64(len(o.text)) }

// String calls the String method of an enumeration. A value that is not shown in full ends with its hash, so
// that different values have different texts.
func (o *operand) String() string {
	text := o.plain()
	switch {
	case o.boxed && o.kind == reflect.Interface:
		return fmt.Sprintf("%v%s", o.typ, hashTag(o.after))
	case o.boxed:
		return fmt.Sprintf("%v(%s)", o.typ, text)
	case o.enum:
		if name := nameOf(o.typ, o.bits); name != "" && name != text {
			return name + "(" + text + ")"
		}
	}
	return text
}

func (o *operand) plain() string {
	switch o.kind {
	case reflect.Bool:
		return strconv.FormatBool(o.bits != 0)
	case reflect.Int:
		return strconv.FormatInt(int64(o.bits), 10)
	case reflect.Uint:
		return strconv.FormatUint(o.bits, 10)
	case reflect.Float64:
		return fmt.Sprint(math.Float64frombits(o.bits))
	case reflect.String:
		if o.truncated() {
			return strconv.Quote(string(o.text[:])) + "…" + hashTag(o.after)
		}
		return strconv.Quote(string(o.text[:o.bits]))
	}
	return "nil"
}

func hashTag(hash uint64) string { return fmt.Sprintf("#%08x", uint32(hash^hash>>32)) }

// tupleText returns the text of a tuple with a hash, as in "(Leader(2), true)".
func tupleText(hash uint64, tuple []operand) string {
	var parts []string
	for i := range tuple {
		parts = append(parts, tuple[i].String())
	}
	switch {
	case len(parts) > 1:
		return "(" + strings.Join(parts, ", ") + ")"
	case len(parts) == 1:
		return parts[0]
	case isInteger(hash): // a harness has passed a number in place of a hash
		return strconv.FormatUint(hash, 10)
	}
	return hashTag(hash)
}

func bitOf(v bool) uint64 {
	if v {
		return 1
	}
	return 0
}

// ValueNames returns the tuple that has just been hashed, as a scenario writes it: with the numbers of its
// enumerations, and with their names. It leaves no trace in the run.
func (Run) ValueNames(hash uint64) (plain, named string) {
	tuple := operandsOf(hash)
	if len(tuple) == 0 {
		text := tupleText(hash, nil)
		return text, text
	}
	before := slices.Clone(Counters())
	defer copy(Counters(), before)
	var numbers, names []string
	for i := range tuple {
		o := &tuple[i]
		number := o.word()
		name := ""
		if o.enum {
			aside(func() { name = nameOf(o.typ, o.bits) })
		}
		if name == "" {
			name = number
		}
		numbers = append(numbers, number)
		names = append(names, name)
	}
	return strings.Join(numbers, ", "), strings.Join(names, ", ")
}

// word returns the operand without the name of an enumeration, and a short string without quotes.
func (o *operand) word() string {
	switch {
	case o.boxed:
		return o.String()
	case o.kind == reflect.String && o.bits > 0 && !o.truncated():
		return string(o.text[:o.bits])
	}
	return o.plain()
}
