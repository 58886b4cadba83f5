//go:build go1.27

package calls

import (
	"cmp"
	"errors"
	"io"
	"reflect"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/common/protobuf"
)

// An output takes handles and identifiers from the values of a type, and reads their streams.
// Types that have none of these have no output.
type output struct {
	makes   []string // kinds and pools
	lasting bool     // it goes on after the call has returned
	takers  []func(*call, reflect.Value)
}

// Bounds of what is read from one value.
const (
	maxElements = 1000
	maxBytes    = 4 << 20
)

func (o *output) take(c *call, v reflect.Value) {
	for i := 0; o != nil && i < len(o.takers) && !isNil(v); i++ {
		o.takers[i](c, v)
	}
}

// with adds a taker that passes values on to another output, unless that is nil.
func (o *output) with(inner *output, take func(*call, reflect.Value)) {
	if inner != nil {
		o.makes, o.lasting = union(o.makes, inner.makes...), o.lasting || inner.lasting
		o.takers = append(o.takers, take)
	}
}

func (o *output) orNil() *output {
	if len(o.takers) == 0 {
		return nil
	}
	return o
}

// streaming returns what a stream of values with some output has in common with it.
func streaming(inner *output) *output {
	if inner == nil {
		return &output{lasting: true}
	}
	return &output{makes: inner.makes, lasting: true}
}

// resultsOf returns the output for the results of a method, as a slice of reflect.Value.
func (c *catalog) resultsOf(f function) *output {
	if len(f.out) != 2 || !f.mayFail() || !isInteger(f.out[0]) && f.out[0] != stringType {
		return c.tupleOf(f.out, f.name)
	}
	// A result has no name. What a method creates has an ID, and what it writes has a revision.
	switch t, words := f.out[0], c.wordsOf(f.name); {
	case writing.in(words) && isInteger(t) || creating.in(words) && isUnsigned(t) && len(words) == 1:
		return tuple(pooled(c.poolFor(t, "revision", f.name)))
	case creating.in(words):
		return tuple(pooled(c.poolFor(t, "id", f.name)))
	}
	return c.tupleOf(f.out, f.name)
}

// tupleOf returns the output for the results or parameters of a function.
func (c *catalog) tupleOf(types []reflect.Type, name string) *output {
	outputs := make([]*output, len(types))
	for i, t := range types {
		outputs[i] = c.outputOf(t, name, name)
	}
	return tuple(outputs...)
}

func tuple(outputs ...*output) *output {
	o := &output{}
	for i, inner := range outputs {
		o.with(inner, func(c *call, all reflect.Value) { inner.take(c, all.Interface().([]reflect.Value)[i]) })
	}
	return o.orNil()
}

func pooled(p *pool) *output {
	if p == nil {
		return nil
	}
	return &output{makes: []string{p.name}, takers: []func(*call, reflect.Value){func(c *call, v reflect.Value) {
		if !v.IsZero() {
			c.keepIdentifier(p, textOf(v))
		}
	}}}
}

// outputOf returns the output for a field or result with a name, which a type or method has.
func (c *catalog) outputOf(t reflect.Type, name, owner string) *output {
	if isScalar(t) {
		return pooled(c.poolFor(t, name, owner))
	}
	if nameOf(t) == "" && t.Name() == "" {
		return c.newOutput(t, name, owner)
	}
	o, known := c.outputs[t]
	if !known {
		c.outputs[t] = nil // a type that contains itself ends here
		o = c.newOutput(t, name, owner)
		c.outputs[t] = o
	}
	return o
}

func (c *catalog) newOutput(t reflect.Type, name, owner string) *output {
	o := &output{}
	switch k := t.Kind(); {
	case t == c.client, t == errorType, t == contextType:
	case isReader(t):
		o.with(streaming(nil), func(c *call, v reflect.Value) {
			c.background(func() error { return readAll(v.Interface().(io.Reader)) })
		})
	case isStream(t):
		c.addStream(o, t, name)
	case k == reflect.Chan && t.ChanDir()&reflect.RecvDir != 0:
		inner := c.elementOf(t.Elem(), name, owner)
		o.with(streaming(inner), func(c *call, v reflect.Value) { c.background(func() error { c.receive(v, inner); return nil }) })
	case isIterator(t):
		c.addIterator(o, t, name)
	case k == reflect.Slice || k == reflect.Array:
		inner := c.outputOf(t.Elem(), name, owner)
		o.with(inner, func(c *call, v reflect.Value) {
			for i := range min(v.Len(), maxElements) {
				inner.take(c, v.Index(i))
			}
		})
	case k == reflect.Pointer && t.Elem().Kind() != reflect.Struct:
		inner := c.outputOf(t.Elem(), name, owner)
		o.with(inner, func(c *call, v reflect.Value) { inner.take(c, v.Elem()) })
	case c.isHandle(t):
		c.addHandle(o, t, nameOf(t))
		c.addGetters(o, t)
	default:
		c.addFields(o, t)
		if slices.Contains(c.owners, ownerOf(t)) && !isMessage(t) {
			c.addGetters(o, t)
		}
	}
	return o.orNil()
}

// elementOf is outputOf for what a stream delivers, which may be an error.
func (c *catalog) elementOf(t reflect.Type, name, owner string) *output {
	if t != errorType {
		return c.outputOf(t, name, owner)
	}
	return &output{takers: []func(*call, reflect.Value){func(c *call, v reflect.Value) { c.fail(v.Interface().(error)) }}}
}

