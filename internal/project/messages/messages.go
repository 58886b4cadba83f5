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

	"github.com/ijongo/ijongo/internal/base/golist"
	"github.com/ijongo/ijongo/rewrite/module"
)

// The names of functions, by what they do with a string.
var (
	namesCheck = regexp.MustCompile(`^(Always|Finally|WithoutOne|Violated)$`)
	logs       = regexp.MustCompile(`^(Print|Log|Info|Debug|Trace)(f|ln|w)?$`)
	fails      = regexp.MustCompile(`(?i)^(new$|wrap|error|panic|fatal|fail|must|assert|violated)`)
)

// Has reports whether a message of some packages can contain a phrase. With anyString every literal counts.
func Has(packages []*golist.Package, phrase string, anyString bool) (bool, error) {
	isWord := !anyString && !strings.Contains(phrase, " ")
	for _, p := range slices.Backward(packages) { // the user's packages come last
		inRuntime := p.Module != nil && p.Module.Path == module.Runtime
		isOwn := p.Module != nil && !inRuntime && !golist.InCache(p.Module)
		if isWord && !isOwn && p.Path() != module.Runtime+"/workload" {
			continue
		}
		for _, name := range slices.Concat(p.GoFiles, p.CgoFiles, p.CFiles, p.CXXFiles) {
			if filepath.IsAbs(name) { // the go command has generated it
				continue
			}
			q := query{phrase: phrase, anyString: anyString, onlyErrors: isWord && isOwn}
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
	anyString         bool
	onlyErrors        bool // a literal has to be in a call that makes an error, or ends the process
	constantsAreNames bool // of checks
}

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
			found = found || strings.Contains(value, q.phrase) && (q.anyString || q.isMessage(literal, value == q.phrase, stack))
		}
		return !found
	})
	return found, nil
}

// isMessage reports whether a literal can become a part of a failure's message. The stack has the nodes around it.
// The whole name of a check is no message, because the harness would have reported that check.
func (q query) isMessage(literal ast.Expr, isWhole bool, stack []ast.Node) bool {
	isLogged := false
	for _, n := range slices.Backward(stack) {
		switch n := n.(type) {
		case *ast.CallExpr:
			name := nameOf(n)
			if namesCheck.MatchString(name) && slices.Index(n.Args, literal) == 0 {
				return !isWhole
			}
			if fails.MatchString(name) {
				return true
			}
			isLogged = isLogged || logs.MatchString(name)
		case *ast.GenDecl:
			if n.Tok == token.CONST && q.constantsAreNames {
				return !isWhole && strings.Contains(q.phrase, " ")
			}
		case *ast.BlockStmt:
			return exits(n) || !isLogged && !q.onlyErrors // the last line before an exit is its message
		}
	}
	return !q.onlyErrors
}

func exits(block *ast.BlockStmt) bool {
	return slices.ContainsFunc(block.List, func(s ast.Stmt) bool {
		x, ok := s.(*ast.ExprStmt)
		return ok && strings.HasPrefix(types.ExprString(x.X), "os.Exit(")
	})
}

func nameOf(call *ast.CallExpr) string {
	switch f := call.Fun.(type) {
	case *ast.Ident:
		return f.Name
	case *ast.SelectorExpr:
		return f.Sel.Name
	}
	return ""
}
