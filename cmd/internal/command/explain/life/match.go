package life

import (
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"iter"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A value is one that clients have written.
type value struct {
	wire.Value
	followed bool
	spots    []*spot // if it is followed, in the order of their steps
}

// A form is a way to encode a value.
type form struct {
	name   string
	binary bool                     // its neighbors do not matter
	encode func(text string) []byte // nil if it has no such form
}

var plain = &form{encode: func(text string) []byte { return []byte(text) }}

var forms = []*form{
	plain,
	{name: "base64", encode: func(text string) []byte { return base64.RawStdEncoding.AppendEncode(nil, []byte(text)) }},
	{name: "hexadecimal", encode: func(text string) []byte { return hex.AppendEncode(nil, []byte(text)) }},
	{name: "float64", binary: true, encode: floatIn(binary.BigEndian)},
	{name: "float64", binary: true, encode: floatIn(binary.LittleEndian)},
}

// floatIn encodes the number at the end of a value. As an integer it would also match indexes and counts.
func floatIn(order binary.AppendByteOrder) func(string) []byte {
	return func(text string) []byte {
		n, err := strconv.Atoi(text[len(strings.TrimRight(text, "0123456789")):])
		if err != nil || n == 0 {
			return nil
		}
		return order.AppendUint64(nil, math.Float64bits(float64(n)))
	}
}

// A pattern is a value in a form.
type pattern struct {
	*value
	form *form
	size int
}

// A matcher finds all patterns in one pass, by two bytes of each.
type matcher struct {
	shapes   [1 << 16][]shape
	patterns map[string][]pattern
	longest  int
}

// A shape is the size of some patterns, and where they have their two bytes.
type shape struct{ anchor, size int }

func newMatcher(values []*value) *matcher {
	m := &matcher{patterns: map[string][]pattern{}}
	for _, v := range values {
		for _, f := range forms {
			b := f.encode(v.Text)
			if len(b) < shortest {
				continue
			}
			zeros := len(b) - len(strings.TrimLeft(string(b), "\x00")) // they would match all over a file
			s := shape{min(zeros, len(b)-2), len(b)}
			if known := &m.shapes[binary.BigEndian.Uint16(b[s.anchor:])]; !slices.Contains(*known, s) {
				*known = append(*known, s)
			}
			m.patterns[string(b)] = append(m.patterns[string(b)], pattern{v, f, len(b)})
			m.longest = max(m.longest, len(b))
		}
	}
	return m
}

// shortest is the size of the shortest value that can be followed.
const shortest = 2

// all returns the patterns in data with their offsets.
func (m *matcher) all(data []byte) iter.Seq2[int, pattern] {
	return func(yield func(int, pattern) bool) {
		for i := 0; i+1 < len(data); i++ {
			for _, s := range m.shapes[binary.BigEndian.Uint16(data[i:])] {
				at := i - s.anchor
				if at < 0 || at+s.size > len(data) {
					continue
				}
				for _, p := range m.patterns[string(data[at:at+s.size])] {
					if !yield(at, p) {
						return
					}
				}
			}
		}
	}
}

// A match is a pattern among other bytes.
type match struct {
	pattern
	data     []byte
	at       int
	from, to int           // the part of data that was written together with it
	when     time.Duration // at which its first byte was written
}

// A grade says how likely a match is to be the value.
type grade int

const (
	other  grade = iota // it is the beginning of another value
	random              // it is among random bytes
	inWord              // it is part of a longer word
	alone
)

func (m *matcher) grade(x *match) grade {
	before, after := x.data[min(x.from, x.at):x.at], x.data[x.at+x.size:max(x.to, x.at+x.size)]
	switch counted := len(before) > 0 && isLength(before[len(before)-1], x.size); {
	case x.form.binary:
		return alone
	case m.beginsAnother(x) && !(counted && x.size < '\t'): // from there on, a length may be a separator
		return other
	case counted:
		return alone
	case x.size < unmistakable && isRandom(x.data[max(0, x.at-margin):min(len(x.data), x.at+margin)]):
		return random
	case len(before) > 0 && isWord(before[len(before)-1]) && isText(before[max(0, len(before)-3):]),
		len(after) > 0 && isWord(after[0]) && isText(ordered.Head(after, 3)):
		return inWord
	}
	return alone
}

// beginsAnother reports whether a longer value is there, which had been written by then.
func (m *matcher) beginsAnother(x *match) bool {
	for end := x.at + x.size + 1; end <= min(len(x.data), x.at+m.longest) && isText(x.data[end-1:end]); end++ {
		for _, p := range m.patterns[string(x.data[x.at:end])] {
			if p.form == x.form && p.Began <= x.when {
				return true
			}
		}
	}
	return false
}

// A context is the bytes around a match, which tell one use of them from another.
type context struct {
	neighbors [2]byte
	before    [3]byte // the first of them
}

func (x *match) context() context {
	at := func(i int) byte {
		if i < 0 || i >= len(x.data) {
			return 0
		}
		return x.data[i]
	}
	return context{[2]byte{at(x.at - 1), at(x.at + x.size)}, [3]byte{at(x.at - 4), at(x.at - 3), at(x.at - 2)}}
}

// isLength reports whether a byte gives the size of a string, plainly or as in MessagePack.
func isLength(c byte, size int) bool { return size < 32 && (int(c) == size || int(c) == 0xa0+size) }

func isWord(c byte) bool { return '0' <= c && c <= '9' || 'a' <= c|0x20 && c|0x20 <= 'z' }

func isText(b []byte) bool {
	return !slices.ContainsFunc(b, func(c byte) bool { return (c < ' ' || c > '~') && c != '\n' && c != '\r' })
}

const (
	margin       = 32 // bytes on each side of a match that are looked at
	unmistakable = 5  // so many random bytes are a certain value once in a terabyte
)

// isRandom reports whether bytes look encrypted or compressed: few repeat, and many are not ASCII.
func isRandom(b []byte) bool {
	var seen [256]bool
	distinct, high := 0, 0
	for _, c := range b {
		high += int(c >> 7)
		if !seen[c] {
			seen[c] = true
			distinct++
		}
	}
	return len(b) >= margin/2 && 3*distinct >= 2*len(b) && 4*high >= len(b)
}
