package expr

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"slices"

	"github.com/ijongo/ijongo/annot"
)

// A caller makes the call of the runtime for one directive.
type caller struct {
	*Builder
	ids    IDs
	level  int  // of a ctx, in its function
	number Kind // of the annotation

	key      []string // the kinds of its values, in an implication
	observes bool     // it must not guide

	isStage  bool    // a suspicion names it
	values   []Value // that it passes as a stage
	ownParts Parts   // of the condition of a sometimes that is a stage
}

// call is the call for a directive; what it is when there are errors does not
// matter.
func (c *caller) call(d *annot.Directive) string {
	if d.Verb == annot.Buggify {
		return c.buggify(d)
	}
	args := c.Operands(d.Args)
	key := c.Operands(d.By)
	by := c.Key(key)
	if len(c.Errors) > 0 || c.constant(d, args) {
		return ""
	}
	return c.passing(d, args) + c.ownCall(d, args, key, by)
}

// ownCall is the call that the verb stands for.
func (c *caller) ownCall(d *annot.Directive, args, key []Operand, by string) string {
	switch d.Verb {
	case annot.Max, annot.Min, annot.Dist, annot.Cmp, annot.Bits, annot.StrDist, annot.StackMax, annot.StackMin:
		return c.slot(d, by, args)
	case annot.Set, annot.Inc:
		return c.situation(string(d.Verb), len(d.By) > 0, by, args)
	case annot.State:
		return c.Invoke("state", idMark, by, c.Hash(args...))
	case annot.Action:
		return c.action(d, by, args)
	case annot.Ctx:
		return c.Invoke("ctx", fmt.Sprint(c.level), c.listed(args))
	case annot.Xor:
		return c.Invoke("xor", c.listed(args))
	case annot.Cover, annot.Reachable, annot.Unreachable:
		return c.Invoke(string(d.Verb), idMark)
	case annot.Always:
		return c.showing(args[0]) + c.property("always", args[0], false)
	case annot.Maybe:
		return c.Invoke("maybe", idMark, c.Boolean(args[0]))
	case annot.Agree:
		return c.Invoke("agree", idMark, by, c.Hash(args...))
	case annot.Eventually, annot.Fulfill, annot.Waive:
		return c.implication(d, by, key)
	case annot.Sometimes:
		return c.sometimes(args[0])
	}
	c.Errors = append(c.Errors, annot.ErrorAt(d.Pos, "", "verb %s cannot be injected", d.Verb))
	return ""
}

// listed returns the hash for a verb whose call has no ID, so that reports know its values all the same.
func (c *caller) listed(args []Operand) string { return c.Invoke("listed", idMark, c.Hash(args...)) }

// slot is the call of a verb that keeps the best value. With until it needs
// the key twice, in a block of its own.
func (c *caller) slot(d *annot.Directive, by string, args []Operand) string {
	if d.Verb == annot.StackMax || d.Verb == annot.StackMin {
		by = c.Invoke("stack")
	}
	if d.Until == nil {
		return c.best(d, by, args)
	}
	key := c.Package.Prefix + "key"
	call := c.best(d, key, args)
	c.Late = true // it is evaluated after the best value
	cond := c.Condition(d.Until)
	c.Late = false
	return "{ " + key + " := " + c.Invoke("u64", by) + "; " + call + "; " + c.Invoke("until", idMark, key, cond) + " }"
}

func (c *caller) best(d *annot.Directive, by string, args []Operand) string {
	switch d.Verb {
	case annot.Dist:
		return c.dist(by, args[0], args[1])
	case annot.Cmp:
		return c.Invoke("cmp", idMark, by, c.integer(args[0]), c.integer(args[1]))
	case annot.Bits:
		return c.Invoke("bits", idMark, by, c.integer(args[0]))
	case annot.StrDist:
		return c.strdist(by, args[0], args[1])
	case annot.Min, annot.StackMin:
		return c.extreme("min", by, args[0])
	}
	return c.extreme("max", by, args[0])
}

