package determine

import (
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/rewrite/internal/edit"
)

// editFile edits a file of testdata as for a harness of nodes. It returns the lines before and after, and the package,
// whose positions are line numbers.
func editFile(t *testing.T, name string) (before, after []string, p *Package) {
	src, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, name, src, 0)
	if err != nil {
		t.Fatal(err)
	}
	info := &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{},
		Selections: map[*ast.SelectorExpr]*types.Selection{},
	}
	checked, err := (&types.Config{Importer: importer.Default()}).Check("example.com/p", fset, []*ast.File{file}, info)
	if err != nil {
		t.Fatal(err)
	}
	never := func(string) bool { return false }
	p = &Package{
		Types: checked, Info: info, Prefix: "ijongo_", IsRandom: never, FixedSeeds: true, IsEdited: true,
		At: func(pos token.Pos) string { return strconv.Itoa(fset.Position(pos).Line) },
	}
	code := NewCode(never)
	code.Add(p, file, false)
	code.Analyze()
	buffer := &edit.Buffer{Src: src}
	p.Edit(File{Buffer: buffer, AST: file, Tok: fset.File(file.Pos())})
	return strings.Split(string(src), "\n"), strings.Split(string(buffer.Bytes(nil)), "\n"), p
}

// A comment "// want" names the crossing of its line. A question mark means that the write happens only once.
func TestCrossings(t *testing.T) {
	for _, name := range []string{"variables.go", "goroutines.go"} {
		lines, _, p := editFile(t, name)
		for i, line := range lines {
			var got []string
			for _, c := range p.Causes {
				_, variable, isWrite := strings.Cut(c.What, "variable p.")
				switch {
				case c.Pos != fmt.Sprint(i+1) || c.method == "":
				case c.Hazard == sharedGoroutine:
					got = append(got, "goroutine")
				case isWrite && name == "variables.go":
					variable, _, _ = strings.Cut(variable, ",")
					if c.Doubtful && p.code.variables["example.com/p."+variable].isRead {
						variable += "?"
					}
					got = append(got, variable)
				}
			}
			_, want, _ := strings.Cut(line, "// want ")
			if strings.Join(slices.Compact(got), " ") != want {
				t.Errorf("%s:%d: got %q: %s", name, i+1, got, line)
			}
		}
	}
}

// A comment "// want" says what becomes of the variable that its line declares.
func TestOwnedVariables(t *testing.T) { checkVariables(t, "owned.go") }

func TestUnseenWrites(t *testing.T) { checkVariables(t, "unseen.go") }

func checkVariables(t *testing.T, file string) {
	lines, after, p := editFile(t, file)
	for i, line := range lines {
		_, want, ok := strings.Cut(line, "// want ")
		if !ok {
			continue
		}
		name := strings.Fields(line)[0]
		v := p.code.variables["example.com/p."+name]
		got := "copied"
		switch {
		case !v.group.isState:
			got = "constant"
		case !v.group.isOwned:
			got = "shared"
		case !strings.Contains(strings.Join(after, "\n"), "(&"+name+", nil)"):
			got = "initialized"
		}
		if !v.isRead {
			got += ", unread"
		}
		if v.isDrawn {
			got += ", drawn"
		}
		if got != want {
			t.Errorf("%s:%d: got %q: %s", file, i+1, got, line)
		}
	}
}

func TestGenerators(t *testing.T) {
	before, after, _ := editFile(t, "generators.go")
	for i, line := range before {
		_, want, ok := strings.Cut(line, "// want ")
		got := "seed"
		if strings.Contains(after[i], "Fixed()") {
			got = "fixed"
		} else if strings.Contains(after[i], "Generators(1 == 1)") {
			got = "input"
		}
		if ok && got != want {
			t.Errorf("line %d: got %s: %s", i+1, got, after[i])
		}
	}
}
