package escape

import (
	"cmp"
	"fmt"
	"go/token"
	"go/types"
	"slices"

	"golang.org/x/tools/go/ssa"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// A Field is what a check watches: one or several fields of a struct type.
type Field struct {
	Package, Type string
	Names         []string

	Handled  []Span      // the code in which each write calls the watch, or has been reported
	Decoders []token.Pos // the opening parentheses of the calls after which the watch runs for the struct that they fill
}

// A Span is a part of the source.
type Span struct{ From, To token.Pos }

// IsOf reports whether t is the struct type. It compares names, because another load of the package has other objects.
func (f *Field) IsOf(t types.Type) bool {
	named, ok := types.Unalias(t).(*types.Named)
	return ok && named.Obj().Name() == f.Type && named.Obj().Pkg() != nil && named.Obj().Pkg().Path() == f.Package
}

// IsExported reports whether other packages and package reflect can set the field.
func (f *Field) IsExported() bool { return slices.ContainsFunc(f.Names, token.IsExported) }

// An Escape is a place at which a field may be written without its watch.
type Escape struct {
	Pos  token.Pos // not valid in code that the compiler generates
	What string
}

// Escapes returns those of a field, in the order of the source.
func (p *Program) Escapes(f *Field) []Escape {
	var list []Escape
	for _, fn := range p.functions {
		for _, block := range fn.Blocks {
			for _, instr := range block.Instrs {
				if what := f.escapeAt(instr); what != "" {
					list = append(list, Escape{positionOf(instr), what})
				}
			}
		}
	}
	list = append(list, follow(p, f)...)
	slices.SortFunc(list, func(a, b Escape) int { return cmp.Or(cmp.Compare(a.Pos, b.Pos), cmp.Compare(a.What, b.What)) })
	return slices.CompactFunc(list, func(a, b Escape) bool { return a.Pos == b.Pos })
}

// escapeAt says how an instruction by itself lets the field escape, or returns "".
func (f *Field) escapeAt(instr ssa.Instruction) string {
	switch instr := instr.(type) {
	case *ssa.FieldAddr:
		owner := gocode.Deref(instr.X.Type())
		isWatched := f.IsOf(owner) && slices.Contains(f.Names, owner.Underlying().(*types.Struct).Field(instr.Field).Name())
		if isWatched && !isOnlyRead(instr) && !f.isHandled(positionOf(instr)) {
			return fmt.Sprintf("a watched field of %s is written or handed on in a way that the watch cannot follow", f.Type)
		}
	case *ssa.ChangeType:
		from, to := gocode.Deref(instr.X.Type()), gocode.Deref(instr.Type())
		sharesFields := gocode.Is[*types.Pointer](instr.Type())
		isOther := func(t types.Type) bool { return gocode.Is[*types.Struct](t) && !f.IsOf(t) }
		if f.IsOf(to) && isOther(from) || f.IsOf(from) && isOther(to) && sharesFields {
			return fmt.Sprintf("%s is converted to or from another type: writes to the fields of that type are not seen", f.Type)
		}
	case *ssa.Convert: // the only conversions of this kind that have a pointer are those of unsafe.Pointer
		if f.isBehind(instr.X.Type()) || f.isBehind(instr.Type()) {
			return fmt.Sprintf("a pointer to %s is converted to or from unsafe.Pointer: writes through that are not seen", f.Type)
		}
	}
	return ""
}

// isBehind reports whether t points to the struct, or to something of which it is a part.
func (f *Field) isBehind(t types.Type) bool {
	return gocode.Is[*types.Pointer](t) && gocode.FindPart(gocode.Deref(t), f.IsOf) != nil
}

func (f *Field) isHandled(pos token.Pos) bool {
	return slices.ContainsFunc(f.Handled, func(s Span) bool { return s.From <= pos && pos < s.To })
}

// isOnlyRead reports whether all that code does with an address is to load from it, or from a part of it.
func isOnlyRead(address ssa.Value) bool {
	for _, use := range *address.Referrers() {
		switch use := use.(type) {
		case *ssa.UnOp: // the only operator for a pointer is *
		case *ssa.FieldAddr, *ssa.IndexAddr:
			if !isOnlyRead(use.(ssa.Value)) {
				return false
			}
		default:
			return false
		}
	}
	return true
}

// positionOf returns that of an instruction. An implicit one, such as the conversion in an assignment, gets that
// of the nearest instruction in its block, or else that of its function.
func positionOf(instr ssa.Instruction) token.Pos {
	block := instr.Block().Instrs
	at := slices.Index(block, instr)
	for distance := range block {
		for _, i := range [...]int{at + distance, at - distance} {
			if 0 <= i && i < len(block) && block[i].Pos().IsValid() {
				return block[i].Pos()
			}
		}
	}
	return instr.Parent().Pos()
}
