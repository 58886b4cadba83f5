package change

import (
	"go/ast"
	"go/token"
	"go/types"
	"iter"
	"slices"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Declaration is a changed constant, variable or type. It does not run, so runs have to reach its uses.
type Declaration struct {
	Object types.Object

	was                string   // the old expression of its value, or ""
	isEnum             bool     // it is a constant that iota numbers
	fields             []string // of a struct: those that have another type
	isEncodedOtherwise bool     // a tag, the name of an exported field, or a method for an encoder has changed
}

// declarations returns the changed names of a unit that is no function. Was is its old version, or nil.
func (f Source) declarations(was *unit, u unit, isChanged func(name string) bool) (list []Declaration) {
	var names []*ast.Ident
	switch spec := u.node.(type) {
	case *ast.TypeSpec:
		names = []*ast.Ident{spec.Name}
	case *ast.ValueSpec:
		names = spec.Names
	}
	for _, id := range names {
		if f.Pkg == nil || id.Name == "_" || !isChanged(id.Name) {
			continue
		}
		d := Declaration{Object: f.Pkg.Types.Scope().Lookup(id.Name), isEnum: u.usesIota()}
		if was != nil {
			d.was = was.valueAt(was.node, slices.Index(names, id))
			d.compareFields(*was, u)
		}
		list = append(list, d)
	}
	return list
}

// valueAt returns the expression with an index in a node that is a spec of values, or "".
func (s *source) valueAt(n ast.Node, i int) string {
	if spec, ok := n.(*ast.ValueSpec); ok && len(spec.Values) == len(spec.Names) && i < len(spec.Values) {
		return s.textOf(spec.Values[i])
	}
	return ""
}

// localConstants returns the changed constants inside of a function.
func (f Source) localConstants(was *unit, replacements []replacement) (list []Declaration) {
	specsOf := func(parts []Part) (specs []*ast.ValueSpec) {
		for _, p := range parts {
			if stmt, ok := p.Node.(*ast.DeclStmt); ok && stmt.Decl.(*ast.GenDecl).Tok == token.CONST {
				specs = slices.AppendSeq(specs, gocode.Nodes[*ast.ValueSpec](stmt))
			}
		}
		return specs
	}
	for _, r := range replacements {
		for _, old := range specsOf(r.old) {
			for _, spec := range specsOf(r.now) {
				for i, id := range spec.Names {
					k := slices.IndexFunc(old.Names, func(name *ast.Ident) bool { return name.Name == id.Name })
					if obj := f.Pkg.TypesInfo.Defs[id]; obj != nil && k >= 0 && was.valueAt(old, k) != f.source().valueAt(spec, i) {
						list = append(list, Declaration{Object: obj, was: was.valueAt(old, k)})
					}
				}
			}
		}
	}
	return list
}

// A field is one of a struct, with its name and type as they are compared.
type field struct{ ident, name, typ, tag string }

func (u unit) fields() (list []field) {
	spec, ok := u.node.(*ast.TypeSpec)
	if !ok {
		return nil
	}
	if _, isStruct := spec.Type.(*ast.StructType); !isStruct {
		return nil
	}
	for _, f := range membersOf(spec.Type) {
		typ, tag := u.wordsOf(f.Type), ""
		if f.Tag != nil {
			tag = f.Tag.Value
		}
		for _, id := range f.Names {
			list = append(list, field{id.Name, u.wordsOf(id), typ, tag})
		}
		if len(f.Names) == 0 {
			list = append(list, field{typ: typ, tag: tag})
		}
	}
	return list
}

// compareFields notes what has changed between two versions of a struct.
func (d *Declaration) compareFields(was, u unit) {
	old, now := was.fields(), u.fields()
	for _, f := range now {
		if f.name != "" && slices.ContainsFunc(old, func(o field) bool { return o.name == f.name && o.typ != f.typ }) {
			d.fields = append(d.fields, f.ident)
		}
	}
	isEncoded := func(f field) bool { return f.name == "" || token.IsExported(f.name) }
	d.isEncodedOtherwise = !slices.EqualFunc(ordered.Filter(old, isEncoded), ordered.Filter(now, isEncoded), func(a, b field) bool {
		return a.name == b.name && a.typ == b.typ && a.tag == b.tag
	})
}

// IsLocal reports whether the declaration is inside of a function, where it is a part of a block too.
func (d Declaration) IsLocal() bool { return d.Object.Parent() != d.Object.Pkg().Scope() }

// A Use is a block of a changed declaration, which a run reaches at any of several places.
type Use struct {
	Pos    token.Pos // of the declaration
	Name   string    // as in "state", "state.Term" or "state: is encoded"
	Why    string    // it is not reached, if that is not obvious from its probes
	Probes []Probe
}

// Uses returns what runs have to reach in some files for a declaration. Own are the files of its package. The result is
// empty if the files do not use it.
func (d Declaration) Uses(own, files []Source) (list []Use) {
	fset, name := own[0].Fset, d.Object.Name()
	add := func(pos token.Pos, name, why string, is func(*types.Info, ast.Node) bool) {
		if probes := probesAt(files, is); len(probes) > 0 {
			list = append(list, Use{pos, name, why, probes})
		}
	}
	isDerived := d.derived(own)
	isType := func(t *types.TypeName) bool { return isDerived(t) }
	for _, f := range d.fields {
		field, _, _ := types.LookupFieldOrMethod(d.Object.Type(), true, d.Object.Pkg(), f)
		if field == nil { // it is blank
			continue
		}
		add(field.Pos(), name+"."+f, "", func(info *types.Info, n ast.Node) bool {
			obj := usedBy(info, n)
			return obj != nil && obj.Name() == f && siteOf(fset, obj) == siteOf(fset, field)
		})
	}
	if d.isEncodedOtherwise {
		add(d.Object.Pos(), name+": is encoded or decoded", "no run has encoded or decoded it", func(info *types.Info, n ast.Node) bool {
			call, ok := n.(*ast.CallExpr)
			return ok && slices.ContainsFunc(reflectedBy(info, call), func(t types.Type) bool { return contains(t, isType, true) })
		})
	}
	if len(list) > 0 {
		return list
	}
	add(d.Object.Pos(), name, "", func(info *types.Info, n ast.Node) bool {
		obj := usedBy(info, n)
		return obj != nil && (isDerived(obj) || contains(obj.Type(), isType, false))
	})
	return list
}

// usedBy returns the object that a node names, or nil.
func usedBy(info *types.Info, n ast.Node) types.Object {
	if id, ok := n.(*ast.Ident); ok {
		return info.Uses[id]
	}
	return nil
}

// derived returns a function that reports whether an object is the declared one, or one that the files of its package
// derive from it, as in const half = limit / 2.
func (d Declaration) derived(own []Source) func(types.Object) bool {
	fset := own[0].Fset
	sites, names := map[site]bool{}, map[string]bool{}
	add := func(obj types.Object) {
		if obj != nil {
			sites[siteOf(fset, obj)], names[obj.Name()] = true, true
		}
	}
	is := func(obj types.Object) bool { return obj != nil && names[obj.Name()] && sites[siteOf(fset, obj)] }
	_, isType := d.Object.(*types.TypeName)
	add(d.Object)
	for known := 0; known < len(sites); {
		known = len(sites)
		for _, f := range own {
			info := f.Pkg.TypesInfo
			isUse := func(n ast.Node) bool { return is(usedBy(info, n)) }
			for _, spec := range gocode.Specs[*ast.TypeSpec](f.AST) {
				// A struct with a field of a changed type can be used without that field.
				if _, isStruct := spec.Type.(*ast.StructType); !(isType && isStruct) && mentions(spec, isUse, false) {
					add(info.Defs[spec.Name])
				}
			}
			for _, spec := range gocode.Specs[*ast.ValueSpec](f.AST) {
				if mentions(spec, isUse, false) {
					for _, id := range spec.Names {
						add(info.Defs[id])
					}
				}
			}
		}
	}
	return is
}

// probesAt returns a probe for each part of the functions of some files that has a node for which is reports true.
func probesAt(files []Source, is func(*types.Info, ast.Node) bool) (list []Probe) {
	for _, f := range files {
		isUse := func(n ast.Node) bool { return is(f.Pkg.TypesInfo, n) }
		for p := range f.partsWith(isUse) {
			if (isCode(p) || p.isOperand) && mentions(p.Node, isUse, true) {
				p.probe.If = "" // all probes of a block are one annotation
				list = append(list, p.probe)
			}
		}
	}
	return list
}

// partsWith yields the parts that run of those units that have a node for which is reports true.
func (f Source) partsWith(is func(ast.Node) bool) iter.Seq[Part] {
	return func(yield func(Part) bool) {
		for _, u := range f.source().units() {
			if !slices.ContainsFunc(slices.Collect(ast.Preorder(u.node)), is) {
				continue
			}
			for _, p := range u.parts() {
				if p.probe.Pos.IsValid() && !yield(p) {
					return
				}
			}
		}
	}
}

// mentions reports whether is reports true for a node or one in it, outside of function literals. With surely, it also
// leaves out the right sides of && and ||.
func mentions(root ast.Node, is func(ast.Node) bool, surely bool) (found bool) {
	ast.Inspect(root, func(n ast.Node) bool {
		if _, isLiteral := n.(*ast.FuncLit); isLiteral || n == nil || found {
			return false
		}
		if e, ok := n.(*ast.BinaryExpr); ok && surely && isLogical(e) {
			found = mentions(e.X, is, surely)
			return false
		}
		found = is(n)
		return !found
	})
	return found
}
