package change_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// between returns the change between two versions of a package, and its directory. "\n--\n" separates the files p.go and q.go.
func between(t *testing.T, old, now string) (*change.Set, string) {
	t.Helper()
	write := func(files string) string {
		dir := t.TempDir()
		for i, text := range strings.Split(files, "\n--\n") {
			if err := os.WriteFile(filepath.Join(dir, "pq"[i:i+1]+".go"), []byte("package p\n\n"+text+"\n"), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		return dir
	}
	dir := write(now)
	base, err := revision.Between(dir, write(old))
	if err != nil {
		t.Fatal(err)
	}
	set, err := change.Of(t.Context(), base)
	if err != nil {
		t.Fatal(err)
	}
	return set, dir
}

// typed returns the files of the package in a directory. It ignores type errors, so that a test can leave names undeclared.
func typed(t *testing.T, dir string) (files []change.Source) {
	t.Helper()
	p := &packages.Package{Dir: dir, Fset: token.NewFileSet(), TypesInfo: &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{},
		Selections: map[*ast.SelectorExpr]*types.Selection{},
	}}
	names, err := filepath.Glob(filepath.Join(dir, "*.go"))
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		file, err := parser.ParseFile(p.Fset, name, text, parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		p.Syntax, files = append(p.Syntax, file), append(files, change.Source{Fset: p.Fset, AST: file, Text: text, Pkg: p})
	}
	p.Types, _ = (&types.Config{Importer: emptyPackages{}, Error: func(error) {}}).Check("p", p.Fset, p.Syntax, p.TypesInfo)
	return files
}

type emptyPackages struct{}

func (emptyPackages) Import(name string) (*types.Package, error) {
	p := types.NewPackage(name, path.Base(name))
	p.MarkComplete()
	return p, nil
}

// inBody returns the change between two versions of a function's body, whose first line is the fourth.
func inBody(t *testing.T, old, now string) (*change.File, *token.FileSet) {
	t.Helper()
	const rest = "\n}\ntype T struct{ x int }"
	set, dir := between(t, "func f() {\n"+old+rest, "func f() {\n"+now+rest)
	f := typed(t, dir)[0]
	return set.Compare([]*packages.Package{f.Pkg}).Find(f), f.Fset
}

// find lists the changes between two versions of a function's body: the line, the condition
// that was there, and the operands.
func find(t *testing.T, old, now string) string {
	t.Helper()
	file, fset := inBody(t, old, now)
	var b strings.Builder
	for _, c := range file.Changes {
		fmt.Fprintf(&b, "%d: ", fset.Position(c.Node.Pos()).Line-3)
		if c.Was != "" {
			fmt.Fprintf(&b, "was %s; ", c.Was)
		}
		fmt.Fprintln(&b, strings.Join(c.Operands, ", "))
	}
	return strings.TrimSpace(b.String())
}

func TestFind(t *testing.T) {
	for _, c := range []struct{ what, old, now, want string }{
		{"nothing", "if a < b { c() }", "// comment\nif a < b {\n\tc() }", ""},
		{"a condition", "if a < b || ready { c() }", "if a < b { c() }", "1: was a < b || ready; ready, a < b, a == b"},
		{"a condition that is off", "if r.up() { c() }", "if false && r.up() { c() }", "1: was r.up(); false, r.up()"},
		{"a bound", "x = min(a, b)", "x = min(a, b+1)", "1: x < min(a, b), x == min(a, b), a < b, a == b, x < min(a, b + 1), x == min(a, b + 1), a < b + 1, a == b + 1"},
		{"a statement is gone", "a = b\nc()", "c()", "1: a < b, a == b, a, b"},
		{"a statement is gone at the end", "c()\na.x = b", "c()", "1: a.x < b, a.x == b, a.x, b"},
		{"a call, which may do harm after it", "a()\nunlock()", "unlock()\na()", "1: \n2:"},
		{"an element", "for _, x := range []s{a.v, a.w} { c(x) }", "for _, x := range []s{a.v} { c(x) }", "1: a.w"},
		{"in a function literal", "g(func() { if a { c() } })", "g(func() { if b { c() } })", "1: was a; a, b"},
		{"two places", "if a { c() }\nd()\nif b { c() }", "if !a { c() }\nd()\nif !b { c() }", "1: was a; a\n3: was b; b"},
	} {
		if got := find(t, c.old, c.now); got != c.want {
			t.Errorf("%s: got %s\nwant %s", c.what, got, c.want)
		}
	}
}

// TestBlocks lists each block with the lines of its first and its last probe.
func TestBlocks(t *testing.T) {
	for _, c := range []struct{ what, old, now, want string }{
		{"layout", "g(a, b)", "g(\na,\nb,\n)", ""},
		{"a rename", "x := g()\nh(s.x, T{x: x})", "y := g()\nh(s.x, T{x: y})", ""},
		{"a rename that uncovers another variable", "x := g()\nh(x)", "y := g()\nh(x)", "h(x) 2-2"},
		{"another variable", "x, y := g()\nh(x)", "x, y := g()\nh(y)", "h(y) 2-2"},
		{"renames that are mixed up", "x, y := g()\nh(x, y)", "p, q := g()\nh(q, p)", "h(q, p) 2-2"},
		{"statements without a branch", "b()", "a()\nb()\nc()", "a() 1-3"},
		{"a branch", "c()", "a()\nif x {\nb()\n}\nc()", "a() 1-2; b() 3-3"},
		{"a condition needs only to be evaluated", "if x {\na()\n}", "if y {\na()\n}", "y 1-1"},
		{"a guard around old code", "a()", "if x {\na()\n}", "x 1-1"},
		{"if becomes for", "if x {\na()\n}", "for x {\na()\n}", "x 1-1"},
		{"if becomes else if", "if x {\n}\nif y {\n}", "if x {\n} else if y {\n}", "y 2-2"},
		{"a statement moves into a branch", "if x {\na()\n}\nb()", "if x {\na()\nb()\n}", "b() 3-3"},
		{"a removal at the end of a branch", "if x {\na()\nb()\n}\nc()", "if x {\na()\n}\nc()", "removed before } 2-2"},
		{"a removal after an early return", "if x {\nreturn\n}\nb()", "if x {\nreturn\n}", "removed before } #2 4-4"},
		{"a case has to be taken", "switch x {\n}", "switch x {\ncase 1:\n}", "1 2-2"},
		{"with its new value", "switch x {\ncase 1, 2:\n}", "switch x {\ncase 1, 2, 3:\n}", "3 2-2 if (x) == (3)"},
		{"a removed case", "switch x {\ncase 1:\ncase 2:\n}", "switch x {\ncase 2:\n}", "removed before 2 1-1 if (x) == (1)"},
		{"a removed last case", "switch {\ncase x:\ncase y:\n}\na()", "switch {\ncase x:\n}\na()", "removed before x 1-1 if y"},
		{"a removed guard", "if x {\nreturn\n}\na()", "a()", "removed before a() 1-1 if x"},
		{"a removed condition", "if x {\na()\n}", "a()", "removed before a() 1-1 if !(x)"},
		{"a removed else", "if x {\n} else {\na()\n}\nb()", "if x {\n}\nb()", "removed before x 1-1 when false"},
		{"a right operand", "g(x ||\nh(1))", "g(x ||\nh(0))", "g(x || 1-2"},
		{"a left operand", "g(x ||\nh(1))", "g(y ||\nh(1))", "g(y || 1-1"},
		{"a removed operand", "if x ||\ny {\na()\n}", "if x {\na()\n}", "x 1-1"},
		{"operands that do not follow from each other", "", "g(x &&\ny ||\nz)", "g(x && 1-2; z 3-3"},
		{"the end of an iteration", "for ; x; i++ {\na()\n}", "for ; x; i-- {\na()\n}", "i-- 3-3"},
		{"after a label", "end:\na()", "end:\nb()", "b() 2-2"},
		{"a rename that hides another variable", "x := g()\nh(x, y)", "y := g()\nh(y, y)", "h(y, y) 2-2"},
		{"a select", "select {\ncase <-a:\n}", "select {\ncase <-a:\ncase <-b:\ndefault:\n}", "<-b 3-3; default: 4-4"},
		{"equal statements", "if x {\nreturn\n}", "if x {\nreturn\n}\nif y {\nreturn\n}", "y 4-4; return #2 5-5"},
	} {
		file, fset := inBody(t, c.old, c.now)
		var got []string
		for _, b := range file.Blocks {
			text := fmt.Sprintf("%s %d-%d", b.Text, fset.Position(b.First.Pos).Line-3, fset.Position(b.Last.Pos).Line-3)
			if b.Last.If != "" {
				text += " if " + b.Last.If
			}
			if b.Last.WhenFalse {
				text += " when false"
			}
			got = append(got, text)
		}
		if got := strings.Join(got, "; "); got != c.want {
			t.Errorf("%s: got %s\nwant %s", c.what, got, c.want)
		}
	}
}

// needs lists what runs have to reach for a change of a package. Lines are counted from the first after the package clause.
func needs(t *testing.T, old, now string) string {
	t.Helper()
	set, dir := between(t, old, now)
	files := typed(t, dir)
	comparison := set.Compare([]*packages.Package{files[0].Pkg})
	line := func(pos token.Pos) int { return files[0].Fset.Position(pos).Line - 2 }
	var list []string
	addLimit := func(l change.Limit) {
		for _, c := range l.Comparisons {
			list = append(list, fmt.Sprintf("limit %s: %s", l.Name, strings.ReplaceAll(strings.Join(c.Met, " or "), change.Value, "_")))
		}
	}
	var declarations []change.Declaration
	for _, f := range files {
		found := comparison.Find(f)
		for _, b := range found.Blocks {
			list = append(list, fmt.Sprint("block ", line(b.Start)))
		}
		for _, l := range found.Limits {
			addLimit(l)
		}
		declarations = append(declarations, found.Declarations...)
	}
	for _, m := range comparison.RemovedMethods(files[0].Pkg) {
		if m.Matters {
			declarations = append(declarations, m.Declaration())
		}
	}
	for _, d := range declarations {
		if l := d.Limit(files, files); len(l.Comparisons) > 0 {
			addLimit(l)
			continue
		}
		uses := d.Uses(files, files)
		if len(uses) == 0 {
			list = append(list, "unused "+d.Object.Name())
		}
		for _, u := range uses {
			list = append(list, fmt.Sprint(u.Name, " at ", ordered.Map(u.Probes, func(p change.Probe) int { return line(p.Pos) })))
		}
	}
	return strings.Join(list, "; ")
}

// An edit is a package with pairs of old and new texts, and what runs then have to reach.
type edit struct {
	what, code string
	pairs      []string
	want       string
}

func checkEdits(t *testing.T, edits []edit) {
	for _, c := range edits {
		now := strings.NewReplacer(c.pairs...).Replace(c.code)
		if now == c.code {
			t.Errorf("%s: the edit changes nothing", c.what)
		}
		if got := needs(t, c.code, now); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", c.what, got, c.want)
		}
	}
}

