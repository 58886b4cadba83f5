package gocode

import (
	"go/ast"
	"go/types"
	"regexp"
	"slices"
	"strings"
)

// decoder matches the name of a function that fills its last parameter by reflection, if that has the type any.
var decoder = regexp.MustCompile(`^(Decode|Read|Unmarshal|Scan|[FS]scan)`)

// DecodedInto returns the arguments that a call of a function such as json.Unmarshal fills.
func DecodedInto(fn *types.Func, call *ast.CallExpr) []ast.Expr {
	params := fn.Signature().Params()
	last := params.Len() - 1
	if last < 0 || last >= len(call.Args) || !decoder.MatchString(fn.Name()) {
		return nil
	}
	if !slices.Contains([]string{"any", "interface{}"}, strings.TrimPrefix(params.At(last).Type().String(), "[]")) {
		return nil
	}
	return call.Args[last:]
}
