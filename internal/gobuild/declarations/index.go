package declarations

import (
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"io"
	"io/fs"
	"path"
	"strings"

	"golang.org/x/mod/module"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// An index has the declarations of a package.
type index struct {
	name     string
	doc      string // the package comment, as it is written
	decls    []*decl
	byName   map[string][]*decl // a method is listed under its receiver's type
	abstract map[string]bool    // the names of the methods of interfaces
	imports  map[string]bool    // of the kept declarations, as they are written
}

// A decl is a top-level declaration.
type decl struct {
	ast.Decl
	file *file
	kept bool
}

type file struct {
	*ast.File
	source string
}

// readPackage reads the files in dir that are built on Linux, without tests.
func readPackage(fsys fs.FS, dir string) (*index, error) {
	linux := build.Context{
		GOOS: "linux", GOARCH: "amd64", ReleaseTags: build.Default.ReleaseTags, JoinPath: path.Join,
		OpenFile: func(name string) (io.ReadCloser, error) { return fsys.Open(name) },
	}
	entries, err := fs.ReadDir(fsys, dir)
	if err != nil {
		return nil, err
	}
	p := &index{byName: map[string][]*decl{}, abstract: map[string]bool{}, imports: map[string]bool{}}
	for _, e := range entries {
		built, err := linux.MatchFile(dir, e.Name())
		if built && !strings.HasSuffix(e.Name(), "_test.go") {
			err = p.readFile(fsys, path.Join(dir, e.Name()))
		}
		if err != nil {
			return nil, err
		}
	}
	return p, nil
}

func (p *index) readFile(fsys fs.FS, name string) error {
	source, err := fs.ReadFile(fsys, name)
	if err != nil {
		return err
	}
	syntax, err := parser.ParseFile(token.NewFileSet(), name, source, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	f := &file{syntax, string(source)}
	p.name = f.Name.Name
	if f.Doc != nil {
		p.doc += f.text(f.Doc.Pos(), f.Package)
	}
	for _, node := range f.Decls {
		d := &decl{Decl: node, file: f}
		p.decls = append(p.decls, d)
		for _, name := range d.names() {
			p.byName[name] = append(p.byName[name], d)
		}
	}
	for t := range gocode.Nodes[*ast.InterfaceType](syntax) {
		for _, method := range t.Methods.List {
			for _, name := range method.Names {
				p.abstract[name.Name] = true
			}
		}
	}
	return nil
}

// names returns the names that d declares, or for a method the name of its receiver's type.
func (d *decl) names() (names []string) {
	if fn, ok := d.Decl.(*ast.FuncDecl); ok {
		if fn.Recv != nil {
			for id := range gocode.Nodes[*ast.Ident](fn.Recv.List[0].Type) {
				return []string{id.Name} // type parameters come later
			}
		}
		return []string{fn.Name.Name}
	}
	for _, spec := range d.Decl.(*ast.GenDecl).Specs {
		switch spec := spec.(type) {
		case *ast.TypeSpec:
			names = append(names, spec.Name.Name)
		case *ast.ValueSpec:
			for _, id := range spec.Names {
				if id.Name != "_" {
					names = append(names, id.Name)
				}
			}
		}
	}
	return names
}

// isPrivateMethod reports whether d is an unexported method that no interface asks for.
func (p *index) isPrivateMethod(d *decl) bool {
	fn, ok := d.Decl.(*ast.FuncDecl)
	return ok && fn.Recv != nil && !fn.Name.IsExported() && !p.abstract[fn.Name.Name]
}

func (f *file) text(from, to token.Pos) string { return f.source[from-f.FileStart : to-f.FileStart] }

// importOf returns the import that x names, or nil.
func (f *file) importOf(x ast.Expr) *ast.ImportSpec {
	for _, spec := range f.Imports {
		unversioned, _, _ := module.SplitPathVersion(gocode.ImportPath(spec))
		name := path.Base(unversioned)
		if spec.Name != nil {
			name = spec.Name.Name
		}
		if id, ok := x.(*ast.Ident); ok && id.Name == name {
			return spec
		}
	}
	return nil
}