func (c *catalog) addHandle(o *output, t reflect.Type, name string) {
	k := c.newKind(t, name)
	o.with(&output{makes: []string{k.name}}, func(c *call, v reflect.Value) { c.keepHandle(k, v) })
}

func (c *catalog) addFields(o *output, t reflect.Type) {
	for _, m := range membersOf(t) {
		inner := c.outputOf(m.result(), m.Name, nameOf(t))
		if variants := protobuf.Cases(indirect(t), m.StructField); variants != nil {
			inner = c.oneofOutput(variants, nameOf(t))
		}
		o.with(inner, func(c *call, v reflect.Value) { inner.take(c, m.get(v)) })
	}
}

// oneofOutput returns the output for a oneof field of a message with a name. Each variant is a
// pointer to a struct with one field.
func (c *catalog) oneofOutput(variants []reflect.Type, message string) *output {
	o := &output{}
	for _, t := range variants {
		f := t.Elem().Field(0)
		inner := c.outputOf(f.Type, f.Name, message)
		o.with(inner, func(c *call, v reflect.Value) {
			if v = v.Elem(); v.Type() == t {
				inner.take(c, v.Elem().Field(0))
			}
		})
	}
	return o.orNil()
}

// addGetters reads what the methods of a value give without a request: identifiers, channels, and
// the error that has ended those.
func (c *catalog) addGetters(o *output, t reflect.Type) {
	check, channels := func(reflect.Value) error { return nil }, false
	methods := methodsOf(t)
	for _, f := range methods {
		if f.isErr() {
			check = func(v reflect.Value) error { return errorIn(v.MethodByName(f.name).Call(nil)) }
		}
	}
	for _, f := range methods {
		name := f.name
		switch {
		case f.isChannel() && f.out[0].Elem().Size() > 0:
			inner := c.elementOf(f.out[0].Elem(), name, nameOf(t))
			channels = true
			o.with(streaming(inner), func(c *call, v reflect.Value) {
				c.background(func() error { c.receive(v.MethodByName(name).Call(nil)[0], inner); return check(v) })
			})
		case f.isGetter() && isScalar(f.out[0]):
			inner := pooled(c.poolFor(f.out[0], name, nameOf(t)))
			o.with(inner, func(c *call, v reflect.Value) { inner.take(c, v.MethodByName(name).Call(nil)[0]) })
		}
	}
	if hasMethod(t, "Err") && !channels { // a result that carries its error, which may be a handle too
		o.with(&output{}, func(c *call, v reflect.Value) { c.fail(check(v)) })
	}
}

// addStream reads a stream of gRPC to its end. One that can send is a handle too.
func (c *catalog) addStream(o *output, t reflect.Type, name string) {
	if o.lasting = true; c.isHandle(t) {
		c.addHandle(o, t, name+"Stream")
	}
	recv, ok := t.MethodByName("Recv")
	if !ok || recv.Type.NumIn() != 0 || recv.Type.NumOut() != 2 {
		return
	}
	inner := c.outputOf(recv.Type.Out(0), name, name)
	o.with(streaming(inner), func(c *call, v reflect.Value) {
		c.background(func() error {
			for range maxElements {
				results := v.MethodByName("Recv").Call(nil)
				if err := errorIn(results); err != nil {
					return exceptEOF(err)
				}
				inner.take(c, results[0])
				c.settle()
			}
			return nil
		})
	})
}

func (c *catalog) addIterator(o *output, t reflect.Type, name string) {
	var elements []*output
	for _, e := range functionOf(name, t.In(0), 0).in {
		elements = append(elements, c.elementOf(e, name, name))
	}
	inner := tuple(elements...)
	o.with(streaming(inner), func(c *call, v reflect.Value) {
		n := 0
		yield := reflect.MakeFunc(t.In(0), func(values []reflect.Value) []reflect.Value {
			inner.take(c, reflect.ValueOf(values))
			c.settle()
			n++
			return []reflect.Value{reflect.ValueOf(n < maxElements && c.ctx.Err() == nil)}
		})
		c.background(func() error { v.Call([]reflect.Value{yield}); return nil })
	})
}

// receive reads a channel until it is closed, or the call's context ends.
func (c *call) receive(channel reflect.Value, element *output) {
	for range maxElements {
		v, ok := c.await(channel)
		if !ok {
			return
		}
		element.take(c, v)
		c.settle()
	}
}

// await returns the next element of a channel, unless that is closed or the call's context is done first.
func (c *call) await(channel reflect.Value) (v reflect.Value, ok bool) {
	cases := []reflect.SelectCase{{Dir: reflect.SelectRecv, Chan: channel}, {Dir: reflect.SelectRecv, Chan: reflect.ValueOf(c.ctx.Done())}}
	chosen, v, ok := reflect.Select(cases)
	return v, chosen == 0 && ok
}

// isReader reports whether values of a type are only there to be read, as a download is.
func isReader(t reflect.Type) bool { return t.Implements(readerType) && !t.Implements(writerType) }

func readAll(r io.Reader) error {
	_, err := io.CopyN(io.Discard, r, maxBytes)
	err = exceptEOF(err)
	if closer, ok := r.(io.Closer); ok {
		err = cmp.Or(err, closer.Close())
	}
	return err
}

func exceptEOF(err error) error {
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}
