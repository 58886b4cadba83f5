//go:build go1.27

package deep

import (
	"reflect"
	"strings"
	"sync"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/common/protobuf"
)

// A plan describes the memory layout of a type, so that copying and hashing its values need little reflection.
type plan struct {
	typ      reflect.Type
	slice    reflect.Type // []typ
	number   int          // plans are numbered from 0
	size     uintptr
	fields   []field
	nested   []nestedStruct
	nameHash uint64 // the hash of a struct's name; 0 if the type is no struct
	typeHash uint64

	// For copying, the fields are divided into two groups.
	wordPointers []uintptr // the offsets of pointers to 64-bit numbers, which are most of a protobuf message
	others       []*field

	flat   bool // the type has no pointers and no mutexes
	direct bool // an interface holds the value itself, and not its address
	cyclic bool // a value may reach itself

	// Of a message of protobuf; see protobuf.go.
	isOpaque   bool
	extensions *field // or nil
}

// A nestedStruct is a struct that lies inside another struct. A cycle of pointers may lead back to it.
type nestedStruct struct {
	offset uintptr
	plan   *plan
}

// A field is a leaf of a type whose structs have been flattened. For example, struct{A struct{X, Y int}; B []byte} has
// the fields .A.X, .A.Y and .B. A type such as int or []byte is its own only field.
type field struct {
	kind     kind
	shared   bool // what the field refers to is immutable
	unhashed bool // Hash skips the field, because it is protobuf's bookkeeping
	offset   uintptr
	size     uintptr
	elem     *plan // of a pointer, array, slice or map
	key      *plan // of a map
	typ      reflect.Type
	path     string // for example ".Snapshot.Data"
}

type kind uint8

const (
	unsignedKind kind = iota // also bool, and the bits of a float
	signedKind
	arrayKind
	stringKind
	timeKind

	// A field of the following kinds is nil if its first word is.
	pointerKind
	sliceKind
	mapKind
	anyKind       // an interface without methods
	interfaceKind // an interface with methods
	stringerKind  // a pointer to a time zone or a type, which is hashed by its String method
	opaqueKind    // a channel, a function or an unsafe pointer
)

var plans sync.Map // from reflect.Type to *plan

var (
	planning  sync.Mutex // held while plans are made, so that a type gets only one
	planCount int
)

// planOf returns the plan of t. The first call for a type also makes the plans of all types that it refers to.
func planOf(t reflect.Type) *plan {
	if p, ok := plans.Load(t); ok {
		return p.(*plan)
	}
	planning.Lock()
	defer planning.Unlock()
	made := planner{}
	root := made.plan(t)
	for _, p := range made {
		p.cyclic = p.reaches(p, map[*plan]bool{})
	}
	for t, p := range made {
		plans.Store(t, p)
	}
	return root
}

// A planner holds new plans until all of them are complete.
type planner map[reflect.Type]*plan

func (made planner) plan(t reflect.Type) *plan {
	if p, ok := plans.Load(t); ok {
		return p.(*plan)
	}
	if p := made[t]; p != nil {
		return p
	}
	p := &plan{typ: t, slice: reflect.SliceOf(t), number: planCount, size: t.Size(), flat: isFlat(t), direct: isDirect(t)}
	if t.Kind() == reflect.Struct {
		p.nameHash = hashString(t.Name())
		p.isOpaque = protobuf.IsOpaque(t)
	}
	p.typeHash = typeHash(t)
	planCount++
	made[t] = p
	made.add(p, t, field{})
	for i := range p.fields {
		f := &p.fields[i]
		if f.path == "."+extensionsName && isExtendable(t) {
			p.extensions = f
		}
		if f.kind == pointerKind && !f.shared && isWord(f.elem.typ) {
			p.wordPointers = append(p.wordPointers, f.offset)
		} else {
			p.others = append(p.others, f)
		}
	}
	return p
}

