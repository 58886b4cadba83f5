package expr

import (
	"fmt"
	"go/constant"
	"go/token"
	"go/types"

	"github.com/ijongo/ijongo/annot"
)

// A Builder checks expressions of one directive at a spot and writes them as
// text there. After the first of its Errors the text does not matter.
type Builder struct {
	Program *Program
	Spot
	Vouched bool     // whether the user vouches for what is called
	Names   []string // that an expression may have beside those of the program
	Late    bool     // whether what comes is evaluated only if other expressions say so
	Errors  annot.Errors

	wild     bool     // whether evaluating may panic otherwise than by a nil pointer
	pointers []string // variables that must not be nil
}

// Fail reports what is wrong at a position in an expression.
func (b *Builder) Fail(e *annot.Expr, pos token.Pos, hint, format string, args ...any) {
	b.Errors = append(b.Errors, annot.ErrorAt(e.Position(pos), hint, format, args...))
}

// Describe shows an operand in a message: v (type T).
func (b *Builder) Describe(x Operand) string {
	if x.IsNil {
		return "nil"
	}
	t := b.TypeString(x.Type)
	if tp, ok := types.Unalias(x.Type).(*types.TypeParam); ok {
		t += " constrained by " + b.TypeString(tp.Constraint())
	}
	return fmt.Sprintf("%s (type %s)", x.Text, t)
}

// TypeString is a type as the package writes it.
func (b *Builder) TypeString(t types.Type) string {
	return types.TypeString(t, types.RelativeTo(b.Package.Types))
}

// Operand is a checked expression.
type Operand struct {
	Expr  *annot.Expr
	Text  string
	Type  types.Type
	Kind  Kind
	Value constant.Value // of a constant, or nil
	IsNil bool
	info  *types.Info
}
