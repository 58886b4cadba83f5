package site

import (
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/probe"
)

var kinds = [...]string{
	probe.SiteStatement: "statement", probe.SiteAtomic: "atomic", probe.SiteChannel: "channel",
	probe.SiteLock: "lock", probe.SiteGap: "gap", probe.SiteError: "error", probe.SiteLog: "log",
}

func parse(t *testing.T, src string) (*File, *token.FileSet) {
	fset := token.NewFileSet()
	f, err := parser.ParseFile(fset, "server.go", src, parser.ParseComments)
	if err != nil {
		t.Fatal(err)
	}
	info := &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}, Selections: map[*ast.SelectorExpr]*types.Selection{}}
	return &File{[]byte(src), fset.File(f.Pos()), f, info}, fset
}

func TestDefaultSites(t *testing.T) {
	src, err := os.ReadFile("testdata/server.go")
	if err != nil {
		t.Fatal(err)
	}
	f, fset := parse(t, string(src))
	if _, err := (&types.Config{Importer: importer.Default()}).Check("server", fset, []*ast.File{f.AST}, f.Info); err != nil {
		t.Fatal(err)
	}
	got := map[int][]string{}
	for _, d := range f.AST.Decls {
		for _, p := range f.Places(d) {
			if line := f.Tok.Line(p.Pos); p.Default {
				got[line] = append(got[line], strings.TrimSpace(kinds[p.Kind]+" "+p.Text))
			}
		}
	}
	for i, line := range strings.Split(string(src), "\n") {
		var want []string
		if code, comment, ok := strings.Cut(line, " // "); ok && strings.Contains(comment, " ") {
			want = []string{strings.TrimSuffix(comment, " entry")}
		} else if ok {
			want = []string{comment + " " + strings.TrimSpace(code)}
		}
		if !slices.Equal(got[1+i], want) {
			t.Errorf("line %d: got %q, want %q", 1+i, got[1+i], want)
		}
	}
}

// Without types, as in a file that uses cgo, all places are still found.
func TestTexts(t *testing.T) {
	long := `f("` + strings.Repeat("é", 60) + `")`
	f, _ := parse(t, "package p\nfunc _() {\nL:\nfor x {\nbreak L\n}\nif a {\n} else if b {\n} else {\n}\ngo func() {\n// why\n}()\n"+long+"\nswitch {\ncase a, // or\nb:\nreturn\n}\npanic(0)\n}")
	var got []string
	for _, p := range f.Places(f.AST.Decls[0]) {
		got = append(got, p.Text)
	}
	want := []string{
		"", "for x {", "for x { ... }", "if a {", "if b {", "if b { ... } else {", "if a { ... } else if b { ... } else { ... }",
		"func() {", "go func() { ... }()", `f("` + strings.Repeat("é", 48) + "...", "case a, b:", "switch { ... }",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}
