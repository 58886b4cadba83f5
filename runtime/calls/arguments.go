//go:build go1.27

package calls

import (
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/cluster"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/common/protobuf"
)

// An input makes a value from the arguments of a call. That of an optional one is invalid if the
// call has none of its arguments. What cannot be made has no input.
type input func(*call) reflect.Value

// A span is the arguments of an operation from one index to before another.
type span = operation.Span

// A signature flattens the parameters of one operation into arguments.
type signature struct {
	*catalog
	*op
	args  []cluster.Arg
	names map[string]bool
	given []string // the names of the arguments that have the harness's values

	within     []any       // the structs and constructors around the current place
	maxDepth   int         // of those
	containers []container // all types around it

	implied []operation.Implication // those without a condition get that of the enclosing group
	grouped []int                   // the arguments that come with the latest group

	skipped  int      // how many places the patterns have left out
	unfilled []string // the parameters of which nothing can be made
}

// Bounds of a signature. If it has too many arguments, it loses the deepest.
const (
	maxArgs  = 250
	maxDepth = 5
)

// A place is a parameter, a field, or a part of one.
type place struct {
	path     string // the name of its argument, or the beginning of those in it
	name     string // of the parameter or field
	owner    string // the function or struct that has it
	optional bool   // a call may have no value for it
	nonzero  bool   // without one it is zero, so that zero need not be drawn
	nested   bool   // in a constructor
}

func (c *catalog) addArguments(m *op) {
	for depth := maxDepth; ; depth-- {
		s := &signature{catalog: c, op: m, names: map[string]bool{}, maxDepth: depth}
		if s.addChain(); len(s.args) <= maxArgs || depth == 0 {
			m.args, m.given, m.details = s.args, s.given, operation.Details{Implications: s.implied, Unfilled: s.unfilled}
			break
		}
	}
	var labels []string
	if m.label >= 0 {
		labels = m.args[m.label].Values
	} else if m.kind != nil {
		labels = m.kind.labels
	}
	for _, k := range c.kinds {
		if slices.Contains(m.makes, k.name) {
			k.labels = union(k.labels, labels...)
		}
	}
}

func (s *signature) addChain() {
	s.label, s.deadline, s.needs = -1, -1, ""
	if s.kind != nil {
		s.receiver = s.add(s.kind.arg(unexported(nameAfterDot(s.kind.name))))
	}
	hasContext := false
	for i, l := range s.chain {
		hasContext = hasContext || l.takesContext()
		if i == 0 || l == s.last() {
			l.inputs = s.parameters(l.function, l.params, place{})
			continue
		}
		from := len(s.args)
		l.inputs = s.parameters(l.function, l.params, place{path: l.name, optional: true})
		l.span = s.group(from, l.name)
	}
	if p := (place{path: "ctx", name: "ctx", optional: true}); hasContext && !s.skips(p) {
		s.deadline = s.scalar(durationType, p, s.givenValues(durationType, p, deadlines))
	}
}

func nameAfterDot(name string) string { return name[strings.LastIndexByte(name, '.')+1:] }

// add adds an argument, and returns its index.
func (s *signature) add(a cluster.Arg) int {
	a.Name = unique(a.Name, func(name string) bool { return s.names[name] })
	s.args, s.names[a.Name] = append(s.args, a), true
	return len(s.args) - 1
}

// group returns the arguments since some index, which are those of something that is there if a
// call gives one of them. If there are none, it adds one that only says that.
func (s *signature) group(from int, path string) span {
	if len(s.args) == from {
		s.imply(s.add(cluster.Arg{Name: path, Values: []string{"true"}, Optional: true}))
	}
	own := span{From: from, To: len(s.args)}
	s.grouped = nil
	for i := range s.implied {
		if rule := &s.implied[i]; rule.Arg >= from && rule.If == (span{}) {
			rule.If, s.grouped = own, append(s.grouped, rule.Arg)
		}
	}
	return own
}

// imply notes that an optional argument has a value whenever the group around it is there.
func (s *signature) imply(arg int) {
	s.implied = append(s.implied, operation.Implication{Arg: arg})
}

