//go:build go1.27

package calls

import (
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/ijongo/ijongo/runtime/internal/common/constants"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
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
func (s *session) noteValues(m *op, c *call) {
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
				if m.role != reads && m.role != movesLeader {
					s.keepValue(c, v)
				}
			})
		}
	}
}

// A sentValue is a scalar that a call about an object has sent, as plainValue returns it.
type sentValue struct{ object, text string }

// keepValue keeps a scalar that a call has sent, in each unit in which a server may return it. It leaves out the
// names of machines and of the object, which also occur in noise such as the name of a leader.
func (s *session) keepValue(c *call, v reflect.Value) {
	text := plainValue(scalarText(v))
	if text == c.label || slices.Contains(s.machines, text) || s.isEcho(c, text) {
		return
	}
	forms := []any{text}
	switch x := v.Interface().(type) {
	case time.Time:
		forms = append(forms, x.Unix(), x.UnixMilli(), x.UnixNano(), x.UTC().Format(time.RFC3339))
	case time.Duration:
		forms = append(forms, x.Seconds(), x.Milliseconds(), x.Nanoseconds())
		if looksMeasured(x) {
			s.sent[text] = true
		}
	}
	for _, form := range forms {
		value := sentValue{c.label, plainValue(fmt.Sprint(form))}
		if !slices.Contains(s.values, value) {
			s.values = append(s.values, value)
		}
	}
}

// isEcho reports whether a call has only sent back an ID or a counter that a server has chosen.
func (s *session) isEcho(c *call, text string) bool {
	return slices.ContainsFunc(c.texts, func(arg string) bool {
		r, _ := s.referenceIn(arg) // a text that is no reference has no pool
		return r.pool != nil && slices.ContainsFunc(s.identifiers[r.pool], func(id string) bool { return plainValue(id) == text })
	})
}

// HasSent is part of [view.Client].
func (s *session) HasSent(place, value string) bool {
	var ofObject, ofAny, namesObject bool
	text := plainValue(value)
	for _, sent := range s.values {
		isSent := sent.text == text
		isAbout := strings.Contains(place, sent.object)
		ofAny = ofAny || isSent
		ofObject = ofObject || isSent && isAbout
		namesObject = namesObject || isAbout && sent.object != ""
	}
	return ofObject || ofAny && !namesObject // as with the elements of a list that have no names
}

// plainValue returns the same text for a number of any type, and for a string with that number.
func plainValue(text string) string {
	text = strings.Trim(text, `"`)
	if x, err := strconv.ParseFloat(text, 64); err == nil {
		return strconv.FormatFloat(x, 'f', -1, 64)
	}
	return text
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
	case t.Kind() == reflect.Slice || t.Kind() == reflect.Array:
		for i := v.Len() - 1; i >= 0; i-- { // so the first element counts as the latest value
			eachScalar(v.Index(i), name+".", f)
		}
	case t.Kind() == reflect.Map:
		for key, value := range v.Seq2() {
			eachScalar(key, name+".key", f)
			eachScalar(value, name+".", f)
		}
	default:
		for _, m := range membersOf(t) {
			eachScalar(m.get(v), name+"."+m.Name, f)
		}
	}
}

// Sources is part of [view.Client].
func (s *session) Sources(place, value string) (all []string) {
	for from, text := range s.latest {
		if plainValue(text) == plainValue(value) && strings.Contains(place, from.object) {
			all = union(all, from.name)
		}
	}
	slices.Sort(all)
	return all
}
