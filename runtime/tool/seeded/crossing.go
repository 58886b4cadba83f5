//go:build go1.27

package seeded

import (
	"reflect"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/common/sharing"
)

// Crossing marks code that stays as it is, and by which a node would use something of the whole process.
type Crossing = sharing.Crossing

// Declaration says how each node gets its own value of a package variable.
type Declaration = sharing.Declaration

// VariableOf returns the record of a package variable that nodes may change. The key is its import path and its name.
func VariableOf(key string) *sharing.Variable { return sharing.VariableOf(key) }

// Before returns a function that calls note and then the function f. It wraps a function that is stored as a value,
// because a node may call what other code has stored.
func Before[F any](note func(), f F) F {
	v := reflect.ValueOf(f)
	call := v.Call
	if v.Type().IsVariadic() {
		call = v.CallSlice
	}
	return reflect.MakeFunc(v.Type(), func(args []reflect.Value) []reflect.Value {
		note()
		return call(args)
	}).Interface().(F)
}

// Published replaces a call of create, such as expvar.NewInt, which panics if the name is taken. In production each
// start of a node has a new process, so a node gets the earlier variable.
func Published[V any](c *Crossing, name string, earlier any, create func(string) V) V {
	c.Crosses()
	if v, ok := earlier.(V); ok && draw.InNode() {
		return v
	}
	return create(name)
}
