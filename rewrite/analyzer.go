package rewrite

import (
	"context"
	"go/token"
	"path/filepath"

	"golang.org/x/tools/go/analysis"
	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/module"
)

// Analyzer reports what is wrong with the directives of a package, warnings
// too. It sees one package at a time: calls of functions of other packages
// that are not in the standard library pass as reading, an eventually may lack its
// fulfill, a stage may name what it does not see, and sidecars are not looked at. A strict Plan sees all.
var Analyzer = &analysis.Analyzer{
	Name: "ijon",
	Doc:  "check //ijon: directives\n\nReports directives that ijongo would not inject: misspelt, in a wrong place, or with an expression that does not type-check.",
	Run:  analyze,
}

func analyze(pass *analysis.Pass) (any, error) {
	loaded, p := alone(pass)
	prog := newPasses(loaded)
	var errs annot.Errors
	for _, tree := range pass.Files {
		// Of a file with cgo, a pass has the translation: comments are where they were, and
		// line directives lead back.
		tok := pass.Fset.File(tree.FileStart)
		src, err := pass.ReadFile(tok.Name())
		if err != nil {
			return nil, err
		}
		f := &load.File{Pkg: p, Name: tok.Name(), Src: src, AST: tree, Tok: tok}
		p.Files = append(p.Files, f)
	}
	prog.stager.ForeseeStages()
	for _, f := range p.Files {
		errs = append(errs, prog.annotator.PlanFile(f)...)
	}
	errs = append(errs, prog.registry.Resolve()...)
	errs = append(errs, prog.stager.PlanSuspicions(context.Background())...)
	errs = append(errs, prog.watcher.PlanWrites()...)
	for _, name := range load.GoFiles(pass.IgnoredFiles) {
		faults, err := prog.annotator.LeftOut(name, load.NotInBuild)
		if err != nil {
			return nil, err
		}
		errs = append(errs, faults...)
	}
	errs.Sort()
	for _, e := range errs {
		pass.Report(analysis.Diagnostic{Pos: posOf(pass, e.Pos), Message: e.Text()})
	}
	return nil, nil
}

// alone is a program of the one package of a pass, still without files.
func alone(pass *analysis.Pass) (*load.Code, *load.Package) {
	dir := "."
	if len(pass.Files) > 0 {
		dir = filepath.Dir(pass.Fset.File(pass.Files[0].FileStart).Name())
	}
	prog := load.NewProgram(&Config{NoCounters: true}, pass.Fset)
	prog.Build = &module.Build{Main: &module.Module{Path: pass.Pkg.Path(), Dir: dir}}
	prog.Alone = true
	if pass.Module != nil {
		prog.Main.Path = pass.Module.Path
	}
	p := load.NewPkg(&packages.Package{
		PkgPath: pass.Pkg.Path(), Name: pass.Pkg.Name(), Dir: dir,
		Types: pass.Pkg, TypesInfo: pass.TypesInfo, TypesSizes: pass.TypesSizes, Syntax: pass.Files,
	}, prog.Main)
	p.Folder, p.Prefix = dir, "ijongo_"
	prog.Pkgs, prog.Packages = []*load.Package{p}, []*expr.Package{p.Package}
	return prog, p
}

// posOf is a physical position in the numbering of the pass.
func posOf(pass *analysis.Pass, at token.Position) token.Pos {
	for f := range pass.Fset.Iterate {
		if f.Name() == at.Filename {
			return f.Pos(min(at.Offset, f.Size()))
		}
	}
	return token.NoPos
}
