//go:build go1.27

package calls

import (
	"maps"
	"reflect"
	"strings"
)

// A Source is what the source code of a client says and reflection does not. Generated code
// alone uses it.
type Source struct {
	// Methods lists the methods of each type, such as "example.com/kv.Client", in the order of their
	// declarations. An entry has the names of the method and its parameters: "Put ctx key value".
	Methods map[string][]string

	Consts []Symbol
	Funcs  []Symbol // their names are followed by those of their parameters
}

// A Symbol is a constant or a function of a [Source].
type Symbol struct {
	Name  string
	Value any
}

var sources []func() Source

// Declare adds a source, which is read only in the processes that need it. Generated code alone
// uses it.
func Declare(source func() Source) { sources = append(sources, source) }

// symbols are all sources, and the functions of the harness.
type symbols struct {
	methods map[string][]string
	consts  map[reflect.Type][]Symbol
	funcs   []*constructor
}

// A constructor is a function that makes an argument, such as an option.
type constructor struct {
	name   string
	params []string
	fn     reflect.Value
	listed bool // by the harness
	used   bool
}

func (s *symbols) add(source Source) {
	maps.Copy(s.methods, source.Methods)
	for _, c := range source.Consts {
		t := reflect.TypeOf(c.Value)
		if _, known := s.constant(t, c.Name); !known {
			s.consts[t] = append(s.consts[t], c)
		}
	}
	for _, f := range source.Funcs {
		s.addFunc(f, false)
	}
}

// addFunc adds a function, unless one with its name and result is there.
func (s *symbols) addFunc(f Symbol, listed bool) {
	words := strings.Fields(f.Name)
	c := &constructor{name: words[0], params: words[1:], fn: reflect.ValueOf(f.Value), listed: listed}
	for _, other := range s.funcs {
		if other.name == c.name && other.result() == c.result() {
			return
		}
	}
	s.funcs = append(s.funcs, c)
}

func (c *constructor) result() reflect.Type { return c.fn.Type().Out(0) }

func (s *symbols) constant(t reflect.Type, name string) (reflect.Value, bool) {
	for _, c := range s.consts[t] {
		if c.Name == name {
			return reflect.ValueOf(c.Value), true
		}
	}
	return reflect.Value{}, false
}

// declaration returns the names of a method's parameters, and its position among the methods of
// its type, or -1.
func (s *symbols) declaration(t reflect.Type, method string) (params []string, position int) {
	for i, line := range s.methods[indirect(t).PkgPath()+"."+nameOf(t)] {
		if strings.HasPrefix(line, method) && (len(line) == len(method) || line[len(method)] == ' ') {
			return strings.Fields(line[len(method):]), i
		}
	}
	return nil, -1
}
