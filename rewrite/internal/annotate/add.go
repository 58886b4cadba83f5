package annotate

import (
	"context"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/rewrite/typecheck"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// PlanAdds plans what the add lines of the sidecars say.
func (an *Annotator) PlanAdds(ctx context.Context) (annot.Errors, error) {
	var errs annot.Errors
	for _, s := range an.Sidecars {
		if s.Unused != "" {
			continue
		}
		for _, sp := range s.Packages {
			p := an.PackageByPath(sp.Path)
			if p == nil {
				continue // planSidecarPackage reports it
			}
			for _, line := range sp.Adds {
				errs = append(errs, an.planAdd(p, line)...)
			}
		}
	}
	if len(errs) > 0 {
		return errs, nil
	}
	return an.checkImports(ctx)
}

func (an *Annotator) planAdd(p *load.Package, line *annot.Add) annot.Errors {
	name := line.Path()
	src, err := os.ReadFile(name)
	if errors.Is(err, fs.ErrNotExist) {
		return annot.Errors{annot.ErrorAt(line.Pos, "a path is relative to the directory of this file", "there is no file %s", line.File)}
	}
	if err != nil {
		return annot.Errors{{Pos: line.Pos, Msg: err.Error()}}
	}
	f, err := parser.ParseFile(an.Fset, name, src, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return parseErrors(line.Pos, err)
	}
	if f.Name.Name != p.Name {
		return annot.Errors{annot.ErrorAt(an.Fset.Position(f.Name.Pos()), "write package "+p.Name,
			"the file is added to package %s and says package %s", p.Name, f.Name.Name)}
	}
	for _, other := range p.Adds {
		if filepath.Base(other.Line.File) == filepath.Base(line.File) {
			return annot.Errors{annot.ErrorAt(line.Pos, "", "a file %s is added to the package already", filepath.Base(line.File))}
		}
	}
	placed, faults := annot.ParseFile(an.Fset, f, src)
	an.Faults = append(an.Faults, load.LeaveOut(placed, faults, "a file that a sidecar adds is not instrumented")...)
	errs := an.redeclared(p, f)
	p.Adds = append(p.Adds, &load.Addition{Line: line, Src: src, Ast: f})
	return errs
}

// parseErrors are those of a file that does not parse.
func parseErrors(pos token.Position, err error) (errs annot.Errors) {
	var list scanner.ErrorList
	if !errors.As(err, &list) {
		return annot.Errors{{Pos: pos, Msg: err.Error()}}
	}
	for _, e := range list {
		errs = append(errs, &annot.Error{Pos: e.Pos, Msg: e.Msg})
	}
	return errs
}

// redeclared are the declarations of a file that is to be added to p whose
// names are taken.
func (an *Annotator) redeclared(p *load.Package, f *ast.File) (errs annot.Errors) {
	for _, id := range scopeNames(f) {
		msg, hint := an.taken(p, id.Name), "choose another name"
		if msg == "" && strings.HasPrefix(id.Name, p.Prefix) {
			msg = "names that begin with " + p.Prefix + " are those of the rewriter"
		}
		if msg != "" {
			errs = append(errs, &annot.Error{Pos: an.Fset.Position(id.Pos()), Msg: msg, Hint: hint})
		}
	}
	for _, d := range f.Decls {
		fn, ok := d.(*ast.FuncDecl)
		if !ok || fn.Recv == nil {
			continue
		}
		recv := annot.TypeName(fn.Recv.List[0].Type)
		obj, _ := p.Types.Scope().Lookup(recv).(*types.TypeName)
		if obj == nil {
			continue // a type of the file
		}
		if have, _, _ := types.LookupFieldOrMethod(obj.Type(), true, p.Types, fn.Name.Name); have != nil {
			errs = append(errs, annot.ErrorAt(an.Fset.Position(fn.Name.Pos()), "choose another name",
				"%s has a field or method %s at %s", recv, fn.Name.Name, an.At(an.Fset.Position(have.Pos()))))
		}
	}
	return errs
}

// taken says who declares a name in the scope of p, or "".
func (an *Annotator) taken(p *load.Package, name string) string {
	scopes := []*types.Scope{p.Types.Scope()}
	for _, t := range an.TestPkgs {
		if t.PkgPath == p.PkgPath {
			scopes = append(scopes, t.Types.Scope())
		}
	}
	for _, s := range scopes {
		if obj := s.Lookup(name); obj != nil {
			return fmt.Sprintf("%s is declared at %s", name, an.At(an.Fset.Position(obj.Pos())))
		}
	}
	for _, a := range p.Adds {
		for _, id := range scopeNames(a.Ast) {
			if id.Name == name {
				return fmt.Sprintf("%s is declared at %s", name, an.At(an.Fset.Position(id.Pos())))
			}
		}
	}
	return ""
}

// scopeNames are the names that a file declares in the scope of its package.
func scopeNames(f *ast.File) (ids []*ast.Ident) {
	for _, d := range f.Decls {
		switch d := d.(type) {
		case *ast.FuncDecl:
			if d.Recv == nil && d.Name.Name != "init" {
				ids = append(ids, d.Name)
			}
		case *ast.GenDecl:
			for _, spec := range d.Specs {
				switch spec := spec.(type) {
				case *ast.TypeSpec:
					ids = append(ids, spec.Name)
				case *ast.ValueSpec:
					ids = append(ids, spec.Names...)
				}
			}
		}
	}
	return slices.DeleteFunc(ids, func(id *ast.Ident) bool { return id.Name == "_" })
}

// checkImports checks that the build of the copy has what the added files
// import: the build list does not change for them.
func (an *Annotator) checkImports(ctx context.Context) (annot.Errors, error) {
	var paths []string
	for _, p := range an.Pkgs {
		for _, a := range p.Adds {
			for _, spec := range a.Ast.Imports {
				if imported := gocode.ImportPath(spec); mustLoad(imported) {
					paths = append(paths, imported)
				}
			}
		}
	}
	if len(paths) == 0 {
		return nil, nil
	}
	loaded, err := typecheck.List(ctx, an.Config.Dir, false, ordered.Distinct(paths))
	if err != nil {
		return nil, err
	}
	byPath := map[string]*packages.Package{}
	for _, l := range loaded {
		byPath[l.PkgPath] = l
	}
	var errs annot.Errors
	for _, p := range an.Pkgs {
		for _, a := range p.Adds {
			for _, spec := range a.Ast.Imports {
				if msg := refusedImport(p, gocode.ImportPath(spec), byPath); msg != "" {
					errs = append(errs, &annot.Error{Pos: an.Fset.Position(spec.Pos()), Msg: msg,
						Hint: "an added file may import std, " + module.Runtime + ", and what the build has already"})
				}
			}
		}
	}
	return errs, nil
}

// mustLoad reports whether the go command knows if there is such a package.
func mustLoad(path string) bool {
	return path != "C" && path != module.Runtime && !strings.HasPrefix(path, module.Runtime+"/")
}

// refusedImport says why a file of p cannot import a package, or "".
func refusedImport(p *load.Package, path string, loaded map[string]*packages.Package) string {
	if !mustLoad(path) {
		if path == "C" || path == module.Runtime || path == module.Probe {
			return ""
		}
		return path + " is not part of the copy"
	}
	l := loaded[path]
	if l == nil || len(l.Errors) > 0 {
		return "the build has no package " + path
	}
	for q := range packages.Postorder([]*packages.Package{l}) {
		if q.PkgPath == p.PkgPath {
			return fmt.Sprintf("%s imports %s: that would be a cycle", path, p.PkgPath)
		}
	}
	return ""
}
