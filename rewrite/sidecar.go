package rewrite

import (
	"go/ast"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// planSidecars plans what the annotation files say. What they name must be
// there: an annotation that lost its place is an error.
func (prog *program) planSidecars() annot.Errors {
	prog.couple(ordered.Filter(prog.all(), func(p *pkg) bool { return prog.hasSidecarLines(p.PkgPath) })...)
	var errs annot.Errors
	for _, s := range prog.sidecars {
		if s.unused != "" {
			continue // one fault would bring others
		}
		if err := prog.checkModules(s); err != nil {
			s.unused = err.Msg
			errs = append(errs, err)
			continue
		}
		for _, sp := range s.Packages {
			errs = append(errs, prog.planSidecarPackage(sp)...)
		}
		for _, line := range s.Suspicions {
			prog.suspicions.stated = append(prog.suspicions.stated, &stated{Directive: line.Directive, pkg: prog.sidecarPackage(line.Package)})
		}
	}
	return errs
}

func (prog *program) checkModules(s *sidecar) *annot.Error {
	for _, m := range s.Modules {
		switch version, found := prog.versions[m.Path]; {
		case !found:
			return prog.notImported(m.Pos, "module "+m.Path)
		case !m.Accepts(version):
			return annot.ErrorAt(m.Pos, "check the annotations against that version, then widen the range",
				"the build has %s %s, this file is for %s", m.Path, version, m.Versions)
		}
	}
	return nil
}

func (prog *program) planSidecarPackage(sp *annot.SidecarPackage) annot.Errors {
	otherLines := len(sp.Directives()) + len(sp.Replaces) + len(sp.Adds) + len(sp.Quiets) + len(sp.Skips) + len(sp.Consts)
	if sp.Deterministic != nil && otherLines == 0 {
		return nil // for that line the package need not be instrumented
	}
	p := prog.sidecarPackage(sp.Path)
	if p == nil {
		return annot.Errors{annot.ErrorAt(sp.Pos, "is it imported, and does the module line name its module?",
			"package %s is not among the instrumented packages", sp.Path)}
	}
	if !prog.links(sp.Path) {
		return annot.Errors{prog.notImported(sp.Pos, "package "+sp.Path)}
	}
	if p.outside() && len(sp.Replaces)+len(sp.Adds)+len(sp.Skips) > 0 {
		return annot.Errors{annot.ErrorAt(sp.Pos, "edit the test files", "replace, add and skip do not reach into test files")}
	}
	of, errs := sp.Groups()
	for _, o := range sp.Skips {
		errs = append(errs, errorsOf(p.checkOmission(o))...)
	}
	for _, a := range sp.Anchors {
		errs = append(errs, markIfCheck(a.Directive, prog.planAnchor(prog.declaring(p, a.Func), a, of[a.Directive]))...)
	}
	for _, a := range sp.After {
		errs = append(errs, markIfCheck(a.Directive, prog.planAfter(prog.declaring(p, a.Func), a, of[a.Directive]))...)
	}
	for _, w := range sp.Watches {
		errs = append(errs, markIfCheck(w.Directive, prog.planSidecarWatch(prog.declaring(p, w.Type), w, of[w.Directive]))...)
	}
	for _, r := range sp.Replaces {
		errs = append(errs, errorsOf(prog.planReplace(p, r))...)
	}
	for _, c := range sp.Consts {
		errs = append(errs, errorsOf(prog.planConst(c))...)
	}
	for _, q := range sp.Quiets {
		errs = append(errs, errorsOf(prog.planQuiet(p, q))...)
	}
	return errs
}

// checkOmission reports a skip line that has left out nothing.
func (p *pkg) checkOmission(o *annot.Omission) *annot.Error {
	files, _ := p.named(o)
	switch {
	case len(files) > 0:
		return nil
	case strings.HasSuffix(o.Name, ".go"):
		return annot.ErrorAt(o.Pos, "", "package %s has no file %s", p.PkgPath, o.Name)
	}
	return p.stale(o.Pos, o.Name)
}

// planAnchor plans an at line, whose group is the one of that name if it
// belongs to one.
func (prog *program) planAnchor(p *pkg, a *annot.Anchor, group string) annot.Errors {
	f, fn := p.function(a.Func)
	if fn == nil {
		return annot.Errors{p.stale(a.Pos, a.Func)}
	}
	if f.skipped != "" {
		prog.groups.LeaveOut(p.Package, a.Directive)
		return annot.Errors{f.leftOut(a.Pos)}
	}
	at := f.functionPlace(fn, a.Func, a.At)
	switch {
	case at == nil:
		return annot.Errors{p.stale(a.Pos, a.Func)}
	case a.Directive.Verb == annot.Group:
		return prog.declare(p, a.Directive, at)
	case a.Directive.IsMember():
		return prog.join(p, a.Directive, group, nil)
	}
	stmt, errs := prog.statement(f, at.Spot, a.Directive, 1, a.At == annot.AtExit)
	start := f.tok.Offset(fn.Body.Lbrace) + 1
	switch {
	case stmt == "":
	case a.Directive.Verb == annot.Ctx: // the contexts of the source are inside
		f.InsertFirst(start, f.pkg.enterContext()+stmt+"; ")
	case a.At == annot.AtExit:
		f.Defer(start, stmt)
	default:
		f.Insert(start, stmt+"; ")
	}
	return errs
}

// planSidecarWatch plans a watch line, whose group is the one of that name if
// it belongs to one.
func (prog *program) planSidecarWatch(p *pkg, line *annot.Watch, group string) annot.Errors {
	w, err := p.watchedField(line)
	switch {
	case err != nil:
		return annot.Errors{err}
	case line.Directive.IsMember():
		return prog.join(p, line.Directive, group, w)
	}
	return prog.planWatch(w, line.Directive)
}

// watchedField finds the field of a watch line.
func (p *pkg) watchedField(line *annot.Watch) (*watched, *annot.Error) {
	for _, f := range p.files {
		for decl, spec := range gocode.Specs[*ast.TypeSpec](f.ast) {
			if spec.Name.Name != line.Type {
				continue
			}
			st, ok := spec.Type.(*ast.StructType)
			switch {
			case !ok:
				return nil, annot.ErrorAt(line.Pos, "", "%s is not a struct", line.Type)
			case f.skipped != "":
				return nil, f.leftOut(line.Pos)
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
