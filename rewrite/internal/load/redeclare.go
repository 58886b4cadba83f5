package load

import (
	"context"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"os"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/edit"
	"github.com/ijongo/ijongo/rewrite/typecheck"
)

// checkWith checks the packages again, with the values of some const lines.
func checkWith(ctx context.Context, c *typecheck.Checker, lines []*ConstLine) error {
	files := map[string]*edit.Buffer{}
	imported := map[string]bool{}
	for _, l := range lines {
		tok := c.Fset.File(l.Old.Pos())
		b := files[tok.Name()]
		if b == nil {
			src, err := os.ReadFile(tok.Name())
			if err != nil {
				return err
			}
			b = &edit.Buffer{Src: src}
			files[tok.Name()] = b
		}
		for _, path := range redeclare(c, b, tok, l) {
			if key := tok.Name() + " " + path; !imported[key] {
				imported[key] = true
				b.Insert(tok.Offset(l.Old.file.Name.End()), fmt.Sprintf("; import %q", path))
				addImport(c, l.Pkg.PkgPath, path)
			}
		}
	}
	c.Overlay = map[string][]byte{}
	for name, b := range files {
		c.Overlay[name] = b.Bytes(nil)
	}
	for _, p := range c.ByID {
		p.Errors = nil
	}
	return c.Check(ctx)
}

// addImport lets a package import another, in its variants for tests too.
func addImport(c *typecheck.Checker, importer, path string) {
	for _, p := range c.ByID {
		if p.PkgPath == importer && p.Imports[path] == nil {
			p.Imports[path] = c.ByID[path]
		}
	}
}

// redeclare declares a constant again, and returns the imports that its file lacks for that. The old declaration stays
// under a blank name, so that iota and the repeated expressions of its group keep their values, and no line moves:
//
//	const ( a Kind = iota; b; c )
//	const b Kind = 7; const ( a Kind = iota; _; c )
func redeclare(c *typecheck.Checker, b *edit.Buffer, tok *token.File, l *ConstLine) (missing []string) {
	scope := l.Old.Pkg().Scope().Innermost(l.Old.Pos())
	need := func(name, path string) {
		if _, known := scope.LookupParent(name, token.NoPos); known == nil && c.ByID[path] != nil {
			missing = append(missing, path)
		}
	}
	for sel := range gocode.Nodes[*ast.SelectorExpr](l.Value.Node) {
		if id, ok := sel.X.(*ast.Ident); ok {
			need(id.Name, id.Name) // such as time or math
		}
	}
	typ := types.TypeString(l.Old.Type(), func(p *types.Package) string {
		if p == l.Old.Pkg() {
			return ""
		}
		for _, spec := range l.Old.file.Imports {
			if spec.Name != nil && token.IsIdentifier(spec.Name.Name) && spec.Name.Name != "_" && spec.Path.Value == `"`+p.Path()+`"` {
				return spec.Name.Name
			}
		}
		need(p.Name(), p.Path())
		return p.Name()
	})
	rest := typ + " = " + l.Value.Text
	switch {
	case typ == "untyped float": // with an integer, a division by the constant would truncate
		rest = "= 0.0 + (" + l.Value.Text + ")"
	case strings.HasPrefix(typ, "untyped "):
		rest = "= " + l.Value.Text
	}
	b.Insert(tok.Offset(l.Old.group.Pos()), "const "+l.Name+" "+rest+"; ")
	at := tok.Offset(l.Old.Pos())
	b.Replace(at, at+len(l.Name), "_")
	return missing
}
