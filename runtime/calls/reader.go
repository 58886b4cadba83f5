//go:build go1.27

package calls

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"io"
	"reflect"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/view"
)

// A reader turns the results of a call into nodes of a view. It reads their streams to the end.
type reader struct{ *call }

// Bounds of a result.
const (
	maxViewDepth = 12
	longestText  = 80 // a longer one is shown by its beginning and a hash
)

// tuple fills a node with the results of a call, or with the values of an iterator.
func (r reader) tuple(n *view.Node, values []reflect.Value, depth int) error {
	if len(values) == 1 {
		return r.value(n, values[0], depth)
	}
	for i, v := range values {
		suffix := "." + strconv.Itoa(i+1)
		if err := r.value(n.Add(suffix, n.Field+suffix), v, depth); err != nil {
			return err
		}
	}
	return nil
}

// value fills a node with a value.
func (r reader) value(n *view.Node, v reflect.Value, depth int) (err error) {
	switch t := v.Type(); {
	case isNil(v):
		n.Text, n.Traits = "nil", n.Traits|view.Zero
	case depth > maxViewDepth, t == r.client, t == contextType:
	case t.Kind() == reflect.Interface && t != errorType && len(r.gettersOf(t)) == 0 && !isReader(t) && !isStream(t):
		return r.value(n, v.Elem(), depth+1)
	case isScalar(t), t == errorType:
		r.scalar(n, v)
	case isPlainPointer(t):
		return r.value(n, v.Elem(), depth+1)
	case isReader(t):
		return r.content(n, v.Interface().(io.Reader))
	case isStream(t), isIterator(t), t.Kind() == reflect.Chan, t.Kind() == reflect.Slice, t.Kind() == reflect.Array, t.Kind() == reflect.Map:
		err = r.elements(n, v, depth+1)
	default:
		err = r.object(n, v, depth+1)
	}
	if n.Text == "" && allZero(n.Parts) {
		n.Traits |= view.Zero
	}
	return err
}

// isPlainPointer reports whether a type points to something without fields of its own, such as a number or a time.
func isPlainPointer(t reflect.Type) bool {
	return t.Kind() == reflect.Pointer && (t.Elem().Kind() != reflect.Struct || t.Elem() == timeType)
}

func allZero(parts []*view.Node) bool {
	for _, part := range parts {
		if !part.Has(view.Zero) {
			return false
		}
	}
	return true
}

func (r reader) scalar(n *view.Node, v reflect.Value) {
	if isEmpty(v) {
		n.Traits |= view.Zero
	}
	n.Text = scalarText(v)
	switch x := v.Interface().(type) {
	case time.Time:
		if !x.IsZero() {
			n.Traits |= view.Clock
		}
		if time.Until(x) > 0 {
			n.Traits |= view.Deadline
		}
	case time.Duration:
		if looksMeasured(x) {
			n.Traits |= view.Clock
		}
	}
	if n.Has(view.Clock) && r.sent[n.Text] {
		n.Sent = n.Text
	}
	if isText(v.Type()) && !isEmpty(v) {
		text := textIn(v)
		if n.Sent = r.sentIn(text); strings.Contains(text, "\n") && n.Sent != n.Text { // lines are a list, which has no order
			lines := strings.Split(text, "\n")
			slices.Sort(lines)
			n.Text = quoted(strings.Join(lines, "\n"))
		}
	}
}

func looksMeasured(d time.Duration) bool { return d%time.Millisecond != 0 }

// scalarText returns a scalar as a view has it.
func scalarText(v reflect.Value) string {
	switch x := v.Interface().(type) {
	case time.Time:
		return x.UTC().Format(time.RFC3339Nano)
	case error:
		return quoted(x.Error())
	}
	if isText(v.Type()) {
		return quoted(textIn(v))
	}
	return fmt.Sprint(v.Interface())
}

// textIn returns a string, or the bytes of a slice or an array.
func textIn(v reflect.Value) string {
	if v.Kind() == reflect.String {
		return v.String()
	}
	b := make([]byte, v.Len())
	reflect.Copy(reflect.ValueOf(b), v)
	return string(b)
}

// quoted returns a text as a view has it.
func quoted(text string) string {
	if len(text) <= longestText {
		return strconv.Quote(text)
	}
	h := fnv.New64a()
	io.WriteString(h, text)
	return fmt.Sprintf("%.20q... (%d bytes, hash %x)", text, len(text), h.Sum64())
}

func (r reader) content(n *view.Node, from io.Reader) error {
	text, err := io.ReadAll(io.LimitReader(from, maxBytes))
	if closer, ok := from.(io.Closer); ok {
		closer.Close() // the text is whole, or err says why not
	}
	if len(text) == maxBytes {
		n.Traits |= view.Cut
	}
	r.scalar(n, reflect.ValueOf(text))
	return err
}

