package declarations

import (
	"cmp"
	"fmt"
	"go/ast"
	"io/fs"
	"path"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// A Module is the source of the packages to reduce.
type Module struct {
	Path   string
	Files  fs.FS
	Header string // begins each file of the result
	Guard  string // a package that each file of the result imports, and that can keep a program from starting
}

// Of reduces the packages in the given directories of m. It returns a Go file for each directory, and for each other
// directory of m that the packages refer to.
func Of(m Module, dirs ...string) (map[string][]byte, error) {
	r := &reducer{Module: m, packages: map[string]*index{}}
	for _, dir := range dirs {
		p := r.open(dir)
		for name := range p.byName {
			if ast.IsExported(name) {
				r.keep(p, name)
			}
		}
	}
	if r.err != nil {
		return nil, r.err
	}
	files := map[string][]byte{}
	for dir, p := range r.packages {
		source, err := p.format(m)
		if err != nil {
			return nil, fmt.Errorf("the declarations of %s: %w", path.Join(m.Path, dir), err)
		}
		files[dir] = source
	}
	return files, nil
}

// A reducer marks the declarations to keep.
type reducer struct {
	Module
	packages map[string]*index // by directory
	err      error             // the first error of reading a package
}

// open returns the package in dir. After an error it is empty.
func (r *reducer) open(dir string) *index {
	if r.packages[dir] == nil {
		p, err := readPackage(r.Files, dir)
		r.err = cmp.Or(r.err, err)
		r.packages[dir] = cmp.Or(p, new(index))
	}
	return r.packages[dir]
}

// keep marks the declaration of a name, its methods, and all that they refer to.
func (r *reducer) keep(p *index, name string) {
	for _, d := range p.byName[name] {
		if !d.kept && !p.isPrivateMethod(d) {
			d.kept = true
			r.follow(p, d.file, d.Decl)
		}
	}
}

// follow keeps what a node refers to, outside of bodies and private fields.
func (r *reducer) follow(p *index, f *file, node ast.Node) {
	ast.Inspect(node, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.BlockStmt:
			return false // bodies are left out
		case *ast.FuncDecl:
			r.follow(p, f, n.Type)
		case *ast.Field:
			r.follow(p, f, n.Type)
		case *ast.StructType:
			for _, field := range n.Fields.List {
				if !isPrivate(field) {
					r.follow(p, f, field)
				}
			}
		case *ast.SelectorExpr:
			r.followSelector(p, f, n)
		case *ast.Ident:
			r.keep(p, n.Name)
		default:
			return true
		}
		return false
	})
}

func (r *reducer) followSelector(p *index, f *file, s *ast.SelectorExpr) {
	spec := f.importOf(s.X)
	if spec == nil {
		r.follow(p, f, s.X)
		return
	}
	p.imports[f.text(spec.Pos(), spec.End())] = true
	if dir, ours := strings.CutPrefix(gocode.ImportPath(spec)+"/", r.Path+"/"); ours {
		r.keep(r.open(path.Clean(dir)), s.Sel.Name)
	}
}