// add appends the fields of t, which is p's type or a part of it, to p. The caller has begun the field f with the
// offset and path of that part, and with the flags shared and unhashed of the structs around it.
func (made planner) add(p *plan, t reflect.Type, f field) {
	if t.Size() == 0 {
		return
	}
	f.typ = t
	f.size = t.Size()
	f.shared = f.shared || isImmutable(t)
	switch t.Kind() {
	case reflect.Struct:
		if t != reflect.TypeFor[time.Time]() {
			made.addStruct(p, t, f)
			return
		}
		f.kind = timeKind
	case reflect.Complex128:
		made.add(p, reflect.TypeFor[[2]float64](), f)
		return
	case reflect.Complex64:
		made.add(p, reflect.TypeFor[[2]float32](), f)
		return
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		f.kind = signedKind
	case reflect.String:
		f.kind = stringKind
	case reflect.Array:
		f.kind = arrayKind
		f.elem = made.plan(t.Elem())
	case reflect.Slice:
		f.kind = sliceKind
		f.elem = made.plan(t.Elem())
	case reflect.Map:
		f.kind = mapKind
		f.key = made.plan(t.Key())
		f.elem = made.plan(t.Elem())
	case reflect.Pointer:
		isTimeZone := t == reflect.TypeFor[*time.Location]()
		isReflectType := t == reflect.TypeOf(t) // t is *reflect.rtype, the unexported type behind every reflect.Type
		switch {
		case f.shared && f.unhashed: // neither Copy nor Hash follows the pointer
			f.kind = opaqueKind
		case isTimeZone, isReflectType:
			f.kind = stringerKind
			f.shared = true
		default:
			f.kind = pointerKind
			f.elem = made.plan(t.Elem())
		}
	case reflect.Interface:
		f.kind = interfaceKind
		if t.NumMethod() == 0 {
			f.kind = anyKind
		}
	case reflect.Chan, reflect.Func, reflect.UnsafePointer:
		f.kind = opaqueKind
	default: // an unsigned integer, a bool or a float
		f.kind = unsignedKind
	}
	p.fields = append(p.fields, f)
}

// addStruct is add for a struct, whose members it appends one by one.
func (made planner) addStruct(p *plan, t reflect.Type, f field) {
	if isLock(t) {
		return // Without fields, the lock stays zero in a copy, which is unlocked.
	}
	if isType(t, "sync/atomic", "Pointer") {
		// Treat an atomic.Pointer[T] as a *T. Its first member has type [0]*T.
		made.add(p, t.Field(0).Type.Elem(), f)
		return
	}
	isNested := t != p.typ
	if isNested && (protobuf.IsOpaque(t) || isExtendable(t)) { // it needs its own plan, as an element has
		made.add(p, reflect.ArrayOf(1, t), f)
		return
	}
	if isType(t, "google.golang.org/protobuf/internal/impl", "MessageState") {
		f.shared = true
		f.unhashed = true
	}
	// Copy can meet a cycle only in a struct whose pointers it follows.
	followsPointers := !f.shared && !isFlat(t)
	if isNested && followsPointers {
		p.nested = append(p.nested, nestedStruct{offset: f.offset, plan: made.plan(t)})
	}
	for member := range t.Fields() {
		inner := f
		inner.offset += member.Offset
		inner.path += "." + member.Name
		inner.unhashed = f.unhashed || protobuf.IsCache(member.Name)
		made.add(p, member.Type, inner)
	}
}

// reaches reports whether a value of p may refer to a value of target.
func (p *plan) reaches(target *plan, tried map[*plan]bool) bool {
	if p == nil || tried[p] {
		return false
	}
	tried[p] = true
	for _, f := range p.fields {
		mayBeTarget := f.kind == anyKind || f.kind == interfaceKind || f.elem == target || f.key == target
		if mayBeTarget || f.elem.reaches(target, tried) || f.key.reaches(target, tried) {
			return true
		}
	}
	return false
}

// isType reports whether t is the type pkg.name, with any type arguments.
func isType(t reflect.Type, pkg, name string) bool {
	generic, _, _ := strings.Cut(t.Name(), "[")
	return t.PkgPath() == pkg && generic == name
}

// isWord reports whether t is an integer or a float of 64 bits.
func isWord(t reflect.Type) bool { return t.Size() == 8 && t.Kind() <= reflect.Float64 }

func isLock(t reflect.Type) bool {
	return isType(t, "sync", "Mutex") || isType(t, "sync", "RWMutex")
}

// isImmutable reports whether nobody changes what a value of t refers to.
// A message that merely has an Error method does not count, unless a field of type error holds it.
func isImmutable(t reflect.Type) bool {
	if t.Kind() == reflect.Pointer {
		pkg := t.Elem().PkgPath()
		return pkg == "errors" || pkg == "fmt" || pkg == "crypto/elliptic"
	}
	return t == reflect.TypeFor[error]() || isType(t, "crypto/elliptic", "Curve") || isType(t, "unique", "Handle")
}

// isFlat reports whether copying the bytes of t is enough.
func isFlat(t reflect.Type) bool {
	switch {
	case t.Size() == 0:
		return true
	case t.Kind() == reflect.Array:
		return isFlat(t.Elem())
	case t.Kind() == reflect.Struct:
		for member := range t.Fields() {
			if !isFlat(member.Type) {
				return false
			}
		}
		return !isLock(t)
	}
	return t.Kind() <= reflect.Complex128 // a bool or a number
}

// isDirect reports whether an interface stores a value of t in its data word, as it does a pointer. Only then does the
// zero value leave that word nil.
func isDirect(t reflect.Type) bool {
	if t.Size() != unsafe.Sizeof(uintptr(0)) {
		return false
	}
	zero := reflect.Zero(t).Interface()
	return (*interfaceHeader)(unsafe.Pointer(&zero)).data == nil
}
