package change

import (
	"cmp"
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
)

// This file pairs old and new names by their text. Which of the pairs are true renames is decided in spelling.go.

// A site identifies a declared name in today's code, in whichever file set that has been parsed.
type site struct {
	file string
	line int
	name string
}

func siteAt(fset *token.FileSet, pos token.Pos, name string) site {
	p := fset.Position(pos)
	return site{p.Filename, p.Line, name}
}

// A declared is a name with the shape of the code that declares it, such as "_ , @ := _ ( )".
type declared struct {
	site
	owner string // the type of a field or method, or ""
	shape string
}

// A rename is a new name that may have taken the place of an old one.
type rename struct {
	declared
	old string
}

// match pairs the names that are no longer declared with the new names of the same owner and shape, in order. A wrong
// pair hides nothing, because the code that has the old name is then compared with the code that has the new one.
func match(before, after []declared) (found []rename) {
	removed, added := onlyIn(before, after), onlyIn(after, before)
	taken := map[[2]string]bool{} // by owner and name; a function may declare a name several times
	for _, old := range removed {
		i := slices.IndexFunc(added, func(d declared) bool {
			return d.owner == old.owner && d.shape == old.shape && !taken[[2]string{d.owner, d.name}]
		})
		if i < 0 || taken[[2]string{old.owner, old.name}] {
			continue
		}
		taken[[2]string{old.owner, old.name}], taken[[2]string{old.owner, added[i].name}] = true, true
		for _, d := range added {
			if d.owner == old.owner && d.name == added[i].name {
				found = append(found, rename{d, old.name})
			}
		}
	}
	return found
}

// onlyIn returns the names of a list that the other lacks, apart from those that cannot be renamed.
func onlyIn(list, other []declared) []declared {
	has := map[[2]string]bool{{"", "init"}: true, {"", "main"}: true}
	for _, d := range other {
		has[[2]string{d.owner, d.name}] = true
	}
	return slices.DeleteFunc(slices.Clone(list), func(d declared) bool { return d.name == "_" || has[[2]string{d.owner, d.name}] })
}

// matchGlobals pairs what two versions of a package declare outside of functions.
func matchGlobals(old, now []*source) []rename {
	before, oldMembers := globals(old)
	after, members := globals(now)
	found := match(before, after)
	for i, d := range oldMembers {
		if k := slices.IndexFunc(found, func(r rename) bool { return r.old == d.owner }); k >= 0 {
			oldMembers[i].owner = found[k].name
		}
	}
	return append(found, match(oldMembers, members)...)
}

// globals returns the names that some files declare in their package, and the fields and methods of their types.
func globals(files []*source) (names, members []declared) {
	for _, s := range files {
		for _, fn := range gocode.Funcs(s.file) {
			d := s.declare(fn.Pos(), fn.Type.End(), fn.Name)
			if fn.Recv.NumFields() == 0 {
				names = append(names, d)
			} else {
				d.owner = annot.TypeName(fn.Recv.List[0].Type)
				members = append(members, d)
			}
		}
		for _, spec := range gocode.Specs[*ast.ValueSpec](s.file) {
			for _, id := range spec.Names {
				names = append(names, s.declare(spec.Pos(), spec.End(), id))
			}
		}
		for _, spec := range gocode.Specs[*ast.TypeSpec](s.file) {
			names = append(names, s.declare(spec.Pos(), spec.End(), spec.Name))
			for _, f := range membersOf(spec.Type) {
				for _, id := range f.Names {
					d := s.declare(f.Pos(), f.End(), id)
					d.owner = spec.Name.Name
					members = append(members, d)
				}
			}
		}
	}
	return names, members
}

// membersOf returns the fields of a struct, or the methods of an interface.
func membersOf(t ast.Expr) []*ast.Field {
	switch t := t.(type) {
	case *ast.StructType:
		return t.Fields.List
	case *ast.InterfaceType:
		return t.Methods.List
	}
	return nil
}

// locals returns the names that are declared inside of a unit. It leaves out exported fields and methods, because
// reflection sees their names.
func (u unit) locals() (list []declared) {
	isMember := map[*ast.Field]bool{}
	add := func(from, to token.Pos, names ...ast.Expr) {
		for _, e := range names {
			if id, ok := e.(*ast.Ident); ok {
				list = append(list, u.declare(from, to, id))
			}
		}
	}
	for n := range ast.Preorder(u.node) {
		switch n := n.(type) {
		case *ast.StructType, *ast.InterfaceType:
			spec, isOfType := u.node.(*ast.TypeSpec)
			for _, f := range membersOf(n.(ast.Expr)) {
				isGlobal := isOfType && spec.Type == n
				isMember[f] = isGlobal || slices.ContainsFunc(f.Names, (*ast.Ident).IsExported)
			}
		case *ast.Field:
			for _, id := range n.Names {
				if !isMember[n] {
					add(n.Pos(), n.End(), id)
				}
			}
		case *ast.ValueSpec:
			for _, id := range n.Names {
				if n != u.node {
					add(n.Pos(), n.End(), id)
				}
			}
		case *ast.TypeSpec:
			if n != u.node {
				add(n.Pos(), n.End(), n.Name)
			}
		case *ast.LabeledStmt:
			add(n.Pos(), n.Colon, n.Label)
		case *ast.AssignStmt:
			if n.Tok == token.DEFINE {
				add(n.Pos(), n.End(), n.Lhs...)
			}
		case *ast.RangeStmt:
			if n.Tok == token.DEFINE {
				add(n.Pos(), n.X.End(), n.Key, n.Value)
			}
		}
	}
	return list
}

func (s *source) declare(from, to token.Pos, id *ast.Ident) declared {
	words := s.words(from, to, nil)
	for i, word := range words {
		if word == id.Name {
			words[i] = "@"
		} else if token.IsIdentifier(word) {
			words[i] = "_"
		}
	}
	return declared{site: siteAt(s.fset, id.Pos(), id.Name), shape: strings.Join(words, " ")}
}

var identifier = regexp.MustCompile(`[\pL\pN_]+`)

// WithNewNames returns a text, such as (*T).M, with the new names of what the change may have renamed outside of functions.
func (s *Set) WithNewNames(text string) string {
	newNames := map[string]string{}
	for _, r := range s.renames {
		newNames[r.old] = r.name
	}
	return identifier.ReplaceAllStringFunc(text, func(name string) string { return cmp.Or(newNames[name], name) })
}