// parameters returns what makes the arguments of a method or a constructor at a place.
func (s *signature) parameters(f function, names []string, at place) func(*call) []reflect.Value {
	alone := at.path != "" && (len(f.in) == 1 || len(f.in) == 2 && f.takesContext())
	inputs := make([]input, len(f.in))
	for i, t := range f.in {
		p := place{name: parameterName(t, names, i), owner: f.name, optional: at.optional, nested: at.nested}
		if p.path = join(at.path, p.name); alone {
			p.path = at.path
		}
		switch {
		case t != contextType && s.skips(p):
		case f.variadic && i == len(f.in)-1 && !isScalar(t.Elem()):
			inputs[i] = s.options(t, p, at.path)
		case f.variadic && i == len(f.in)-1:
			inputs[i] = s.optional(t, p)
		default:
			inputs[i] = s.parameter(t, p)
		}
	}
	return func(c *call) []reflect.Value {
		values := make([]reflect.Value, len(inputs))
		for i, in := range inputs {
			values[i] = in.orZero(c, f.in[i])
		}
		return values
	}
}

// parameter returns the input for a parameter that is not variadic. If every call gets the same empty
// value for it, and the harness has not asked for that, it notes so.
func (s *signature) parameter(t reflect.Type, p place) input {
	args, skipped := len(s.args), s.skipped
	in := s.value(t, p)
	if !p.optional && !p.nested && len(s.args) == args && s.skipped == skipped && s.carriesData(t) {
		s.unfilled = append(s.unfilled, fmt.Sprintf("%s.%s (%v)", s.op.name, p.path, t))
	}
	return in
}

// carriesData reports whether a value of a type can say something to a server.
func (s *signature) carriesData(t reflect.Type) bool {
	switch inner := indirect(t); {
	case t == contextType, t == writerType, t == s.client, inner.Kind() == reflect.Func, inner.Kind() == reflect.Chan:
		return false
	case inner.Kind() == reflect.Struct:
		for field := range inner.Fields() {
			if !isBookkeeping(inner, field) {
				return true
			}
		}
		return false
	}
	return true
}

// parameterName returns the name of a parameter in the source, or else one from its type.
func parameterName(t reflect.Type, names []string, i int) string {
	switch {
	case i < len(names) && names[i] != "_":
		return names[i]
	case nameOf(t) != "":
		return unexported(nameOf(t))
	case isText(t) && t != stringType:
		return "data"
	}
	return fmt.Sprint("arg", i+1)
}

func (in input) orZero(c *call, t reflect.Type) reflect.Value {
	if in != nil {
		if v := in(c); v.IsValid() {
			return v
		}
	}
	return reflect.Zero(t)
}

// matching returns the first of some patterns that matches a place, or nil.
func (s *signature) matching(ps *patterns, p place) *pattern {
	if len(ps.list) == 0 {
		return nil
	}
	return ps.match(s.op.name+"."+p.path, join(p.owner, p.name))
}

func (s *signature) skips(p place) bool {
	if s.matching(&s.skip, p) == nil {
		return false
	}
	s.skipped++
	return true
}

// optional is value for a place that is there only if a call has one of its arguments.
func (s *signature) optional(t reflect.Type, p place) input {
	p.optional, p.nonzero = true, true
	from := len(s.args)
	return s.ifGiven(from, p.path, s.value(t, p))
}

// ifGiven makes an input optional, whose arguments begin at some index.
func (s *signature) ifGiven(from int, path string, in input) input {
	if in == nil {
		return nil
	}
	own := s.group(from, path)
	return func(c *call) reflect.Value {
		if !c.gives(own) {
			return reflect.Value{}
		}
		return in(c)
	}
}

