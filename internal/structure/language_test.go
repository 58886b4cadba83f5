package structure

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The rewriter has to know every way in which Go code can write, call, block or branch. These tests fail if the
// installed Go has a kind of syntax that is on neither list of its part. Before you list a new one as having an effect,
// teach it to rewrite/internal/annotate/writes.go, rewrite/internal/{edge,site,expr,determine} and rewrite/change.

// A vocabulary has words that are separated by white space.
type vocabulary struct {
	effective string // they can change what code writes, calls, waits for or runs next
	harmless  string
}

// compare reports the words of Go that are on neither list, and those of the lists that Go lacks.
func (v vocabulary) compare(t *testing.T, ofGo []string) {
	t.Helper()
	listed := strings.Fields(v.effective + " " + v.harmless)
	for _, word := range ofGo {
		if !slices.Contains(listed, word) {
			t.Errorf("%s is on neither list", word)
		}
	}
	for _, word := range listed {
		if !slices.Contains(ofGo, word) {
			t.Errorf("Go has no %s", word)
		}
	}
}

// standardFiles returns the names of the files of a package of the standard library, without its tests.
func standardFiles(t *testing.T, path string) []string {
	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		t.Fatal(err)
	}
	names, err := filepath.Glob(filepath.Join(strings.TrimSpace(string(root)), "src", path, "*.go"))
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(names, func(name string) bool { return strings.HasSuffix(name, "_test.go") })
}

// typesWith returns the exported types of a package of the standard library that declare a method.
func typesWith(t *testing.T, path, method string) (names []string) {
	for _, name := range standardFiles(t, path) {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for _, decl := range file.Decls {
			if fn, ok := decl.(*ast.FuncDecl); ok && fn.Recv != nil && fn.Name.Name == method {
				if receiver := strings.TrimPrefix(types.ExprString(fn.Recv.List[0].Type), "*"); token.IsExported(receiver) {
					names = append(names, receiver)
				}
			}
		}
	}
	return names
}

func TestEveryNodeIsKnown(t *testing.T) {
	vocabulary{
		effective: `AssignStmt IncDecStmt RangeStmt SendStmt GoStmt DeferStmt SelectStmt CommClause ReturnStmt BranchStmt LabeledStmt
			IfStmt ForStmt SwitchStmt TypeSwitchStmt CaseClause CallExpr UnaryExpr BinaryExpr CompositeLit KeyValueExpr SelectorExpr
			IndexExpr IndexListExpr SliceExpr StarExpr TypeAssertExpr FuncLit FuncDecl ValueSpec ImportSpec`,
		harmless: `File Package GenDecl TypeSpec DeclStmt BlockStmt EmptyStmt ExprStmt Ident BasicLit ParenExpr Ellipsis Field FieldList
			ArrayType StructType FuncType InterfaceType MapType ChanType Comment CommentGroup Directive BadExpr BadStmt BadDecl`,
	}.compare(t, typesWith(t, "go/ast", "End"))
}

func TestEveryTypeIsKnown(t *testing.T) {
	vocabulary{
		effective: "Pointer Slice Map Chan Interface Signature Struct Array Named Alias TypeParam Basic",
		harmless:  "Tuple Union",
	}.compare(t, typesWith(t, "go/types", "Underlying"))
}

func TestEveryTokenIsKnown(t *testing.T) {
	var tokens []string
	for tok := range token.Token(1 << 10) {
		if tok.IsOperator() || tok.IsKeyword() || tok.IsLiteral() {
			tokens = append(tokens, tok.String())
		}
	}
	vocabulary{
		effective: `= := += -= *= /= %= &= |= ^= <<= >>= &^= ++ -- & * <- && || break case continue default defer else fallthrough for
			func go goto if import range return select switch var`,
		harmless: `IDENT INT FLOAT IMAG CHAR STRING + - / % | ^ << >> &^ == != < <= > >= ! ~ ... ( ) [ ] { } , . ; :
			chan const interface map package struct type`,
	}.compare(t, tokens)
}

func TestEveryBuiltinIsKnown(t *testing.T) {
	var builtins []string
	for _, scope := range []*types.Scope{types.Universe, types.Unsafe.Scope()} {
		for _, name := range scope.Names() {
			if _, ok := scope.Lookup(name).(*types.Builtin); ok {
				builtins = append(builtins, name)
			}
		}
	}
	vocabulary{
		effective: "append clear close copy delete make new panic recover Add Slice SliceData String StringData",
		harmless:  "cap complex imag len max min print println real Alignof Offsetof Sizeof",
	}.compare(t, builtins)
}

// TestEveryNewRuleIsKnown notices a release that gives old nodes a new meaning, as Go 1.27 did to the keys of literals.
// The type checker has to ask for the version before it accepts such code.
func TestEveryNewRuleIsKnown(t *testing.T) {
	asksForVersion := regexp.MustCompile(`(?:verifyVersionf|allowVersion|versionErrorf)\([^"\n]*\b(go1_\d+)\b`)
	var rules []string
	for _, name := range standardFiles(t, "go/types") {
		src, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range asksForVersion.FindAllStringSubmatch(string(src), -1) {
			rules = append(rules, match[1]+":"+strings.TrimSuffix(filepath.Base(name), ".go"))
		}
	}
	vocabulary{
		effective: `go1_17:builtins go1_17:conversions go1_18:call go1_18:decl go1_18:resolver go1_18:signature go1_20:builtins
			go1_20:conversions go1_21:builtins go1_21:call go1_22:range go1_23:range go1_26:builtins go1_27:literals go1_27:resolver`,
		harmless: `go1_9:decl go1_13:expr go1_13:literals go1_14:typeset go1_18:typeset go1_18:typexpr go1_20:instantiate go1_21:infer
			go1_23:decl`,
	}.compare(t, rules)
}
