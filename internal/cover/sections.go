package cover

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Group is the items of one covergroup, or with an empty Name the
// properties of a package.
type Group struct {
	Package string // import path; empty for what a harness declares
	Name    string
	Items   []*Item
}

// A Package is the items and edges of one package.
type Package struct {
	Path   string  // import path; empty for what a harness declares
	Groups []Group // properties first
	Edges  []*Edge
}

// Items returns all items of the package, group by group.
func (p *Package) Items() (all []*Item) {
	for _, g := range p.Groups {
		all = append(all, g.Items...)
	}
	return all
}

// Packages groups items and edges by package, and items by covergroup, in the
// order in which they first appear in the profile.
func (p *Profile) Packages() []*Package {
	var list []*Package
	byPath := make(map[string]*Package)
	pkg := func(path string) *Package {
		known := byPath[path]
		if known == nil {
			known = &Package{Path: path}
			byPath[path] = known
			list = append(list, known)
		}
		return known
	}
	for _, items := range ordered.Groups(p.Items, func(i *Item) [2]string { return [2]string{i.Package, i.Group} }) {
		g := Group{items[0].Package, items[0].Group, items}
		if to := pkg(g.Package); g.Name == "" {
			to.Groups = slices.Insert(to.Groups, 0, g)
		} else {
			to.Groups = append(to.Groups, g)
		}
	}
	for _, e := range p.Edges {
		last := pkg(e.Package)
		last.Edges = append(last.Edges, e)
	}
	return list
}
