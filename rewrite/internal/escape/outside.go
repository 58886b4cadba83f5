package escape

import (
	"go/types"
	"regexp"
	"slices"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// This file decides whether a function outside the instrumented code is known to leave the field alone.

// A Library is what is known of a package that is not instrumented.
type Library struct {
	IsStandard bool
	IsTrusted  bool     // it is not to be reported, as ijongo's runtime
	Imports    []string // import paths
}

// Libraries describes a package by its import path.
type Libraries func(path string) Library

// maySet reports whether a function may set the field. It gets some arguments, of which the first may be a receiver,
// and its type arguments have the access named.
func (c *cells) maySet(fn *types.Func, args []argument, named access) bool {
	params := fn.Signature().Params()
	receivers := args[:max(0, len(args)-params.Len())]
	args = args[len(receivers):]
	switch library := c.libraries(fn.Pkg().Path()); {
	case library.IsTrusted:
		return false
	case library.IsStandard:
		return standardMaySet(fn, receivers, args, named)
	case c.field.IsExported() && c.isNamedBy(fn.Signature()):
		return true
	case harmlessName.MatchString(fn.Name()) || harmlessPackage.MatchString(fn.Pkg().Path()):
		return false
	}
	given := named
	for i, arg := range args {
		switch t := params.At(i).Type(); {
		case isOpaque(t):
			given = max(given, arg.hidden)
		case c.isForCalls(t) && !gocode.IsDecoder(fn.Name()):
		case max(arg.hidden, c.accessOf(arg.Type())) == byReflect: // as a message, or options with a field for the result
			given = byReflect
		}
	}
	return given != unreachable && given >= c.leastFor(fn.Pkg().Path())
}

// Functions with these names only read their arguments, and so do all functions of these packages.
var (
	harmlessName = regexp.MustCompile(`^(Marshal|Encode|Write|Send|Publish|Format|Dump|Sdump|Equal|DeepEqual|Diff|Compare|Hash|Size|Wrap|With|` +
		`Print|Sprint|Fprint|Log|Trace|Debug|Info|Notice|Warn|Warning|Error|Fatal|Panic)(f|w|ln)?($|[A-Z0-9])`)
	harmlessPackage = regexp.MustCompile(`/(log|logr|logrus|zap|zerolog|[gk]log|go-hclog|errors|testify|go-cmp|go-spew)(/|$)`)
)

// isNamedBy reports whether the types in a signature lead to the struct, so that the function needs no reflection.
func (c *cells) isNamedBy(sig *types.Signature) bool {
	byTypes := cells{Program: c.Program, field: c.field, keys: c.keys} // with empty cells
	all := slices.Concat(elementsOf(sig.Params()), elementsOf(sig.Results()))
	return slices.ContainsFunc(all, func(t types.Type) bool {
		return c.accessOf(t) == byReflect && byTypes.search(t, true, map[types.Type]bool{}) == byReflect
	})
}

// isForCalls reports whether t is an interface that a library asks for in order to call its methods, as http.Handler.
// One whose methods have no parameters may only mark the types that the library fills, as proto.Message does.
func (p *Program) isForCalls(t types.Type) bool {
	iface, ok := t.Underlying().(*types.Interface)
	if !ok {
		return false
	}
	for method := range iface.Methods() {
		if method.Signature().Params().Len() > 0 || method.Pkg() == nil || p.libraries(method.Pkg().Path()).IsStandard {
			return true
		}
	}
	return false
}

// leastFor returns the lowest access with which a package could set the field. It is above all if the package cannot.
func (p *Program) leastFor(path string) access {
	imports := p.libraries(path).Imports
	switch {
	case slices.Contains(imports, "reflect") && slices.Contains(imports, "unsafe"):
		return byUnsafe
	case p.importsSetter(path, map[string]bool{}):
		return byReflect
	}
	return byReflect + 1
}

// importsSetter reports whether a package gets to one of the standard library that can set fields, perhaps through
// the packages of other modules.
func (p *Program) importsSetter(path string, seen map[string]bool) bool {
	if seen[path] {
		return false
	}
	seen[path] = true
	library := p.libraries(path)
	if library.IsStandard {
		return path == "unsafe" || setters[path] != "" || lastSetters[path] != ""
	}
	return slices.ContainsFunc(library.Imports, func(q string) bool { return p.importsSetter(q, seen) })
}

// isOpaque reports whether a parameter takes values of any type, which the function can only examine by reflection.
func isOpaque(t types.Type) bool {
	if list, ok := t.Underlying().(*types.Slice); ok {
		t = list.Elem()
	}
	return isAny(t) || isOfReflect(t)
}

func isAny(t types.Type) bool {
	iface, ok := t.Underlying().(*types.Interface)
	return ok && iface.NumMethods() == 0
}
