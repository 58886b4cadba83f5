package mutant

import (
	"crypto/sha256"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/site"
)

// A Kind is a way to break code. Its values are stored, and printed as JSON.
type Kind string

// The kinds.
const (
	DroppedSync       Kind = "dropped fsync"
	IgnoredError      Kind = "ignored error"
	DroppedAssignment Kind = "dropped assignment"
	DroppedSend       Kind = "dropped send"
	DroppedLock       Kind = "dropped lock"
	OffByOne          Kind = "off by one"
	Negated           Kind = "negated comparison"
)

// A Mutant is a fault that a build has behind a switch.
type Mutant struct {
	// Name is that of the function, and a hash of the statement that the mutant changes. It outlasts edits elsewhere.
	Name    string
	Kind    Kind
	Func    string // as a stack trace names it
	Pos     string // file:line:col
	Line    string // of the source, without its indentation
	Changed string // the same line with the fault
}

// A Place is where a mutant can be.
type Place struct {
	Kind  Kind
	Node  ast.Node // that the fault changes
	With  string   // what it puts in the place of that; "" drops a statement
	Edits []Edit   // of a lock, one for each statement

	// From and To enclose the code that the mutant is about: the statement of the node without its blocks, and
	// the one before if that sets the error which the node tests.
	From, To token.Pos

	Handler *ast.BlockStmt // that the test of an ignored error guards, or nil
}

// An Edit puts text around a node. In that text # stands for the number of the mutant, and @name for a
// declaration of package glue.
type Edit struct {
	Node        ast.Node
	Open, Close string
	Operator    string // replaces that of a comparison, or is ""
}

// A File is Go source with its syntax and types.
type File site.File

// Places returns those of a function, each after the places inside it.
func (f *File) Places(fn *ast.FuncDecl) []Place {
	switch fn.Name.Name {
	case "init", "_", "String", "GoString", "Error", "Format":
		return nil
	}
	w := &walker{File: f, ignored: map[ast.Node]bool{}}
	w.walk(fn)
	return w.places
}

// Describe returns the mutants at all places of a function, which is in the file that reports call name.
func (f *File) Describe(pkg, name string, fn *ast.FuncDecl, places []Place) []Mutant {
	function := pkg + annot.FuncName(fn)
	keyOf := func(p Place) string {
		return fmt.Sprint(function, p.Kind, strings.Fields(f.between(p.From, p.To)), strings.Fields(f.text(p.Node)))
	}
	// Equal statements go by their order. One more of them renames all, or a name would pass to another.
	equal, seen := map[string]int{}, map[string]int{}
	for _, p := range places {
		equal[keyOf(p)]++
	}
	mutants := make([]Mutant, len(places))
	for i, p := range places {
		key := keyOf(p)
		seen[key]++
		hash, at := sha256.Sum256(fmt.Append(nil, key, seen[key], " of ", equal[key])), f.Tok.PositionFor(p.Node.Pos(), false)
		before, own, after := f.lineOf(p.Node)
		mutants[i] = Mutant{
			Name: fmt.Sprintf("%s-%x", fn.Name.Name, hash[:4]), Kind: p.Kind, Func: function,
			Pos:  fmt.Sprintf("%s:%d:%d", name, at.Line, at.Column),
			Line: strings.TrimSpace(before + own + after), Changed: changed(p.With, before, own, after),
		}
	}
	return mutants
}

// changed returns a line with some text in the place of a node. A statement that is dropped becomes a comment.
func changed(with, before, own, after string) string {
	rest := strings.TrimSpace(after)
	switch with, _, _ = strings.Cut(with, "\n"); {
	case with != "":
	case strings.TrimSpace(before) == "" && (rest == "" || strings.HasPrefix(rest, "//")):
		with = "// " + own
	default:
		with = "/* " + own + " */"
	}
	return strings.TrimSpace(before + with + after)
}

func (f *File) text(n ast.Node) string { return f.between(n.Pos(), n.End()) }

func (f *File) between(from, to token.Pos) string {
	return string(f.Src[f.Tok.Offset(from):f.Tok.Offset(to)])
}

// lineOf returns the first line of a node in three parts, of which the second belongs to the node.
func (f *File) lineOf(n ast.Node) (before, own, after string) {
	at := f.Tok.PositionFor(n.Pos(), false)
	before = string(f.Src[at.Offset-at.Column+1 : at.Offset])
	own, _, more := strings.Cut(f.text(n), "\n")
	if !more {
		after, _, _ = strings.Cut(string(f.Src[f.Tok.Offset(n.End()):min(len(f.Src), f.Tok.Offset(n.End())+200)]), "\n")
	}
	return before, own, after
}

var errorType = types.Universe.Lookup("error").Type()
