package change

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Change is a part of a function that is new, or before which something was removed.
type Change struct {
	Func     string // as annot.FuncName has it
	Part            // of the new code
	Operands []string
	Was      string // the condition that this one has replaced, if it is clear which one that was
}

// A File is what has changed in one.
type File struct {
	Changes      []Change
	Blocks       []Block
	Limits       []Limit // the changed numbers in comparisons
	Declarations []Declaration
}

// add adds what has changed in a unit of f. Was is its old version, or nil. WasDeclared reports whether the changed files
// of the package had a name, and hasOtherValue says that the same text may now mean another value, as when it embeds a
// changed file.
func (found *File) add(f Source, was *unit, u unit, wasDeclared func(name string) bool, hasOtherValue bool) {
	var old []Part
	if was != nil {
		old = was.parts()
	}
	parts := u.parts()
	list := differences(old, parts)
	found.Blocks = append(found.Blocks, blocksOf(u, parts, list)...)
	if _, isFunc := u.node.(*ast.FuncDecl); isFunc {
		found.Changes = append(found.Changes, changesOf(u, parts, list)...)
	} else {
		found.Declarations = append(found.Declarations, f.declarations(was, u, func(name string) bool {
			if was == nil { // a new name is used only by new code
				return wasDeclared(name)
			}
			return hasOtherValue || old[0].text != parts[0].text
		})...)
	}
	if was != nil && f.Pkg != nil {
		found.Limits = append(found.Limits, f.limitsIn(was, u, list)...)
		found.Declarations = append(found.Declarations, f.localConstants(was, list)...)
	}
}

// All returns a function as if all of it were new.
func All(fset *token.FileSet, fn *ast.FuncDecl, text []byte) *File {
	u := unit{source: &source{fset: fset, text: text}, name: annot.FuncName(fn), node: fn}
	parts := u.parts()
	list := differences(nil, parts)
	return &File{Changes: changesOf(u, parts, list), Blocks: blocksOf(u, parts, list)}
}

// changesOf returns the changes that the replacements in a function consist of.
func changesOf(u unit, parts []Part, replacements []replacement) (list []Change) {
	for _, r := range replacements {
		if !slices.ContainsFunc(slices.Concat(r.old, r.now), func(p Part) bool { return !p.isOperand }) { // their part has changed too
			continue
		}
		next := firstCode(parts[r.end:])
		for i := r.end - 1; next == nil && i >= 0; i-- { // it is the end of the function
			next = firstCode(parts[i : i+1])
		}
		for _, c := range changes(ordered.Filter(r.old, isCode), ordered.Filter(r.now, isCode), next) {
			c.Func = u.name
			list = append(list, c)
		}
	}
	return list
}

func isCode(p Part) bool { return !p.isMark }

func firstCode(parts []Part) *Part {
	if i := slices.IndexFunc(parts, isCode); i >= 0 {
		return &parts[i]
	}
	return nil
}

// changes returns those of some parts in the place of others. Next comes after them or else before them, and may be nil.
func changes(old, now []Part, next *Part) (list []Change) {
	switch {
	case len(now) == 0 && next != nil:
		at := *next
		at.Condition = false
		list = append(list, Change{Part: at, Operands: operands(old, nil)})
	case len(now) == len(old):
		for i, p := range now {
			c := Change{Part: p, Operands: operands(old[i:i+1], now[i:i+1])}
			if p.Condition && old[i].Condition {
				c.Was = types.ExprString(old[i].Node.(ast.Expr))
			}
			list = append(list, c)
		}
	default:
		for i, p := range now {
			c := Change{Part: p, Operands: operands(nil, now[i:i+1])}
			if i == 0 {
				c.Operands = operands(old, now[:1])
			}
			list = append(list, c)
		}
	}
	if n := len(now); n > 0 && now[n-1].isCall() && next.Node != now[n-1].Node {
		at := *next // a lock that is released too early does harm after that
		at.Condition = false
		list = append(list, Change{Part: at})
	}
	return list
}

// isCall reports whether the part is only a call.
func (p *Part) isCall() bool {
	_, ok := p.Node.(*ast.ExprStmt)
	return ok
}
