package build

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// variableName matches the usual names of variables.
var variableName = regexp.MustCompile(`^[A-Z][A-Z0-9_]+$`)

// Variables returns the sorted names that the files of the package pass to os.Getenv or
// os.LookupEnv as literals. If they pass anything else, such as a constant or a parameter, it also
// returns the package's other literals that look like names of variables.
func (p *Package) Variables() ([]string, error) {
	entries, err := os.ReadDir(p.Dir)
	if err != nil {
		return nil, err
	}
	var names, literals []string
	indirect := false
	for _, e := range entries {
		if !strings.HasSuffix(e.Name(), ".go") {
			continue
		}
		// A file that does not parse is left out of the build, or fails it with a better message.
		file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, e.Name()), nil, parser.SkipObjectResolution)
		if err != nil {
			continue
		}
		for n := range ast.Preorder(file) {
			if name := variableOf(n); name != nil && stringOf(name) != "" {
				names = append(names, stringOf(name))
			} else if name != nil {
				indirect = true
			} else if text := stringOf(n); variableName.MatchString(text) {
				literals = append(literals, text)
			}
		}
	}
	if indirect {
		names = append(names, literals...)
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}

// variableOf returns the expression for the name of the variable that a node reads, or nil.
func variableOf(n ast.Node) ast.Expr {
	call, ok := n.(*ast.CallExpr)
	if !ok || len(call.Args) != 1 {
		return nil
	}
	if fn, ok := call.Fun.(*ast.SelectorExpr); !ok || fn.Sel.Name != "Getenv" && fn.Sel.Name != "LookupEnv" {
		return nil
	}
	return call.Args[0]
}

// stringOf returns the value of a string literal, or "".
func stringOf(n ast.Node) (text string) {
	if literal, ok := n.(*ast.BasicLit); ok {
		text, _ = strconv.Unquote(literal.Value) // a number has none
	}
	return text
}
