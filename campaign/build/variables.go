package build

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// Variables returns the sorted names that the files of the package pass to os.Getenv or
// os.LookupEnv as literals.
func (p *Package) Variables() ([]string, error) {
	entries, err := os.ReadDir(p.Dir)
	if err != nil {
		return nil, err
	}
	var names []string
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
			if name := variableOf(n); name != "" {
				names = append(names, name)
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}

// variableOf returns the name of the variable that a node reads, or "".
func variableOf(n ast.Node) string {
	call, ok := n.(*ast.CallExpr)
	if !ok || len(call.Args) != 1 {
		return ""
	}
	fn, isSelector := call.Fun.(*ast.SelectorExpr)
	literal, isLiteral := call.Args[0].(*ast.BasicLit)
	if !isSelector || !isLiteral || fn.Sel.Name != "Getenv" && fn.Sel.Name != "LookupEnv" {
		return ""
	}
	name, _ := strconv.Unquote(literal.Value) // a number is no name
	return name
}
