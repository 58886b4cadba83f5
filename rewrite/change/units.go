package change

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
)

// A source is one version of a file.
type source struct {
	fset *token.FileSet
	file *ast.File
	text []byte

	spelled map[token.Pos]string // the identifiers that are compared under another name; see [speller]
}

func (s *source) name() string { return s.fset.File(s.file.FileStart).Name() }

func (s *source) textOf(n ast.Node) string {
	file := s.fset.File(n.Pos())
	return string(s.text[file.Offset(n.Pos()):file.Offset(n.End())])
}

// between returns the words between two positions as one text.
func (s *source) between(from, to token.Pos) string { return strings.Join(s.words(from, to, nil), " ") }

// wordsOf returns the words of a node as one text.
func (s *source) wordsOf(n ast.Node) string { return s.between(n.Pos(), n.End()) }

// words returns the tokens between two positions, without comments, final commas and the bodies of some functions.
func (s *source) words(from, to token.Pos, literals []*ast.FuncLit) (list []string) {
	file := s.fset.File(from)
	for offset, word := range gocode.Tokens(s.text[file.Offset(from):file.Offset(to)]) {
		if last := len(list) - 1; (word == ")" || word == "}") && last >= 0 && list[last] == "," {
			list = list[:last]
		}
		if pos := from + token.Pos(offset); !inBody(literals, pos) {
			list = append(list, cmp.Or(s.spelled[pos], word))
		}
	}
	return list
}

func inBody(literals []*ast.FuncLit, pos token.Pos) bool {
	return slices.ContainsFunc(literals, func(lit *ast.FuncLit) bool { return lit.Body.Pos() <= pos && pos < lit.Body.End() })
}

// A unit is a function, or the declaration of a type or of some constants or variables of a package.
type unit struct {
	*source
	name string // as annot.FuncName has it, or the first declared name
	node ast.Node

	// What else gives a constant or variable its value:
	valued *ast.ValueSpec // the spec that has its expressions, which a constant may repeat
	index  int            // its place in a list of constants, which iota stands for
	embeds []string       // the patterns of go:embed
}

func (s *source) units() (list []unit) {
	for _, fn := range gocode.Funcs(s.file) {
		list = append(list, unit{source: s, name: annot.FuncName(fn), node: fn})
	}
	for _, spec := range gocode.Specs[*ast.TypeSpec](s.file) {
		list = append(list, unit{source: s, name: spec.Name.Name, node: spec})
	}
	var valued *ast.ValueSpec
	var end token.Pos // of the previous spec
	for decl, spec := range gocode.Specs[*ast.ValueSpec](s.file) {
		if decl.Tok != token.CONST || len(spec.Values) > 0 || valued == nil {
			valued = spec
		}
		u := unit{source: s, name: spec.Names[0].Name, node: spec, valued: valued, index: slices.Index(decl.Specs, ast.Spec(spec))}
		if decl.Tok == token.VAR && len(spec.Values) == 0 {
			u.embeds = s.embedPatterns(end, spec.Pos())
		}
		list, end = append(list, u), spec.End()
	}
	return list
}

// embedPatterns returns the patterns of the go:embed lines between two positions.
func (s *source) embedPatterns(from, to token.Pos) (patterns []string) {
	for _, group := range s.file.Comments {
		if group.Pos() < from || group.Pos() >= to {
			continue
		}
		for _, c := range group.List {
			if d, ok := ast.ParseDirective(c.Pos(), c.Text); ok && d.Tool == "go" && d.Name == "embed" {
				args, _ := d.ParseArgs() // the go command reports malformed ones
				for _, arg := range args {
					patterns = append(patterns, arg.Arg)
				}
			}
		}
	}
	return patterns
}

// with returns the unit with its identifiers as a speller has them.
func (u unit) with(sp *speller) unit {
	nodes := []ast.Node{u.node}
	if u.valued != nil && u.valued != u.node {
		nodes = append(nodes, u.valued)
	}
	u.source = &source{u.fset, u.file, u.text, sp.spell(nodes...)}
	return u
}

// key returns a text that the old and the new version of a unit have in common.
func (u unit) key() string {
	switch n := u.node.(type) {
	case *ast.TypeSpec:
		return u.wordsOf(n.Name)
	case *ast.ValueSpec:
		return u.wordsOf(n.Names[0])
	}
	fn := u.node.(*ast.FuncDecl)
	if fn.Recv.NumFields() == 0 {
		return u.wordsOf(fn.Name)
	}
	receiver, _, _ := strings.Cut(u.wordsOf(fn.Recv.List[0].Type), "[")
	return receiver + "." + u.wordsOf(fn.Name)
}

// usesIota reports whether the value of a constant depends on its place in a list.
func (u unit) usesIota() bool {
	return u.valued != nil && slices.Contains(u.words(u.valued.Pos(), u.valued.End(), nil), "iota")
}

// lead returns what gives a constant or variable its value, apart from its own text.
func (u unit) lead() (text string) {
	if u.valued != nil && u.valued != u.node {
		text = u.between(u.valued.Names[len(u.valued.Names)-1].End(), u.valued.End())
	}
	if u.usesIota() {
		text += fmt.Sprint(" ", u.index)
	}
	return text + strings.Join(u.embeds, " ")
}
