package structure

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var testFunction = regexp.MustCompile(`(?m)^func ((?:Test|Example|Fuzz)\w*)\(`)

// TestEveryPackageHasAQuickTest keeps ./test.sh from leaving a package out. It does so if all the
// package's tests are slow, or are fuzz functions.
func TestEveryPackageHasAQuickTest(t *testing.T) {
	functions := testFunctions(t)
	if len(functions["cmd/ijongo"]) == 0 {
		t.Fatal("no tests of the command found")
	}
	for dir, names := range functions {
		// Only ijongo can run the fuzz function of a small server, and the tests of bench/small let it.
		isSmallServer := strings.HasPrefix(dir, "bench/small/") && slices.Equal(names, []string{"FuzzServer"})
		if !isSmallServer && !slices.ContainsFunc(names, isQuick) {
			t.Errorf("./test.sh runs no test of %s (add one whose name does not end in _Slow)", dir)
		}
	}
}

func isQuick(name string) bool {
	return name != "TestMain" && !strings.HasPrefix(name, "Fuzz") && !strings.HasSuffix(name, "_Slow")
}

// testFunctions returns the names of the tests, examples and fuzz functions, by directory.
func testFunctions(t *testing.T) map[string][]string {
	root, functions := os.DirFS("../.."), map[string][]string{}
	err := fs.WalkDir(root, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case isLeftOut(name, d):
			return fs.SkipDir
		case !strings.HasSuffix(name, "_test.go"):
			return nil
		}
		text, err := fs.ReadFile(root, name)
		for _, m := range testFunction.FindAllStringSubmatch(string(text), -1) {
			functions[path.Dir(name)] = append(functions[path.Dir(name)], m[1])
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return functions
}
