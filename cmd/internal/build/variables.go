package build

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// These match the usual names of variables, and those of several words.
var (
	variableName = regexp.MustCompile(`^[A-Z][A-Z0-9_]+$`)
	compoundName = regexp.MustCompile(`^[A-Z][A-Z0-9]*(_[A-Z0-9]+)+$`)
)

// Variables returns the sorted names that the files of the package pass to os.Getenv or
// os.LookupEnv as literals. If they pass anything else, such as a constant or a parameter, it also
// returns the package's other literals that look like names of variables.
func (p *Package) Variables() ([]string, error) { return variablesIn(p.Dir, variableName) }

// Variables is like [Package.Variables] for the packages in some directories. Those have many words in capitals, such as
// GET, so a literal looks like the name of a variable only if it has an underscore.
func Variables(dirs ...string) ([]string, error) {
	var all []string
	for _, dir := range dirs {
		names, err := variablesIn(dir, compoundName)
		if err != nil {
			return nil, err
		}
		all = append(all, names...)
	}
	return ordered.Distinct(all), nil
}

func variablesIn(dir string, likelyName *regexp.Regexp) ([]string, error) {
	sources, err := readSources(dir)
	mayRead := func(text []byte) bool {
		return bytes.Contains(text, []byte("Getenv")) || bytes.Contains(text, []byte("LookupEnv"))
	}
	if err != nil || !slices.ContainsFunc(sources, mayRead) {
		return nil, err
	}
	var names, literals []string
	indirect := false
	for _, text := range sources {
		// A file that does not parse is left out of the build, or fails it with a better message.
		file, err := parser.ParseFile(token.NewFileSet(), "", text, parser.SkipObjectResolution)
		if err != nil {
			continue
		}
		for n := range ast.Preorder(file) {
			if name := variableOf(n); name != nil && stringOf(name) != "" {
				names = append(names, stringOf(name))
			} else if name != nil {
				indirect = true
			} else if text := stringOf(n); likelyName.MatchString(text) {
				literals = append(literals, text)
			}
		}
	}
	if indirect {
		names = append(names, literals...)
	}
	return ordered.Distinct(names), nil
}

// readSources returns the texts of the Go files in a directory. It leaves a file that it cannot read to the build.
func readSources(dir string) (sources [][]byte, err error) {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if !strings.HasSuffix(e.Name(), ".go") {
			continue
		}
		if text, err := os.ReadFile(filepath.Join(dir, e.Name())); err == nil {
			sources = append(sources, text)
		}
	}
	return sources, err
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
