package determine

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// These functions are declared in the added file, and forward to package seeded, which edited files do not import.
// Package.declare fills in NAME.
const (
	rangeFunc = `func NAME[K ijongo_seeded.Comparable, V interface{}](m map[K]V) *ijongo_seeded.Loop[K, V] { return ijongo_seeded.Range(m) }`
	keyFunc   = `func NAME[K interface{}](key K) K { return ijongo_seeded.Key(key) }`
)

// A mapLoop is a range statement over a map, with the name of its place.
type mapLoop struct {
	*ast.RangeStmt
	place string
}

// rangeStmt notes a loop over a map, for editLoop.
func (e *editor) rangeStmt(s *ast.RangeStmt) {
	if isMap(e.Info.TypeOf(s.X)) {
		what := "range over the map " + types.ExprString(s.X)
		e.loops = append(e.loops, mapLoop{s, e.newPlace(s.Pos(), "range", equalKeys.named(what))})
	}
}

// editLoop replaces the head of a loop over a map. If the loop assigns to existing variables, the assignment moves
// to the start of its body:
//
//	for x.key = range m {
//	for ijongo_l, ijongo_k, ijongo_v := ijongo_prange(m).Start(ijongo_p0); ijongo_l.Next(&ijongo_k, &ijongo_v); { x.key = ijongo_k;
func (e *editor) editLoop(l mapLoop) {
	e.generic = true
	names := []string{e.Prefix + "k", e.Prefix + "v"} // the variables that the new head declares
	var targets []string                              // the expressions that the old head assigns to
	for i, x := range []ast.Expr{l.Key, l.Value} {
		if x == nil {
			continue
		}
		text := e.Cut(e.offset(x.Pos()), e.offset(x.End()))
		if l.Tok == token.ASSIGN {
			targets = append(targets, text)
		} else if text != "_" {
			names[i] = text
		}
	}
	loop := e.Prefix + "l"
	brace := e.offset(l.Body.Lbrace)
	beforeMap := fmt.Sprintf(" %s, %s, %s := %s(", loop, names[0], names[1], e.declare("range", rangeFunc))
	afterMap := fmt.Sprintf(").Start(%s); %s.Next(&%s, &%s); ", l.place, loop, names[0], names[1])
	e.Replace(e.offset(l.For)+len("for"), e.offset(l.X.Pos()), beforeMap)
	e.Insert(brace, afterMap)
	if len(targets) > 0 {
		e.InsertFirst(brace+1, strings.Join(targets, ", ")+" = "+strings.Join(names[:len(targets)], ", ")+"; ")
	}
}

// isMap reports whether t is a map, or a type parameter that stands for one.
func isMap(t types.Type) bool {
	if t == nil {
		return false
	}
	constraint, ok := t.Underlying().(*types.Interface)
	if !ok {
		return gocode.Is[*types.Map](t)
	}
	// A type parameter is a map if it satisfies interface{ ~M } for one of the map types M in its constraint.
	for _, m := range mapsIn(constraint) {
		only := types.NewUnion([]*types.Term{types.NewTerm(true, m)})
		if types.Implements(t, types.NewInterfaceType(nil, []types.Type{only}).Complete()) {
			return true
		}
	}
	return false
}

// mapsIn returns the map types that a constraint mentions.
func mapsIn(t types.Type) (list []*types.Map) {
	switch t := t.Underlying().(type) {
	case *types.Map:
		return []*types.Map{t}
	case *types.Interface:
		for embedded := range t.EmbeddedTypes() {
			list = append(list, mapsIn(embedded)...)
		}
	case *types.Union:
		for term := range t.Terms() {
			list = append(list, mapsIn(term.Type())...)
		}
	}
	return list
}

// editAssignedKey handles the key in an assignment such as m[key] = v.
func (e *editor) editAssignedKey(x *ast.IndexExpr) {
	if e.isWritten(x) && isMap(e.Info.TypeOf(x.X)) {
		e.insertedKey(x.Index)
	}
}

// editLiteralKeys handles the keys of a map literal.
func (e *editor) editLiteralKeys(lit *ast.CompositeLit) {
	if !isMap(e.Info.TypeOf(lit)) {
		return
	}
	for _, element := range lit.Elts {
		key := element.(*ast.KeyValueExpr).Key
		if name := elidedKeyType(lit); name != "" && lacksType(key) {
			e.Insert(e.offset(key.Pos()), name) // the key becomes an argument, which cannot leave out its type
			e.wrapKey(key)
		} else {
			e.insertedKey(key)
		}
	}
}

