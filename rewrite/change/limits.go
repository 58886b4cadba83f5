package change

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// A Limit is a changed number that code compares values with. To evaluate such a comparison tests nothing, so runs have
// to be on both sides of the limit, with its old value or its new one.
type Limit struct {
	Pos         token.Pos
	Name        string // as in "maxSlot", or "Apply: v > 100" for a number in a comparison
	Comparisons []Compared
}

// A Compared is one place at which a value is compared with a limit.
type Compared struct {
	Node ast.Expr // the comparison, or only its value if that has an effect or is an argument of min or max
	Type string   // of that value, as the file calls it; "" for a comparison
	In   ast.Node // the function around it

	// Met are conditions that say whether the limit is met: the first with the new value, and a second with the old
	// value, if that is known and needs no side effect. [Value] in them stands for the value of Node.
	Met []string

	WhyNotMet, WhyAlwaysMet string
}

// Value stands for the value of a node in [Compared.Met]. No Go source has this character.
const Value = "\x00"

// A comparison is "value op limit".
type comparison struct {
	value, limit ast.Expr
	op           token.Token
}

var mirrored = map[token.Token]token.Token{
	token.LSS: token.GTR, token.GTR: token.LSS, token.LEQ: token.GEQ, token.GEQ: token.LEQ, token.EQL: token.EQL, token.NEQ: token.NEQ,
}

// readings returns both ways to read a node as a comparison. A call of min or max is one too.
func readings(n ast.Node) []comparison {
	switch n := n.(type) {
	case *ast.BinaryExpr:
		if op, ok := mirrored[n.Op]; ok {
			return []comparison{{n.X, n.Y, n.Op}, {n.Y, n.X, op}}
		}
	case *ast.CallExpr:
		if id, ok := n.Fun.(*ast.Ident); ok && (id.Name == "min" || id.Name == "max") && len(n.Args) == 2 {
			return []comparison{{n.Args[0], n.Args[1], token.GTR}, {n.Args[1], n.Args[0], token.GTR}}
		}
	}
	return nil
}

// comparisonsIn returns the comparisons of a part, outside of its function literals.
func comparisonsIn(p Part) (list []ast.Expr) {
	if isCode(p) {
		mentions(p.Node, func(n ast.Node) bool {
			if readings(n) != nil {
				list = append(list, n.(ast.Expr))
			}
			return false
		}, false)
	}
	return list
}

// isTrueIfMet reports whether a comparison is true for a value at its limit or above.
func (c comparison) isTrueIfMet() bool {
	return c.op == token.GTR || c.op == token.GEQ || c.op == token.EQL
}

// met returns the condition that a limit is met, given the text of the comparison.
func (c comparison) met(text string) string {
	if c.isTrueIfMet() {
		return "(" + text + ")"
	}
	return "!(" + text + ")"
}

func isEquality(op token.Token) bool { return op == token.EQL || op == token.NEQ }

func isNumber(t types.Type) bool {
	if t == nil {
		return false
	}
	basic, ok := t.Underlying().(*types.Basic)
	return ok && basic.Info()&(types.IsInteger|types.IsFloat) != 0
}

