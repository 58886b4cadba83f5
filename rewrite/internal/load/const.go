package load

import (
	"context"
	"errors"
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"
	"time"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/typecheck"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// A ConstLine is a const line, and what has become of it.
type ConstLine struct {
	*annot.Const
	Pkg *packages.Package
	Old constDecl // as the original source has it
	Err *annot.Error

	repeats bool // the sidecar of another harness says the same
}

// A constDecl is the declaration of a constant.
type constDecl struct {
	*types.Const
	file  *ast.File
	group *ast.GenDecl
}

func (ld *loader) hasConstLines() bool {
	return slices.ContainsFunc(ld.sidecarPackages(), func(sp *annot.SidecarPackage) bool { return len(sp.Consts) > 0 })
}

// changeConstants applies the const lines to packages that have their types, and checks the packages again. So all
// else in the plan, such as the bounds of bins, sees the new values.
func (ld *loader) changeConstants(ctx context.Context, k *typecheck.Checker, loaded []*packages.Package) (lines []*ConstLine, err error) {
	for _, sp := range ld.sidecarPackages() {
		p := ordered.Find(loaded, func(p *packages.Package) bool { return p.ID == sp.Path })
		if p == nil {
			continue // planSidecarPackage reports it
		}
		for _, c := range sp.Consts {
			l := &ConstLine{Const: c, Pkg: p}
			l.Err = l.resolve(lines)
			lines = append(lines, l)
		}
	}
	valid := slices.DeleteFunc(slices.Clone(lines), func(l *ConstLine) bool { return l.Err != nil || l.repeats })
	if len(valid) == 0 {
		return lines, nil
	}
	// An error may be far from its cause. So lines are taken back from the end, and the one without which the
	// code compiles is blamed.
	var faults annot.Errors
	for n := len(valid); ; n-- {
		err := checkWith(ctx, k, valid[:n])
		if err == nil {
			if n < len(valid) {
				valid[n].Err = ld.doesNotCompile(valid[n], faults[0])
			}
			return lines, nil
		}
		if !errors.As(err, &faults) || n == 0 {
			return nil, err
		}
	}
}

// resolve finds the constant of a line.
func (l *ConstLine) resolve(earlier []*ConstLine) *annot.Error {
	for _, other := range earlier {
		if other.Pkg != l.Pkg || other.Subject() != l.Subject() {
			continue
		}
		// Commands such as test combine the sidecars of several harnesses.
		l.repeats = filepath.Dir(other.Pos.Filename) != filepath.Dir(l.Pos.Filename) && other.Value.Text == l.Value.Text
		if !l.repeats {
			return annot.ErrorAt(l.Pos, "leave one out", "the constant %s is changed at %s already", l.Subject(), other.Pos)
		}
	}
	found, others := l.Find()
	switch {
	case len(found) > 1:
		return annot.ErrorAt(l.Pos, "change it in a copy of the source", "%s has %d constants %s", l.Func, len(found), l.Name)
	case len(found) == 1 && !slices.Contains(l.Pkg.GoFiles, l.Pkg.Fset.File(found[0].Pos()).Name()):
		return annot.ErrorAt(l.Pos, "change it in a copy of the source", "the constant %s is in a file that imports C", l.Subject())
	case len(found) == 1:
		l.Old = found[0]
		return nil
	case l.namesVariable():
		return annot.ErrorAt(l.Pos, "set it in the harness, or in a file of an add line", "%s is a variable, not a constant", l.Subject())
	}
	var names []string
	for _, other := range others {
		if other.Name == l.Name {
			return annot.ErrorAt(l.Pos, "write const "+other.Subject()+" = "+l.Value.Text, "package %s has no constant %s", l.Pkg.PkgPath, l.Subject())
		}
		names = append(names, other.Subject())
	}
	return annot.ErrorAt(l.Pos, spell.Hint(l.Subject(), names)+"name a constant that the package declares outside its tests",
		"package %s has no constant %s", l.Pkg.PkgPath, l.Subject())
}

// Find returns the declarations that the line names in the current syntax, and the names of the other constants.
func (l *ConstLine) Find() (found []constDecl, others []annot.Const) {
	for _, f := range l.Pkg.Syntax {
		for _, top := range f.Decls {
			function := ""
			if fn, ok := top.(*ast.FuncDecl); ok {
				function = annot.FuncName(fn)
			}
			for group := range gocode.Nodes[*ast.GenDecl](top) {
				if group.Tok != token.CONST || function == "" && group != top {
					continue
				}
				for id := range gocode.Nodes[*ast.Ident](group) {
					switch c, ok := l.Pkg.TypesInfo.Defs[id].(*types.Const); {
					case ok && id.Name == l.Name && function == l.Func:
						found = append(found, constDecl{c, f, group})
					case ok && id.Name != "_":
						others = append(others, annot.Const{Name: id.Name, Func: function})
					}
				}
			}
		}
	}
	return found, others
}

func (l *ConstLine) namesVariable() bool {
	objects := []types.Object{l.Pkg.Types.Scope().Lookup(l.Name)}
	for _, f := range l.Pkg.Syntax {
		if fn := DeclOf(f, l.Func); fn != nil {
			objects = nil
			for id := range gocode.Nodes[*ast.Ident](fn) {
				objects = append(objects, l.Pkg.TypesInfo.Defs[id])
			}
		}
	}
	return slices.ContainsFunc(objects, func(o types.Object) bool {
		v, ok := o.(*types.Var)
		return ok && v.Name() == l.Name
	})
}

func (ld *loader) doesNotCompile(l *ConstLine, cause *annot.Error) *annot.Error {
	at := l.Pkg.Fset.Position(l.Old.group.Pos())
	if LineAt(cause.Pos) == LineAt(at) {
		return l.Misfit(cause.Msg)
	}
	return annot.ErrorAt(l.Value.Pos, "write another value, or change the constants that depend on it too",
		"with %s = %s, %s:%d does not compile: %s", l.Name, l.Value.Text, ld.Show(cause.Pos.Filename), cause.Pos.Line, cause.Msg)
}

func (l *ConstLine) Misfit(why string) *annot.Error {
	return annot.ErrorAt(l.Value.Pos, fmt.Sprintf("write a constant of type %s, as %s is", l.Old.Type(), ShowConstant(l.Old.Const)),
		"%s is no value for %s: %s", l.Value.Text, l.Name, why)
}

func ShowConstant(c *types.Const) string {
	if n, ok := constant.Int64Val(constant.ToInt(c.Val())); ok && c.Type().String() == "time.Duration" {
		return time.Duration(n).String()
	}
	return c.Val().String()
}