func TestRenames(t *testing.T) {
	const mutex = "\n--\ntype M struct{}\nfunc (M) Lock() {}\nfunc (M) RLock() {}"
	checkEdits(t, []edit{
		{"a function of another file", "func f() { one() }\n--\nfunc one() { a() }", []string{"one", "two"}, ""},
		{"a type and its field", "type T struct{ a int }\nfunc (t *T) f() { t.a++ }", []string{"T", "U", "a", "b"}, ""},
		{"an embedded type", "type In struct{ n int }\ntype T struct{ In }\nfunc (t T) f() { t.In.n++ }", []string{"In", "Inner"}, ""},
		{"an exported field", "type T struct{ Sum int }\nfunc (t T) f() { t.Sum++ }", []string{"Sum", "Total"}, ""},
		{"a constant", "const one = 1\nfunc f(n int) bool { return n > one }", []string{"one", "least"}, ""},
		{"the variable of a type switch", "func f(x any) {\nswitch vv := x.(type) {\ncase int: g(vv)\n}\n}", []string{"vv", "w"}, ""},
		{"the name of an import", "import aa \"x/rand\"\nfunc f() { aa.Read() }", []string{"aa", "bb"}, ""},
		{
			"one of two methods with the same name",
			"type A int\ntype B int\nfunc (A) Get() {}\nfunc (B) Get() {}\nfunc f(a A, b B) { a.Get(); b.Get() }",
			[]string{"(A) Get", "(A) Fetch", "a.Get", "a.Fetch"}, "",
		},
		{"an interface with its type", "type I interface{ Get() }\ntype A int\nfunc (A) Get() {}\nfunc f(i I) { i.Get() }", []string{"Get", "Fetch"}, ""},

		{
			"a call of another method with the new name", "type S struct{ mu M }\nfunc (s S) Lock() {\ns.mu.Lock()\n}" + mutex,
			[]string{"S) Lock", "S) RLock", "mu.Lock", "mu.RLock"}, "block 3",
		},
		{
			"an interface that now selects another method", "type L interface{ Lock() }\nfunc f(l L) { l.Lock() }" + mutex,
			[]string{"{ Lock", "{ RLock", "l.Lock", "l.RLock"}, "block 2; L at [2]",
		},
		{
			"a call in another file that now reaches an embedded field",
			"type S struct{ M }\nfunc (S) Lock() {}" + mutex + "\nfunc f(s S) { s.Lock() }", []string{"S) Lock", "S) Take"}, "block 4",
		},
		{"a variable that has become a global", "var x, y int\nfunc f() {\ng(x)\n{ x := 1; g(x) }\n}", []string{"g(x)", "g(y)", "x :=", "y :="}, "block 3"},
		{"a method that a library looks for", "type T int\nfunc (T) String() string { return a }", []string{"String", "Text"}, "block 2; unused T"},
		{
			"a method that a type assertion looks for", "type T int\nfunc (T) Sync() {}\nfunc f(x any) { x.(interface{ Sync() }).Sync() }",
			[]string{"T) Sync", "T) Save"}, "block 2; unused T",
		},
		{"a method that is called by its name", "type T int\nfunc (T) Get() {}\nconst name = \"T.Get\"", []string{") Get", ") Fetch"}, "block 2; unused T"},
		{
			"a field that is encoded", "type T struct{ Sum int }\nfunc save(any) {}\nfunc f(t *T) { save(t) }",
			[]string{"Sum", "Total"}, "T: is encoded or decoded at [3]",
		},
		{"another package of the same name", "import \"x/rand\"\nfunc f() { rand.Read() }", []string{"x/", "y/"}, "block 2"},
		{"a builtin that a function has hidden", "func len(string) int { return 0 }\n--\nfunc f() { g(len(s)) }", []string{"func len(string) int { return 0 }", ""}, "block 1"},
	})
}

