// Package glue declares the functions and types that the inserted code uses.
//
// User files get no import. What inserted text calls is declared in one added
// file per package, under names that occur nowhere in the package's directory:
//
//	ijongo_maxi(3, 0, ijongo_i64(len(queue)))       in the user's file
//
//	type ijongo_i64 = ijongo_rt.Int64                in the added file
//	func ijongo_maxi(id ijongo_rt.ID, by ijongo_rt.Uint64, v ijongo_rt.Int64) { … }
//
// Neither uses a predeclared identifier, so that shadowing cannot change its
// meaning.
package glue

import (
	_ "embed"
	"maps"
	"slices"
	"strings"
)

//go:embed declarations.txt
var text string

//go:embed places.txt
var placesText string // for near misses and suspicions, and for what is adopted from other tools

//go:embed mutants.txt
var mutantsText string // see package mutant

// known are the declarations by name, without the prefix ijongo_.
var known = parse(text + "\n" + placesText + "\n" + mutantsText)

func parse(text string) map[string]string {
	decls := map[string]string{}
	for decl := range strings.SplitSeq(strings.TrimSpace(text), "\n\n") {
		_, name, _ := strings.Cut(decl, " ijongo_")
		name = name[:strings.IndexAny(name, " (")]
		decls[name] = decl
	}
	return decls
}

// Names are those that are added to a package.
type Names struct {
	Prefix   string // of all of them
	used     map[string]bool
	declared []string

	ids, ints *Table // nil if numbers are in the text
}

// Use is the name of a known declaration, which the package will have.
func (n *Names) Use(name string) string {
	if known[name] == "" {
		panic("glue: no declaration " + name)
	}
	if n.used == nil {
		n.used = map[string]bool{}
	}
	n.used[name] = true
	if name == "right" {
		n.used["c"] = true
	}
	return n.Prefix + name
}

// Declare adds a declaration, whose names begin with ijongo_.
func (n *Names) Declare(decl string) { n.declared = append(n.declared, decl) }

// Spell puts the prefix of the package in place of ijongo_.
func (n *Names) Spell(text string) string { return strings.ReplaceAll(text, "ijongo_", n.Prefix) }

// Declarations are those that the package needs, but for the known ones that it
// shares with base, which may be nil.
func (n *Names) Declarations(base *Names) []string {
	var list []string
	for _, name := range slices.Sorted(maps.Keys(n.used)) {
		if base == nil || !base.used[name] {
			list = append(list, known[name])
		}
	}
	for _, t := range n.Tables() {
		list = append(list, t.declaration())
	}
	return append(list, n.declared...)
}