// constant reports an annotation whose arguments cannot vary. A situation that
// is named by a constant is one.
func (c *caller) constant(d *annot.Directive, args []Operand) bool {
	switch d.Verb {
	case annot.State, annot.Action, annot.Ctx, annot.Xor, annot.Cover, annot.Reachable, annot.Unreachable, annot.Eventually, annot.Fulfill, annot.Waive:
		return false
	}
	if slices.ContainsFunc(args, func(x Operand) bool { return x.Value == nil }) {
		return false
	}
	what := args[0].Text + " is constant"
	if len(args) > 1 {
		what = "all arguments are constant"
	}
	hint := "cover NAME says that this place is reached"
	switch {
	case d.Verb == annot.Always:
		hint = "unreachable NAME says that this place must not be reached"
	case d.Name != "":
		hint = fmt.Sprintf("%s = gives the annotation a name and assigns nothing; %s", d.Name, hint)
	}
	c.Fail(args[0].Expr, token.NoPos, hint, "%s: %s has nothing to report", what, d.Verb)
	return true
}

// action is the call that names the operation on the instances of a state, or on one of
// them.
func (c *caller) action(d *annot.Directive, by string, args []Operand) string {
	state := c.Package.Annotation(c.ids.Stepped(d))
	if len(d.By) == 0 {
		return c.Invoke("action", state, c.listed(args))
	}
	return c.Invoke("actionby", state, by, c.listed(args))
}

// kindLetter ends the names of functions that exist for each kind of number.
var kindLetter = map[Kind]string{Uint: "u", Int: "i", Float: "f"}

func (c *caller) extreme(verb, by string, x Operand) string {
	if !x.Kind.Number() {
		c.notNumber(x)
		return ""
	}
	c.number = x.Kind
	return c.Invoke(verb+kindLetter[x.Kind], idMark, by, c.Convert(x, x.Kind))
}

func (c *caller) notNumber(x Operand) {
	hint := ""
	switch {
	case x.Kind == Bool || x.Kind == String:
		hint = fmt.Sprintf("set %s takes any value", x.Text)
		if x.Kind == String {
			hint = fmt.Sprintf("write len(%s), or %s", x.Text, hint)
		}
	case hasLen(x.Type):
		hint = fmt.Sprintf("write len(%s)", x.Text)
	case isAtomic(x.Type):
		hint = fmt.Sprintf("write %s.Load()", x.Text)
	}
	c.Fail(x.Expr, token.NoPos, hint, "%s is not a number", c.Describe(x))
}

// integer is an operand that must be an integer, as 64 bits.
func (c *caller) integer(x Operand) string {
	if !isInteger(x.Type) {
		if x.Kind.Number() {
			c.Fail(x.Expr, token.NoPos, "", "%s is not an integer", c.Describe(x))
		} else {
			c.notNumber(x)
		}
		return ""
	}
	return c.Convert(x, Uint)
}

// common is the kind in which two numbers are compared.
func (c *caller) common(x, y Operand) (Kind, bool) {
	for _, v := range []Operand{x, y} {
		if !v.Kind.Number() {
			c.notNumber(v)
			return 0, false
		}
	}
	switch {
	case x.Kind == y.Kind:
		return x.Kind, true
	case representable(x, y.Kind):
		return y.Kind, true
	case representable(y, x.Kind):
		return x.Kind, true
	}
	c.Fail(y.Expr, token.NoPos, "convert one of them", "%s and %s are different kinds of number", c.Describe(x), c.Describe(y))
	return 0, false
}

func (c *caller) dist(by string, x, y Operand) string {
	k, ok := c.common(x, y)
	if !ok {
		return ""
	}
	c.number = k
	return c.Invoke("dist"+kindLetter[k], idMark, by, c.Convert(x, k), c.Convert(y, k))
}

