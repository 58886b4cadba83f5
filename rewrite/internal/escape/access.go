package escape

import (
	"go/types"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// An access says what it takes to set the field, for code that has some value and does not know its type.
type access int

const (
	unreachable access = iota
	byUnsafe           // the field, or one on the way to it, is not exported
	byReflect
)

// A typeCell stands for all values of a pointer, slice, map or channel type, and a fieldCell for a field of all values
// of a struct type. Each has the access of the interfaces that are stored in it.
type (
	typeCell  string
	fieldCell struct {
		owner string
		index int
	}
)

// cells has the access of all that may hide the struct in an interface: SSA values, results of functions and cells.
type cells struct {
	*Program
	field   *Field
	levels  map[any]access
	changed bool // a level has risen

	keys   map[types.Type]string
	ofType map[types.Type]access // valid until the level of a cell rises
}

func (c *cells) raise(node any, a access) {
	if a <= c.levels[node] {
		return
	}
	c.levels[node], c.changed = a, true
	switch node.(type) {
	case typeCell, fieldCell:
		clear(c.ofType)
	}
}

// key is typeKey with a cache.
func (c *cells) key(t types.Type) string {
	if c.keys[t] == "" {
		c.keys[t] = typeKey(t)
	}
	return c.keys[t]
}

// accessOf returns the access of any value of a type, by the types of its parts and by what its cells hide.
func (c *cells) accessOf(t types.Type) access {
	a, known := c.ofType[t]
	if !known {
		if a = c.search(t, true, map[types.Type]bool{}); a == unreachable {
			a = min(byUnsafe, c.search(t, false, map[types.Type]bool{}))
		}
		c.ofType[t] = a
	}
	return a
}

func (c *cells) search(t types.Type, onlyExported bool, seen map[types.Type]bool) (a access) {
	if seen[t] {
		return unreachable
	}
	seen[t] = true
	if c.field.IsOf(t) {
		if c.field.IsExported() {
			return byReflect
		}
		return byUnsafe
	}
	if s, ok := t.Underlying().(*types.Struct); ok {
		for i := range s.NumFields() {
			if IsVisible(s.Field(i)) || !onlyExported {
				a = max(a, c.hiddenIn(t, i), c.search(s.Field(i).Type(), onlyExported, seen))
			}
		}
	}
	for _, element := range elementsOf(t) {
		a = max(a, c.search(element, onlyExported, seen))
	}
	return a
}

// hiddenIn returns the access of the interfaces in a field. A library that has a field for a handler or the like is
// going to call its methods.
func (c *cells) hiddenIn(owner types.Type, i int) access {
	f := owner.Underlying().(*types.Struct).Field(i)
	if !mayHide(f.Type()) || !c.declares(f) && c.isForCalls(f.Type()) {
		return unreachable
	}
	return max(c.levels[fieldCell{c.key(owner), i}], c.levels[typeCell(c.key(f.Type()))])
}

// accessBeyond is like accessOf for a struct, but leaves out the watched structs that are a part of it.
func (c *cells) accessBeyond(t types.Type) (a access) {
	s := t.Underlying().(*types.Struct)
	for i := range s.NumFields() {
		f := s.Field(i)
		if !IsVisible(f) {
			continue
		}
		if gocode.Is[*types.Struct](f.Type()) {
			a = max(a, c.accessBeyond(f.Type()))
		} else {
			a = max(a, c.hiddenIn(t, i), c.accessOf(f.Type()))
		}
	}
	return a
}

// IsVisible reports whether reflection can set a field, or the exported fields that it promotes.
func IsVisible(f *types.Var) bool { return f.Exported() || f.Embedded() }

// elementsOf returns the types that a pointer, array, slice, map, channel or tuple consists of.
func elementsOf(t types.Type) (list []types.Type) {
	switch u := t.Underlying().(type) {
	case *types.Map:
		return []types.Type{u.Key(), u.Elem()}
	case *types.Tuple:
		for v := range u.Variables() {
			list = append(list, v.Type())
		}
	case interface{ Elem() types.Type }:
		return []types.Type{u.Elem()}
	}
	return list
}

// mayHide reports whether a value can refer to the struct although its type does not say so. A struct cannot, because
// its fields have cells. An error is left out, because nothing decodes into one.
func mayHide(t types.Type) bool {
	const deepest = 8 // a type such as "type tree []tree" has no end
	return hidesWithin(t, deepest)
}

func hidesWithin(t types.Type, depth int) bool {
	if types.IsInterface(t) {
		return t != errorType
	}
	if isOfReflect(t) || depth == 0 {
		return true
	}
	for _, element := range elementsOf(t) {
		if hidesWithin(element, depth-1) {
			return true
		}
	}
	return false
}

var errorType = types.Universe.Lookup("error").Type()

// isOfReflect reports whether t is reflect.Value, reflect.Type, reflect.StructField or the like.
func isOfReflect(t types.Type) bool {
	named, ok := types.Unalias(t).(*types.Named)
	return ok && named.Obj().Pkg() != nil && named.Obj().Pkg().Path() == "reflect" && !gocode.Is[*types.Basic](t)
}
