// Package access recognizes the calls by which a goroutine can affect others without a lock or a channel. A goroutine
// can be stopped at any statement, so a wrong guess only adds or omits a place for the search.
package access

import (
	"go/ast"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// A Kind is the name of a function of package seeded, which describes it.
type Kind string

// The kinds of access.
const (
	None    Kind = ""
	Atomic  Kind = "Atomic"
	Map     Kind = "Map"
	TryLock Kind = "TryLock"
	Go      Kind = "Go"
	Write   Kind = "Write"
	File    Kind = "File"
)

var (
	writeName = regexp.MustCompile(`^(Write|Fprint|Flush|Encode|Copy|ReadFrom)`)
	sendName  = regexp.MustCompile(`^(?i:send|broadcast|write)`)

	atomicName = regexp.MustCompile(`^(Load|Store|Swap|CompareAndSwap|LoadOrStore)$`)

	filePackages = []string{"os", "io/fs", "io/ioutil", "path/filepath", "syscall", "golang.org/x/sys/unix"}
)

// Of returns the kind of a call in a package. The functions of that package do not count, since their own calls do.
func Of(info *types.Info, pkg *types.Package, call *ast.CallExpr) Kind {
	callee := typeutil.Callee(info, call)
	fn, isFunc := callee.(*types.Func)
	if !isFunc {
		if _, isVariable := callee.(*types.Var); isVariable && (sendName.MatchString(callee.Name()) || isLikeWrite(callee.Type())) {
			return Write
		}
		return None
	}
	sig := fn.Signature()
	isDynamic := sig.Recv() != nil && types.IsInterface(sig.Recv().Type())
	if fn.Pkg() == nil || fn.Pkg() == pkg && !isDynamic || sig.TypeParams().Len() > 0 {
		return None // a generic function is no value, so it cannot be marked
	}
	var operands []types.Type // of which one may be a connection or a file
	if sel, ok := ast.Unparen(call.Fun).(*ast.SelectorExpr); ok && sig.Recv() != nil {
		operands = append(operands, info.TypeOf(sel.X))
	}
	if len(call.Args) > 0 {
		operands = append(operands, info.TypeOf(call.Args[0]))
	}
	has := func(methods ...string) bool {
		return slices.ContainsFunc(operands, func(t types.Type) bool { return hasMethod(t, methods...) && !isInMemory(t) })
	}
	isTransport := isDynamic && sendName.MatchString(fn.Name()) && !slices.ContainsFunc(operands, isInMemory)
	switch name := fn.FullName(); {
	case fn.Pkg().Name() == "atomic": // also such as go.uber.org/atomic
		return Atomic
	case isDynamic && atomicName.MatchString(fn.Name()):
		return Atomic
	case strings.HasPrefix(name, "(*sync.Map)."):
		return Map
	case fn.Name() == "TryLock" || fn.Name() == "TryRLock":
		return TryLock
	case isTransport, writeName.MatchString(fn.Name()) && has("Write", "WriteTo", "WriteMessage", "Encode") && returnsError(sig):
		return Write
	case returnsError(sig) && (slices.Contains(filePackages, fn.Pkg().Path()) || has("Seek", "ReadAt", "Stat")):
		return File
	}
	return None
}

// returnsError reports whether the last result is an error. A call without one does no I/O, or is a raw system call,
// whose arguments the compiler has to see.
func returnsError(sig *types.Signature) bool {
	n := sig.Results().Len()
	return n > 0 && sig.Results().At(n-1).Type() == types.Universe.Lookup("error").Type()
}

// isLikeWrite reports whether a variable has the type of the method value conn.Write.
func isLikeWrite(t types.Type) bool {
	sig, ok := t.Underlying().(*types.Signature)
	isForBytes := ok && sig.Params().Len() == 1 && sig.Params().At(0).Type().String() == "[]byte"
	return isForBytes && sig.Results().Len() == 2 && sig.Results().At(0).Type() == types.Typ[types.Int] && returnsError(sig)
}

// isInMemory reports whether an operand is like a bytes.Buffer or a hash.Hash.
func isInMemory(t types.Type) bool { return hasMethod(t, "Grow", "UnreadRune", "BlockSize") }

func hasMethod(t types.Type, names ...string) bool {
	return t != nil && !gocode.Is[*types.Tuple](t) && slices.ContainsFunc(names, func(name string) bool {
		method, _, _ := types.LookupFieldOrMethod(t, true, nil, name)
		return method != nil
	})
}