// object reads the fields of a struct. Of one that has none, and of an interface, it reads the getters.
func (r reader) object(n *view.Node, v reflect.Value, depth int) error {
	t := v.Type()
	for _, m := range membersOf(t) {
		if isActive(m.result()) || m.result().Kind() == reflect.Chan || m.result().Kind() == reflect.Func {
			continue
		}
		if err := r.value(n.Add("."+m.Name, join(ownerName(t, n.Field), m.Name)), m.get(v), depth); err != nil {
			return err
		}
	}
	for _, f := range r.gettersOf(t) {
		if err := r.value(n.Add("."+f.name+"()", join(nameOf(t), f.name)+"()"), v.MethodByName(f.name).Call(nil)[0], depth); err != nil {
			return err
		}
	}
	if s, ok := v.Interface().(fmt.Stringer); ok && len(n.Parts) == 0 && !isMessage(t) {
		n.Text = quoted(s.String())
	}
	for _, f := range methodsOf(t) {
		if f.isErr() {
			return errorIn(v.MethodByName(f.name).Call(nil))
		}
	}
	return nil
}

// ownerName returns what the fields of a struct are named after: its type, or, if that has no name, the field
// or call that has the struct.
func ownerName(t reflect.Type, field string) string { return cmp.Or(nameOf(t), field) }

// gettersOf returns the methods by which a value of the client's project shows what it has, if it has no fields.
func (c *catalog) gettersOf(t reflect.Type) (getters []function) {
	if !slices.Contains(c.owners, ownerOf(t)) || isMessage(t) || isScalar(t) || len(fieldsOf(t)) > 0 {
		return nil
	}
	for _, f := range methodsOf(t) {
		words := c.wordsOf(f.name)
		if !f.isGetter() || f.isRemote() || f.mayFail() || f.name == "String" || consuming.in(words) || changing.in(words) {
			continue
		}
		if out := f.out[0]; out != t && !isActive(out) && (out.Kind() != reflect.Chan || f.isChannel() && out.Elem().Size() > 0) {
			getters = append(getters, f)
		}
	}
	return getters
}

// elements reads a list, a map or a stream.
func (r reader) elements(n *view.Node, v reflect.Value, depth int) (err error) {
	add := func(key string, values ...reflect.Value) bool {
		if err = errorIn(values); err != nil {
			return false
		}
		if last := len(values) - 1; last > 0 && values[last].Type() == errorType {
			values = values[:last]
		}
		element := n.Add("", n.Field+"[]")
		if err = r.tuple(element, values, depth); key == "" {
			key = identity(element, r.catalog)
		}
		if element.Key = "[" + key + "]"; r.sentIn(key) != "" || slices.Contains(r.machines, key) {
			element.Traits |= view.Keyed
		}
		return err == nil && len(n.Parts) < maxElements
	}
	var ended error
	switch t := v.Type(); {
	case isStream(t):
		ended = receiveAll(v, add)
	case isIterator(t):
		v.Call([]reflect.Value{reflect.MakeFunc(t.In(0), func(values []reflect.Value) []reflect.Value {
			return []reflect.Value{reflect.ValueOf(len(values) > 0 && add("", values...))}
		})})
	case t.Kind() == reflect.Chan:
		ended = r.drain(v, add)
	case t.Kind() == reflect.Map:
		keys := v.MapKeys()
		sort.Slice(keys, func(i, j int) bool { return fmt.Sprint(keys[i]) < fmt.Sprint(keys[j]) })
		for i := 0; i < len(keys) && add(strings.Trim(quoted(fmt.Sprint(keys[i])), `"`), v.MapIndex(keys[i])); {
			i++
		}
	default:
		for i := 0; i < v.Len() && add("", v.Index(i)); {
			i++
		}
	}
	if len(n.Parts) == maxElements { // which ones those are depends on an order that is not promised
		n.Parts, n.Text = nil, fmt.Sprintf("%d elements or more", maxElements)
		n.Traits |= view.Cut
	}
	if err == nil {
		err = ended
	}
	return err
}

type adder func(key string, values ...reflect.Value) (more bool)

// receiveAll reads a stream of gRPC.
func receiveAll(stream reflect.Value, add adder) error {
	recv := stream.MethodByName("Recv")
	for recv.IsValid() {
		results := recv.Call(nil)
		if err := errorIn(results); err != nil || !add("", results[0]) {
			return exceptEOF(err)
		}
	}
	return nil
}

// drain reads a channel until it is closed.
func (r reader) drain(channel reflect.Value, add adder) error {
	for channel.Type().ChanDir()&reflect.RecvDir != 0 {
		if v, ok := r.await(channel); !ok || !add("", v) {
			break
		}
	}
	return r.ctx.Err()
}

// identity returns what tells an element of a list from the others: its value, or its nearest field with a name.
func identity(element *view.Node, c *catalog) string {
	level := []*view.Node{element}
	for depth := range 3 {
		var next []*view.Node
		for _, n := range level {
			words := c.wordsOf(view.PlainName(n.Key))
			if n.Text != "" && (depth == 0 && n.Text[0] == '"' || len(words) == 1 && naming.in(words) && !n.Has(view.Zero)) {
				return strings.Trim(n.Text, `"`)
			}
			next = append(next, n.Parts...)
		}
		level = next
	}
	return ""
}
