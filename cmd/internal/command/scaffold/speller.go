package scaffold

import (
	"go/token"
	"go/types"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
)

// A speller writes types and values as source, and keeps track of the imports that they need.
type speller struct {
	taken   []string          // the names that an import must not have
	imports map[string]string // paths by name
}

// use returns the name under which a package is imported.
func (s *speller) use(importPath, name string) string {
	if s.imports == nil {
		s.imports = map[string]string{}
	}
	for s.isTaken(name) || s.imports[name] != "" && s.imports[name] != importPath {
		name += "pkg"
	}
	s.imports[name] = importPath
	return name
}

func (s *speller) isTaken(name string) bool {
	return slices.Contains(s.taken, name) || types.Universe.Lookup(name) != nil || token.IsKeyword(name)
}

func (s *speller) qualifier(p *types.Package) string { return s.use(p.Path(), p.Name()) }
func (s *speller) std(name string) string            { return s.use(name, name) }
func (s *speller) spell(t types.Type) string         { return types.TypeString(t, s.qualifier) }

// An importSpec is a line of an import declaration.
type importSpec struct{ name, path string }

// Standard reports whether the package is in the standard library.
func (s importSpec) Standard() bool { return !strings.Contains(strings.Split(s.path, "/")[0], ".") }

func (s importSpec) String() string {
	if s.name == path.Base(s.path) {
		return strconv.Quote(s.path)
	}
	return s.name + " " + strconv.Quote(s.path)
}

func (s *speller) importSpecs() (specs []importSpec) {
	for _, name := range slices.Sorted(maps.Keys(s.imports)) {
		if s.imports[name] != "time" { // every harness has it
			specs = append(specs, importSpec{name, s.imports[name]})
		}
	}
	return specs
}

func (s *speller) zeroOf(t types.Type) string {
	switch u := t.Underlying().(type) {
	case *types.Struct, *types.Array:
		return s.spell(t) + "{}"
	case *types.Basic:
		return map[types.BasicInfo]string{0: "0", types.IsString: `""`, types.IsBoolean: "false"}[u.Info()&(types.IsString|types.IsBoolean)]
	}
	return "nil"
}

// literal returns a literal of a struct type, or the address of such a literal.
func (s *speller) literal(t types.Type, fields string) string {
	name := s.spell(t)
	if elem, ok := strings.CutPrefix(name, "*"); ok {
		name = "&" + elem
	}
	return name + "{" + fields + "}"
}
