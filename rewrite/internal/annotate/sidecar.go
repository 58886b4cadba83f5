package annotate

import (
	"go/ast"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// PlanSidecars plans what the annotation files say. What they name must be
// there: an annotation that lost its place is an error.
func (an *Annotator) PlanSidecars() annot.Errors {
	an.Couple(ordered.Filter(an.All(), func(p *load.Package) bool { return an.HasSidecarLines(p.PkgPath) })...)
	var errs annot.Errors
	for _, s := range an.Sidecars {
		if s.Unused != "" {
			continue // one fault would bring others
		}
		if err := an.checkModules(s); err != nil {
			s.Unused = err.Msg
			errs = append(errs, err)
			continue
		}
		for _, sp := range s.Packages {
			errs = append(errs, an.planSidecarPackage(sp)...)
		}
		for _, line := range s.Suspicions {
			an.Stager.Suspicions.stated = append(an.Stager.Suspicions.stated, &stated{Directive: line.Directive, pkg: an.SidecarPackage(line.Package)})
		}
	}
	return errs
}

func (an *Annotator) checkModules(s *load.Sidecar) *annot.Error {
	for _, m := range s.Modules {
		switch version, found := an.Versions[m.Path]; {
		case !found:
			return an.NotImported(m.Pos, "module "+m.Path)
		case !m.Accepts(version):
			return annot.ErrorAt(m.Pos, "check the annotations against that version, then widen the range",
				"the build has %s %s, this file is for %s", m.Path, version, m.Versions)
		}
	}
	return nil
}

func (an *Annotator) planSidecarPackage(sp *annot.SidecarPackage) annot.Errors {
	otherLines := len(sp.Directives()) + len(sp.Replaces) + len(sp.Adds) + len(sp.Quiets) + len(sp.Skips) + len(sp.Consts)
	if sp.Deterministic != nil && otherLines == 0 {
		return nil // for that line the package need not be instrumented
	}
	p := an.SidecarPackage(sp.Path)
	if p == nil {
		return annot.Errors{annot.ErrorAt(sp.Pos, "is it imported, and does the module line name its module?",
			"package %s is not among the instrumented packages", sp.Path)}
	}
	if !an.Links(sp.Path) {
		return annot.Errors{an.NotImported(sp.Pos, "package "+sp.Path)}
	}
	if p.Outside() && len(sp.Replaces)+len(sp.Adds)+len(sp.Skips) > 0 {
		return annot.Errors{annot.ErrorAt(sp.Pos, "edit the test files", "replace, add and skip do not reach into test files")}
	}
	of, errs := sp.Groups()
	for _, o := range sp.Skips {
		errs = append(errs, load.ErrorsOf(checkOmission(p, o))...)
	}
	for _, a := range sp.Anchors {
		errs = append(errs, markIfCheck(a.Directive, an.planAnchor(an.Declaring(p, a.Func), a, of[a.Directive]))...)
	}
	for _, a := range sp.After {
		errs = append(errs, markIfCheck(a.Directive, an.planAfter(an.Declaring(p, a.Func), a, of[a.Directive]))...)
	}
	for _, w := range sp.Watches {
		errs = append(errs, markIfCheck(w.Directive, an.planSidecarWatch(an.Declaring(p, w.Type), w, of[w.Directive]))...)
	}
	for _, r := range sp.Replaces {
		errs = append(errs, load.ErrorsOf(an.Replacer.planReplace(p, r))...)
	}
	for _, c := range sp.Consts {
		errs = append(errs, load.ErrorsOf(an.planConst(c))...)
	}
	for _, q := range sp.Quiets {
		errs = append(errs, load.ErrorsOf(an.Replacer.planQuiet(p, q))...)
	}
	return errs
}

// checkOmission reports a skip line that has left out nothing.
func checkOmission(p *load.Package, o *annot.Omission) *annot.Error {
	files, _ := p.Named(o)
	switch {
	case len(files) > 0:
		return nil
	case strings.HasSuffix(o.Name, ".go"):
		return annot.ErrorAt(o.Pos, "", "package %s has no file %s", p.PkgPath, o.Name)
	}
	return p.Stale(o.Pos, o.Name)
}

// planAnchor plans an at line, whose group is the one of that name if it
// belongs to one.
func (an *Annotator) planAnchor(p *load.Package, a *annot.Anchor, group string) annot.Errors {
	f, fn := p.Function(a.Func)
	if fn == nil {
		return annot.Errors{p.Stale(a.Pos, a.Func)}
	}
	if f.Skipped != "" {
		an.Registry.Groups.LeaveOut(p.Package, a.Directive)
		return annot.Errors{f.LeftOut(a.Pos)}
	}
	at := functionPlace(f, fn, a.Func, a.At)
	switch {
	case at == nil:
		return annot.Errors{p.Stale(a.Pos, a.Func)}
	case a.Directive.Verb == annot.Group:
		return an.declare(p, a.Directive, at)
	case a.Directive.IsMember():
		return an.join(p, a.Directive, group, nil)
	}
	stmt, errs := an.Registry.statement(f, at.Spot, a.Directive, 1, a.At == annot.AtExit)
	start := f.Tok.Offset(fn.Body.Lbrace) + 1
	switch {
	case stmt == "":
	case a.Directive.Verb == annot.Ctx: // the contexts of the source are inside
		f.InsertFirst(start, enterContext(f.Pkg)+stmt+"; ")
	case a.At == annot.AtExit:
		f.Defer(start, stmt)
	default:
		f.Insert(start, stmt+"; ")
	}
	return errs
}

// planSidecarWatch plans a watch line, whose group is the one of that name if
// it belongs to one.
func (an *Annotator) planSidecarWatch(p *load.Package, line *annot.Watch, group string) annot.Errors {
	w, err := watchedByLine(p, line)
	switch {
	case err != nil:
		return annot.Errors{err}
	case line.Directive.IsMember():
		return an.join(p, line.Directive, group, w)
	}
	return an.Watcher.planWatch(w, line.Directive)
}

// watchedByLine finds the field of a watch line.
func watchedByLine(p *load.Package, line *annot.Watch) (*watched, *annot.Error) {
	for _, f := range p.Files {
		for decl, spec := range gocode.Specs[*ast.TypeSpec](f.AST) {
			if spec.Name.Name != line.Type {
				continue
			}
			st, ok := spec.Type.(*ast.StructType)
			switch {
			case !ok:
				return nil, annot.ErrorAt(line.Pos, "", "%s is not a struct", line.Type)
			case f.Skipped != "":
				return nil, f.LeftOut(line.Pos)
			case !hasField(st, line.Field):
				return nil, annot.ErrorAt(line.Pos, "name the struct that declares it", "%s has no field %s", line.Type, line.Field)
			}
			return &watched{f, decl, spec, st, []string{line.Field}}, nil
		}
	}
	return nil, annot.ErrorAt(line.Pos, "", "package %s has no type %s", p.PkgPath, line.Type)
}

func hasField(st *ast.StructType, name string) bool {
	return slices.ContainsFunc(st.Fields.List, func(f *ast.Field) bool {
		return slices.Contains((&annot.Watched{Field: f}).Names(), name)
	})
}

// planConst reports what has become of a const line.
func (an *Annotator) planConst(line *annot.Const) *annot.Error {
	l := ordered.Find(an.Config.Checked.Constants, func(l *load.ConstLine) bool { return l.Pos == line.Pos })
	if l == nil {
		return annot.ErrorAt(line.Pos, "edit the test files", "const does not reach into test files")
	}
	if l.Err != nil {
		return l.Err
	}
	found, _ := l.Find()
	now := found[0].Const
	if now.Type().String() != l.Old.Type().String() { // an untyped constant would take the type of any value
		return l.Misfit("it has type " + now.Type().String())
	}
	an.ChangedConstants = append(an.ChangedConstants, manifest.ChangedConstant{
		Package: l.Pkg.PkgPath, Name: l.Subject(), From: load.ShowConstant(l.Old.Const), To: load.ShowConstant(now), Pos: an.At(l.Pos),
	})
	return nil
}
