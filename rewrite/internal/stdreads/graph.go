package stdreads

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// A graph has, for each function or variable, those that mention it. It names them as a [Table] does, and
// "PATH..M" stands for every method M of a package.
type graph struct {
	users   map[string][]string
	results map[string]bool // the exported functions that return more than an error
	clock   []string        // where the time comes from
	random  []string        // where random numbers come from
}

// The standard library reaches the runtime through functions without a body. These match their names.
var (
	clockName  = regexp.MustCompile(`(?i)nano(time)?$|now$|walltime|cputicks`)
	randomName = regexp.MustCompile(`(?i)rand`)
)

// add adds a file of a package.
func (g *graph) add(p listed, name string) {
	// A file with newer syntax yields what could be parsed.
	file, _ := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
	if file == nil {
		return
	}
	imports := map[string]string{}
	for _, spec := range file.Imports {
		imported := gocode.ImportPath(spec)
		local := path.Base(strings.TrimSuffix(imported, "/v2"))
		if spec.Name != nil {
			local = spec.Name.Name
		}
		imports[local] = imported
	}
	for _, decl := range file.Decls {
		switch decl := decl.(type) {
		case *ast.FuncDecl:
			g.addFunc(p.ImportPath, imports, decl)
		case *ast.GenDecl:
			for spec := range gocode.Nodes[*ast.ValueSpec](decl) {
				for _, value := range spec.Values {
					if _, isComputedOnce := value.(*ast.CallExpr); !isComputedOnce {
						g.addUses(p.ImportPath+"."+spec.Names[0].Name, p.ImportPath, imports, value)
					}
				}
			}
		}
	}
}

func (g *graph) addFunc(pkg string, imports map[string]string, fn *ast.FuncDecl) {
	name := pkg + "." + fn.Name.Name
	if fn.Recv != nil {
		for receiver := range gocode.Nodes[*ast.Ident](fn.Recv.List[0].Type) {
			name = pkg + "." + receiver.Name + "." + fn.Name.Name
			break // the others are type parameters
		}
		g.users[name] = append(g.users[name], pkg+".."+fn.Name.Name)
	}
	if fn.Name.IsExported() && fn.Type.Results != nil {
		first, _ := fn.Type.Results.List[0].Type.(*ast.Ident)
		g.results[name] = first == nil || first.Name != "error"
		g.results[pkg+".."+fn.Name.Name] = g.results[name]
	}
	switch {
	case fn.Body != nil:
		g.addUses(name, pkg, imports, fn.Body)
	case clockName.MatchString(fn.Name.Name):
		g.clock = append(g.clock, name)
	case randomName.MatchString(fn.Name.Name):
		g.random = append(g.random, name)
	}
}

// addUses notes that user mentions the names in some code.
func (g *graph) addUses(user, pkg string, imports map[string]string, code ast.Node) {
	use := func(name string) { g.users[name] = append(g.users[name], user) }
	ast.Inspect(code, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.CallExpr: // other identifiers are mostly local variables
			if id, ok := n.Fun.(*ast.Ident); ok {
				use(pkg + "." + id.Name)
			}
		case *ast.SelectorExpr:
			if id, ok := n.X.(*ast.Ident); ok && imports[id.Name] != "" {
				use(imports[id.Name] + "." + n.Sel.Name)
			} else {
				use(pkg + ".." + n.Sel.Name)
			}
		}
		return true
	})
}

func isAnyMethod(name string) bool { return strings.Contains(name, "..") }

// reach calls visit for the roots, and for all that use them at any depth. Unless it may guess, it does not go on
// from a method to the calls of all methods with that name.
func (g *graph) reach(roots []string, mayGuess bool, visit func(name string)) {
	seen := map[string]bool{}
	var walk func(names []string)
	walk = func(names []string) {
		for _, name := range names {
			if seen[name] {
				continue
			}
			seen[name] = true
			visit(name)
			if mayGuess || !isAnyMethod(name) {
				walk(g.users[name])
			}
		}
	}
	walk(roots)
}