// lacksType reports whether x is a literal like {id: 1}, whose type follows from the place where it stands.
func lacksType(x ast.Expr) bool {
	lit, ok := ast.Unparen(x).(*ast.CompositeLit)
	return ok && lit.Type == nil
}

// elidedKeyType returns the text that the keys of a literal may leave out: in map[*peer]int{{id: 1}: 0}, it is "&peer".
// It returns "" unless the literal spells out its key type as a pointer to a named type.
func elidedKeyType(lit *ast.CompositeLit) string {
	t, ok := lit.Type.(*ast.MapType)
	if !ok {
		return ""
	}
	pointer, ok := t.Key.(*ast.StarExpr)
	if !ok {
		return ""
	}
	name := types.ExprString(pointer.X)
	if strings.ContainsAny(name, "({") { // not a name, but a type such as struct{…}
		return ""
	}
	return "&" + name
}

// insertedKey passes a key that is inserted into a map through seeded.Key, if it may contain addresses. Addresses
// differ between runs, so the runtime numbers them as they are inserted, and sorts the keys by these numbers.
//
// A key without its type, as in m[{p, 1}] = v, could not be an argument. Its elements are passed instead.
func (e *editor) insertedKey(key ast.Expr) {
	if !lacksType(key) {
		e.wrapKey(key)
		return
	}
	for _, element := range ast.Unparen(key).(*ast.CompositeLit).Elts {
		if field, ok := element.(*ast.KeyValueExpr); ok {
			element = field.Value
		}
		e.insertedKey(element)
	}
}

func (e *editor) wrapKey(key ast.Expr) {
	tv := e.Info.Types[key]
	isConstant := tv.Value != nil || tv.IsNil()
	if !isConstant && mayHoldAddress(tv.Type) {
		e.generic = true
		e.wrapOperand(key, e.declare("key", keyFunc))
	}
}

func mayHoldAddress(t types.Type) bool { return gocode.FindPart(t, mayBeAddress) != nil }

func mayBeAddress(t types.Type) bool {
	switch t := t.Underlying().(type) {
	case *types.Pointer, *types.Chan, *types.Interface: // a type parameter has an interface too
		return true
	case *types.Basic:
		return t.Kind() == types.UnsafePointer
	}
	return false
}

const (
	mapParameters = `func NAME[M ~map[K]V, K ijongo_seeded.Comparable, V interface{}]`
	deleteFunc    = mapParameters + `(m M, del func(K, V) ijongo_probe.Bool) { ijongo_seeded.DeleteFunc(PLACE, m, del) }`
	equalFunc     = `func NAME[M1 ~map[K]V1, M2 ~map[K]V2, K ijongo_seeded.Comparable, V1, V2 interface{}]` +
		`(m1 M1, m2 M2, eq func(V1, V2) ijongo_probe.Bool) ijongo_probe.Bool { return ijongo_seeded.EqualFunc(PLACE, m1, m2, eq) }`
)

// mapFuncs replace the functions that iterate over a map. Each has the type parameters of its original, which
// a caller may spell out. PLACE stands for the seeded.Place of the call.
var mapFuncs = map[string]string{
	"maps.All":        mapParameters + `(m M) ijongo_iter.Seq2[K, V] { return ijongo_seeded.All(PLACE, m) }`,
	"maps.Keys":       mapParameters + `(m M) ijongo_iter.Seq[K] { return ijongo_seeded.Keys(PLACE, m) }`,
	"maps.Values":     mapParameters + `(m M) ijongo_iter.Seq[V] { return ijongo_seeded.Values(PLACE, m) }`,
	"maps.DeleteFunc": deleteFunc,
	"maps.EqualFunc":  equalFunc,

	"golang.org/x/exp/maps.Keys":       mapParameters + `(m M) []K { return ijongo_slices.AppendSeq([]K{}, ijongo_seeded.Keys(PLACE, m)) }`,
	"golang.org/x/exp/maps.Values":     mapParameters + `(m M) []V { return ijongo_slices.AppendSeq([]V{}, ijongo_seeded.Values(PLACE, m)) }`,
	"golang.org/x/exp/maps.DeleteFunc": deleteFunc,
	"golang.org/x/exp/maps.EqualFunc":  equalFunc,
}