func TestDeclarations(t *testing.T) {
	const state = "type T struct {\nA int `json:\"a\"`\nb int\n}\nfunc save(any) {}\nfunc f(t *T) {\ng(t)\nt.b++\nsave([]*T{t})\n}"
	checkEdits(t, []edit{
		{"a comment", "func f() {}", []string{"func", "// f is.\nfunc"}, ""},
		{"a function has moved", "\n--\nfunc g() { a() }", []string{"\n--\n", "", "}", "}\n--\n"}, ""},
		{"a new type", "func f() {}", []string{"func", "type T int\nfunc"}, ""},
		{"the order of parameters", "func f(a, b int) {\ng(a)\n}", []string{"a, b", "b, a"}, "block 1"},
		{"a tag", state, []string{`"a"`, `"-"`}, "T: is encoded or decoded at [9]"},
		{"the type of a field", state, []string{"b int", "b int8"}, "T.b at [8]"},
		{"a new field", state, []string{"b int", "b, c int"}, "T at [7 8 9]"},
		{"a type under another", "type N int\ntype T struct{ n N }\nfunc f(t T) {\ng(t)\nt.n++\n}", []string{"N int", "N int8"}, "N at [5]"},
		{"a removed method of an encoder", state + "\nfunc (T) MarshalJSON() {}", []string{"func (T) MarshalJSON() {}", ""}, "T: is encoded or decoded at [9]"},
		{"a removed method that nothing asks for", state + "\nfunc (T) unused() {}", []string{"func (T) unused() {}", ""}, ""},
		{"a constant", "const a = 1\nconst b = 2 * a\nfunc f() { g(b) }", []string{"1", "3"}, "a at [3]"},
		{"a constant with a new name", "const a = 1\nfunc f() { g(a) }", []string{"a", "b", "1", "2"}, "block 2"},
		{"a constant after a new one", "const (\na = iota\nc\n)", []string{"iota", "iota\nb"}, "unused c"},
		{"a constant that repeats another", "const (\na = 1\nb\n)", []string{"1", "2"}, "unused a; unused b"},
		{"a variable that leaves a list", "var a, b = 1, 2", []string{"a, b = 1, 2", "b = 3"}, "unused b"},
		{"another embedded file", "//go:embed one\nvar a string\nfunc f() { g(a) }", []string{"one", "two"}, "a at [3]"},
		{"initializers in another order", "var a = next()\nvar b = next()\nfunc f() { g(a) }", []string{"var a", "var b", "var b", "var a"}, "unused b; a at [3]"},
		{"values in another order", "var a = 1\nvar b = make(T)\nfunc f() { g(a) }", []string{"a = 1", "b = make(T)", "b = make(T)", "a = 1"}, ""},
		{"the function of a variable", "var f = func() {\na()\n}", []string{"a()", "b()"}, "block 2"},
	})
}

