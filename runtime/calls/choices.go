//go:build go1.27

package calls

import (
	"reflect"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
)

// This file has the inputs with alternatives: options, constructors and oneofs. An alternative
// is there if a call has one of its arguments.

// constructorsOf returns the functions that make values of a type. Those that the build has
// found serve only the types that cannot be made from fields.
func (s *signature) constructorsOf(t reflect.Type) (makers []*constructor) {
	if isScalar(t) || len(s.funcs) == 0 {
		return nil
	}
	k := indirect(t).Kind()
	needed := k == reflect.Func || k == reflect.Interface || k == reflect.Struct && len(fieldsOf(t)) == 0
	for _, f := range s.funcs {
		if (needed || f.listed) && (f.result() == t || k == reflect.Interface && f.result().AssignableTo(t)) {
			makers = append(makers, f)
		}
	}
	return makers
}

// alternatives returns an optional input for each constructor that may be called at a place.
func (s *signature) alternatives(makers []*constructor, at place) (inputs []input) {
	for _, f := range makers {
		if at.nested && !f.listed && !f.isPlain() {
			continue
		}
		from, p := len(s.args), place{path: join(at.path, f.name), name: f.name, optional: true, nested: true}
		if in := s.ifGiven(from, p.path, s.construct(f, p)); in != nil {
			inputs = append(inputs, in)
		}
	}
	return inputs
}

// isPlain reports whether a constructor takes only scalars and options. Others are left out within
// a constructor, where they would crowd out the rest.
func (c *constructor) isPlain() bool {
	f := functionOf(c.name, c.fn.Type(), 0)
	for i, t := range f.in {
		if !isScalar(t) && !(f.variadic && i == len(f.in)-1) {
			return false
		}
	}
	return true
}

// construct returns the input that calls a constructor.
func (s *signature) construct(maker *constructor, p place) input {
	if maker.used = true; s.skips(p) || !s.enter(maker) {
		return nil
	}
	defer s.leave()
	f := functionOf(maker.name, maker.fn.Type(), 0)
	params := s.parameters(f, maker.params, p)
	return func(c *call) reflect.Value {
		results := f.call(maker.fn, params(c))
		c.fail(errorIn(results))
		return results[0]
	}
}

// choice returns the input for the first alternative that is there. If none is, it takes the
// first with the first values of its arguments.
func (s *signature) choice(makers []*constructor, at place) input {
	from := len(s.args)
	var alternatives []input
	var fallback []int // the arguments that come with the first alternative
	for i := range makers {
		more := s.alternatives(makers[i:i+1], at)
		if len(alternatives) == 0 {
			fallback = s.grouped
		}
		alternatives = append(alternatives, more...)
	}
	if len(alternatives) == 0 {
		return nil
	}
	for _, arg := range fallback {
		s.implied = append(s.implied, operation.Implication{Arg: arg, Unless: span{From: from, To: len(s.args)}})
	}
	return func(c *call) reflect.Value {
		if v := firstGiven(c, alternatives); v.IsValid() {
			return v
		}
		c.forced = true
		return alternatives[0](c)
	}
}

func firstGiven(c *call, alternatives []input) (v reflect.Value) {
	for i := 0; i < len(alternatives) && !v.IsValid(); i++ {
		v = alternatives[i](c)
	}
	return v
}

// oneof returns the input for a oneof field of the message at a place. Each variant is a pointer
// to a struct with one field.
func (s *signature) oneof(variants []reflect.Type, message place) input {
	var alternatives []input
	for _, t := range variants {
		t, f := t.Elem(), t.Elem().Field(0)
		from, p := len(s.args), place{path: join(message.path, f.Name), name: f.Name, owner: message.name, optional: true, nested: message.nested}
		if s.skips(p) {
			continue
		}
		if in := s.ifGiven(from, p.path, s.value(f.Type, p)); in != nil {
			alternatives = append(alternatives, func(c *call) reflect.Value {
				value := in(c)
				if !value.IsValid() {
					return value
				}
				v := reflect.New(t)
				v.Elem().Field(0).Set(value)
				return v
			})
		}
	}
	return func(c *call) reflect.Value { return firstGiven(c, alternatives) }
}

// options returns the input for the variadic parameter at a place, of a function whose arguments
// have some prefix.
func (s *signature) options(t reflect.Type, p place, prefix string) input {
	makers, k := s.constructorsOf(t.Elem()), t.Elem().Kind()
	switch {
	case len(makers) == 0 && (k == reflect.Func || k == reflect.Interface):
		return nil // such as grpc.CallOption
	case len(makers) == 0:
		return s.optional(t, p)
	case p.nested:
		return listOf(t, []input{s.oneOption(makers, p)})
	}
	return listOf(t, s.alternatives(makers, place{path: prefix}))
}

// oneOption returns the input for the options of a constructor. As those would multiply the
// arguments, there is a single one that names an option, which gets its first values.
func (s *signature) oneOption(makers []*constructor, p place) input {
	type option struct {
		in   input
		args []cluster.Arg
	}
	options, arg := map[string]option{}, cluster.Arg{Name: p.path, Optional: true}
	for _, f := range makers {
		own := &signature{catalog: s.catalog, op: s.op, names: map[string]bool{}, within: s.within, maxDepth: len(s.within) + 1}
		if in := own.construct(f, place{path: f.name, name: f.name, optional: true, nested: true}); in != nil {
			options[f.name], arg.Values = option{in, own.args}, append(arg.Values, f.name)
		}
	}
	if len(arg.Values) == 0 {
		return nil
	}
	i := s.add(arg)
	return func(c *call) reflect.Value {
		if !c.given[i] {
			return reflect.Value{}
		}
		o, outer := options[c.texts[i]], c.arguments
		defer func() { c.arguments = outer }()
		c.arguments = argumentsOf(o.args, func(string) (string, bool) { return "", false })
		return o.in(c)
	}
}
