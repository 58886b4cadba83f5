package cause

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Place is where code writes or waits: the innermost calls of a stack. Their callers are only a way to the place.
// Places compare only within one binary, so they are never stored.
type Place []wire.Frame

// PlaceOf returns the calls of a stack up to the first one in the system under test. Those before it are in test files,
// such as the function by which a harness lets a library write. If all calls are, the innermost one is the place.
func PlaceOf(stack []wire.Frame) Place {
	depth := 1 + max(slices.IndexFunc(stack, isInSystem), 0)
	return Place(stack[:min(depth, len(stack))])
}

func isInSystem(f wire.Frame) bool {
	isGenerated := strings.Contains(f.Func, ".ijongo_") || strings.Contains(f.Pos, "_testmain.go")
	return !isGenerated && !strings.Contains(f.Pos, "_test.go:")
}

// IsInSystem reports whether p has a call in the system under test.
func (p Place) IsInSystem() bool { return slices.ContainsFunc(p, isInSystem) }

// Begins reports whether a stack is at p. The compiler names an inlined function literal after each of its callers, so
// only the positions count.
func (p Place) Begins(stack []wire.Frame) bool {
	return len(p) <= len(stack) && slices.EqualFunc(p, stack[:len(p)], func(a, b wire.Frame) bool { return a.Pos == b.Pos })
}

// CallersIn returns the way to p in a stack that is at p.
func (p Place) CallersIn(stack []wire.Frame) []wire.Frame {
	return slices.DeleteFunc(slices.Clone(stack[len(p):]), func(caller wire.Frame) bool {
		return slices.ContainsFunc(p, func(own wire.Frame) bool { return own.Func == caller.Func })
	})
}

// String names the outermost call of p in the system under test, or else its innermost: "kv.(*DB).put (db.go:71)".
func (p Place) String() string {
	if len(p) == 0 {
		return ""
	}
	var named int
	for i, f := range p {
		if isInSystem(f) {
			named = i
		}
	}
	f := trait.Shorten(p)[named]
	return fmt.Sprintf("%s (%s)", f.Func, path.Base(f.Pos))
}
