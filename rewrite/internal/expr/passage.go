package expr

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Passage is what an annotation reports to suspicions and goals; see [probe.Passage].
type Passage struct {
	Values []Value  // of a stage
	Guard  []string // the parts of its conditions, if it reports the first that is false
}

// A Value is an argument of an annotation, as a suspicion sees it.
type Value struct {
	Text string
	Kind Kind   // a byte slice counts as a String
	Type string // of the kind Other, whose hash depends on the type

	// Number is the type of a number; see [NumberOf]. It is Invalid if the value has several types in the program.
	Number types.BasicKind

	IsInterface bool // the hash of its dynamic value may leave out what differs
}

// NumberOf returns the type of a fixed size in which an integer or a float computes, such as Int64 for a
// time.Duration. It returns Invalid for any other type, and for a type parameter.
func NumberOf(t types.Type) types.BasicKind {
	basic, ok := types.Default(t).Underlying().(*types.Basic)
	if !ok || basic.Info()&(types.IsInteger|types.IsFloat) == 0 {
		return types.Invalid
	}
	switch kind, isNarrow := basic.Kind(), strconv.IntSize == 32; {
	case kind == types.Int && isNarrow:
		return types.Int32
	case kind == types.Int:
		return types.Int64
	case kind != types.Uint && kind != types.Uintptr:
		return kind
	case isNarrow:
		return types.Uint32
	}
	return types.Uint64
}

// Bits returns what stands for a constant in a passage, unless it is no integer of 64 bits, bool or string.
func Bits(v constant.Value) (bits uint64, ok bool) {
	switch v.Kind() {
	case constant.String:
		return probe.TextValue(constant.StringVal(v)), true
	case constant.Bool:
		if constant.BoolVal(v) {
			return 1, true
		}
		return 0, true
	}
	v = constant.ToInt(v)
	if n, exact := constant.Int64Val(v); exact {
		return uint64(n), true
	}
	return constant.Uint64Val(v)
}

// reportsMisses reports whether an annotation says which part of its clause if is false.
func (c *caller) reportsMisses(d *annot.Directive) bool {
	isCounted := d.Verb == annot.Cover || d.Verb == annot.Reachable || d.Verb == annot.Sometimes
	return isCounted || c.isStage && d.Verb != annot.Agree // each place of an agree may have another condition
}

// passing returns the statement that precedes the call of an annotation, or "".
func (c *caller) passing(d *annot.Directive, args []Operand) string {
	pass := func(values ...string) string { return c.Invoke("pass", append([]string{idMark}, values...)...) }
	if d.Verb == annot.Cover {
		c.checkCarried(args)
	}
	switch hasGoal := d.Goal != "" && (d.Verb == annot.Cover || d.Verb == annot.Reachable); {
	case !c.isStage && hasGoal:
		return pass() + "; "
	case !c.isStage:
		return ""
	case d.Verb == annot.Always:
		return "if (" + args[0].Text + ") { " + pass() + " }; "
	case d.Verb == annot.Sometimes:
		first := 0
		if d.If != nil {
			first = len(d.If.Conjuncts())
		}
		c.ownParts = c.Parts(args[0])
		miss := func(part int, margin string) string { return c.Invoke("miss", idMark, fmt.Sprint(first+part), margin) }
		return c.ownParts.around(c.Package, miss, pass()) + "; "
	}
	return pass(ordered.Map(ordered.Head(args, probe.MaxValues), c.value)...) + "; "
}

// checkCarried checks the values of a cover, which only a stage evaluates.
func (c *caller) checkCarried(values []Operand) {
	for _, x := range values {
		if why, hint := c.unhashable(x); why != "" && x.Kind == Other {
			c.Fail(x.Expr, token.NoPos, hint, "%s %s", c.Describe(x), why)
		}
	}
	if !c.isStage {
		c.wild, c.pointers = false, nil
	}
}

// value notes a value of a stage, and returns the expression for its 64 bits.
func (c *caller) value(x Operand) string {
	v := Value{Text: x.Text, Kind: x.Kind, Number: NumberOf(x.Type)}
	switch x.Kind {
	case Int:
		if x.Value == nil {
			break
		}
		if _, fits := Bits(x.Value); !fits {
			c.Fail(x.Expr, token.NoPos, "write one that does", "the constant %s does not fit in 64 bits", x.Text)
		} else if _, isInt64 := constant.Int64Val(constant.ToInt(x.Value)); !isInt64 { // an untyped one, such as math.MaxUint64
			v.Kind, v.Number = Uint, types.Uint64
		}
	case Bytes:
		v.Kind = String
	case Other:
		v.Type = types.TypeString(types.Unalias(x.Type), (*types.Package).Name)
		v.IsInterface = types.IsInterface(x.Type)
	}
	c.values = append(c.values, v)
	switch {
	case v.Kind == Float:
		return c.Invoke("float", c.Convert(x, Float))
	case v.Kind == Other:
		return c.Invoke("hasha", c.Package.Use("hash"), x.Text)
	case x.Value != nil: // the conversion of a negative constant would not compile
		bits, _ := Bits(x.Value)
		return fmt.Sprint(bits)
	case v.Kind == String:
		return c.Invoke("text", c.Convert(x, String))
	case v.Kind == Bool:
		return c.Invoke("event", c.Convert(x, Bool), "1")
	}
	return c.Convert(x, Uint)
}

// Parts are the operands of && in a condition.
type Parts []part

type part struct {
	text    string // for reports
	measure string // statements that leave its distance from being true in a variable; see meter
}

// Parts splits a condition that has been checked.
func (b *Builder) Parts(x Operand) (parts Parts) {
	if x.Kind != Bool {
		return nil
	}
	m := meter{caller: &caller{Builder: b}, of: x, distance: b.Package.Prefix + "d"}
	for _, e := range x.Expr.Conjuncts() {
		parts = append(parts, part{PartText(x.Expr, e), m.measure(newGoal(e, true))})
	}
	return parts
}

// PartText returns the text of a part of a condition, such that "not" may stand before it.
func PartText(cond *annot.Expr, part ast.Expr) string {
	if or, ok := part.(*ast.BinaryExpr); ok && or.Op == token.LOR {
		return "(" + cond.Part(part) + ")"
	}
	return cond.Part(part)
}

// Texts returns the parts as they are written.
func (parts Parts) Texts() (texts []string) {
	for _, p := range parts {
		texts = append(texts, p.text)
	}
	return texts
}

// around returns a block that runs stmt if all parts are true, and otherwise reports the first false one:
//
//	{ var d u64; if !(up) { d = 99 }; if d != 0 { miss(7, 0, d) } else { stmt } }
func (parts Parts) around(p *Package, miss func(part int, margin string) string, stmt string) string {
	distance := p.Prefix + "d"
	var b strings.Builder
	fmt.Fprintf(&b, "{ var %s %s; ", distance, p.Use("u64"))
	for i, part := range parts {
		fmt.Fprintf(&b, "%s; if %s != 0 { %s } else { ", part.measure, distance, miss(i, distance))
	}
	return b.String() + stmt + strings.Repeat(" }", len(parts)+1)
}
