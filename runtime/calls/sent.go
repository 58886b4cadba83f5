//go:build go1.26

package calls

import (
	"encoding/base64"
	"encoding/hex"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/ijongo/ijongo/runtime/internal/constants"
	"github.com/ijongo/ijongo/runtime/internal/defaults"
	"github.com/ijongo/ijongo/runtime/internal/view"
)

// This file recognizes in answers what the calls of a run have sent, which is never noise.

// isDistinctive reports whether the text of an argument is unlikely to be in an answer by chance. A number is
// not, and neither is a name that the search has taken from the server's own code.
func isDistinctive(text string) bool {
	_, err := time.ParseDuration(text)
	return strings.Trim(text, "-0123456789.") != "" && err != nil && text != "true" && text != "false" &&
		(slices.Contains(names, text) || !slices.Contains(constants.Names(), text))
}

// decoders undo the encodings in which servers return values.
var decoders = []func(string) ([]byte, error){
	func(plain string) ([]byte, error) { return []byte(plain), nil },
	base64.StdEncoding.DecodeString, base64.URLEncoding.DecodeString, base64.RawURLEncoding.DecodeString, hex.DecodeString,
}

// sentIn returns the texts that calls have sent, and that a text is or has as words, perhaps encoded.
func (s *session) sentIn(text string) string {
	if whole := quoted(text); s.sent[whole] {
		return whole
	} else if !defaults.NarrowMasks.On() {
		return ""
	}
	found := view.Set{}
	words := strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	for _, word := range append(words, text) {
		for _, decode := range decoders {
			if plain, err := decode(word); err == nil && s.sent[quoted(string(plain))] {
				found[quoted(string(plain))] = true
			}
		}
	}
	return strings.Join(found.Sorted(), " ")
}

// A source is a parameter or a field with which calls about one object send a value.
type source struct{ name, object string }

// noteValues keeps the values that a call has sent. A time is as distinctive as a text.
func (s *session) noteValues(m *move, c *call) {
	if !defaults.NarrowMasks.On() {
		return
	}
	c.state.Lock()
	inputs := c.inputs
	c.state.Unlock()
	s.mu.Lock()
	defer s.mu.Unlock()
	defer func() { _ = recover() }() // a getter may panic on a message that the search has made; its values stay unknown
	for _, args := range inputs {
		for i, arg := range args {
			eachScalar(arg, m.name+"."+strconv.Itoa(i+1), func(name string, v reflect.Value) {
				text := scalarText(v)
				if s.latest[source{name, c.label}] = text; v.Type() == timeType && !v.IsZero() {
					s.sent[text] = true
				}
			})
		}
	}
}

// eachScalar calls f for the scalars in a value, with the names of the fields on their way.
func eachScalar(v reflect.Value, name string, f func(name string, v reflect.Value)) {
	const mostFields = 8
	switch t := v.Type(); {
	case isNil(v) || strings.Count(name, ".") > mostFields || isActive(t):
	case isScalar(t):
		f(name, v)
	case isPlainPointer(t):
		eachScalar(v.Elem(), name, f)
	case t.Kind() == reflect.Slice && v.Len() > 0:
		eachScalar(v.Index(0), name+".", f)
	case t.Kind() == reflect.Map && v.Len() == 1:
		eachScalar(v.MapIndex(v.MapKeys()[0]), name+".", f)
	default:
		for _, m := range membersOf(t) {
			eachScalar(m.get(v), name+"."+m.Name, f)
		}
	}
}

// Sources is part of [view.Client].
func (s *session) Sources(place, value string) (all []string) {
	for from, text := range s.latest {
		if (text == value || isSameNumber(text, value)) && strings.Contains(place, from.object) {
			all = union(all, from.name)
		}
	}
	slices.Sort(all)
	return all
}

// isSameNumber reports whether two scalars of a view are one number, which either may have as a text.
func isSameNumber(a, b string) bool {
	x, errA := strconv.ParseFloat(strings.Trim(a, `"`), 64)
	y, errB := strconv.ParseFloat(strings.Trim(b, `"`), 64)
	return errA == nil && errB == nil && x == y
}
