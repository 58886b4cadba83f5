package determine

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"hash/fnv"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/edit"
	"github.com/ijongo/ijongo/rewrite/internal/stdreads"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

const seededPath = module.Runtime + "/tool/seeded"

// A Package collects the declarations that its edited files need.
type Package struct {
	Types  *types.Package
	Info   *types.Info
	Prefix string                 // begins each added name
	Stem   string                 // follows the prefix, and differs between a package and its test files
	At     func(token.Pos) string // formats a position

	RealClock bool                   // the clock and timers are left alone
	IsRandom  func(path string) bool // reports whether an imported package draws random numbers and is not edited
	Reads     stdreads.Table         // what the standard library reads

	// FixedSeeds lets a generator with a constant seed keep its numbers even if it outlives a run. It needs [Code.Add].
	FixedSeeds bool

	IsEdited         bool // [Package.Edit] is going to be called for its files
	CountsIterations bool // each loop tells the runtime of its iterations, and the code under test of its accesses

	Causes []Cause // what Edit has found

	code         *Code    // nil unless the harness has nodes
	declarations []string // the source of the added file, in which ijongo_ stands for Prefix
	imports      map[string]bool
	records      map[*variable]string // see declareVariable
	places       map[string]int       // how many there are of each kind in each function
}

// A File is a file of a package.
type File struct {
	*edit.Buffer
	AST *ast.File
	Tok *token.File

	IsHarness bool

	Replaced []*ast.SelectorExpr // uses of random functions that a sidecar has replaced
	Quiet    []ast.Stmt          // statements that a sidecar runs only for a timeline
}

// A Cause is code by which two runs of one input may still differ. The runtime reports its position if it runs.
type Cause struct {
	Pos, Func string
	Hazard
}

// Text returns the added file without its package clause, or "" if none is needed. In it, ijongo_ stands for Prefix.
func (p *Package) Text() string {
	if len(p.declarations) == 0 {
		return ""
	}
	var b strings.Builder
	for _, imported := range slices.Sorted(maps.Keys(p.imports)) {
		fmt.Fprintf(&b, "import ijongo_%s %q\n", path.Base(imported), imported)
	}
	return b.String() + "\n" + strings.Join(p.declarations, "\n\n") + "\n"
}

// declare adds the declaration in text, unless the package has it already, and returns the declared name.
// That name consists of Prefix, Stem and suffix, and replaces the word NAME in text.
func (p *Package) declare(suffix, text string) string {
	text = strings.Replace(text, "NAME", "ijongo_"+p.Stem+suffix, 1)
	p.declarations = ordered.Add(p.declarations, text)
	if p.imports == nil {
		p.imports = map[string]bool{}
	}
	for _, imported := range []string{module.Probe, seededPath, "expvar", "iter", "slices", "uuid"} {
		if strings.Contains(text, "ijongo_"+path.Base(imported)+".") {
			p.imports[imported] = true
		}
	}
	return p.Prefix + p.Stem + suffix
}

// declareNext is like declare, with a new number as the suffix.
func (p *Package) declareNext(text string) string {
	return p.declare(strconv.Itoa(len(p.declarations)), text)
}

// declarePlace declares a seeded.Place, and returns its name. A saved input replays only while the keys of its places
// stay the same. So the key does not depend on the line, but on what survives most changes of the source: the function,
// the kind of place, and how many places of that kind precede it in the function.
func (p *Package) declarePlace(pos token.Pos, function, kind string) string {
	if p.places == nil {
		p.places = map[string]int{}
	}
	group := p.Types.Name() + " " + function + " " + kind
	p.places[group]++
	key := fnv.New64a()
	fmt.Fprint(key, group, " ", p.places[group])
	return p.declareNext(fmt.Sprintf("var NAME = ijongo_seeded.NewPlace(%#x, %q)", key.Sum64(), p.At(pos)))
}

// Mark makes the runtime report the position of a node when the statement around it runs. Parents are the
// nodes around it, from the outermost on. The text that it adds compiles with any version of Go.
func (p *Package) Mark(f File, n ast.Node, parents []ast.Node) { p.markWith("Ran", f, n, parents) }

// markWith is like Mark, with any method of seeded.Concurrent.
func (p *Package) markWith(method string, f File, n ast.Node, parents []ast.Node) {
	value := fmt.Sprintf("ijongo_probe.Cause{Pos: %q}", p.At(n.Pos()))
	if method != "Ran" {
		value = "ijongo_seeded.Concurrent{Cause: " + value + "}"
	}
	cause := p.declareNext("var NAME = " + value)
	if stmt := statementOf(n, parents); stmt != nil {
		f.InsertFirst(f.Tok.Offset(stmt.Pos()), cause+"."+method+"(); ")
		return
	}
	// No statement encloses the node, so it is in the initializer of a global variable, which always runs.
	p.declarations = append(p.declarations, "func init() { "+cause+".Ran() }")
}

// statementOf returns the innermost statement around a node before which another one may stand, or nil.
func statementOf(n ast.Node, parents []ast.Node) ast.Stmt {
	for _, parent := range slices.Backward(parents) {
		stmt, ok := n.(ast.Stmt)
		if ok && !isClause(stmt) && slices.Contains(annot.Statements(parent), stmt) {
			return stmt
		}
		n = parent
	}
	return nil
}

// boolExpr returns an expression with the value b. It avoids true and false, which the package may have redeclared.
func boolExpr(b bool) string {
	if b {
		return "1 == 1"
	}
	return "0 == 1"
}

func isClause(s ast.Stmt) bool {
	switch s.(type) {
	case *ast.CaseClause, *ast.CommClause:
		return true
	}
	return false
}