// value returns the input for a place with a type.
func (s *signature) value(t reflect.Type, p place) input {
	if len(s.args) > maxArgs {
		return nil // addArguments tries again
	}
	if in := s.supplied(t, p); in != nil {
		return in
	}
	if in := s.leaf(t, p); in != nil {
		return in
	}
	if makers := s.constructorsOf(t); len(makers) > 0 {
		return s.choice(makers, p)
	}
	if !s.enterContainer(t) {
		return nil
	}
	defer s.leaveContainer()
	switch t.Kind() {
	case reflect.Pointer:
		p.nonzero = false
		return pointerTo(t, s.value(t.Elem(), p))
	case reflect.Struct:
		return s.structure(t, p)
	case reflect.Slice, reflect.Array:
		return s.list(t, p)
	case reflect.Map:
		return s.mapping(t, p)
	case reflect.Func:
		return s.callback(t, p)
	case reflect.Chan:
		return s.channel(t, p)
	}
	return nil
}

// supplied returns the input for a type whose values the run has, such as a handle.
func (s *signature) supplied(t reflect.Type, p place) input {
	switch k := s.kindOf(t); {
	case t == contextType:
		return func(c *call) reflect.Value { return reflect.ValueOf(c.ctx) }
	case t == writerType:
		return func(*call) reflect.Value { return reflect.ValueOf(io.Discard) }
	case t == s.client:
		return func(c *call) reflect.Value { return c.connection.client }
	case k != nil && len(fieldsOf(t)) == 0:
		i := s.add(k.arg(p.path))
		return func(c *call) reflect.Value {
			h, err := c.awaitHandle(k, c.selector(i), c.machine)
			c.fail(err)
			return h.value
		}
	}
	return nil
}

// enter notes that the current place is in a struct or a constructor, and reports whether it may
// be: not too deep, and not in itself.
func (s *signature) enter(what any) bool {
	if slices.Contains(s.within, what) {
		return false
	}
	if len(s.within) >= s.maxDepth {
		return false
	}
	s.within = append(s.within, what)
	return true
}

func (s *signature) leave() { s.within = s.within[:len(s.within)-1] }

// A container is a type around the current place, at a depth of structs and constructors.
type container struct {
	t     reflect.Type
	depth int
}

// enterContainer is like enter for a type such as "type Tree []Tree", which contains itself with no
// struct between. It does not count for the depth.
func (s *signature) enterContainer(t reflect.Type) bool {
	own := container{t, len(s.within)}
	if slices.Contains(s.containers, own) {
		return false
	}
	s.containers = append(s.containers, own)
	return true
}

func (s *signature) leaveContainer() { s.containers = s.containers[:len(s.containers)-1] }

func pointerTo(t reflect.Type, in input) input {
	if in == nil {
		return nil
	}
	return func(c *call) reflect.Value {
		v := reflect.New(t.Elem())
		v.Elem().Set(in.orZero(c, t.Elem()))
		return v.Convert(t)
	}
}

func (s *signature) structure(t reflect.Type, at place) input {
	members := membersOf(t)
	if len(members) == 0 && at.optional && !isMessage(t) || !s.enter(t) {
		return nil
	}
	defer s.leave()
	inputs := make([]input, len(members))
	for i := range members {
		inputs[i] = s.member(t, members[i], len(members) == 1, at)
	}
	return func(c *call) reflect.Value {
		v := reflect.New(t).Elem()
		for i, in := range inputs {
			if in == nil {
				continue
			}
			if value := in(c); value.IsValid() {
				members[i].set(v, value)
			}
		}
		return v
	}
}

// member returns the input for a member of the struct at a place.
func (s *signature) member(of reflect.Type, m member, alone bool, at place) input {
	p := place{path: join(at.path, m.Name), name: m.Name, owner: nameOf(of), optional: at.optional, nested: at.nested}
	if m.Anonymous && m.Type.Kind() == reflect.Struct {
		p.path = at.path
	}
	switch variants := protobuf.Cases(of, m.StructField); {
	case s.skips(p), s.kindOf(m.Type) != nil && len(fieldsOf(m.Type)) > 0:
		return nil
	case variants != nil:
		return s.oneof(variants, at)
	case isTimestamp(of) && m.Name == "Seconds":
		return converted(s.optional(unixTimeType, p), m.Type)
	case !m.oneof && (s.isRequired(m.StructField, p) || alone && isInteger(m.Type)):
		return s.value(m.Type, p)
	}
	return s.optional(m.Type, p)
}

// converted returns the input for the values of another one, as a type.
func converted(in input, t reflect.Type) input {
	return func(c *call) reflect.Value { return in.orZero(c, t).Convert(t) }
}

