//go:build go1.27

package calls

import (
	"bytes"
	"encoding"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// What the search draws. Few names make calls meet.
var (
	names     = []string{"n0", "n1"}
	payloads  = []string{"v0", "v1", longPayload, ""}
	operators = []string{"=", "!=", "<", ">"}
	anything  = []string{"v0", "1"}
	numbers   = []string{"1", "2", "10", largeNumber, "0", "-1"}
	sizes     = []string{largeSize, "1024", "1", "0", "-1"}
	ordinals  = []string{"0", "1", "2"}
	fractions = []string{"1", "0.5", "0"}
	booleans  = []string{"false", "true"}
	durations = []string{"1s", "200ms", "5s", "0s"}
	deadlines = []string{"20ms", "10s"}
	times     = []string{"+1s", "-1s", "+10s"}
)

// The greatest of the payloads, of the numbers and of the sizes.
const (
	longPayload = "x*5000"
	largeNumber = "1000"
	largeSize   = "100000"
)

// leaf returns the input for a place that is one argument, or nil.
func (s *signature) leaf(t reflect.Type, p place) input {
	values := s.givenValues(t, p, nil)
	given := values != nil
	switch {
	case given:
	case isScalar(t) || isReaderParameter(t):
		values = s.valuesFor(t, p)
	case (t.Kind() == reflect.Slice || t.Kind() == reflect.Array) && isScalar(t.Elem()):
		p.nonzero = false
		if values = s.valuesFor(t.Elem(), p); len(values) > 1 {
			values = union(values, values[0]+","+values[1])
		}
	default:
		return nil
	}
	i := s.scalar(t, p, values)
	if given {
		s.given = append(s.given, s.args[i].Name)
	}
	if p.optional {
		s.imply(i)
	}
	if r, err := s.referenceIn(values[0]); !p.optional && err == nil && r.pool != nil {
		if !r.pool.counter && !slices.Contains(s.makes, r.pool.name) {
			s.needs = r.pool.name
		}
	} else if !p.optional && isText(t) && !carrying.in(s.wordsOf(p.name)) {
		s.label = i
	}
	return func(c *call) reflect.Value {
		v, err := s.parse(t, c.texts[i], c.resolve)
		c.fail(err)
		return v
	}
}

// scalar adds the argument for a place, and returns its index.
func (s *signature) scalar(t reflect.Type, p place, values []string) int {
	cat := s.catalog
	return s.add(cluster.Arg{Name: p.path, Values: values, Optional: p.optional, Check: func(text string) error { return cat.checkText(t, text) }})
}

func (c *catalog) checkText(t reflect.Type, text string) error {
	_, err := c.parse(t, text, func(r reference) string { return r.resolve(nil) })
	return err
}

// givenValues returns those that the harness has for a place, or else some others.
func (s *signature) givenValues(t reflect.Type, p place, others []string) []string {
	given := s.matching(&s.values, p)
	if given == nil {
		return others
	}
	for _, text := range given.values {
		if err := s.checkText(t, text); err != nil && s.err == nil {
			s.err = fmt.Errorf("the value %q of %q does not fit %s.%s: %v (change it, or write a longer pattern)", text, given.text, s.op.name, p.path, err)
		}
	}
	return given.values
}

// isReaderParameter reports whether t is an interface that a reader of bytes has.
func isReaderParameter(t reflect.Type) bool {
	return t.Kind() == reflect.Interface && t.Implements(readerType) && reflect.TypeFor[readCloser]().Implements(t)
}

type readCloser struct{ *bytes.Reader }

func (readCloser) Close() error { return nil }

// valuesFor returns what the search draws for a place with a scalar type.
func (s *signature) valuesFor(t reflect.Type, p place) (values []string) {
	words := s.wordsOf(p.name)
	if len(p.name) < 3 && p.name != "id" && p.nested || strings.HasPrefix(p.name, "arg") && p.nested {
		words = s.wordsOf(p.owner) // as in WithLimit(n)
	}
	if t != durationType && t != timeType {
		words = append(words, s.wordsOf(nameOf(t))...)
	}
	var pools []*pool
	if (isInteger(t) || isText(t)) && t != durationType {
		pools = s.poolsFor(t, p, words)
	}
	for _, pool := range pools {
		values = append(values, pool.references()...)
	}
	others := s.literalsFor(t, words)
	if len(pools) > 0 && isInteger(t) {
		others = []string{"1", "0"}
	}
	for _, text := range others {
		if !isInteger(t) && !p.nonzero {
			values = append(values, text)
		} else if v, err := s.parse(t, text, nil); err == nil && !(p.nonzero && isEmpty(v)) {
			values = append(values, text)
		}
	}
	if len(values) == 0 {
		return others[:1]
	}
	return values
}

func isEmpty(v reflect.Value) bool { return v.IsZero() || v.Kind() == reflect.Slice && v.Len() == 0 }

// literalsFor returns values by a type, and by the words of its name and of the place.
func (c *catalog) literalsFor(t reflect.Type, words []string) []string {
	declared := nameOf(t) != ""
	switch consts := c.consts[t]; {
	case t == durationType, declared && t.Kind() == reflect.Int64 && timing.in(c.wordsOf(t.Name())):
		return durations
	case len(consts) > 1:
		values := make([]string, len(consts))
		for i, k := range consts {
			values[i] = k.Name
		}
		return values
	case t == timeType:
		return times
	case t == unixTimeType:
		return union(times, "1", "-1")
	case t.Kind() == reflect.Bool:
		return booleans
	case isAny(t):
		return anything
	case isFloat(t):
		return fractions
	case isInteger(t) && copies.in(words):
		return c.replicas()
	case isInteger(t) && sizing.in(words):
		return sizes
	case isInteger(t) && declared && (selecting.in(words) || hasMethod(t, "String")):
		return ordinals
	case isInteger(t):
		return numbers
	case !isText(t), carrying.in(words):
		return payloads
	case locating.has(lastOf(words)):
		return c.machines
	case len(words) == 1 && comparing.in(words):
		return operators
	}
	return names
}

// replicas returns the numbers of copies that the machines can keep, the most first.
func (c *catalog) replicas() (values []string) {
	for n := len(c.machines); n > 0; n-- {
		values = append(values, strconv.Itoa(n))
	}
	return values
}

// referenceIn returns the reference that a text is, which has no pool if it is none.
func (c *catalog) referenceIn(text string) (reference, error) {
	if !strings.HasPrefix(text, "@") {
		return reference{}, nil
	}
	return c.parseReference(text)
}

// parse returns the value of a type that a text stands for.
func (c *catalog) parse(t reflect.Type, text string, resolve func(reference) string) (reflect.Value, error) {
	if v, ok := c.constant(t, text); ok {
		return v, nil
	}
	v := reflect.New(t).Elem()
	if isInteger(t) || isText(t) {
		switch r, err := c.referenceIn(text); {
		case err == nil && r.pool != nil:
			text = resolve(r)
		case err != nil && isInteger(t):
			return v, err
		}
	}
	switch k := t.Kind(); {
	case k == reflect.Pointer && isScalar(t.Elem()):
		inner, err := c.parse(t.Elem(), text, resolve)
		v.Set(reflect.New(t.Elem()))
		v.Elem().Set(inner)
		return v, err
	case (k == reflect.Slice || k == reflect.Array) && isScalar(t.Elem()) && !isText(t):
		return c.parseList(t, text, resolve)
	case t == unixTimeType:
		return v, parseUnixTime(v, text)
	case isInteger(t):
		return v, c.parseInteger(v, text)
	}
	return v, parseInto(v, text)
}

// parseList reads elements with commas between them, which may be quoted as in CSV.
func (c *catalog) parseList(t reflect.Type, text string, resolve func(reference) string) (reflect.Value, error) {
	all := reflect.MakeSlice(reflect.SliceOf(t.Elem()), 0, 0)
	if text == "" {
		return asList(t, all), nil
	}
	texts, err := csv.NewReader(strings.NewReader(text)).Read()
	for i := 0; i < len(texts) && err == nil; i++ {
		var v reflect.Value
		v, err = c.parse(t.Elem(), texts[i], resolve)
		all = reflect.Append(all, v)
	}
	return asList(t, all), err
}

func (c *catalog) parseInteger(v reflect.Value, text string) error {
	t := v.Type()
	if d, err := time.ParseDuration(text); err == nil && t.Kind() == reflect.Int64 && nameOf(t) != "" {
		v.SetInt(int64(d))
	} else if t == durationType {
		return errors.New("not a duration such as 1.5s")
	} else if n, err := strconv.ParseInt(text, 0, t.Bits()); err == nil && isSigned(t) {
		v.SetInt(n)
	} else if n, err := strconv.ParseUint(text, 0, t.Bits()); err == nil && isUnsigned(t) {
		v.SetUint(n)
	} else {
		var declared []string
		for _, k := range c.consts[t] {
			declared = append(declared, k.Name)
		}
		return errors.New(spell.Hint(text, declared) + "not a value of " + t.String())
	}
	return nil
}

// parseInto sets a value that is neither an integer nor a list.
func parseInto(v reflect.Value, text string) error {
	t := v.Type()
	switch unmarshaler, ok := v.Addr().Interface().(encoding.TextUnmarshaler); {
	case t == timeType && (strings.HasPrefix(text, "+") || strings.HasPrefix(text, "-")):
		d, err := time.ParseDuration(text)
		v.Set(reflect.ValueOf(time.Now().Add(d)))
		return err
	case t.Kind() == reflect.Bool:
		b, err := strconv.ParseBool(text)
		v.SetBool(b)
		return err
	case isFloat(t):
		f, err := strconv.ParseFloat(text, t.Bits())
		v.SetFloat(f)
		return err
	case ok && t.Kind() != reflect.String && !slices.Contains(names, text) && !slices.Contains(payloads, text):
		return unmarshaler.UnmarshalText([]byte(text))
	case isText(t), isAny(t), isReaderParameter(t):
		return parseText(v, text)
	}
	return json.Unmarshal([]byte(text), v.Addr().Interface())
}

// parseText sets a string, bytes, a reader, or an empty interface. "ab*3" is "ababab".
func parseText(v reflect.Value, text string) error {
	if i := strings.LastIndexByte(text, '*'); i > 0 {
		if n, err := strconv.ParseUint(text[i+1:], 10, 64); err == nil && n > maxBytes/uint64(i) {
			return fmt.Errorf("more than %d bytes", maxBytes)
		} else if err == nil {
			text = strings.Repeat(text[:i], int(n))
		}
	}
	if isAny(v.Type()) {
		if n, err := strconv.Atoi(text); err == nil {
			v.Set(reflect.ValueOf(n))
			return nil
		}
	}
	switch {
	case isAny(v.Type()), v.Kind() == reflect.String:
		v.Set(reflect.ValueOf(text).Convert(v.Type()))
	case isText(v.Type()):
		v.Set(asList(v.Type(), reflect.ValueOf([]byte(text))))
	default:
		v.Set(reflect.ValueOf(readCloser{bytes.NewReader([]byte(text))}))
	}
	return nil
}
