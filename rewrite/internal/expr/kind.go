package expr

import "go/types"

// Kind is how the runtime sees a value. The first three are the numbers of
// runtime.NumKind.
type Kind int

const (
	Uint Kind = iota
	Int
	Float
	Bool
	String
	Bytes
	Other
)

func (k Kind) Number() bool { return k <= Float }

// KindOf classifies a type. A type parameter has the kind that all types of
// its constraint have; numbers of several kinds have the order of float64,
// which distinguishes integers up to 2^53.
func KindOf(t types.Type) Kind { return kindsOf(t).one() }

// kinds is a set of kinds, a bit each.
type kinds uint

// one is the kind that values of all the kinds can be converted to.
func (s kinds) one() Kind {
	for k := range Other {
		if s == 1<<k {
			return k
		}
	}
	if s != 0 && s&^(integers|1<<Float) == 0 {
		return Float
	}
	return Other
}

const integers kinds = 1<<Int | 1<<Uint

// isInteger reports whether all values of a type are integers.
func isInteger(t types.Type) bool { s := kindsOf(t); return s != 0 && s&^integers == 0 }

// isEnum reports whether t is an integer type with a String method.
func isEnum(t types.Type) bool {
	named, ok := types.Unalias(t).(*types.Named)
	if !ok || !isInteger(named) {
		return false
	}
	m := types.NewMethodSet(named).Lookup(nil, "String")
	if m == nil {
		return false
	}
	sig := m.Type().(*types.Signature)
	return sig.Params().Len() == 0 && sig.Results().Len() == 1 && types.Identical(sig.Results().At(0).Type(), types.Typ[types.String])
}

// kindsOf are the kinds of a type, and of all types of a constraint.
func kindsOf(t types.Type) kinds {
	if tp, ok := types.Unalias(t).(*types.TypeParam); ok {
		return kindsOfConstraint(tp.Constraint())
	}
	switch u := t.Underlying().(type) {
	case *types.Basic:
		return 1 << kindOfBasic(u)
	case *types.Slice:
		if e, ok := u.Elem().Underlying().(*types.Basic); ok && e.Kind() == types.Byte {
			return 1 << Bytes
		}
	}
	return 1 << Other
}

func kindOfBasic(b *types.Basic) Kind {
	switch info := b.Info(); {
	case info&types.IsUnsigned != 0:
		return Uint
	case info&types.IsInteger != 0:
		return Int
	case info&types.IsFloat != 0:
		return Float
	case info&types.IsBoolean != 0:
		return Bool
	case info&types.IsString != 0:
		return String
	}
	return Other
}

// kindsOfConstraint are the kinds of a type set. Embedded elements are
// intersected, so that one of them with a known kind is enough.
func kindsOfConstraint(c types.Type) kinds {
	iface, ok := c.Underlying().(*types.Interface)
	if !ok {
		return 1 << Other
	}
	for element := range iface.EmbeddedTypes() {
		if s := kindsOfElement(element); s&(1<<Other) == 0 {
			return s
		}
	}
	return 1 << Other
}

func kindsOfElement(t types.Type) kinds {
	switch u := types.Unalias(t).(type) {
	case *types.Union:
		var s kinds
		for term := range u.Terms() {
			s |= kindsOfElement(term.Type())
		}
		return s
	case *types.TypeParam:
		return 1 << Other
	}
	if types.IsInterface(t) {
		return kindsOfConstraint(t)
	}
	return kindsOf(t)
}

func hasLen(t types.Type) bool {
	switch u := t.Underlying().(type) {
	case *types.Slice, *types.Map, *types.Chan, *types.Array:
		return true
	case *types.Basic:
		return u.Info()&types.IsString != 0
	}
	return false
}

// isAtomic reports whether t is a type of sync/atomic.
func isAtomic(t types.Type) bool {
	named, ok := types.Unalias(t).(*types.Named)
	return ok && named.Obj().Pkg() != nil && named.Obj().Pkg().Path() == "sync/atomic"
}

// isLock reports whether t is a lock or an atomic value, which must not be copied.
func isLock(t types.Type) bool {
	named, ok := types.Unalias(t).(*types.Named)
	if !ok || types.IsInterface(t) {
		return false
	}
	ptr, val := types.NewMethodSet(types.NewPointer(named)), types.NewMethodSet(named)
	return isAtomic(t) || ptr.Lookup(nil, "Lock") != nil && ptr.Lookup(nil, "Unlock") != nil && val.Lookup(nil, "Lock") == nil
}
