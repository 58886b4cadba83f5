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

// historyChecks are the names of the checks that package history reports, in a harness that calls history.New.
var historyChecks = []string{
	"revisions do not go back",
	"a watch gets each revision once, in order",
	"a watch hears that a revision is over when it has got it",
	"all watches get the same changes",
}

const anyText = ".*"

var (
	formatVerb   = regexp.MustCompile(`%[^a-zA-Z%]*[a-zA-Z%]`)
	threeLetters = regexp.MustCompile(`\pL{3}`)
	oneLetter    = regexp.MustCompile(`\pL`)
)

// A collector gathers the names of the checks that declarations may report. Each name is a regular expression.
type collector struct {
	*types.Info // of the current declaration

	names      []string // the names that are passed directly, as in Violated("no lost writes")
	candidates []string // the strings that may reach Violated through a variable
	uses       int      // the number of uses of functions that state a check
	resolved   int      // how many of these uses have added to names
}

// namesIn returns the names of the checks in code. If any name is passed in a variable, as in Violated(name), the
// result includes all strings that might be its value.
func namesIn(code []declaration) []string {
	var c collector
	for _, d := range code {
		c.Info = d.Info
		ast.PreorderStack(d.Node, nil, c.visit)
	}
	if c.resolved < c.uses {
		return append(c.names, c.candidates...)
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
	if x, ok := n.(ast.Expr); ok {
		parent := stack[len(stack)-1]
		c.addCandidate(x, parent)
	}
	return true
}

// addCandidate records an expression whose value may later become the name of a check. Most strings never do, so
// a candidate needs more fixed text than an argument of Violated.
func (c *collector) addCandidate(x ast.Expr, parent ast.Node) {
	if c.isDeadEnd(parent) {
		return
	}
	if name, ok := c.specificPattern(x, threeLetters); ok {
		c.candidates = append(c.candidates, name)
	}
}

func (c *collector) visitCall(call *ast.CallExpr, stack []ast.Node) {
	f, ok := typeutil.Callee(c.Info, call).(*types.Func)
	if !ok || len(call.Args) == 0 {
		return
	}
	switch {
	case f.FullName() == module.Runtime+"/history.New":
		c.names = append(c.names, historyChecks...)
	case isViolated(f): // visit counts the use, at the function's name
		c.resolve(call.Args[0])
	case c.isClusterCall(call) && addsCheck(f) && slices.ContainsFunc(stack, c.isClusterCall):
		// The check is added inside a callback, such as a client, so it exists only during a run.
		c.uses++
		c.resolve(call.Args[0])
	}
}

// resolve records the name that an argument gives a check, if the source shows enough of it.
func (c *collector) resolve(argument ast.Expr) {
	if name, ok := c.specificPattern(argument, oneLetter); ok {
		c.names = append(c.names, name)
		c.resolved++
	}
}

// isViolated reports whether o is a function that reports a violation. It compares only the name, because the user
// may call the cluster through an interface.
func isViolated(o types.Object) bool {
	f, ok := o.(*types.Func)
	return ok && (f.Name() == "Violated" || f.Name() == "ViolatedIn")
}

func addsCheck(f *types.Func) bool {
	return slices.Contains([]string{"Always", "Finally", "WithoutOne"}, f.Name())
}

// isDeadEnd reports whether n is a call, such as log.Print, whose arguments are not passed on to Violated as they are.
func (c *collector) isDeadEnd(n ast.Node) bool {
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

// specificPattern returns the pattern of an expression, and reports whether it is a constant or has the required
// letters. A pattern without letters, such as ".*: .*", would match almost any name.
func (c *collector) specificPattern(x ast.Expr, required *regexp.Regexp) (string, bool) {
	pattern := c.pattern(x)
	_, isConstant := c.constantText(x)
	return pattern, isConstant || required.MatchString(pattern)
}

// pattern returns a regular expression for the values of an expression.
func (c *collector) pattern(x ast.Expr) string {
	if text, ok := c.constantText(x); ok {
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

// formatted returns the pattern for the result of a call: "key .* is lost" for fmt.Sprintf("key %d is lost", k).
func (c *collector) formatted(call *ast.CallExpr) (pattern string) {
	f := typeutil.StaticCallee(c.Info, call)
	if f == nil {
		return anyText
	}
	switch f.FullName() {
	case "fmt.Sprintf":
		return formatVerb.ReplaceAllString(c.pattern(call.Args[0]), anyText)
	case "fmt.Sprint":
		for _, arg := range call.Args {
			pattern += c.pattern(arg)
		}
		return pattern
	}
	return anyText
}

// constantText returns the value of a constant string. Invalid UTF-8 is replaced, as it is in a failure's key.
func (c *collector) constantText(x ast.Expr) (string, bool) {
	value := c.Types[x].Value
	if value == nil || value.Kind() != constant.String {
		return "", false
	}
	return string([]rune(constant.StringVal(value))), true
}
