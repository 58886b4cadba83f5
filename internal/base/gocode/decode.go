package gocode

import (
	"go/ast"
	"go/types"
	"regexp"
	"slices"
	"strings"
)

var decoder = regexp.MustCompile(`^(Decode|Read|Unmarshal|Scan|[FS]scan)`)

// IsDecoder reports whether the name of a function says that it fills one of its arguments.
func IsDecoder(name string) bool { return decoder.MatchString(name) }

// DecodedInto returns the arguments that a call of a function such as json.Unmarshal fills: those for its last
// parameter of the type any. Options may follow that.
func DecodedInto(fn *types.Func, call *ast.CallExpr) []ast.Expr {
	if !IsDecoder(fn.Name()) {
		return nil
	}
	params := fn.Signature().Params()
	for i := min(params.Len(), len(call.Args)) - 1; i >= 0; i-- {
		if !slices.Contains([]string{"any", "interface{}"}, strings.TrimPrefix(params.At(i).Type().String(), "[]")) {
			continue
		}
		if i == params.Len()-1 {
			return call.Args[i:]
		}
		return call.Args[i : i+1]
	}
	return nil
}
