package escape

import (
	"fmt"
	"go/token"
	"go/types"
	"slices"

	"golang.org/x/tools/go/ssa"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// A flow follows the interfaces that hide the struct to the calls that leave the instrumented code.
type flow struct {
	cells
	reached map[*ssa.CallCommon][]callee
	escapes []Escape
}

// These are further keys of cells.levels.
type (
	resultsOf struct{ *ssa.Function }
	globalOf  string // the full name of a package variable
	keptBy    string // the path of a package outside, which may hand back what it was given
)

// follow returns the calls that pass the struct to a function that may set the field.
func follow(p *Program, field *Field) []Escape {
	f := &flow{reached: map[*ssa.CallCommon][]callee{}}
	f.cells = cells{Program: p, field: field, changed: true, levels: map[any]access{}, keys: map[types.Type]string{}, ofType: map[types.Type]access{}}
	for f.changed {
		f.changed, f.escapes = false, nil
		for _, fn := range p.functions {
			for _, block := range fn.Blocks {
				for _, instr := range block.Instrs {
					f.step(instr)
				}
			}
		}
	}
	return f.escapes
}

// level returns the access of the interfaces in a value.
func (f *flow) level(v ssa.Value) access {
	if v == nil || !mayHide(v.Type()) {
		return unreachable
	}
	switch v := v.(type) {
	case *ssa.Global:
		return f.levels[globalOf(v.String())]
	case *ssa.Slice:
		if array, ok := v.X.(*ssa.Alloc); ok && array.Comment == "varargs" { // only the callee gets it
			return f.levels[v]
		}
	}
	return max(f.levels[v], f.levels[typeCell(f.key(v.Type()))])
}

func (f *flow) highest(values []ssa.Value) (a access) {
	for _, v := range values {
		a = max(a, f.level(v))
	}
	return a
}

func (f *flow) step(instr ssa.Instruction) {
	switch instr := instr.(type) {
	case ssa.CallInstruction:
		f.call(instr)
	case *ssa.MakeInterface:
		f.raise(instr, max(f.level(instr.X), f.accessOf(instr.X.Type())))
	case *ssa.MakeClosure:
		for i, variable := range instr.Fn.(*ssa.Function).FreeVars {
			f.raise(variable, f.level(instr.Bindings[i]))
		}
	case *ssa.Return:
		f.raise(resultsOf{instr.Parent()}, f.highest(instr.Results))
	case *ssa.Store:
		f.store(instr.Addr, f.level(instr.Val))
	case *ssa.MapUpdate:
		f.store(instr.Map, max(f.level(instr.Key), f.level(instr.Value)))
	case *ssa.Send:
		f.store(instr.Chan, f.level(instr.X))
	case *ssa.Select:
		for _, state := range instr.States {
			f.store(state.Chan, f.level(state.Send))
			f.raise(instr, f.level(state.Chan))
		}
	case *ssa.ChangeType:
		f.raise(instr, f.level(instr.X))
		if s, ok := gocode.Deref(instr.Type()).Underlying().(*types.Struct); ok {
			for i := range s.NumFields() { // a pointer shares them in both directions
				from, to := f.cellOf(instr.X, i), f.cellOf(instr, i)
				f.raise(to, f.levels[from])
				f.raise(from, f.levels[to])
			}
		}
	case *ssa.FieldAddr:
		f.selection(instr, instr.X, instr.Field)
	case *ssa.Field:
		f.selection(instr, instr.X, instr.Field)
	case ssa.Value: // any other result may be made of any operand
		if mayHide(instr.Type()) {
			for _, operand := range instr.(ssa.Instruction).Operands(nil) {
				f.raise(instr, f.level(*operand))
			}
		}
	}
}

func (f *flow) selection(v, x ssa.Value, index int) {
	if mayHide(v.Type()) {
		f.raise(v, max(f.level(x), f.levels[f.cellOf(x, index)]))
		if s, ok := gocode.Deref(x.Type()).Underlying().(*types.Struct); ok && isAny(s.Field(index).Type()) {
			f.raise(v, f.levels[keptBy(s.Field(index).Pkg().Path())]) // as list.Element.Value
		}
	}
}

func (f *flow) cellOf(x ssa.Value, index int) fieldCell {
	return fieldCell{f.key(gocode.Deref(x.Type())), index}
}

// store raises the level of what a pointer, slice, map or channel refers to.
func (f *flow) store(place ssa.Value, a access) {
	if a == unreachable {
		return
	}
	switch place := place.(type) {
	case *ssa.Alloc, *ssa.MakeSlice, *ssa.MakeMap, *ssa.MakeChan: // all other references are derived from it
		f.raise(place, a)
	case *ssa.Global:
		f.raise(globalOf(place.String()), a)
	case *ssa.FieldAddr:
		f.raise(f.cellOf(place.X, place.Field), a)
	case *ssa.IndexAddr:
		f.store(place.X, a)
	case *ssa.Slice:
		f.store(place.X, a)
	case *ssa.UnOp: // the container has been loaded from somewhere
		f.store(place.X, a)
	default:
		f.raise(typeCell(f.key(place.Type())), a)
	}
}

func (f *flow) call(instr ssa.CallInstruction) {
	call := instr.Common()
	if builtin, ok := call.Value.(*ssa.Builtin); ok {
		if builtin.Name() == "copy" {
			f.store(call.Args[0], f.level(call.Args[1]))
		}
		f.raiseResult(instr, f.highest(call.Args))
		return
	}
	callees, known := f.reached[call]
	if !known {
		callees = f.callees(call)
		f.reached[call] = callees
	}
	args := f.arguments(call)
	for _, c := range callees {
		switch {
		case c.body != nil:
			// A bound method lacks the receiver.
			for i := 1; i <= min(len(args), len(c.body.Params)); i++ {
				f.raise(c.body.Params[len(c.body.Params)-i], args[len(args)-i].hidden)
			}
			f.raiseResult(instr, f.levels[resultsOf{c.body}])
		case c.outside != nil:
			f.leave(instr, c, args)
		}
	}
	// Such a function may be the decoder that a library passes to UnmarshalYAML. A logger has no result.
	isFromOutside := len(callees) == 0 && !call.IsInvoke() && call.Signature().Results().Len() > 0
	if isFromOutside && slices.ContainsFunc(args, func(a argument) bool { return a.hidden == byReflect }) {
		f.escape(instr, "a function that is not instrumented")
	}
}

// An argument is a value in a call.
type argument struct {
	ssa.Value
	hidden access // of the interfaces in it
}

// arguments returns those of a call, after the receiver if it has one.
func (f *flow) arguments(call *ssa.CallCommon) (args []argument) {
	if call.IsInvoke() {
		args = append(args, argument{call.Value, f.level(call.Value)})
	}
	isWatched := slices.Contains(f.field.Decoders, call.Pos())
	for _, v := range call.Args {
		arg := argument{v, f.level(v)}
		if boxed, ok := v.(*ssa.MakeInterface); ok && isWatched {
			if t := gocode.Deref(boxed.X.Type()); gocode.Is[*types.Struct](t) {
				arg.hidden = f.accessBeyond(t)
			}
		}
		args = append(args, arg)
	}
	return args
}

func (f *flow) raiseResult(instr ssa.CallInstruction, a access) {
	if result := instr.Value(); result != nil { // go and defer have none
		f.raise(result, a)
	}
}

// leave reports a call of a function outside if that may set the field, and passes on what it may hand back.
func (f *flow) leave(instr ssa.CallInstruction, c callee, args []argument) {
	fn := c.outside.Origin()
	if fn.Pkg() == nil { // error.Error
		return
	}
	given := unreachable
	for _, arg := range args {
		given = max(given, arg.hidden)
	}
	named := unreachable
	if c.typeArgs != nil {
		for _, t := range c.typeArgs.TypeArgs() {
			named = max(named, f.accessOf(t))
		}
	}
	if f.maySet(fn, args, named) {
		f.escape(instr, fn.FullName())
	}

	kept := keptBy(fn.Pkg().Path())
	switch {
	case kept == "reflect":
		f.raiseResult(instr, max(given, named))
	case fn.Signature().TypeParams().Len() > 0: // as slices.Clone
		f.raiseResult(instr, given)
	default: // as the methods of sync.Map
		f.raise(kept, given)
		if slices.ContainsFunc(elementsOf(instr.Common().Signature().Results()), isAny) {
			f.raiseResult(instr, f.levels[kept])
		}
		for _, arg := range args {
			for _, param := range parametersOf(arg.Value) {
				if isAny(param.Type()) {
					f.raise(param, f.levels[kept])
				}
			}
		}
	}
}

// parametersOf returns those of a function that an argument names or defines.
func parametersOf(arg ssa.Value) []*ssa.Parameter {
	if closure, ok := arg.(*ssa.MakeClosure); ok {
		arg = closure.Fn
	}
	if fn, ok := arg.(*ssa.Function); ok {
		return fn.Params
	}
	return nil
}

func (f *flow) escape(instr ssa.CallInstruction, to string) {
	pos := instr.Common().Pos()
	if pos == token.NoPos {
		pos = positionOf(instr)
	}
	what := fmt.Sprintf("%s is passed to %s, which may set its watched field: that write is not seen", f.field.Type, to)
	f.escapes = append(f.escapes, Escape{pos, what})
}
