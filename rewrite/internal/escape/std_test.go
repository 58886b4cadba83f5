package escape

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// TestEveryStandardFunctionIsListed fails if the installed Go has a function that may be a decoder, and is on no list.
func TestEveryStandardFunctionIsListed(t *testing.T) {
	tables := []table{harmless, setters, lastSetters, unsafeSetters}
	found := standardFunctions(t)
	for path, names := range found {
		for _, name := range names {
			lists := 0
			for _, table := range tables {
				if table.lists(path, name) {
					lists++
				}
			}
			if lists != 1 {
				t.Errorf("%s.%s is on %d lists (read whether it sets fields by reflection, and put it on one)", path, name, lists)
			}
		}
	}
	for _, table := range tables {
		for path, names := range table {
			for name := range strings.FieldsSeq(names) {
				if !slices.Contains(found[path], name) {
					t.Errorf("the standard library has no %s.%s that takes any value", path, name)
				}
			}
		}
	}
}

// standardFunctions returns the exported functions and methods that take values of any type, by import path.
func standardFunctions(t *testing.T) map[string][]string {
	goroot, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		t.Fatal(err)
	}
	root := filepath.Join(strings.TrimSpace(string(goroot)), "src") + string(filepath.Separator)
	found := map[string][]string{}
	err = filepath.WalkDir(root, func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && (entry.Name()[0] == '_' || slices.Contains([]string{"builtin", "cmd", "internal", "testdata", "unsafe", "vendor"}, entry.Name())):
			return fs.SkipDir
		case entry.IsDir() || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go"):
			return nil
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err == nil && file.Name.Name != "main" {
			path := filepath.ToSlash(strings.TrimPrefix(filepath.Dir(name), root))
			found[path] = append(found[path], takingAnyValue(file)...)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}

func takingAnyValue(file *ast.File) (names []string) {
	inReflect := file.Name.Name == "reflect"
	takesAny := func(fn *ast.FuncType) bool {
		return fn.TypeParams != nil || slices.ContainsFunc(fn.Params.List, func(param *ast.Field) bool {
			t := strings.TrimLeft(types.ExprString(param.Type), ".[]*")
			if inReflect && token.IsExported(t) {
				t = "reflect." + t
			}
			return slices.Contains([]string{"any", "interface{}", "reflect.Value", "reflect.Type"}, t)
		})
	}
	for _, decl := range file.Decls {
		fn, ok := decl.(*ast.FuncDecl)
		if !ok || !fn.Name.IsExported() {
			continue
		}
		if fn.Recv == nil {
			if takesAny(fn.Type) {
				names = append(names, fn.Name.Name)
			}
			continue
		}
		receiver, _, isGeneric := strings.Cut(strings.TrimPrefix(types.ExprString(fn.Recv.List[0].Type), "*"), "[")
		isPublic := token.IsExported(receiver) || file.Name.Name == "testing" && receiver == "common" // which T embeds
		holdsAny := isGeneric || inReflect && (receiver == "Value" || receiver == "MapIter")
		if isPublic && (holdsAny || takesAny(fn.Type)) {
			names = append(names, receiver+"."+fn.Name.Name)
		}
	}
	for _, spec := range gocode.Specs[*ast.TypeSpec](file) {
		if iface, ok := spec.Type.(*ast.InterfaceType); ok && spec.Name.IsExported() {
			for _, method := range iface.Methods.List {
				if fn, ok := method.Type.(*ast.FuncType); ok && method.Names[0].IsExported() && takesAny(fn) {
					names = append(names, spec.Name.Name+"."+method.Names[0].Name)
				}
			}
		}
	}
	return names
}