// compared describes the comparison c, which is a reading of n. It was "value oldOp oldLimit", unless oldLimit is "". It
// returns nil unless n compares numbers when the program runs.
func (f Source) compared(n ast.Expr, in ast.Node, c comparison, oldOp token.Token, oldLimit string) *Compared {
	info := f.Pkg.TypesInfo
	if !isNumber(info.TypeOf(c.value)) || info.Types[n].Value != nil {
		return nil
	}
	text, value := types.ExprString(n), types.ExprString(c.value)
	found := &Compared{Node: n, In: in, Met: []string{c.met(Value)}}
	found.WhyNotMet, found.WhyAlwaysMet = text+" was never "+strconv.FormatBool(c.isTrueIfMet()), text+" was never "+strconv.FormatBool(!c.isTrueIfMet())
	canRepeat, again := f.onlyReads(c.value), value
	limit, typ := types.ExprString(c.limit), f.typeName(c.value)
	canTakeValue := typ != "" && f.onlyReads(c.limit) && info.Types[c.value].Value == nil
	_, isCall := n.(*ast.CallExpr)
	if isCall && !canTakeValue {
		return nil
	}
	if isCall {
		found.WhyNotMet, found.WhyAlwaysMet = value+" was never above "+limit, value+" was always above "+limit
	}
	if canTakeValue && (isCall || !canRepeat) {
		found.Node, found.Type, found.Met = c.value, typ, []string{c.met(Value + " " + c.op.String() + " (" + limit + ")")}
		canRepeat, again = true, Value
	}
	rest := " " + oldOp.String() + " (" + oldLimit + ")"
	isAlike := isEquality(oldOp) == isEquality(c.op)                                               // or the two would not agree on what meets the limit
	if oldLimit != "" && isAlike && canRepeat && f.eval(n.Pos(), "("+value+")"+rest).Type != nil { // the old value may not fit the type
		found.Met = append(found.Met, comparison{op: oldOp}.met("("+again+")"+rest))
		found.WhyNotMet, found.WhyAlwaysMet = found.WhyNotMet+" with either value", found.WhyAlwaysMet+" with either value"
	}
	return found
}

// typeName returns what the file calls the type of an expression at its place, or "" if it has no name for it there.
func (f Source) typeName(e ast.Expr) string {
	t := f.Pkg.TypesInfo.TypeOf(e)
	name := types.TypeString(t, func(p *types.Package) string {
		if p == f.Pkg.Types {
			return ""
		}
		return p.Name()
	})
	if named := f.eval(e.Pos(), name); !named.IsType() || !types.Identical(named.Type, t) {
		return ""
	}
	return name
}

// eval checks an expression at a position of the file. The result has no type if it has no meaning there.
func (f Source) eval(pos token.Pos, text string) types.TypeAndValue {
	result, err := types.Eval(f.Fset, f.Pkg.Types, pos, text)
	if err != nil {
		return types.TypeAndValue{}
	}
	return result
}

// onlyReads reports whether an expression can be evaluated once more without an effect.
func (f Source) onlyReads(e ast.Expr) bool {
	for n := range ast.Preorder(e) {
		switch n := n.(type) {
		case nil, *ast.Ident, *ast.BasicLit, *ast.ParenExpr, *ast.SelectorExpr, *ast.IndexExpr, *ast.StarExpr, *ast.BinaryExpr:
		case *ast.UnaryExpr:
			if n.Op == token.ARROW {
				return false
			}
		case *ast.CallExpr:
			callee := f.Pkg.TypesInfo.Types[n.Fun]
			if !callee.IsType() && !(callee.IsBuiltin() && slices.Contains([]string{"len", "cap", "min", "max"}, gocode.Name(n.Fun))) {
				return false
			}
		default:
			return false
		}
	}
	return true
}

// literalOf returns a number as a literal, or "" if it is none.
func literalOf(v constant.Value) string {
	switch {
	case v == nil:
	case constant.ToInt(v).Kind() == constant.Int:
		return constant.ToInt(v).ExactString()
	case v.Kind() == constant.Float:
		nearest, _ := constant.Float64Val(v)
		return strconv.FormatFloat(nearest, 'g', -1, 64)
	}
	return ""
}

