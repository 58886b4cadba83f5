package determine

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/edit"
)

// TestKeyWithoutType edits keys that leave out their type. No Go that runs the test can parse such a key in an index
// expression, so the test takes the type away after checking it.
func TestKeyWithoutType(t *testing.T) {
	const source = `package p

type key struct {
	p *int
	n int
}

func f(m map[key]int, p *int) {
	m[key{p, 1}] = 1
	m[key{n: 2, p: p}]++
	_ = map[[1]key]int{{{p, 3}}: 1}
}
`
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, "p.go", source, 0)
	if err != nil {
		t.Fatal(err)
	}
	info := &types.Info{Types: map[ast.Expr]types.TypeAndValue{}}
	checked, err := new(types.Config).Check("p", fset, []*ast.File{file}, info)
	if err != nil {
		t.Fatal(err)
	}
	for x := range gocode.Nodes[*ast.IndexExpr](file) {
		x.Index.(*ast.CompositeLit).Type = nil
	}
	buffer := &edit.Buffer{Src: []byte(strings.ReplaceAll(source, "m[key{", "m[   {"))}
	(&Package{Types: checked, Info: info, Prefix: "x_"}).Edit(File{Buffer: buffer, AST: file, Tok: fset.File(file.Pos())})
	got := string(buffer.Bytes(nil))
	for _, want := range []string{"m[   {x_key(p), 1}] = 1", "m[   {n: 2, p: x_key(p)}]++", "{{{x_key(p), 3}}: 1}"} {
		if !strings.Contains(got, want) {
			t.Errorf("no %s in\n%s", want, got)
		}
	}
}
