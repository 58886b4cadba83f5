package suspicion

import (
	"go/token"
	"go/types"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// packages returns the package of the seq, and then those of some places.
func (c *compiler) packages(places ...Place) []*types.Package {
	list := []*types.Package{c.Package}
	for _, p := range places {
		list = append(list, p.Package)
	}
	return slices.DeleteFunc(list, func(p *types.Package) bool { return p == nil })
}

// visible returns what a name means in Go where the seq stands, or nil.
func (c *compiler) visible(name string) types.Object {
	if c.Scope == nil {
		return types.Universe.Lookup(name)
	}
	_, obj := c.Scope.LookupParent(name, token.NoPos)
	return obj
}

// constant returns the constant that a name means where the seq stands, or else in the package of one of some places.
// It returns nil if there is none.
func (c *compiler) constant(name string, places ...Place) *types.Const {
	if k, ok := c.visible(name).(*types.Const); ok {
		return k
	}
	for _, p := range c.packages(places...) {
		if k, ok := p.Scope().Lookup(name).(*types.Const); ok {
			return k
		}
	}
	return nil
}

// qualified returns the constant pkg.name, or nil. A sidecar has no imports, so the packages of the places count too,
// with what they import.
func (c *compiler) qualified(pkg, name string) *types.Const {
	var candidates []*types.Package
	if imported, ok := c.visible(pkg).(*types.PkgName); ok {
		candidates = append(candidates, imported.Imported())
	}
	for _, p := range c.packages(c.Places...) {
		for _, q := range append([]*types.Package{p}, p.Imports()...) {
			if q.Name() == pkg {
				candidates = append(candidates, q)
			}
		}
	}
	for _, p := range candidates {
		if k, ok := p.Scope().Lookup(name).(*types.Const); ok {
			return k
		}
	}
	return nil
}

// spellingHint returns "did you mean NAME? " for another name or a constant that reads much the same, or "".
func (c *compiler) spellingHint(text string) string {
	if len(text) == 1 { // every other letter is near
		return ""
	}
	var known []string
	for _, n := range c.names {
		if n.text != text {
			known = append(known, n.text)
		}
	}
	for _, p := range c.packages(c.Places...) {
		for _, name := range p.Scope().Names() {
			if _, ok := p.Scope().Lookup(name).(*types.Const); ok && name != text {
				known = append(known, name)
			}
		}
	}
	return spell.Hint(text, known)
}