func TestLimits(t *testing.T) {
	function := func(body string) string {
		return "const most = 1 << 4\nfunc f(n int, c chan int) {\ng(most)\n" + body + "\n}"
	}
	raise := []string{"<< 4", "<< 5"}
	checkEdits(t, []edit{
		{"above", function("if n > most {}"), raise, "limit most: (_) or ((n) > ( (16) ))"},
		{"from the left", function("if most/2 >= n {}"), raise, "limit most: !(_) or !((n) <= ( (16) / 2))"},
		{"a value with an effect", function("if <-c == most {}"), raise, "limit most: (_ == (most)) or ((_) == ( (16) ))"},
		{"min", function("n = min(<-c, most)"), raise, "limit most: (_ > (most)) or ((_) > ( (16) ))"},
		{"an old value that does not fit", "const most = 300\nfunc f(n int8) { g(n > most) }", []string{"300", "3"}, "limit most: (_)"},
		{"a variable", "var most = 4\nfunc f(n int) { g(n >= most) }", []string{"4", "5"}, "limit most: (_) or ((n) >= ( (4) ))"},
		{"a field", "var c = struct{ most int }{4}\nfunc f(n int) { g(n >= c.most) }", []string{"4", "5"}, "limit c: (_)"},
		{"a local constant", "func f(n int) {\nconst k = 4\ng(n > k)\n}", []string{"4", "5"}, "block 2; limit k: (_) or ((n) > ( (4) ))"},
		{"a number", function("if n > 7 {}"), []string{"7", "8"}, "block 4; limit f: n > 8: (_) or ((n) > (7))"},
		{"an operator", function("if n > most {}"), []string{"n >", "n >="}, "block 4; limit f: n >= most: (_) or ((n) > (16))"},
		{"a comparison beside the old one", function("if n != 7 {}"), []string{"7", "7 && n > 7"}, "block 4"},
		{"another part of the condition", function("if a && n > 7 {}"), []string{"a &&", "b &&"}, "block 4"},
	})
}

func TestDescribe(t *testing.T) {
	const old = "func f() {}\nfunc g() {}"
	for now, want := range map[string]change.Kind{
		"// f is.\n" + old:         change.Comments,
		"func f() {}\nfunc h() {}": change.Renames,
		"func f() {}":              change.Rest,
	} {
		set, dir := between(t, old, now)
		if got := set.Describe(filepath.Join(dir, "p.go"), true); got != want {
			t.Errorf("%q: got %s, want %s", now, got, want)
		}
	}
}