// Limit returns the comparisons with a changed value in some files. Own are the files of its package.
func (d Declaration) Limit(own, files []Source) Limit {
	limit := Limit{Pos: d.Object.Pos(), Name: d.Object.Name()}
	holdsNumber := func(obj types.Object) bool {
		_, isType := obj.(*types.TypeName)
		return !isType && (isNumber(obj.Type()) || gocode.Is[*types.Struct](gocode.Deref(obj.Type())))
	}
	if d.isEnum || !holdsNumber(d.Object) {
		return limit
	}
	isDerived, was := d.derived(own), literalOf(own[0].eval(d.Object.Pos(), d.was).Value)
	for _, f := range files {
		isUse := func(n ast.Node) bool {
			obj := usedBy(f.Pkg.TypesInfo, n)
			return isDerived(obj) && holdsNumber(obj)
		}
		for p := range f.partsWith(isUse) {
			for _, n := range comparisonsIn(p) {
				all := readings(n)
				i := slices.IndexFunc(all, func(c comparison) bool { return mentions(c.limit, isUse, false) })
				if i < 0 {
					continue
				}
				c := all[i]
				if found := f.compared(n, p.In, c, c.op, f.substitute(c.limit, d.Object, was)); found != nil {
					limit.Comparisons = append(limit.Comparisons, *found)
				}
			}
		}
	}
	return limit
}

// substitute returns an expression with a literal in place of an object. It returns "" if the literal is, or if the
// expression does not name the object or has an effect.
func (f Source) substitute(e ast.Expr, obj types.Object, literal string) string {
	if literal == "" || !f.onlyReads(e) {
		return ""
	}
	var text strings.Builder
	s, done := f.source(), e.Pos()
	ast.Inspect(e, func(n ast.Node) bool {
		name, ok := n.(ast.Expr)
		if !ok || gocode.Ident(name) == nil {
			return true
		}
		if used := f.Pkg.TypesInfo.Uses[gocode.Ident(name)]; used == nil || siteOf(f.Fset, used) != siteOf(f.Fset, obj) {
			return true
		}
		text.WriteString(s.between(done, n.Pos()) + " (" + literal + ") ")
		done = n.End()
		return false
	})
	if text.Len() == 0 {
		return ""
	}
	return text.String() + s.between(done, e.End())
}

// limitsIn returns the comparisons of a function that compare the same value as before with a constant, in another way or
// with another constant.
func (f Source) limitsIn(was *unit, u unit, replacements []replacement) (list []Limit) {
	for _, r := range replacements {
		old, now := was.comparisonTexts(r.old), u.comparisonTexts(r.now)
		var olds []comparison // that are gone
		for _, p := range r.old {
			for _, n := range comparisonsIn(p) {
				if !now[was.wordsOf(n)] {
					olds = append(olds, readings(n)...)
				}
			}
		}
		for _, p := range r.now {
			for _, n := range comparisonsIn(p) {
				if old[u.wordsOf(n)] {
					continue
				}
				if found := f.changedLimit(was, u, olds, n, p.In); found != nil && p.probe.Pos.IsValid() {
					list = append(list, Limit{n.Pos(), u.name + ": " + u.firstLine(n), []Compared{*found}})
				}
			}
		}
	}
	return list
}

func (u unit) comparisonTexts(parts []Part) map[string]bool {
	texts := map[string]bool{}
	for _, p := range parts {
		for _, n := range comparisonsIn(p) {
			texts[u.wordsOf(n)] = true
		}
	}
	return texts
}

// changedLimit describes the comparison n if it has taken the place of one of some old ones. Otherwise it returns nil.
func (f Source) changedLimit(was *unit, u unit, olds []comparison, n ast.Expr, in ast.Node) *Compared {
	for _, c := range readings(n) {
		if f.Pkg.TypesInfo.Types[c.limit].Value == nil {
			continue
		}
		same := slices.DeleteFunc(slices.Clone(olds), func(old comparison) bool { return was.wordsOf(old.value) != u.wordsOf(c.value) })
		isKept := slices.ContainsFunc(same, func(old comparison) bool { return old.op == c.op && was.wordsOf(old.limit) == u.wordsOf(c.limit) })
		if len(same) > 0 && !isKept {
			return f.compared(n, in, c, same[0].op, literalOf(f.eval(n.Pos(), was.textOf(same[0].limit)).Value))
		}
	}
	return nil
}
