package violated

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"regexp"
	"slices"

	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/rewrite/module"
)

// historyChecks are those that package history passes to the function that it is given.
var historyChecks = []string{
	"revisions do not go back",
	"a watch gets each revision once, in order",
	"a watch hears that a revision is over when it has got it",
	"all watches get the same changes",
}

const anyText = ".*"

var (
	formatVerb = regexp.MustCompile(`%[^a-zA-Z%]*[a-zA-Z%]`)
	word       = regexp.MustCompile(`\pL{3}`)
	letter     = regexp.MustCompile(`\pL`)
)

// A collector gathers the names in some code.
type collector struct {
	*types.Info // of the current declaration

	names   []string
	others  []string // the strings that may reach Violated by a variable
	uses    int      // of functions that state a check
	settled int      // the uses whose name is known
}

func namesIn(code []declaration) []string {
	var c collector
	for _, d := range code {
		c.Info = d.Info
		ast.PreorderStack(d.Node, nil, c.visit)
	}
	if c.settled < c.uses {
		return append(c.names, c.others...)
	}
	return c.names
}

func (c *collector) visit(n ast.Node, stack []ast.Node) bool {
	switch n := n.(type) {
	case *ast.GenDecl:
		return n.Tok != token.CONST // a constant counts where it is used
	case *ast.Ident:
		if isViolated(c.Uses[n]) {
			c.uses++
		}
	case *ast.CallExpr:
		c.visitCall(n, stack)
	}
	if x, ok := n.(ast.Expr); ok && !c.consumes(stack[len(stack)-1]) {
		if name, ok := c.name(x, word); ok {
			c.others = append(c.others, name)
		}
	}
	return true
}

func (c *collector) visitCall(call *ast.CallExpr, stack []ast.Node) {
	f, ok := typeutil.Callee(c.Info, call).(*types.Func)
	switch {
	case !ok || len(call.Args) == 0:
	case f.FullName() == module.Runtime+"/history.New":
		c.names = append(c.names, historyChecks...)
	case isViolated(f):
		c.settle(call.Args[0])
	case c.isClusterCall(call) && addsCheck(f) && slices.ContainsFunc(stack, c.isClusterCall):
		c.uses++
		c.settle(call.Args[0])
	}
}

func (c *collector) settle(argument ast.Expr) {
	if name, ok := c.name(argument, letter); ok {
		c.names = append(c.names, name)
		c.settled++
	}
}

// isViolated goes by the name alone, because the user's own interface may stand for a cluster.
func isViolated(o types.Object) bool {
	f, ok := o.(*types.Func)
	return ok && (f.Name() == "Violated" || f.Name() == "ViolatedIn")
}

func addsCheck(f *types.Func) bool {
	return slices.Contains([]string{"Always", "Finally", "WithoutOne"}, f.Name())
}

// consumes reports whether a node is a call whose arguments do not come back as names.
func (c *collector) consumes(n ast.Node) bool {
	call, ok := n.(*ast.CallExpr)
	if !ok {
		return false
	}
	f := typeutil.StaticCallee(c.Info, call)
	return f != nil && slices.Contains([]string{"fmt", "log", "log/slog", "os", module.Runtime + "/cluster"}, f.Pkg().Path())
}

// isClusterCall reports whether a node calls a method of package cluster.
func (c *collector) isClusterCall(n ast.Node) bool {
	call, ok := n.(*ast.CallExpr)
	if !ok {
		return false
	}
	f := typeutil.StaticCallee(c.Info, call)
	return f != nil && f.Signature().Recv() != nil && f.Pkg().Path() == module.Runtime+"/cluster"
}

// name returns the pattern of an expression, and reports whether it is constant or has some least text. A pattern
// without that would match almost any name.
func (c *collector) name(x ast.Expr, least *regexp.Regexp) (string, bool) {
	pattern := c.pattern(x)
	_, isConstant := c.text(x)
	return pattern, isConstant || least.MatchString(pattern)
}

// pattern returns a regular expression for the values of an expression.
func (c *collector) pattern(x ast.Expr) string {
	if text, ok := c.text(x); ok {
		return regexp.QuoteMeta(text)
	}
	switch x := ast.Unparen(x).(type) {
	case *ast.BinaryExpr:
		if x.Op == token.ADD {
			return c.pattern(x.X) + c.pattern(x.Y)
		}
	case *ast.CallExpr:
		return c.formatted(x)
	}
	return anyText
}

func (c *collector) formatted(call *ast.CallExpr) (pattern string) {
	switch f := typeutil.StaticCallee(c.Info, call); {
	case f != nil && f.FullName() == "fmt.Sprintf":
		return formatVerb.ReplaceAllString(c.pattern(call.Args[0]), anyText)
	case f != nil && f.FullName() == "fmt.Sprint":
		for _, arg := range call.Args {
			pattern += c.pattern(arg)
		}
		return pattern
	}
	return anyText
}

// text returns the value of a constant string. Each byte that is no UTF-8 is replaced, as it is in a failure's key.
func (c *collector) text(x ast.Expr) (string, bool) {
	value := c.Types[x].Value
	if value == nil || value.Kind() != constant.String {
		return "", false
	}
	return string([]rune(constant.StringVal(value))), true
}
