package messages

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite/module"
)

// These patterns classify a function by its name: its string argument names a check, is logged, or describes a failure.
var (
	namesCheck = regexp.MustCompile(`^(Always|Finally|WithoutOne|Violated)$`)
	logs       = regexp.MustCompile(`^(Print|Log|Info|Debug|Trace)(f|ln|w)?$`)
	fails      = regexp.MustCompile(`(?i)^(new$|wrap|error|panic|fatal|fail|must|assert|violated)`)
)

// Has reports whether a failure message of the packages can contain a phrase.
func Has(packages []*golist.Package, phrase string) (bool, error) {
	// Almost any single word occurs in a dependency. So a word counts only in the errors of the user's code, and in
	// package workload.
	isWord := !strings.Contains(phrase, " ")
	for _, p := range slices.Backward(packages) { // the user's packages come last
		inRuntime := p.Module != nil && p.Module.Path == module.Runtime
		isOwn := p.Module != nil && !inRuntime && !golist.InCache(p.Module)
		isWorkload := p.Path() == module.Runtime+"/workload"
		if isWord && !isOwn && !isWorkload {
			continue
		}
		for _, name := range slices.Concat(p.GoFiles, p.CgoFiles, p.CFiles, p.CXXFiles) {
			if filepath.IsAbs(name) { // the go command has generated it
				continue
			}
			q := query{phrase: phrase, onlyErrors: isWord && isOwn}
			q.constantsAreNames = inRuntime || strings.HasSuffix(name, "_test.go")
			if found, err := q.inFile(filepath.Join(p.Dir, name)); found || err != nil {
				return found, err
			}
		}
	}
	return false, nil
}

// A query is the search for a phrase in one file.
type query struct {
	phrase            string
	onlyErrors        bool // a literal has to be in a call that makes an error, or ends the process
	constantsAreNames bool // a string constant is taken for the name of a check
}

// inFile reports whether a message in the file can contain the phrase.
func (q query) inFile(path string) (found bool, err error) {
	text, err := os.ReadFile(path)
	if err != nil || !bytes.Contains(text, []byte(q.phrase)) {
		return false, err
	}
	if filepath.Ext(path) != ".go" { // C is not parsed, so all its text counts
		return !q.onlyErrors, nil
	}
	file, err := parser.ParseFile(token.NewFileSet(), path, text, parser.SkipObjectResolution)
	if err != nil {
		return false, err
	}
	ast.PreorderStack(file, nil, func(n ast.Node, stack []ast.Node) bool {
		if literal, ok := n.(*ast.BasicLit); ok && literal.Kind == token.STRING {
			value, _ := strconv.Unquote(literal.Value) // the parser has checked it
			if !found && strings.Contains(value, q.phrase) {
				found = q.isMessage(literal, value == q.phrase, stack)
			}
		}
		return !found
	})
	return found, nil
}

// isMessage reports whether a literal can become a part of a failure's message. The stack has the syntax nodes around
// the literal, and isWhole says that the literal equals the phrase. The whole name of a check does not count: if that
// check were still in use, the harness would have reported it.
func (q query) isMessage(literal ast.Expr, isWhole bool, stack []ast.Node) bool {
	isLogged := false
	// Go outward from the literal, until a call, a declaration or the enclosing block shows what it is for.
	for _, n := range slices.Backward(stack) {
		switch n := n.(type) {
		case *ast.CallExpr:
			name := gocode.Name(n.Fun)
			isFirstArgument := slices.Index(n.Args, literal) == 0
			if namesCheck.MatchString(name) && isFirstArgument {
				return !isWhole
			}
			if fails.MatchString(name) {
				return true
			}
			isLogged = isLogged || logs.MatchString(name)
		case *ast.GenDecl:
			if n.Tok == token.CONST && q.constantsAreNames {
				hasSeveralWords := strings.Contains(q.phrase, " ") // a single word would match too many constants
				return !isWhole && hasSeveralWords
			}
		case *ast.BlockStmt:
			if exits(n) { // the last line that is printed before an exit is its message
				return true
			}
			return !isLogged && !q.onlyErrors
		}
	}
	return !q.onlyErrors // the literal is outside any function, so its use is unknown
}

// exits reports whether a statement of the block calls os.Exit.
func exits(block *ast.BlockStmt) bool {
	return slices.ContainsFunc(block.List, func(s ast.Stmt) bool {
		x, ok := s.(*ast.ExprStmt)
		return ok && strings.HasPrefix(types.ExprString(x.X), "os.Exit(")
	})
}
