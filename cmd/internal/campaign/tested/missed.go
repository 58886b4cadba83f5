package tested

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/rewrite/module"
)

// worthRunning chooses a function to recommend to the author of a harness of bytes or nodes, or returns nil. Missed are
// the functions that never ran. It skips concurrent functions, because such a harness has to avoid goroutines, and
// those that only print or parse text, such as String methods. It also skips the functions of the harness itself.
func worthRunning(missed []cover.Function, read func(file string) ([]byte, error)) *cover.Function {
	decls := declarations(missed, read)
	concurrent := concurrentNames(slices.Collect(maps.Values(decls)))
	for _, f := range missed {
		d := decls[f]
		if d == nil || concurrent[d.Name.Name] || returnsText(d) || parsesText(d) {
			continue
		}
		name, _, _ := cover.SplitPos(f.Pos)
		if text, err := read(name); err == nil && !bytes.Contains(text, []byte(module.Runtime+`/nodes"`)) && !strings.HasSuffix(name, "_test.go") {
			return &f
		}
	}
	return nil
}

// parsesText reports whether a function has no receiver, and takes nothing but a string.
func parsesText(d *ast.FuncDecl) bool {
	params := d.Type.Params
	return d.Recv == nil && params.NumFields() == 1 && types.ExprString(params.List[0].Type) == "string"
}

// worthCalling is worthRunning for a cluster, which runs goroutines too. It leaves out the functions of dependencies.
func worthCalling(missed []cover.Function, dependencies []string, read func(file string) ([]byte, error)) *cover.Function {
	for i, f := range missed {
		if slices.Contains(dependencies, f.Package) {
			continue
		}
		d := declarations(missed[i:i+1], read)[f] // a server has too many files to parse all
		if d == nil || !returnsText(d) {
			return &f
		}
	}
	return nil
}

// declarations finds functions in their source. It leaves out literals, and files that cannot be read: without
// the source there is no advice.
func declarations(list []cover.Function, read func(file string) ([]byte, error)) map[cover.Function]*ast.FuncDecl {
	decls := map[cover.Function]*ast.FuncDecl{}
	inFile := map[string][]cover.Function{}
	for _, f := range list {
		name, _, _ := cover.SplitPos(f.Pos)
		inFile[name] = append(inFile[name], f)
	}
	for name, funcs := range inFile {
		text, err := read(name)
		if err != nil {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
		if err != nil {
			continue
		}
		for _, d := range gocode.Funcs(file) {
			if i := slices.IndexFunc(funcs, func(f cover.Function) bool { return f.Name == annot.FuncName(d) }); i >= 0 {
				decls[funcs[i]] = d
			}
		}
	}
	return decls
}

// concurrentNames returns the names of the functions that use goroutines or channels, and of their callers and
// callees among decls. Calls are matched by name alone, which at worst leaves out some advice.
func concurrentNames(decls []*ast.FuncDecl) map[string]bool {
	var direct []string
	callers := map[string][]string{}
	callees := map[string][]string{}
	for _, d := range decls {
		name := d.Name.Name
		for n := range ast.Preorder(d) {
			if isConcurrent(n) {
				direct = append(direct, name)
			}
			if call, ok := n.(*ast.CallExpr); ok && gocode.Name(call.Fun) != "" {
				called := gocode.Name(call.Fun)
				callers[called] = append(callers[called], name)
				callees[name] = append(callees[name], called)
			}
		}
	}
	names := reachable(direct, callers)
	maps.Copy(names, reachable(direct, callees))
	return names
}

// reachable returns the names in from, and all names to which next leads from them, directly or indirectly.
func reachable(from []string, next map[string][]string) map[string]bool {
	seen := map[string]bool{}
	for queue := slices.Clone(from); len(queue) > 0; queue = queue[1:] {
		if name := queue[0]; !seen[name] {
			seen[name] = true
			queue = append(queue, next[name]...)
		}
	}
	return seen
}

func isConcurrent(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.GoStmt, *ast.SelectStmt, *ast.SendStmt, *ast.ChanType:
		return true
	case *ast.UnaryExpr:
		return n.Op == token.ARROW
	}
	return false
}

func returnsText(d *ast.FuncDecl) bool {
	results := d.Type.Results
	return results.NumFields() == 1 && types.ExprString(results.List[0].Type) == "string"
}
