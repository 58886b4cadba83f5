package change

import (
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"path/filepath"
	"slices"
	"sync"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Source is a Go file as it is today.
type Source struct {
	Fset *token.FileSet
	AST  *ast.File
	Text []byte
	Pkg  *packages.Package // with types; if it is nil, every new name is a change
}

func (f Source) source() *source { return &source{fset: f.Fset, file: f.AST, text: f.Text} }

// A Comparison finds the changes of a [Set] in a program that has types.
type Comparison struct {
	set     *Set
	renames map[site]string // the old names, of true renames only
	lookups func() *lookups
	pasts   map[pastKey]*past
}

// HasLostNames reports whether a package has lost a name that it declared. That can change the meaning of
// files that have not changed, so [Set.Compare] then needs all packages of the program.
func (s *Set) HasLostNames(dir string) bool {
	old, now := s.sources(dir, false)
	before, oldMembers := globals(old)
	after, members := globals(now)
	return len(onlyIn(before, after))+len(onlyIn(oldMembers, members)) > 0
}

// ReachesImporters reports whether the change of a package can alter what the unchanged code of other packages does with
// its names: a constant, a variable or a type has changed, or a name is gone. The nil Set has no such change.
func (s *Set) ReachesImporters(dir string, embedPatterns []string) bool {
	if s == nil {
		return false
	}
	old, now := s.sources(dir, false)
	kept := declarationTexts(now)
	for text := range declarationTexts(old) {
		if !kept[text] {
			return true
		}
	}
	return s.HasLostNames(dir) || s.embedsChange(dir, embedPatterns)
}

func declarationTexts(files []*source) map[string]bool {
	texts := map[string]bool{}
	for _, s := range files {
		for _, u := range s.units() {
			if _, isFunc := u.node.(*ast.FuncDecl); !isFunc {
				texts[u.parts()[0].text] = true
			}
		}
	}
	return texts
}

// Compare decides which of the new names in some packages are true renames. The packages have syntax and types.
func (s *Set) Compare(pkgs []*packages.Package) *Comparison {
	pairs := map[site]string{}
	for _, r := range s.renames {
		pairs[r.site] = r.old
	}
	c := &Comparison{set: s, renames: maps.Clone(pairs), pasts: map[pastKey]*past{}}
	c.lookups = sync.OnceValue(func() *lookups { return newLookups(pkgs, pairs) })
	for _, r := range s.renames {
		if r.owner == "" {
			continue
		}
		var owner *types.TypeName
		for _, p := range pkgs {
			if t, ok := p.Types.Scope().Lookup(r.owner).(*types.TypeName); ok && p.Dir == filepath.Dir(r.file) {
				owner = t
			}
		}
		if owner == nil || !c.lookups().isTrue(r, owner) {
			delete(c.renames, r.site)
		}
	}
	return c
}

// speller returns one for the code of a package that was in the file old, and has some renamed locals. Old may be nil.
func (c *Comparison) speller(pkg *packages.Package, removed map[string]bool, old *ast.File, locals []rename) *speller {
	sp := &speller{pkg: pkg, renames: c.renames, removed: removed, olds: map[string][]string{}, old: old}
	if len(locals) > 0 {
		sp.renames = maps.Clone(c.renames)
	}
	for _, r := range locals {
		sp.renames[r.site] = r.old
	}
	for _, r := range slices.Concat(c.set.renames, locals) {
		if sp.renames[r.site] != "" {
			sp.olds[r.old] = append(sp.olds[r.old], r.name)
		}
	}
	return sp
}

// Find returns what has changed in a file. If the set does not have the file, those are the names in it that have come
// to mean something else, and the variables that embed a changed file.
func (c *Comparison) Find(f Source) *File {
	found, now := new(File), f.source()
	dir, v := filepath.Dir(now.name()), c.set.files[now.name()]
	past := c.pastOf(dir, isTest(now.name()))
	global := c.speller(f.Pkg, past.removed, nil, nil)
	embedsChange := func(u unit) bool { return c.set.embedsChange(dir, u.embeds) }
	earlier, own := maps.Clone(past.units), f.source()
	if v != nil {
		own = v.old
	} else if mayBeRespelled := len(c.renames)+len(past.removed) > 0; mayBeRespelled && len(global.spell(f.AST)) > 0 || slices.ContainsFunc(now.units(), embedsChange) {
		earlier = byKey(own)
	} else {
		return found
	}
	for _, u := range now.units() {
		var was *unit
		key := u.with(global).key()
		if list := earlier[key]; len(list) > 0 {
			i := max(0, slices.IndexFunc(list, func(old unit) bool { return old.source == own })) // several may be called init
			was, earlier[key] = &list[i], slices.Concat(list[:i], list[i+1:])
			u = u.with(c.speller(f.Pkg, past.removed, was.file, match(was.locals(), u.locals())))
		}
		found.add(f, was, u, func(name string) bool { return past.declared[name] }, embedsChange(u) || past.reordered[key])
	}
	return found
}

// A past is what the changed files of a package had in the base.
type past struct {
	units     map[string][]unit // by their keys
	declared  map[string]bool
	removed   map[string]bool // those of the names that are no longer declared
	reordered map[string]bool // the variables whose initializers call code at another moment now
}

type pastKey struct {
	dir   string
	tests bool
}

func (c *Comparison) pastOf(dir string, tests bool) *past {
	if p := c.pasts[pastKey{dir, tests}]; p != nil {
		return p
	}
	old, now := c.set.sources(dir, tests)
	before, _ := globals(old)
	after, _ := globals(now)
	p := &past{byKey(old...), map[string]bool{}, map[string]bool{}, reordered(initializers(old), initializers(now), unit.key)}
	for _, d := range before {
		p.declared[d.name] = true
	}
	for _, d := range onlyIn(before, after) {
		p.removed[d.name] = true
	}
	c.pasts[pastKey{dir, tests}] = p
	return p
}

func byKey(files ...*source) map[string][]unit {
	units := map[string][]unit{}
	for _, s := range files {
		for _, u := range s.units() {
			units[u.key()] = append(units[u.key()], u)
		}
	}
	return units
}

// Own is like Find for a file as the set has read it, which has no types. It returns nil for one that is gone, or is no Go.
func (s *Set) Own(name string) *File {
	now := s.files[name].now
	if now == nil {
		return nil
	}
	return s.Compare(nil).Find(Source{Fset: now.fset, AST: now.file, Text: now.text})
}

// A Method is one that the change has removed from a type.
type Method struct {
	Type *types.TypeName
	Name string

	// Matters says that values of the type may behave differently: an interface may have asked for the method, or an
	// embedded field has one of the same name.
	Matters bool
}

// RemovedMethods returns the methods that the types of a package no longer have, and that have not been renamed.
func (c *Comparison) RemovedMethods(p *packages.Package) (removed []Method) {
	old, now := c.set.sources(p.Dir, false)
	_, kept := globals(now)
	renames := ordered.Filter(c.set.renames, func(r rename) bool { return filepath.Dir(r.file) == p.Dir && c.renames[r.site] != "" })
	newName := func(owner, name string) string {
		if i := slices.IndexFunc(renames, func(r rename) bool { return r.owner == owner && r.old == name }); i >= 0 {
			return renames[i].name
		}
		return name
	}
	for _, fn := range gocode.Funcs(ordered.Map(old, func(s *source) *ast.File { return s.file })...) {
		if fn.Recv.NumFields() == 0 {
			continue
		}
		owner, ok := p.Types.Scope().Lookup(newName("", annot.TypeName(fn.Recv.List[0].Type))).(*types.TypeName)
		if !ok {
			continue
		}
		name := newName(owner.Name(), fn.Name.Name)
		if !slices.ContainsFunc(kept, func(d declared) bool { return d.owner == owner.Name() && d.name == name }) {
			isUncovered := methodOf(owner.Type(), p.Types, name) != nil
			removed = append(removed, Method{owner, name, isUncovered || c.lookups().wasAskedFor(owner, fn)})
		}
	}
	return removed
}

// Declaration returns the change of the type that has lost the method.
func (m Method) Declaration() Declaration {
	return Declaration{Object: m.Type, isEncodedOtherwise: standardMethod.MatchString(m.Name)}
}
