package structure

import (
	"go/ast"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var testName = regexp.MustCompile(`^(Test|Example|Fuzz)`)

// TestEveryPackageHasAQuickTest keeps ./test.sh from leaving a package out. It does so if all the
// package's tests are slow, or are fuzz functions.
func TestEveryPackageHasAQuickTest(t *testing.T) {
	for dir, functions := range testFunctions(t) {
		var names []string
		for _, fn := range functions {
			if fn.Recv == nil && testName.MatchString(fn.Name.Name) {
				names = append(names, fn.Name.Name)
			}
		}
		if !slices.ContainsFunc(names, isQuick) {
			t.Errorf("./test.sh runs no test of %s (add one whose name does not end in _Slow)", dir)
		}
	}
}

func isQuick(name string) bool {
	return name != "TestMain" && !strings.HasPrefix(name, "Fuzz") && !strings.HasSuffix(name, "_Slow")
}

// TestSlowTestsAreMarked checks that every test runs in exactly one suite. ./test.sh slow selects tests
// by their suffix, so a test that called testslow without the suffix would never run.
func TestSlowTestsAreMarked(t *testing.T) {
	for dir, functions := range testFunctions(t) {
		for _, fn := range functions {
			slow := strings.HasSuffix(fn.Name.Name, "_Slow")
			switch {
			case slow && (len(fn.Body.List) == 0 || !callsTestslow(fn.Body.List[0])):
				t.Errorf("%s: plain go test runs %s (begin it with testslow.SkipUnlessAsked(t))", dir, fn.Name)
			case !slow && callsTestslow(fn) && dir != "internal/base/testslow":
				t.Errorf("%s: %s calls testslow (only a test whose name ends in _Slow may)", dir, fn.Name)
			}
		}
	}
}

func callsTestslow(code ast.Node) bool {
	for n := range ast.Preorder(code) {
		if s, ok := n.(*ast.SelectorExpr); ok && s.Sel.Name == "SkipUnlessAsked" {
			return true
		}
	}
	return false
}

// testFunctions returns all functions of the test files, by directory.
func testFunctions(t *testing.T) map[string][]*ast.FuncDecl {
	t.Helper()
	files, err := testSources()
	if err != nil || files["cmd/ijongo/script_test.go"] == nil {
		t.Fatalf("%d files without the tests of the command, or an error: %v", len(files), err)
	}
	functions := map[string][]*ast.FuncDecl{}
	for name, file := range files {
		dir := path.Dir(name)
		for _, d := range file.Decls {
			if fn, ok := d.(*ast.FuncDecl); ok {
				functions[dir] = append(functions[dir], fn)
			}
		}
	}
	return functions
}
