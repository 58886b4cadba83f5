package mutant

import (
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"testing"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

const prelude = `package p

import (
	"log"
	"os"
	"sync"
	"sync/atomic"
)

type flag bool

type S struct {
	mu   sync.Mutex
	file *os.File
	fs   interface{ Sync() error }
	n    uint64
	m    map[string]int
	out  chan int
}

var global int
var _, _ = log.Print, atomic.AddUint64

func Error(*os.File, error) {}

func (s *S) send(int)    {}
func (s *S) Sync() error { return nil }
`

// mutantsOf returns those of a method with some body.
func mutantsOf(t *testing.T, imports types.Importer, above, body string) []Mutant {
	t.Helper()
	src := prelude + above + "func (s *S) f(a, b int, err error) {\n" + body + "\n}\n"
	fset := token.NewFileSet()
	tree, err := parser.ParseFile(fset, "p.go", src, 0)
	if err != nil {
		t.Fatal(err)
	}
	info := &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}, Selections: map[*ast.SelectorExpr]*types.Selection{}}
	if _, err := (&types.Config{Importer: imports}).Check("p", fset, []*ast.File{tree}, info); err != nil {
		t.Fatal(err)
	}
	f, all := &File{[]byte(src), fset.File(tree.FileStart), tree, info}, gocode.Funcs(tree)
	fn := all[len(all)-1]
	return f.Describe("p.", "p.go", fn, f.Places(fn))
}

func TestPlaces(t *testing.T) {
	imports := importer.Default()
	for body, want := range map[string][]string{
		"s.file.Sync()":                        {"dropped fsync: // s.file.Sync()"},
		"defer s.file.Sync()":                  {"dropped fsync: // defer s.file.Sync()"},
		"s.n++; a = b":                         {"dropped assignment: /* s.n++ */; a = b"},
		"if s.fs.Sync() != nil { return }":     {"dropped fsync: if error(nil) != nil { return }", "ignored error: if false { return }"},
		"if err == nil { return }":             {"ignored error: if true { return }"},
		"if err != nil { Error(s.file, err) }": {"ignored error: if false { Error(s.file, err) }"},
		"if a < b { return }":                  {"off by one: if a <= b { return }", "negated comparison: if a >= b { return }"},
		"if s.n == 1<<a { return }":            {"negated comparison: if s.n != 1<<a { return }"},
		"if s.n > 1<<a { return }":             {"negated comparison: if s.n <= 1<<a { return }"},
		"s.n++":                                {"dropped assignment: // s.n++"},
		`s.m["k"] = a`:                         {`dropped assignment: // s.m["k"] = a`},
		`delete(s.m, "k")`:                     {`dropped assignment: // delete(s.m, "k")`},
		"global = a":                           {"dropped assignment: // global = a"},
		"atomic.StoreUint64(&s.n,\n1)":         {"dropped assignment: // atomic.StoreUint64(&s.n,"},
		"s.out <- a":                           {"dropped send: // s.out <- a"},
		"s.send(a)":                            {"dropped send: // s.send(a)"},
		"s.mu.Lock()\ndefer s.mu.Unlock()":     {"dropped lock: // s.mu.Lock()"},
		"s.mu.Unlock()\ns.mu.Lock()":           nil, // its caller holds the lock
		"s.mu.Lock()":                          nil,
		"s.mu.Lock()\ngo s.mu.Unlock()":        nil,
		"s.Sync()":                             nil, // the wrapper has the place
		"a = b":                                nil,
		`s.n, err = 1, nil`:                    nil,
		"if s.file == nil { return }":          nil,
		"for i := 0; i < a; i++ {}":            nil,
		"if a > b { log.Print(a) }":            nil,
		"var f flag = a < b; _ = f":            nil,
		"if 1 < 2 { return }":                  nil,
		"select { case s.out <- a: default:}":  nil,
	} {
		var got []string
		for _, m := range mutantsOf(t, imports, "", body) {
			got = append(got, string(m.Kind)+": "+m.Changed)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s:\ngot  %q\nwant %q", body, got, want)
		}
	}
}

// A name that passed to other code would hide that, if the user had marked it as harmless.
func TestNoNamePassesToOtherCode(t *testing.T) {
	imports := importer.Default()
	const first, second, test = `err = os.Remove("1")`, `err = os.Remove("2")`, "\nif err != nil { return }\n"
	for before, after := range map[string]string{
		first + test:   second + test,
		"s.n++\ns.n++": "s.n++\ns.n++\ns.n++",
		"if " + first + "; err != nil { return }": "if " + second + "; err != nil { return }",
	} {
		for _, old := range mutantsOf(t, imports, "", before) {
			if slices.ContainsFunc(mutantsOf(t, imports, "", after), func(m Mutant) bool { return m.Name == old.Name }) {
				t.Errorf("%s of %q is also in %q", old.Name, before, after)
			}
		}
	}
	if old, now := mutantsOf(t, imports, "", first+test), mutantsOf(t, imports, "", second+test+first+test); old[0].Name != now[1].Name {
		t.Errorf("the test of an error is renamed by another above it")
	}
}

func TestNamesOutlastEditsElsewhere(t *testing.T) {
	imports := importer.Default()
	before := mutantsOf(t, imports, "", "s.n++\ns.n++")
	after := mutantsOf(t, imports, "var more int\n", "global = a\n\ts.n++\ns.n++")[1:]
	if before[0].Name == before[1].Name {
		t.Errorf("two equal statements are both called %s", before[0].Name)
	}
	for i := range before {
		if before[i].Name != after[i].Name || before[i].Pos == after[i].Pos {
			t.Errorf("%+v has become %+v", before[i], after[i])
		}
	}
}
