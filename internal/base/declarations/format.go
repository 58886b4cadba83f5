package declarations

import (
	"fmt"
	"go/ast"
	"go/format"
	"go/token"
	"regexp"
	"slices"
	"strings"
)

// directive matches lines such as //go:embed, which need files or imports that are left out.
var directive = regexp.MustCompile(`(?m)^\t*//go:.*\n`)

// format returns a file with the kept declarations.
func (p *index) format(m Module) ([]byte, error) {
	source := fmt.Appendf(nil, "%s\n%spackage %s\n\nimport (\n_ %q\n", m.Header, p.doc, p.name, m.Guard)
	for spec := range p.imports { // format.Source sorts them
		source = fmt.Appendln(source, spec)
	}
	source = fmt.Appendln(source, ")")
	for _, d := range p.decls {
		if d.kept {
			source = fmt.Appendf(source, "\n%s\n", directive.ReplaceAllString(d.text(), ""))
		}
	}
	return format.Source(source)
}

// text returns the source of d, without bodies and private fields.
// It copies the source from left to right; done is the position that it has reached.
func (d *decl) text() string {
	var b strings.Builder
	done, end := extent(d.Decl)
	replace := func(n ast.Node, text string) {
		from, to := extent(n)
		b.WriteString(d.file.text(done, from) + text)
		done = to
	}
	replacements := map[ast.Node]string{}
	ast.Inspect(d.Decl, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.BlockStmt:
			replacements[n] = "{ panic(0) }"
		case *ast.StructType:
			// One blank field replaces all private fields, so that literals of the struct still need keys.
			blank := "_ struct{}"
			for _, field := range n.Fields.List {
				if isPrivate(field) {
					replacements[field] = blank
					blank = ""
				}
			}
		}
		text, replaced := replacements[n]
		if replaced {
			replace(n, text)
		}
		return !replaced
	})
	return b.String() + d.file.text(done, end)
}

// extent returns the range of a node with its comments.
func extent(n ast.Node) (from, to token.Pos) {
	from = n.Pos()
	to = n.End()
	for part := range ast.Preorder(n) {
		if comment, ok := part.(*ast.CommentGroup); ok {
			from = min(from, comment.Pos())
			to = max(to, comment.End())
		}
	}
	return from, to
}

// isPrivate reports whether other packages cannot use a field. An embedded one may have exported methods.
func isPrivate(field *ast.Field) bool {
	return len(field.Names) > 0 && !slices.ContainsFunc(field.Names, (*ast.Ident).IsExported)
}
