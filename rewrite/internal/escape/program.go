package escape

import (
	"go/token"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
	"golang.org/x/tools/go/ssa"
)

// A Program is the instrumented code, and says which functions a call may reach.
type Program struct {
	libraries Libraries
	ssa       *ssa.Program
	isInside  map[string]bool // by import path
	functions []*ssa.Function // that have a body
	isListed  map[*ssa.Function]bool
	byName    map[string]*ssa.Function // the variant of a package for tests has functions of its own

	// dynamic has what a call of a function value or of an interface's method may reach, by callKey.
	dynamic map[string][]callee
}

// A callee is a function with its body, or one outside the instrumented code.
type callee struct {
	body     *ssa.Function
	outside  *types.Func
	typeArgs *ssa.Function // the instance of a generic function outside, or nil
}

// New converts packages that have their syntax and types, and no errors.
func New(fset *token.FileSet, instrumented []*packages.Package, libraries Libraries) *Program {
	p := &Program{
		libraries: libraries, isInside: map[string]bool{}, isListed: map[*ssa.Function]bool{},
		byName: map[string]*ssa.Function{}, dynamic: map[string][]callee{},
		ssa: ssa.NewProgram(fset, ssa.InstantiateGenerics|ssa.BareInits|ssa.BuildSerially),
	}
	for _, pkg := range instrumented {
		p.isInside[pkg.PkgPath] = true
		p.ssa.CreatePackage(pkg.Types, pkg.Syntax, pkg.TypesInfo, false)
	}
	for _, pkg := range instrumented {
		for _, imported := range pkg.Types.Imports() {
			if p.ssa.Package(imported) == nil {
				p.ssa.CreatePackage(imported, nil, nil, false)
			}
		}
	}
	p.ssa.Build()
	for _, pkg := range instrumented {
		p.list(p.ssa.Package(pkg.Types).Func("init"))
		for _, fn := range declaredIn(pkg) {
			p.list(p.ssa.FuncValue(fn))
		}
	}
	for i := 0; i < len(p.functions); i++ { // the list grows
		for _, block := range p.functions[i].Blocks {
			for _, instr := range block.Instrs {
				p.noteFunctions(instr)
				p.noteMethods(instr)
			}
		}
	}
	return p
}

// declaredIn returns the functions and methods of a package, in the order of the source.
func declaredIn(pkg *packages.Package) (list []*types.Func) {
	for _, obj := range pkg.TypesInfo.Defs {
		if fn, ok := obj.(*types.Func); ok {
			list = append(list, fn)
		}
	}
	slices.SortFunc(list, func(a, b *types.Func) int { return int(a.Pos() - b.Pos()) })
	return list
}

// list adds a function, which may be nil, if it has a body of the instrumented code.
func (p *Program) list(fn *ssa.Function) {
	if fn == nil || fn.Blocks == nil || p.isListed[fn] || p.wrapsOutside(fn) {
		return
	}
	p.isListed[fn] = true
	p.byName[fn.String()] = fn
	p.functions = append(p.functions, fn)
}

// wrapsOutside reports whether fn stands for a function outside, as the method value decoder.Decode does.
func (p *Program) wrapsOutside(fn *ssa.Function) bool {
	return fn.Object() != nil && !p.declares(fn.Object())
}

// declares reports whether an object belongs to the instrumented code.
func (p *Program) declares(obj types.Object) bool {
	return obj.Pkg() != nil && p.isInside[obj.Pkg().Path()]
}

func (p *Program) calleeOf(fn *ssa.Function) callee {
	if fn.Blocks != nil && !p.wrapsOutside(fn) {
		return callee{body: fn}
	}
	if twin := p.byName[fn.String()]; twin != nil {
		return callee{body: twin}
	}
	outside, _ := fn.Object().(*types.Func)
	return callee{outside: outside, typeArgs: fn}
}

// noteFunctions lists the functions that an instruction names, and notes those that become values.
func (p *Program) noteFunctions(instr ssa.Instruction) {
	call, isCall := instr.(ssa.CallInstruction)
	for _, operand := range instr.Operands(nil) {
		if fn, ok := (*operand).(*ssa.Function); ok {
			p.list(fn)
			if !isCall || operand != &call.Common().Value {
				p.noteDynamic(callKey("", fn.Signature), p.calleeOf(fn))
			}
		}
	}
}

// noteMethods notes the methods that an instruction makes available through an interface.
func (p *Program) noteMethods(instr ssa.Instruction) {
	var from types.Type
	switch instr := instr.(type) {
	case *ssa.MakeInterface:
		from = instr.X.Type()
	case *ssa.ChangeInterface:
		from = instr.X.Type()
	case *ssa.ChangeType:
		if from = instr.X.Type(); !types.IsInterface(from) {
			return
		}
	default:
		return
	}
	for selection := range p.ssa.MethodSets.MethodSet(from).Methods() {
		method := selection.Obj().(*types.Func)
		key := callKey(method.Name(), method.Signature())
		if !p.declares(method) {
			p.noteDynamic(key, callee{outside: method})
		} else if fn := p.ssa.MethodValue(selection); fn != nil {
			p.list(fn)
			p.noteDynamic(key, p.calleeOf(fn))
		}
	}
}

func (p *Program) noteDynamic(key string, c callee) {
	if !slices.Contains(p.dynamic[key], c) {
		p.dynamic[key] = append(p.dynamic[key], c)
	}
}

// callKey is equal for a call and for the functions that it may reach. The method is "" for a function value.
func callKey(method string, sig *types.Signature) string {
	key := []string{method}
	for _, list := range []*types.Tuple{sig.Params(), sig.Results()} {
		for v := range list.Variables() {
			key = append(key, typeKey(v.Type()))
		}
		key = append(key, ";")
	}
	return strings.Join(key, " ")
}

// typeKey is equal for identical types, also of two loads of a package.
func typeKey(t types.Type) string {
	switch t := types.Unalias(t).(type) {
	case *types.Pointer:
		return "*" + typeKey(t.Elem())
	case *types.Slice:
		return "[]" + typeKey(t.Elem())
	default:
		return strings.ReplaceAll(t.String(), "interface{}", "any")
	}
}

// callees returns what a call may reach. It returns none for a builtin, and for a function value that only code
// outside can have made.
func (p *Program) callees(call *ssa.CallCommon) []callee {
	if fn := call.StaticCallee(); fn != nil {
		return []callee{p.calleeOf(fn)}
	}
	if !call.IsInvoke() {
		return p.dynamic[callKey("", call.Signature())]
	}
	list := p.dynamic[callKey(call.Method.Name(), call.Method.Signature())]
	if !p.declares(call.Method) {
		list = append(slices.Clip(list), callee{outside: call.Method})
	}
	return list
}
