package expr

import (
	"go/token"
	"go/types"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
)

// Invoke is a call of a function of the added file.
func (b *Builder) Invoke(name string, args ...string) string {
	return b.Package.Use(name) + "(" + strings.Join(args, ", ") + ")"
}

// Convert is the operand as the runtime takes it: ijongo_i64(x).
func (b *Builder) Convert(x Operand, k Kind) string {
	return b.Invoke(map[Kind]string{Uint: "u64", Int: "i64", Float: "f64", Bool: "bool", String: "str", Bytes: "bytes"}[k], x.Text)
}

// Boolean is an operand that must be a condition.
func (b *Builder) Boolean(x Operand) string {
	if x.Kind != Bool {
		b.Fail(x.Expr, token.NoPos, "write a comparison", "%s is not a condition", b.Describe(x))
		return ""
	}
	return b.Convert(x, Bool)
}

// Condition is the text of an if clause.
func (b *Builder) Condition(e *annot.Expr) string {
	text, _ := b.Clause(e, false)
	return text
}

// Clause is like Condition, and also returns the parts if they are wanted.
func (b *Builder) Clause(e *annot.Expr, wantsParts bool) (text string, parts Parts) {
	x := b.Operand(e)
	if len(b.Errors) > 0 {
		return "", nil
	}
	if wantsParts {
		parts = b.Parts(x)
	}
	return b.Boolean(x), parts
}

// Key is the key of an instance: an integer is one by itself.
func (b *Builder) Key(by []Operand) string {
	switch {
	case len(b.Errors) > 0:
		return ""
	case len(by) == 0:
		return "0"
	case len(by) == 1 && isInteger(by[0].Type):
		return b.Convert(by[0], Uint)
	}
	return b.Hash(by...)
}

// Hash is the hash of several values: ijongo_hashu(ijongo_hashi(ijongo_hash,
// ijongo_i64(x)), ijongo_u64(y)).
func (b *Builder) Hash(args ...Operand) string {
	h := b.Package.Use("hash")
	for _, x := range args {
		h = b.fold(h, x)
	}
	return h
}

// fold is the hash h with one more value.
func (b *Builder) fold(h string, x Operand) string {
	if isEnum(x.Type) {
		return b.Invoke("hashe", h, x.Text)
	}
	letter := map[Kind]string{Uint: "u", Int: "i", Float: "f", Bool: "b", String: "s"}[x.Kind]
	if letter != "" {
		return b.Invoke("hash"+letter, h, b.Convert(x, x.Kind))
	}
	if why, hint := b.unhashable(x); why != "" {
		b.Fail(x.Expr, token.NoPos, hint, "%s %s", b.Describe(x), why)
		return ""
	}
	return b.Invoke("hasha", h, x.Text)
}

// Protected is a call that evaluates body, which returns a value of a type of
// the added file, or failed where body panics:
//
//	func() (ijongo_v ijongo_int) { ijongo_v = failed; defer ijongo_recover(); ijongo_evaluate(func() { ijongo_v = … }); return }()
func (b *Builder) Protected(typ, failed, body string) string {
	result := b.Package.Use(typ)
	call := "func() " + result + " { " + body + " }()"
	if !b.wild {
		return call
	}
	v := b.Package.Prefix + "v"
	evaluation := b.Invoke("evaluate", "func() { "+v+" = "+call+" }")
	return "func() (" + v + " " + result + ") { " + v + " = " + failed + "; defer " + b.Invoke("recover") + "; " + evaluation + "; return }()"
}

// unhashable says why an operand cannot distinguish situations, and what to
// write instead.
func (b *Builder) unhashable(x Operand) (why, hint string) {
	if x.IsNil {
		return "is no value", ""
	}
	if _, ok := types.Unalias(x.Type).(*types.TypeParam); ok {
		if types.Comparable(x.Type) {
			return "", ""
		}
		return "is not comparable", "constrain it by comparable"
	}
	switch x.Type.Underlying().(type) {
	case *types.Pointer:
		return "is a pointer: its address differs from run to run", "name a field"
	case *types.Slice, *types.Map, *types.Chan:
		return "has no value to compare", "write len(" + x.Text + "), or name a field"
	case *types.Signature:
		return "is a function", ""
	case *types.Interface:
		return "", ""
	}
	if inner := gocode.FindPart(x.Type, isAddress); inner != nil {
		t := b.TypeString(inner)
		return "holds a " + t + ", which differs from run to run or cannot be compared", "name the fields that matter"
	}
	return "", ""
}

// isAddress reports whether the printed value of t is an address.
func isAddress(t types.Type) bool {
	switch u := t.Underlying().(type) {
	case *types.Struct, *types.Array:
		return false
	case *types.Basic:
		return u.Kind() == types.UnsafePointer
	}
	return true
}