// isRequired reports whether a struct is of little use without a field.
func (s *signature) isRequired(f reflect.StructField, p place) bool {
	if s.matching(&s.require, p) != nil || f.Anonymous && f.Type.Kind() == reflect.Struct {
		return true
	}
	words := s.wordsOf(f.Name)
	if t := indirect(f.Type); isInteger(t) {
		return copies.in(words) || len(words) == 1 && opaque.in(words)
	}
	return isText(indirect(f.Type)) && len(words) == 1 && (naming.in(words) || carrying.in(words))
}

// smallElement is the most arguments that an element has, if a list may have two.
const smallElement = 8

// list returns the input for a slice or an array of what is not scalar.
func (s *signature) list(t reflect.Type, p place) input {
	if makers := s.constructorsOf(t.Elem()); len(makers) > 0 {
		return listOf(t, s.alternatives(makers, p))
	}
	from := len(s.args)
	first := s.value(t.Elem(), p)
	if first == nil {
		return nil
	}
	if n := len(s.args) - from; n == 0 || n > smallElement {
		return listOf(t, []input{first})
	}
	p.path += ".2"
	return listOf(t, []input{first, s.optional(t.Elem(), p)})
}

// listOf returns the input for a slice or an array of those elements that are there.
func listOf(t reflect.Type, elements []input) input {
	if len(elements) == 0 {
		return nil
	}
	return func(c *call) reflect.Value {
		all := reflect.Zero(reflect.SliceOf(t.Elem()))
		for _, in := range elements {
			if in == nil {
				continue
			}
			if v := in(c); v.IsValid() {
				all = reflect.Append(all, v)
			}
		}
		return asList(t, all)
	}
}

// asList converts a slice to a type of slice or array with the same elements.
func asList(t reflect.Type, slice reflect.Value) reflect.Value {
	if t.Kind() == reflect.Slice {
		return slice.Convert(t)
	}
	v := reflect.New(t).Elem()
	reflect.Copy(v, slice)
	return v
}

// mapping returns the input for a map with one entry.
func (s *signature) mapping(t reflect.Type, p place) input {
	if !isScalar(t.Key()) {
		return nil
	}
	entry := func(t reflect.Type, name string) input {
		return s.value(t, place{path: join(p.path, name), name: name, owner: p.name, optional: p.optional, nested: p.nested})
	}
	label := s.label
	key, value := entry(t.Key(), "key"), entry(t.Elem(), "value")
	s.label = label
	return func(c *call) reflect.Value {
		m := reflect.MakeMap(t)
		m.SetMapIndex(key.orZero(c, t.Key()), value.orZero(c, t.Elem()))
		return m
	}
}

// callback returns the input for a function that keeps what it gets, and returns zero values.
func (s *signature) callback(t reflect.Type, p place) input {
	f := functionOf(p.name, t, 0)
	gets := s.delivered(s.tupleOf(f.in, p.name), p)
	return func(c *call) reflect.Value {
		return reflect.MakeFunc(t, func(args []reflect.Value) (results []reflect.Value) {
			c.fail(c.protect(func() error { gets.take(c, reflect.ValueOf(args)); return nil }))
			for _, out := range f.out {
				results = append(results, reflect.Zero(out))
			}
			return results
		})
	}
}

// channel returns the input for a channel on which the client delivers, or that it waits for.
func (s *signature) channel(t reflect.Type, p place) input {
	gets := s.delivered(s.outputOf(t.Elem(), p.name, p.owner), p)
	s.lasting = s.lasting || !p.optional
	return func(c *call) reflect.Value {
		v := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, t.Elem()), 1)
		if t.ChanDir() != reflect.RecvDir {
			c.background(func() error { c.receive(v, gets); return nil })
		}
		return v.Convert(t)
	}
}

// delivered notes that the operation gets values with some output at a place.
func (s *signature) delivered(o *output, p place) *output {
	if o != nil && p.optional {
		s.mayMake = union(s.mayMake, o.makes...)
	} else if o != nil {
		s.makes = union(s.makes, o.makes...)
	}
	return o
}