func (c *caller) strdist(by string, x, y Operand) string {
	for _, v := range []Operand{x, y} {
		if v.Kind != String && v.Kind != Bytes {
			c.Fail(v.Expr, token.NoPos, "", "%s is neither a string nor a byte slice", c.Describe(v))
			return ""
		}
	}
	if x.Kind == Bytes && y.Kind == Bytes {
		return c.Invoke("bytesdist", idMark, by, c.Convert(x, Bytes), c.Convert(y, Bytes))
	}
	return c.Invoke("strdist", idMark, by, c.Convert(x, String), c.Convert(y, String))
}

// situation is a set or inc of a tuple.
func (c *caller) situation(verb string, keyed bool, by string, args []Operand) string {
	h := c.Hash(args...)
	switch {
	case keyed:
		return c.Invoke(verb+"by", idMark, by, h)
	case verb == string(annot.Set) && len(args) > 1:
		return c.Invoke("settuple", idMark, h)
	}
	return c.Invoke(verb, idMark, h)
}

// property is an always or sometimes, for which a search wants that outcome.
func (c *caller) property(verb string, x Operand, want bool) string {
	if !c.observes {
		if stmt := c.nearMiss(verb, x, want); stmt != "" {
			return stmt
		}
	}
	return c.Invoke(verb, idMark, c.Boolean(x))
}

// sometimes adds to a comparison of integers how far it is from being true.
func (c *caller) sometimes(x Operand) string {
	cmp, ok := ast.Unparen(x.Expr.Node).(*ast.BinaryExpr)
	if !ok || cmp.Op.Precedence() != token.EQL.Precedence() { // no comparison
		return c.property("sometimes", x, true)
	}
	extra := "0" // what the gap is when the operands are equal
	if cmp.Op == token.LSS || cmp.Op == token.GTR || cmp.Op == token.NEQ {
		extra = "1"
	}
	l, r := c.part(x, cmp.X), c.part(x, cmp.Y)
	for _, k := range []Kind{Int, Uint} {
		if (l.Kind == k || representable(l, k)) && (r.Kind == k || representable(r, k)) {
			cond := c.Boolean(x)
			gap := c.Invoke("gap"+kindLetter[k], idMark, cond, extra, c.Convert(l, k), c.Convert(r, k))
			return c.Invoke("sometimesgap", idMark, cond, gap)
		}
	}
	return c.property("sometimes", x, true)
}

// part is an operand of a comparison.
func (c *caller) part(x Operand, n ast.Expr) Operand {
	tv := x.info.Types[n]
	return Operand{Expr: x.Expr, Text: x.Expr.Part(n), Type: tv.Type, Kind: KindOf(tv.Type), Value: tv.Value, info: x.info}
}

// IDs are the numbers that the runtime knows annotations by.
type IDs interface {
	// Register gives a directive its number, or that of another that means the
	// same. Of a number the kind is part of the meaning.
	Register(d *annot.Directive, number Kind, p Passage) (int, *annot.Error)
	// IsStage reports whether a suspicion names the annotation of a directive.
	IsStage(d *annot.Directive) bool
	// Stepped is the number of the state whose steps an action names.
	Stepped(d *annot.Directive) int
}

// idMark stands for the ID until it is known: only a directive without errors
// gets one. It cannot occur in Go.
const idMark = "\x00"

// representable reports whether a constant can be a number of kind k.
func representable(x Operand, k Kind) bool {
	b, ok := x.Type.(*types.Basic)
	if x.Value == nil || !ok || b.Info()&types.IsUntyped == 0 {
		return false
	}
	exact := false
	switch k {
	case Float:
		exact = x.Value.Kind() == constant.Int || x.Value.Kind() == constant.Float
	case Int:
		_, exact = constant.Int64Val(constant.ToInt(x.Value))
	case Uint:
		_, exact = constant.Uint64Val(constant.ToInt(x.Value))
	}
	return exact
}
